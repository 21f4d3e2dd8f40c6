/**
 * Every published test vector of the systems whose placement is reproduced, asked for as a caller would who copies it
 * into a call, and answers of the systems themselves: the files name the source of each.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { askTool } from '../testdata/ask-tool.ts';

type Json = Readonly<Record<string, unknown>>;

interface Block {
  readonly vectors: readonly Json[];
  readonly servers?: unknown;
}

interface Traps {
  readonly ketama_libmemcached_weighted: Json & { readonly wraparound: Json; readonly extra: Json };
  readonly envoy_ring_hash_points: { readonly lookups: readonly Json[] };
  readonly jump_consistent_hash: { readonly edge_cases: readonly Json[] };
  readonly redis_cluster_slot: { readonly check_value: Json };
}

const FILE = new URL('testdata/placement-vectors.json', import.meta.url);
const { algorithms } = JSON.parse(readFileSync(FILE, 'utf8')) as { algorithms: Record<string, Block & Json> };

/** What a vector gives, and not what it expects. */
const ARGUMENTS = [
  'buckets',
  'partitions',
  'bytes_hex',
  'parts_hex',
  'hash_function',
  'string',
  'routing',
  'hosts',
  'weights',
  'table_size',
  'offset_skip',
  'M',
  'mode',
  'from',
  'note',
];
/** Where `hash` is the name of a function. */
const CHOOSE_HASH = ['jump_of_string', 'libhashkit'];

const { answerTo, outcomeOf } = askTool('plan_partitions');

async function lookups(args: Json): Promise<readonly Json[]> {
  return (await answerTo(args)).lookups as readonly Json[];
}

function splitVector(algorithm: string, vector: Json): { readonly args: Json; readonly expected: Json } {
  const isArgument = (name: string): boolean =>
    ARGUMENTS.includes(name) || (name === 'hash' && CHOOSE_HASH.includes(algorithm));
  const entries = Object.entries(vector).filter(([name]) => name !== 'key');
  const keys = vector.key === undefined ? {} : { keys: [vector.key] };
  return {
    args: { algorithm, ...keys, ...Object.fromEntries(entries.filter(([name]) => isArgument(name))) },
    expected: Object.fromEntries(entries.filter(([name]) => !isArgument(name))),
  };
}

/** Vectors that differ only in their key go into one call. */
function batched(algorithm: string, vectors: readonly Json[]): Map<string, { keys: unknown[]; expected: Json[] }> {
  const batches = new Map<string, { keys: unknown[]; expected: Json[] }>();
  for (const vector of vectors) {
    const { args, expected } = splitVector(algorithm, vector);
    const { keys = [], from: _, ...others } = args as { readonly keys?: readonly unknown[]; readonly from?: string };
    const call = JSON.stringify(others);
    const batch = batches.get(call) ?? { keys: [], expected: [] };
    batch.keys.push(...keys);
    batch.expected.push(expected);
    batches.set(call, batch);
  }
  return batches;
}

test.each(Object.entries(algorithms))('published vectors: %s', async (algorithm, { vectors, servers }) => {
  expect(vectors.length).toBeGreaterThan(0);
  for (const [call, { keys, expected }] of batched(algorithm, vectors)) {
    const args = {
      ...JSON.parse(call),
      ...(keys.length === 0 ? {} : { keys }),
      ...(servers === undefined ? {} : { servers }),
    };
    expect(await lookups(args), call).toMatchObject(expected);
  }
});

interface Measured {
  readonly source: string;
  readonly args: Json & { readonly algorithm: string };
  readonly keys: readonly string[];
  readonly lookups: readonly Json[];
}

const MEASURED = new URL('testdata/measured-placements.json', import.meta.url);
const { calls } = JSON.parse(readFileSync(MEASURED, 'utf8')) as { calls: readonly Measured[] };

test.each(calls)('$args.algorithm as $source', async ({ args, keys, lookups: expected }) => {
  expect(await lookups({ ...args, keys })).toMatchObject(expected);
});

