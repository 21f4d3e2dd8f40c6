/** Compares the exact shares with the shares observed for 200,000 keys. */
import { expect, test } from 'vitest';
import { loadsOfNodes } from './balance.ts';
import { createPlacement } from './create-placement.ts';
import { keySpaceOf } from './key-space.ts';
import { keyTable } from './keys.ts';
import { placeAll } from './placement.ts';

const KEYS = keyTable(Array.from({ length: 200_000 }, (_, index) => `item/${index}`));
const NODES = [1, 1, 2, 1, 3].map((weight, index) => ({ id: `10.0.0.${index}:80`, weight }));

test.each([
  'consistent_hash',
  'ketama_libmemcached_weighted',
  'envoy_ring_hash_points',
  'envoy_maglev_table',
  'redis_cluster_slot',
  'jump_consistent_hash',
  'kafka_murmur2_partition',
  'elasticsearch_murmur3_routing',
])('%s: the shares from the ring or table match the observed shares', (algorithm) => {
  const placement = createPlacement(algorithm, NODES, { partitions: 12 });
  const { shares, keys, cv, cvInterval } = keySpaceOf(placement);
  expect(keys).toBe(0);
  expect(cvInterval).toEqual([cv, cv]);
  expect(shares.reduce((sum, share) => sum + share, 0)).toBeCloseTo(1, 9);
  const counts = loadsOfNodes(placeAll(placement, KEYS), NODES.length);
  for (const [node, count] of counts.entries()) {
    const share = shares[node] as number;
    // Five standard deviations: a false failure once in two million runs.
    expect(Math.abs(count / KEYS.count - share)).toBeLessThan(5 * Math.sqrt((share * (1 - share)) / KEYS.count));
  }
});

test('estimates a load-dependent placement from sample keys, with a confidence interval', () => {
  const { keys, cv, cvInterval, peakToMean } = keySpaceOf(createPlacement('bounded_loads', NODES, { loadSlack: 0.1 }));
  expect(keys).toBeGreaterThan(0);
  expect(cvInterval[0]).toBeLessThan(cv);
  expect(peakToMean).toBeLessThan(1.1001);
});
