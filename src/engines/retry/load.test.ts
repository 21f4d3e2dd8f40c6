import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { attemptsPerCall, layeredAttempts, successProbability } from './load.ts';

test('computes load and success probability for three retries', () => {
  const loads = [0, 0.1, 0.5, 1].map((failure) => Number(attemptsPerCall(4, failure).toFixed(3)));
  expect(loads).toEqual([1, 1.111, 1.875, 4]);
  expect(successProbability(4, 0.5)).toBe(0.9375);
});

test('layers multiply attempts: 4^3 = 64 and 3^5 = 243', () => {
  // B. Beyer et al., "Site Reliability Engineering", ch. 22; D. Yanacek, "Timeouts, retries, and backoff with jitter",
  // Amazon Builders' Library.
  expect(layeredAttempts([4, 4, 4])).toBe(64);
  expect(layeredAttempts([3, 3, 3, 3, 3])).toBe(243);
});

test('simulated retry layers load the server like one layer with the product of their attempts', () => {
  const rng = createPrng(3);
  const layers = [3, 2, 4];
  let reached = 0;
  const call = (depth: number): boolean => {
    const attempts = layers[depth];
    if (attempts === undefined) {
      reached += 1;
      return rng.nextFloat() >= 0.8;
    }
    return Array.from({ length: attempts }).some(() => call(depth + 1));
  };
  const calls = 50_000;
  const successes = Array.from({ length: calls }, () => call(0)).filter(Boolean).length;
  expect(reached / calls / attemptsPerCall(layeredAttempts(layers), 0.8)).toBeCloseTo(1, 1);
  expect(successes / calls).toBeCloseTo(successProbability(24, 0.8), 2);
});