/** What the file has besides vectors, each where it stands there. */
describe('traps of the same file', () => {
  const {
    ketama_libmemcached_weighted: ketama,
    envoy_ring_hash_points: envoy,
    jump_consistent_hash: jump,
    redis_cluster_slot: redis,
  } = algorithms as unknown as Traps;

  test('past the last point of a ring comes the first', async () => {
    const { key, note: _, ...expected } = ketama.wraparound;
    const args = { algorithm: 'ketama_libmemcached_weighted', servers: ketama.servers };
    expect(await lookups({ ...args, keys: [key] })).toMatchObject([expected]);
    expect(await lookups(args)).toEqual([{ points: ketama.points }]);
  });

  test("libketama hashes the names of its table as they stand, memcached's clients drop the usual port", async () => {
    const { servers, points, 'hashi("test")': hash, 'get_server("test")': found } = ketama.extra;
    const [point, server] = found as readonly unknown[];
    const args = { algorithm: 'ketama_libmemcached_weighted', servers };
    expect(await lookups({ ...args, keys: ['test'] })).toMatchObject([{ hash, point, server }]);
    expect(await lookups(args)).toEqual([{ points }]);
    const named = { algorithm: 'ketama', nodes: Object.keys(servers as object), weights: [600, 400], keys: ['test'] };
    const [lookup] = await lookups(named);
    expect(lookup?.point).not.toBe(point);
  });

  test('a ring of Envoy is asked by hash, up to the last point and beyond', async () => {
    const hosts = [90, 91, 92, 93, 94, 95].map((port) => `127.0.0.1:${port}`);
    for (const { hash, host, ring } of envoy.lookups) {
      const args = { algorithm: 'envoy_ring_hash_points', hosts, minimum_ring_size: 12, ring, hash };
      expect(await lookups(args)).toEqual([{ hash, host }]);
    }
  });

  test('no buckets are one, and CRC-16 has its check value', async () => {
    for (const { key, buckets, bucket } of jump.edge_cases) {
      expect(await lookups({ algorithm: 'jump', keys: [key], buckets })).toEqual([{ key, bucket }]);
    }
    expect(await lookups({ algorithm: 'redis', keys: ['123456789'] })).toMatchObject([
      { crc16: redis.check_value['crc16("123456789")'] },
    ]);
  });

  /** The key was found by running the hash backwards; the least token stands for "before the ring". */
  test('no key of Cassandra has the least token', async () => {
    const args = { algorithm: 'cassandra', key_encoding: 'hex', keys: ['dfe76f52023fad4c82b861c2c65c7a6b'] };
    expect(await lookups({ ...args, nodes: ['a', 'b'] })).toMatchObject([{ token: '9223372036854775807', node: 'b' }]);
  });
});

test('the same keys in other forms', async () => {
  const jump = { algorithm: 'jump_consistent_hash', buckets: 11 };
  expect(await lookups({ ...jump, keys: [3735928559] })).toEqual(await lookups({ ...jump, keys: ['3735928559'] }));
  const token = { token: '6333281693291382643' };
  const cassandra = { algorithm: 'cassandra_murmur3_token' };
  expect(await lookups({ ...cassandra, parts_hex: ['00000001', '616c696365'] })).toMatchObject([token]);
  expect(await lookups({ ...cassandra, bytes_hex: ['000400000001000005616c69636500'] })).toMatchObject([token]);
  expect(await lookups({ ...cassandra, keys: [1] })).toMatchObject([{ token: '-4069959284402364209' }]);
  expect(await lookups({ ...cassandra, keys: ['000400000001000005616c69636500'] })).toMatchObject([token]);
  expect(await lookups({ ...cassandra, keys: ['616c696365'] })).toEqual([
    { ...(await lookups({ algorithm: 'cassandra', keys: ['alice'] }))[0], key: '616c696365' },
  ]);
});

test('a node of weight 0 is as good as not there', async () => {
  const keys = Array.from({ length: 50 }, (_, index) => `user:${index}`);
  const drained = await lookups({ nodes: { a: 1, b: 0, c: 1 }, keys });
  expect(drained).toEqual(await lookups({ nodes: ['a', 'c'], keys }));
  const [reweighted, removed] = await Promise.all(
    [{ reweight: { b: 0 } }, { remove: ['b'] }].map((change) => outcomeOf({ nodes: ['a', 'b', 'c'], change })),
  );
  expect(reweighted).toMatchObject({ ok: true });
  expect(reweighted?.ok && reweighted.value.movement).toEqual(removed?.ok && removed.value.movement);
});

test.each(['cassandra', 'randompartitioner'])(
  'a node that joins a ring of %s takes its share and no more',
  async (algorithm) => {
    const outcome = await outcomeOf({ algorithm, nodes: ['a', 'b', 'c'], change: { add: ['d'] } });
    expect(outcome).toMatchObject({
      ok: true,
      value: { movement: { fraction: 0.25, needless: 0 }, assumptions: [expect.stringContaining('getendpoints')] },
    });
  },
);

