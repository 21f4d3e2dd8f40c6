import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { balanceOf, cvInterval, loadsOfNodes } from './balance.ts';

test('measures load relative to each node’s weight', () => {
  expect(balanceOf([10, 20, 30], [1, 2, 3])).toEqual({ peakToMean: 1, cv: 0, fullest: 0 });
  // With a mean of 20, the relative loads are 0.5, 1 and 1.5.
  const { peakToMean, cv, fullest } = balanceOf([10, 20, 30], [1, 1, 1]);
  expect([peakToMean, fullest]).toEqual([1.5, 2]);
  expect(cv).toBeCloseTo(Math.sqrt((0.25 + 0 + 0.25) / 3), 12);
  expect(balanceOf([0, 0], [1, 1]).cv).toBe(0);
  expect(loadsOfNodes(Uint32Array.of(0, 2, 2), 3, [0.5, 0.25, 0.25])).toEqual(Float64Array.of(0.5, 0, 0.5));
});

/** Samples keys repeatedly and counts how often the interval contains the true cv. */
test.each([
  { name: 'even shares', shares: [1, 1, 1, 1, 1], keys: 500 },
  { name: 'uneven shares', shares: [5, 6, 7, 8, 9, 10], keys: 2000 },
  { name: 'few keys', shares: [1, 2, 3, 4], keys: 60 },
  { name: 'many nodes', shares: Array.from({ length: 50 }, (_, index) => 20 + (index % 7)), keys: 1500 },
])('the confidence interval covers the true cv 95% of the time: $name', ({ shares, keys }) => {
  const rng = createPrng(11);
  const weights = shares.map(() => 1);
  const trueCv = balanceOf(shares, weights).cv;
  const owners = shares.flatMap((share, node) => new Array<number>(share).fill(node));
  const trials = 600;
  let hits = 0;
  for (let trial = 0; trial < trials; trial++) {
    const placed = Uint32Array.from({ length: keys }, () => owners[rng.nextInt(owners.length)] as number);
    const { cv } = balanceOf(loadsOfNodes(placed, shares.length), weights);
    const [low, high] = cvInterval(cv, { keys, nodes: shares.length });
    if (low <= trueCv && trueCv <= high) hits += 1;
  }
  // With 600 trials at 95% each, coverage is at least 92% with probability 99.9%.
  expect(hits / trials).toBeGreaterThan(0.92);
  expect(hits / trials).toBeLessThan(0.995);
});
