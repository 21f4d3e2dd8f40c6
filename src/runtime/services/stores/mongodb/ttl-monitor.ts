/** Replaces the server's TTL monitor, which would run in real time. */
import type { Document } from 'bson';
import type { MongoClient } from './client.ts';
import type { Collection, State } from './collections.ts';
import { parseDocument } from './wire.ts';

/** The server's monitor runs once a minute, so a service must tolerate an expired document for that long. */
const DELAY_MS = 60_000;

export async function deleteExpired(client: MongoClient, state: State, nowMs: number): Promise<void> {
  for (const collection of state.values()) {
    if (collection.documents.length === 0) continue;
    const deletes = ttlIndexesOf(collection).map(({ key, expireAfterSeconds, partialFilterExpression = {} }) => {
      const [field = ''] = Object.keys(key);
      const isExpired = { [field]: { $lte: new Date(nowMs - DELAY_MS - 1_000 * expireAfterSeconds) } };
      return { q: { $and: [isExpired, partialFilterExpression] }, limit: 0 };
    });
    if (deletes.length > 0) await client.run(collection.database, { delete: collection.name, deletes });
  }
}

/** A clustered collection has the expiry in its options. A time series expires only in whole buckets, and is kept. */
function ttlIndexesOf({ info, indexes }: Collection): Document[] {
  const { timeseries, expireAfterSeconds } = parseDocument(info).options;
  if (timeseries) return [];
  return [{ key: { _id: 1 }, expireAfterSeconds }, ...indexes.map((index) => parseDocument(index))].filter((index) =>
    Number.isFinite(index.expireAfterSeconds),
  );
}
