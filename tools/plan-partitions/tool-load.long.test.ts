/**
 * Tests `plan_partitions` on load, changes, replicas, ranges and tenants, using values that are easy to verify, and on
 * invalid requests.
 */
import { expect, test } from 'vitest';
import { createPrng } from '../../src/kernel/prng.ts';
import { markupErrors } from '../../src/render/diagrams/testdata/xml-checker.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { PartitionReport } from './schema.ts';

const { resultOf: plan, failureOf } = toolCaller<PartitionReport>('plan_partitions');

test('balance and hot keys match an independent count of the requests', async () => {
  const rng = createPrng(8);
  const keys = Array.from({ length: 3000 }, (_, index) => (index % 5 === 0 ? 'star' : `user:${rng.nextInt(1000)}`));
  const nodes = ['a', 'b', 'c'];
  const { balance, hot_keys: hot, lookups, placement } = await plan({ nodes, keys });
  const { lookups: first } = await plan({ nodes, keys: [...new Set(keys)].slice(0, 500) });
  const { lookups: others } = await plan({ nodes, keys: [...new Set(keys)].slice(500) });
  const nodeOf = new Map([...first, ...others].map(({ key, node }) => [key, node]));
  const counts = nodes.map((node) => keys.filter((key) => nodeOf.get(key) === node).length);
  expect(lookups.length).toBe(20);
  expect(balance?.peak_to_mean).toBeCloseTo(Math.max(...counts) / 1000, 3);
  expect(placement?.nodes.map(({ share }) => Math.round(3000 * share))).toEqual(counts);
  expect(hot).toEqual([{ key: 'star', share: 0.2, node: lookups[0]?.node, parts: 3 }]);
});

test('a new node takes its share, in the time that its bandwidth allows', async () => {
  const { movement } = await plan({
    algorithm: 'rendezvous',
    nodes: 9,
    change: { add: ['new'] },
    data_gb: 1000,
    replicas: 3,
    bandwidth_mb_per_second: 300,
  });
  expect(movement).toMatchObject({ ideal: 0.1, needless: 0, busiest: 'new' });
  // A tenth of 3,000 GB at 0.3 GB per second.
  expect(Math.abs((movement?.seconds ?? 0) / 1000 - 1)).toBeLessThan(0.05);
});

test('adding Kafka partitions moves three quarters of the keys, but adding a broker moves only its share', async () => {
  const more = await plan({ algorithm: 'kafka', partitions: 12, change: { partitions: 16 } });
  // A key stays if its hash has the same remainder modulo 12 and 16, which holds for 12 of 48 residues.
  expect(more.movement?.fraction).toBeCloseTo(0.75, 2);
  const brokers = await plan({ algorithm: 'kafka', partitions: 60, nodes: 4, change: { add: ['5th'] } });
  expect(brokers.movement).toMatchObject({ fraction: 0.2, ideal: 0.2, needless: 0 });
});

test('doubling a node’s weight moves keys only to that node', async () => {
  const { movement } = await plan({ nodes: ['a', 'b', 'c'], virtual_nodes: 2000, change: { reweight: { b: 2 } } });
  // From a third to a half.
  expect(movement).toMatchObject({ ideal: 0.1667, needless: 0, busiest: 'b' });
  expect(Math.abs((movement?.fraction ?? 0) - 1 / 6)).toBeLessThan(0.02);
});

test('places replicas in distinct zones while enough zones exist', async () => {
  const nodes = ['a1', 'a2', 'b1', 'b2'].map((id) => ({ id, zone: id.slice(0, 1) }));
  const two = await plan({ nodes, replicas: 2 });
  expect(two.placement?.copies).toMatchObject({ zones: 2, in_one_zone: 1 });
  expect(two.next_steps.join(' ')).not.toContain('zone');
  const three = await plan({ nodes, replicas: 3 });
  expect(three.placement?.copies).toMatchObject({ zones: 2, in_one_zone: 2 });
  expect(three.next_steps.join(' ')).toContain('not a majority');
});

test('reports a popular key that exceeds the partition limit', async () => {
  const load = { key_distribution: { zipf_exponent: 1, keys: 1_000_000 }, requests_per_second: 100_000 };
  const { hot_keys: hot = [] } = await plan({ nodes: 10, system: 'dynamodb', ...load });
  // 100,000 per second divided by the millionth harmonic number, 14.39, gives 6,948 for the first key and 1/k of that
  // for the k-th.
  expect(hot[0]).toMatchObject({ key: 'key-1', share: 0.06948, parts: 7, over_limit: true });
  expect(hot.length).toBe(6);
});

test('counts a key as moved when its partition changes, even on the same node', async () => {
  const change = { partitions: 24 };
  const alone = await plan({ algorithm: 'kafka', partitions: 12, change });
  const onNodes = await plan({ algorithm: 'kafka', partitions: 12, nodes: ['a', 'b', 'c'], change });
  // hash mod 24 is hash mod 12 for half of all hashes.
  expect(alone.movement?.fraction).toBeCloseTo(0.5, 2);
  expect(onNodes.movement).toEqual(alone.movement);
});

test('without limits, creates one equal range per node or partition', async () => {
  const keys = Array.from({ length: 1_000 }, (_, index) => `user:${1_000 + ((index * 619) % 1_000)}`);
  for (const request of [{ nodes: 10 }, { partitions: 10 }]) {
    const { ranges, balance } = await plan({ scheme: 'range', keys, ...request });
    expect(ranges?.splits.map(({ start }) => start)).toEqual([
      '',
      ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => `user:1${n}`),
    ]);
    expect(balance?.peak_to_mean).toBe(1);
  }
});

