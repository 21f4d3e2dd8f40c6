/** Tests basic placement properties, and the published fraction of keys that move when a node is added. */
import { expect, test } from 'vitest';
import { createPlacement } from './create-placement.ts';
import { keyTable } from './keys.ts';
import { type PlacementNode, placeAll } from './placement.ts';

const KEYS = keyTable(Array.from({ length: 20_000 }, (_, index) => `user:${index}`));

const nodes = (count: number): PlacementNode[] =>
  Array.from({ length: count }, (_, index) => ({ id: `node-${index}`, weight: 1 }));

function movedShare(algorithm: string): number {
  const before = placeAll(createPlacement(algorithm, nodes(10)), KEYS);
  const after = placeAll(createPlacement(algorithm, nodes(11)), KEYS);
  return before.reduce((moved, node, key) => moved + Number(node !== after[key]), 0) / KEYS.count;
}

test.each([
  // Going from 10 to 11 nodes must move at least 1/11 = 0.0909 of the keys; modulo hashing moves n/(n + 1).
  ['consistent_hash', 0.0909, 0.02],
  ['jump_consistent_hash', 0.0909, 0.01],
  ['modulo', 10 / 11, 0.01],
])('%s moves %f of the keys when an eleventh node is added', (algorithm, share, tolerance) => {
  expect(Math.abs(movedShare(algorithm) - share)).toBeLessThan(tolerance);
});

test('a ring respects weights and places replicas on distinct nodes, owner first', () => {
  const weighted = nodes(4).map((node, index) => ({ ...node, weight: index + 1 }));
  const placement = createPlacement('consistent_hash', weighted, { virtualNodes: 1000 });
  const counts = [0, 0, 0, 0];
  for (const node of placeAll(placement, KEYS)) counts[node] = (counts[node] ?? 0) + 1;
  for (const [index, count] of counts.entries()) expect(count / KEYS.count).toBeCloseTo((index + 1) / 10, 1);
  const key = new TextEncoder().encode('user:1');
  const replicas = placement.replicas?.(key, 0, key.length, 3) ?? [];
  expect(replicas[0]).toBe(placement.place(key, 0, key.length));
  expect(new Set(replicas).size).toBe(3);
});
