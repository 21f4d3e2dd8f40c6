/**
 * Tests that the algorithms are consistent (removing a node moves only that node's keys) and meet the load bounds from
 * their papers.
 */
import { expect, test } from 'vitest';
import { balanceOf, loadsOfNodes } from '../balance.ts';
import { createPlacement } from '../create-placement.ts';
import { keyTable } from '../keys.ts';
import { type PlacementNode, type PlacementSettings, placeAll } from '../placement.ts';

const KEYS = keyTable(Array.from({ length: 50_000 }, (_, index) => `order:${index}`));
const NODES = Array.from({ length: 10 }, (_, index): PlacementNode => ({ id: `10.0.0.${index}:90`, weight: 1 }));

function ownersOf(algorithm: string, nodes: readonly PlacementNode[], settings?: PlacementSettings): string[] {
  return Array.from(placeAll(createPlacement(algorithm, nodes, settings), KEYS), (node) => nodes[node]?.id ?? '');
}

function peakOf(algorithm: string, settings: PlacementSettings): number {
  const owners = placeAll(createPlacement(algorithm, NODES, settings), KEYS);
  return balanceOf(
    loadsOfNodes(owners, NODES.length),
    NODES.map(({ weight }) => weight),
  ).peakToMean;
}

test.each(['consistent_hash', 'multi_probe', 'rendezvous', 'anchor_hash', 'envoy_ring_hash_points'])(
  '%s: removing a middle node moves only its keys',
  (algorithm) => {
    const before = ownersOf(algorithm, NODES);
    const remaining = NODES.filter((_, index) => index !== 4);
    const after = ownersOf(algorithm, remaining, { previousNodes: NODES, ringSize: 9 * 103 });
    const removed = NODES[4]?.id;
    const newOwners = new Set<string>();
    for (const [key, owner] of before.entries()) {
      if (owner === removed) newOwners.add(after[key] ?? '');
      else if (after[key] !== owner) expect.fail(`key ${key} moved from ${owner} to ${after[key]}`);
    }
    expect(newOwners.size).toBe(9);
  },
);

test('anchor hash gives a new node the bucket of a removed node, or else an equal share of the keys', () => {
  const before = ownersOf('anchor_hash', NODES);
  const replaced = NODES.map((node, index) => (index === 4 ? { id: 'new', weight: 1 } : node));
  const swapped = ownersOf('anchor_hash', replaced, { previousNodes: NODES });
  expect(swapped).toEqual(before.map((owner) => (owner === NODES[4]?.id ? 'new' : owner)));
  const grown = ownersOf('anchor_hash', [...NODES, { id: 'new', weight: 1 }], { previousNodes: NODES });
  const moved = grown.filter((owner, key) => owner !== before[key]);
  expect(new Set(moved)).toEqual(new Set(['new']));
  expect(moved.length / KEYS.count).toBeCloseTo(1 / 11, 2);
});

/**
 * An independent program measured the fraction of keys that overflow their node with 16 points per node: 8.5% and 2.6%.
 */
test.each([
  [0.1, 0.085],
  [0.25, 0.026],
])('bounded loads with slack %f keep every node within the bound and displace few keys', (loadSlack, share) => {
  const settings = { loadSlack, virtualNodes: 16 };
  expect(peakOf('bounded_loads', settings)).toBeLessThanOrEqual(1 + loadSlack + NODES.length / KEYS.count);
  const unbounded = ownersOf('consistent_hash', NODES, settings);
  const bounded = ownersOf('bounded_loads', NODES, settings);
  const displaced = bounded.filter((owner, key) => owner !== unbounded[key]).length / KEYS.count;
  expect(displaced).toBeGreaterThan(0);
  expect(displaced).toBeLessThan(4 * share + 0.1);
});

/** An independent measurement with ten nodes gave 1.067 for one ring; the paper's bound is 1.05 for many nodes. */
test('21 probes bring the average peak load close to the mean, and one probe does not', () => {
  const meanPeak = (probes: number): number => {
    const peaks = Array.from({ length: 10 }, (_, ring) => {
      const nodes = NODES.map((_, index) => ({ id: `${ring}-${index}`, weight: 1 }));
      const owners = placeAll(createPlacement('multi_probe', nodes, { probes }), KEYS);
      return Math.max(...loadsOfNodes(owners, nodes.length)) / (KEYS.count / nodes.length);
    });
    return peaks.reduce((sum, peak) => sum + peak, 0) / peaks.length;
  };
  expect(meanPeak(21)).toBeLessThan(1.12);
  expect(meanPeak(1)).toBeGreaterThan(2);
});

test.each([
  'consistent_hash',
  'rendezvous',
  'envoy_ring_hash_points',
  'envoy_maglev_table',
  'ketama_libmemcached_weighted',
])('%s loads nodes by their weights', (algorithm) => {
  const weighted = NODES.slice(0, 4).map((node, index) => ({ ...node, weight: index + 1 }));
  const settings = { virtualNodes: 1000 };
  const owners = placeAll(createPlacement(algorithm, weighted, settings), KEYS);
  const loads = loadsOfNodes(owners, 4);
  for (const [index, load] of loads.entries()) expect(load / KEYS.count / ((index + 1) / 10)).toBeCloseTo(1, 0);
});
