/** Mirrors and rewrites the collections of all databases. The oplog names those that must be read again. */
import { type Document, Timestamp } from 'bson';
import type { MongoClient } from './client.ts';
import { LOSSLESS, parseDocument } from './wire.ts';

const SYSTEM_DATABASES = ['admin', 'config', 'local'];
const BATCH = { documents: 10_000, bytes: 16 * 1024 ** 2 };
const OPLOG_FIELDS = { ts: 1, op: 1, ns: 1, 'o.applyOps.op': 1, 'o.applyOps.ns': 1 };

/** The bytes are BSON. */
export interface Collection {
  readonly database: string;
  readonly name: string;
  /** The entry of `listCollections`. */
  readonly info: Uint8Array;
  /** Without the index on `_id`. */
  readonly indexes: readonly Uint8Array[];
  readonly documents: readonly Uint8Array[];
}

/** The collections by namespace. An unchanged collection keeps its identity. */
export type State = ReadonlyMap<string, Collection>;

export class Collections {
  private state: State = new Map();
  private position = new Timestamp({ t: 0, i: 1 });
  private readonly client: MongoClient;

  constructor(client: MongoClient) {
    this.client = client;
  }

  async read(): Promise<State> {
    const operations = await this.readOplog();
    const hasDdl = operations.some(({ op }) => op === 'c');
    const written = new Set(operations.map(({ ns }) => ns));
    const state = new Map(hasDdl ? await this.list() : this.state);
    for (const [namespace, collection] of state) {
      const { database, name, info } = collection;
      if ((hasDdl || written.has(namespace)) && parseDocument(info).type !== 'view')
        state.set(namespace, { ...collection, documents: await this.client.readAll(database, { find: name }) });
    }
    this.state = state;
    return state;
  }

  async write(target: State): Promise<void> {
    const current = new Map(await this.read());
    for (const [namespace, collection] of current) {
      if (target.has(namespace) && definitionOf(collection) === definitionOf(target.get(namespace))) continue;
      await this.client.run(collection.database, { drop: collection.name });
      current.delete(namespace);
    }
    for (const [namespace, collection] of target) {
      if (!current.has(namespace)) await this.create(collection);
      await this.replaceDocuments(collection, current.get(namespace)?.documents ?? []);
    }
    await this.readOplog();
    this.state = target;
  }

  /** Returns the operations since the last call. */
  private async readOplog(): Promise<Document[]> {
    const query = { find: 'oplog.rs', filter: { ts: { $gt: this.position } }, projection: OPLOG_FIELDS };
    const entries = (await this.client.readAll('local', query)).map((bytes) => parseDocument(bytes));
    this.position = entries.at(-1)?.ts ?? this.position;
    return entries.flatMap((entry) => entry.o?.applyOps ?? entry);
  }

  private async list(): Promise<[string, Collection][]> {
    const { client } = this;
    const { databases } = await client.run('admin', {
      listDatabases: 1,
      nameOnly: true,
      filter: { name: { $nin: SYSTEM_DATABASES } },
    });
    const entries: [string, Collection][] = [];
    for (const { name: database } of databases) {
      for (const info of await client.readAll(database, { listCollections: 1 })) {
        const { name, type } = parseDocument(info);
        if (name.startsWith('system.')) continue;
        const all = type === 'view' ? [] : await client.readAll(database, { listIndexes: name });
        const indexes = all.filter((index) => parseDocument(index).name !== '_id_');
        entries.push([`${database}.${name}`, { database, name, info, indexes, documents: [] }]);
      }
    }
    return entries.sort(([a], [b]) => (a < b ? -1 : 1));
  }

  private async create({ database, name, info, indexes }: Collection): Promise<void> {
    await this.client.run(database, { create: name, ...parseDocument(info, LOSSLESS).options });
    if (indexes.length > 0)
      await this.client.run(database, {
        createIndexes: name,
        indexes: indexes.map((index) => parseDocument(index, LOSSLESS)),
      });
  }

  /** Everything after the first difference is inserted again, which preserves the natural order. */
  private async replaceDocuments(
    { database, name, documents }: Collection,
    current: readonly Uint8Array[],
  ): Promise<void> {
    if (current === documents) return;
    const difference = current.findIndex(
      (bytes, index) => Buffer.compare(bytes, documents[index] ?? Buffer.of()) !== 0,
    );
    const kept = difference < 0 ? current.length : difference;
    for (const batch of batchesOf(current.slice(kept))) {
      const ids = batch.map((bytes) => parseDocument(bytes, LOSSLESS)._id);
      await this.client.run(database, { delete: name, deletes: [{ q: { _id: { $in: ids } }, limit: 0 }] });
    }
    for (const batch of batchesOf(documents.slice(kept)))
      await this.client.run(database, { insert: name, bypassDocumentValidation: true }, batch);
  }
}

/** The options and indexes. A missing collection has those that a first insert would give it. */
export function definitionOf(collection: Collection | undefined): string {
  const indexes = collection?.indexes.map((index) => parseDocument(index)) ?? [];
  return JSON.stringify([collection ? parseDocument(collection.info).options : {}, ...indexes]);
}

function* batchesOf(documents: readonly Uint8Array[]): Generator<readonly Uint8Array[]> {
  let [start, bytes] = [0, 0];
  for (const [index, { length }] of documents.entries()) {
    bytes += length;
    if (bytes < BATCH.bytes && index - start < BATCH.documents && index < documents.length - 1) continue;
    yield documents.slice(start, index + 1);
    [start, bytes] = [index + 1, 0];
  }
}
