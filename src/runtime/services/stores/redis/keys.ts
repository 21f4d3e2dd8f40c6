/** Reads the keys of all databases, in batches. */
import type { Json } from '../../../../kernel/canonical-json.ts';
import type { RespValue } from '../../../../kernel/resp.ts';
import { jsonOrText } from '../../../../kernel/services/json-or-text.ts';
import type { Row } from '../../../../kernel/services/testbed.ts';
import { type RedisClient, stringsOf } from './client.ts';

/** Takes a database, a cursor and a format. Returns the next cursor, and the name, type, TTL and value of each key. */
const READ_KEYS = `
  local readers = {
    string = {'GET'}, list = {'LRANGE', 0, -1}, set = {'SMEMBERS'}, hash = {'HGETALL'},
    zset = {'ZRANGE', 0, -1, 'WITHSCORES'}, stream = {'XRANGE', '-', '+'} }
  redis.call('SELECT', ARGV[1])
  local page, entries = redis.call('SCAN', ARGV[2], 'COUNT', 500), {}
  for _, key in ipairs(page[2]) do
    local type = redis.call('TYPE', key).ok
    local reader = ARGV[3] == 'plain' and readers[type] or {'DUMP'}
    local value = redis.call(reader[1], key, unpack(reader, 2))
    if reader[1] == 'SMEMBERS' then table.sort(value) end
    entries[#entries + 1] = {key, type, redis.call('PTTL', key), value}
  end
  return {page[1], entries}`;

type Entry = readonly [key: Buffer, type: Buffer, ttlMs: Buffer, value: RespValue];

export interface SavedKey {
  readonly db: string;
  readonly key: string;
  /** Zero if the key does not expire. */
  readonly ttlMs: number;
  readonly isStream: boolean;
  /** The result of DUMP. */
  readonly payload: string;
}

/** The number of keys in each database that has any. */
export async function countKeys(client: RedisClient): Promise<Map<string, number>> {
  const [info = ''] = stringsOf(await client.call(['INFO', 'keyspace']));
  return new Map([...info.matchAll(/^db(\d+):keys=(\d+)/gm)].map(([, db = '', count]) => [db, Number(count)]));
}

export function saveKeys(client: RedisClient): Promise<SavedKey[]> {
  return scan(client, 'serialized', (db, entry) => {
    const [key = '', type, ttlMs, payload = ''] = stringsOf(entry);
    return { db, key, ttlMs: Number(ttlMs) < 0 ? 0 : Math.max(1, Number(ttlMs)), isStream: type === 'stream', payload };
  });
}

/** The rows of the view `quorate.redis`. */
export function readKeys(client: RedisClient): Promise<Row[]> {
  return scan(client, 'plain', (db, [key, typeName, ttlMs, raw]) => {
    const type = String(typeName);
    const content = structure(type, toJson(raw));
    const value = typeof content === 'string' ? content : JSON.stringify(content);
    return {
      db: Number(db),
      key: String(key),
      type,
      value,
      json: jsonOrText(value),
      ttl_ms: Number(ttlMs) < 0 ? null : Number(ttlMs),
    };
  });
}

async function scan<Result>(
  client: RedisClient,
  format: 'plain' | 'serialized',
  convert: (db: string, entry: Entry) => Result,
): Promise<Result[]> {
  const results: Result[] = [];
  for (const db of (await countKeys(client)).keys()) {
    // SCAN may return a key twice.
    const byKey = new Map<string, Result>();
    let cursor = '0';
    do {
      const [next, entries] = (await client.call(['EVAL', READ_KEYS, '0', db, cursor, format])) as readonly [
        Buffer,
        Entry[],
      ];
      for (const entry of entries) byKey.set(entry[0].toString('latin1'), convert(db, entry));
      cursor = String(next);
    } while (cursor !== '0');
    for (const [, result] of [...byKey].sort(([a], [b]) => (a < b ? -1 : 1))) results.push(result);
  }
  return results;
}

function toJson(value: RespValue): string | Json[] {
  return Array.isArray(value) ? value.map(toJson) : Buffer.isBuffer(value) ? value.toString() : '';
}

/** Hashes and sorted sets become objects, and a stream becomes the list of its entries' fields. */
function structure(type: string, value: Json): Json {
  if (!Array.isArray(value)) return value;
  if (type === 'stream') return value.map(([, fields]) => structure('hash', fields));
  if (type !== 'hash' && type !== 'zset') return value;
  return Object.fromEntries(value.flatMap((name, index) => (index % 2 === 0 ? [[name, value[index + 1]]] : [])));
}