test('keeps ranges within the size limit and detects sequential keys', async () => {
  const keys = Array.from({ length: 1000 }, (_, index) => `2026-01-${String(index).padStart(6, '0')}`);
  // 2.6 GB needs 10 ranges of 256 MiB.
  const report = await plan({ scheme: 'range', keys, system: 'tikv', data_gb: 2.6, nodes: ['a', 'b'] });
  expect(report.ranges?.splits.length).toBe(10);
  expect(report.ranges?.new_keys_in_one_tenth).toBe(1);
  expect(report.balance).toMatchObject({ peak_to_mean: 1, cv: 0 });
  expect(report.next_steps.join(' ')).toContain('one range takes all inserts');
});

test('large tenants get dedicated partitions', async () => {
  const keys = Array.from({ length: 1000 }, (_, index) => (index % 2 === 0 ? `big:${index}` : `small-${index % 99}:1`));
  const { tenants, balance } = await plan({ scheme: 'composite', partitions: 8, keys });
  expect(tenants?.isolated[0]).toEqual({ tenant: 'big', share: 0.5, partitions: 4 });
  expect(balance?.peak_to_mean).toBeLessThan((tenants?.hashed_peak_to_mean ?? 0) / 2);
});

test('a brief result has either the lookups or the balance', async () => {
  const brief = { response_format: 'brief', algorithm: 'redis', nodes: ['a', 'b', 'c'] };
  const request = await plan({ ...brief, keys: ['user:1', 'user:2'] });
  expect(request.lookups[0]).toEqual({ key: 'user:1', slot: 10_778, node: 'b' });
  expect(request.balance).toBeUndefined();
  const sample = await plan({ ...brief, keys: Array.from({ length: 1000 }, (_, index) => `user:${index % 500}`) });
  expect(sample.lookups).toEqual([]);
  expect(sample.placement?.nodes).toHaveLength(3);
});

test('charts are well-formed and deterministic', async () => {
  const input = { nodes: ['a', 'b', 'c'], virtual_nodes: 5, charts: true };
  const { charts = {} } = await plan(input);
  expect(Object.keys(charts)).toEqual(['load_svg', 'ring_svg']);
  for (const svg of Object.values(charts)) expect(markupErrors(svg)).toEqual([]);
  expect((await plan(input)).charts).toEqual(charts);
});

test.each([
  [{ nodes: ['a', 'b'], change: { remove: ['z'] } }, 'input/invalid at change.remove[0]'],
  [{ nodes: ['a', 'b'], change: { remove: ['a', 'b'] } }, 'input/conflict at change.remove'],
  [{ nodes: ['a', 'b'], change: { add: ['b'] } }, 'input/conflict at change.add[0].id'],
  [{ nodes: [{ id: 'a', weight: -1 }] }, 'input/invalid at nodes[0].weight'],
  [{ nodes: [{ id: 'a', zone: 'x' }, 'b'], replicas: 2 }, 'input/missing at nodes[1].zone'],
  [{ nodes: ['a'], data_gb: 1, bandwidth_mb_per_second: 0 }, 'input/invalid at bandwidth_mb_per_second'],
  [{ nodes: ['a'], keys: ['k'], key_distribution: { zipf_exponent: 1 } }, 'input/conflict at key_distribution'],
  [{ nodes: ['a'], key_distribution: { type: 'normal' } }, 'input/invalid at key_distribution'],
  [{ scheme: 'range', keys: ['a', 'b'], system: 'tikv', data_gb: 100 }, 'input/invalid at keys'],
  [{ scheme: 'range', keys: ['a', 'b'], system: 'dynamodv' }, 'input/invalid at system'],
  [{ scheme: 'composite', keys: ['a:1'] }, 'input/missing at partitions'],
  [{ algorithm: 'kafka', partitions: 10_001, key_distribution: { zipf_exponent: 1 } }, 'input/too_large at partitions'],
])('rejects an invalid request: %j', async (args, failure) => {
  const { code, path } = await failureOf(args);
  expect(`${code} at ${path}`).toBe(failure);
});

test('a change of too many partitions is ignored because of their number', async () => {
  const args = { algorithm: 'kafka', keys: ['a'], change: { partitions: 20_000 } };
  expect((await plan({ ...args, partitions: 10_000 })).movement).toBeDefined();
  const report = await plan({ ...args, partitions: 10_001 });
  expect(report.movement).toBeUndefined();
  expect(report.assumptions).toContainEqual(expect.stringMatching(/^change had no effect: .* more than 10000 /));
});

/** The hash is an FNV test vector. Clearing its sign bit would give partition 2, and an unsigned remainder 10. */
test('Sarama takes the absolute value of the signed remainder', async () => {
  const { lookups } = await plan({ algorithm: 'sarama', partitions: 15, keys: ['foobar'] });
  expect(lookups).toEqual([{ key: 'foobar', fnv1a: 0xbf9cf968, partition: 6 }]);
});

test.each([
  [{ scheme: 'composite', partitions: 1_000_000, keys: ['a:1', 'b:1'] }, 'partitions'],
  [{ algorithm: 'ring_hash', nodes: 3, ring_size: 8_388_608 }, 'ring_size'],
  [{ algorithm: 'ring_hash', nodes: 1_000, virtual_nodes: 10_000 }, 'virtual_nodes'],
])('%j is too large, at the argument that gives the size', async (request, path) => {
  expect(await failureOf(request)).toMatchObject({ code: 'input/too_large', path });
});