test.each<[string, Json, Json]>([
  ['numbers in quotes', { nodes: '3', virtual_nodes: '50' }, { nodes: 3, virtual_nodes: 50 }],
  ['names in one text', { nodes: 'a, b' }, { nodes: ['a', 'b'] }],
  ['one key', { nodes: 2, keys: 'x' }, { nodes: 2, keys: ['x'] }],
  ['requests by key', { nodes: 2, keys: { x: 2, y: 1 } }, { nodes: 2, keys: ['x', 'x', 'y'] }],
  ['one new node', { nodes: 2, change: { add: 'c' } }, { nodes: 2, change: { add: ['c'] } }],
  ['so many new nodes', { nodes: 2, change: { add: 1 } }, { nodes: 2, change: { nodes: 3 } }],
  ['numbers as names', { nodes: 3, change: { remove: [2] } }, { nodes: 3, change: { nodes: 2 } }],
  [
    'a distribution by name',
    { nodes: 2, key_distribution: 'zipf' },
    { nodes: 2, key_distribution: { type: 'zipf', exponent: 1 } },
  ],
  [
    'an algorithm as scheme or system',
    { scheme: 'consistent-hash', nodes: 2 },
    { algorithm: 'consistent hashing', nodes: 2 },
  ],
  [
    'a system by its placement',
    { system: 'kafka', partitions: 9, keys: ['a'] },
    { algorithm: 'kafka', partitions: 9, keys: ['a'] },
  ],
])('%s mean the same', async (_, natural, strict) => {
  const [first, second] = await Promise.all([natural, strict].map((args) => outcomeOf(args)));
  expect(first).toMatchObject({ ok: true });
  const answerOf = (outcome: typeof first) => ({ ...(outcome?.ok ? outcome.value : {}), reproduce: '' });
  expect(answerOf(first)).toEqual(answerOf(second));
});

test('what moves are keys, however often each is asked for', async () => {
  const keys = Array.from({ length: 1_500 }, (_, index) => `user:${index}`);
  const popular = [...keys, ...new Array<string>(3_000).fill('user:7')];
  const [once, often] = await Promise.all(
    [keys, popular].map((sample) => outcomeOf({ nodes: 3, keys: sample, change: { add: ['new'] } })),
  );
  expect(once).toMatchObject({ ok: true, value: { movement: { fraction: expect.any(Number) } } });
  expect(often?.ok && often.value.movement).toEqual(once?.ok && once.value.movement);
});

test('limits tell the number of partitions without keys or nodes', async () => {
  const call = { system: 'dynamodb', requests_per_second: 50_000 };
  const hashed = await outcomeOf({ ...call, key_distribution: 'uniform' });
  expect(hashed.ok && (hashed.value.placement as { nodes: unknown[] }).nodes).toHaveLength(50);
  const ranges = await outcomeOf({ scheme: 'range', system: 'cockroachdb', data_gb: 500 });
  // 500 GB in ranges of 512 MiB.
  expect(ranges.ok && ranges.value.summary).toContain(`${Math.ceil(500e9 / 2 ** 29)} partitions`);
});

/** https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/: slots 0-5460, 5461-10922, 10923-16383. */
test('three nodes of Redis Cluster share the slots as its own tool deals them out', async () => {
  const keys = Array.from({ length: 2_000 }, (_, index) => `user:${index}`);
  for (const { slot, node } of await lookups({ algorithm: 'redis', nodes: ['a', 'b', 'c'], keys })) {
    expect(node).toBe(Number(slot) <= 5460 ? 'a' : Number(slot) <= 10_922 ? 'b' : 'c');
  }
});

test.each([
  ['an unknown algorithm', { algorithm: 'md6', nodes: ['a'] }, 'input/invalid', 'rendezvous'],
  ['two nodes of one name', { nodes: ['a', 'b', 'a'] }, 'input/conflict', 'nodes[2]'],
  ['a negative weight', { nodes: [{ id: 'a', weight: -1 }] }, 'input/invalid', 'nodes[0].weight'],
  ['nothing but weight 0', { nodes: { a: 0, b: 0 } }, 'input/conflict', 'above 0'],
  [
    'shards that no index has',
    { algorithm: 'elasticsearch', shards: 5, routing_shards: 7, keys: ['a'] },
    'input/conflict',
    'a multiple of 5',
  ],
  ['no nodes', { keys: ['a'] }, 'input/missing', 'nodes'],
  ['no keys', { nodes: ['a'], keys: [] }, 'input/invalid', 'keys'],
  ['half a character', { nodes: ['a'], keys: ['ok', '\ud800'] }, 'input/invalid', 'keys[1]'],
  ['odd digits', { nodes: ['a'], keys: ['abc'], key_encoding: 'hex' }, 'input/invalid', 'keys[0]'],
  ['too few weights', { nodes: ['a', 'b'], weights: [1] }, 'input/conflict', 'weights'],
  ['a table of any size', { algorithm: 'maglev', nodes: ['a'], table_size: 100 }, 'input/invalid', 'prime'],
  [
    'a hash of memcached that it does not have',
    { algorithm: 'libhashkit', hash: 'sha1', keys: ['a'] },
    'input/invalid',
    'fnv1a_32',
  ],
])('%s is refused with where and what is known', async (_, args, code, said) => {
  const outcome = await outcomeOf(args);
  expect(outcome).toMatchObject({ ok: false, failure: { code } });
  expect(JSON.stringify(outcome)).toContain(said);
});
