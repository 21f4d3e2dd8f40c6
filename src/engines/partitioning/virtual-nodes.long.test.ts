/** Compares random rings with the analytical model, and the model with published values. */
import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { balanceOf } from './balance.ts';
import { chiSquareValue } from './chi-square.ts';
import { expectedCv, type RingSize, typicalCvRange, virtualNodesFor } from './virtual-nodes.ts';

/** The shares of nodes on one ring of random points. */
function randomRing({ nodes, virtualNodes }: RingSize, rng: { nextFloat(): number }): Float64Array {
  const points = Array.from({ length: nodes * virtualNodes }, (_, index) => [rng.nextFloat(), index % nodes] as const);
  points.sort(([a], [b]) => a - b);
  const shares = new Float64Array(nodes);
  let last = (points.at(-1)?.[0] ?? 0) - 1;
  for (const [position, node] of points) {
    shares[node] = (shares[node] as number) + position - last;
    last = position;
  }
  return shares;
}

test.each([
  { nodes: 10, virtualNodes: 1 },
  { nodes: 10, virtualNodes: 16 },
  { nodes: 4, virtualNodes: 100 },
  { nodes: 100, virtualNodes: 10 },
])('random rings match the model: %o', (size) => {
  const rng = createPrng(5);
  const weights = new Array<number>(size.nodes).fill(1);
  const rings = Array.from({ length: 800 }, () => balanceOf(randomRing(size, rng), weights));
  const mean = (values: number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  expect(Math.sqrt(mean(rings.map(({ cv }) => cv ** 2))) / expectedCv(size)).toBeCloseTo(1, 1);
  if (size.virtualNodes < 10) return;
  const [low, high] = typicalCvRange(size);
  const coverage = rings.filter(({ cv }) => low <= cv && cv <= high).length / rings.length;
  expect(coverage).toBeGreaterThan(0.92);
  expect(coverage).toBeLessThan(0.98);
});

/**
 * J. Lamping, E. Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm", 2014, table 1: standard error of the
 * bucket size over the mean, and the interval that holds 99% of buckets, by points for each of very many buckets.
 */
test.each([
  [1, 0.9979, undefined],
  [10, 0.3151, undefined],
  [100, 0.0997, [0.76, 1.28]],
  [1000, 0.0315, [0.92, 1.09]],
] as const)('with %i points per node the cv is the published %f', (virtualNodes, published, interval) => {
  expect(expectedCv({ nodes: 1000, virtualNodes })).toBeCloseTo(published, 2);
  const degrees = 2 * virtualNodes;
  for (const [index, bound] of (interval ?? []).entries()) {
    expect(Math.abs(chiSquareValue(index === 0 ? -2.576 : 2.576, degrees) / degrees - bound)).toBeLessThan(0.01);
  }
});

test('virtualNodesFor returns the minimum number of points for a target cv', () => {
  for (const [cv, nodes] of [
    [0.1, 10],
    [0.05, 3],
    [0.02, 100],
  ] as const) {
    const virtualNodes = virtualNodesFor(cv, nodes);
    expect(expectedCv({ nodes, virtualNodes })).toBeLessThanOrEqual(cv);
    expect(expectedCv({ nodes, virtualNodes: virtualNodes - 1 })).toBeGreaterThan(cv);
  }
});
