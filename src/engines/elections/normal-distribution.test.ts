import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { normalQuantile, normalTail, standardNormal } from './normal-distribution.ts';

/**
 * Abramowitz and Stegun, Handbook of Mathematical Functions, tables 26.1 and 26.2: Q(x), and -log10 Q(x) for large x.
 */
test.each([
  [0, 0.5],
  [1, 0.158655253931],
  [2, 0.022750131948],
  [3, 0.001349898032],
  [5, 2.866515719e-7],
])('the tail probability beyond %s standard deviations is %s', (deviations, probability) => {
  expect(normalTail(deviations) / probability).toBeCloseTo(1, 9);
  expect(normalTail(-deviations)).toBeCloseTo(1 - probability, 12);
});

test.each([
  [10, 23.11805],
  [20, 88.5601],
])('-log10 of the tail probability beyond %s standard deviations is %s', (deviations, zeros) => {
  expect(-Math.log10(normalTail(deviations))).toBeCloseTo(zeros, 4);
});

test('the quantile function inverts the tail probability', () => {
  for (const below of [1e-6, 0.2, 0.5, 0.99, 0.999999])
    expect(1 - normalTail(normalQuantile(below))).toBeCloseTo(below, 10);
});

test('the fraction of samples beyond two standard deviations matches the tail probability', () => {
  const rng = createPrng(5);
  const beyond = Array.from({ length: 200_000 }, () => standardNormal(rng)).filter((value) => value > 2).length;
  expect(beyond / 200_000).toBeCloseTo(normalTail(2), 2);
});
