/** What every placement keeps, and how many keys each moves when a node is added: figures of the papers. */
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
  // Of 10 to 11 nodes at least 1/11 = 0.0909 of the keys must move; of n to n + 1 by modulo n/(n + 1) do.
  ['consistent_hash', 0.0909, 0.02],
  ['jump_consistent_hash', 0.0909, 0.01],
  ['modulo', 10 / 11, 0.01],
])('%s moves %f of the keys when an eleventh node comes', (algorithm, share, tolerance) => {
  expect(Math.abs(movedShare(algorithm) - share)).toBeLessThan(tolerance);
});

test('a ring gives heavier nodes more, and copies to distinct nodes, the owner first', () => {
  const weighted = nodes(4).map((node, index) => ({ ...node, weight: index + 1 }));
  const placement = createPlacement('consistent_hash', weighted, { virtualNodes: 1000 });
  const counts = [0, 0, 0, 0];
  for (const node of placeAll(placement, KEYS)) counts[node] = (counts[node] ?? 0) + 1;
  for (const [index, count] of counts.entries()) expect(count / KEYS.count).toBeCloseTo((index + 1) / 10, 1);
  const key = new TextEncoder().encode('user:1');
  const copies = placement.replicas?.(key, 0, key.length, 3) ?? [];
  expect(copies[0]).toBe(placement.place(key, 0, key.length));
  expect(new Set(copies).size).toBe(3);
});
