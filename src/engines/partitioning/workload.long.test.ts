import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { hotKeys } from './hot-keys.ts';
import { sampledWorkload, zipfWorkload } from './workload.ts';
import { harmonic } from './zipf.ts';

test.each([0, 0.5, 0.99, 1, 1.2, 2])('harmonic numbers with exponent %f match the direct sum', (exponent) => {
  let sum = 0;
  for (let rank = 1; rank <= 200_000; rank++) sum += rank ** -exponent;
  expect(harmonic(200_000, exponent) / sum).toBeCloseTo(1, 10);
  expect(harmonic(17, exponent)).toBeLessThan(harmonic(18, exponent));
});

test('key shares follow Zipf’s law', () => {
  // Σ 1/k² is π²/6, so with very many keys the first has a share of 6/π².
  expect(1 / harmonic(1e9, 2)).toBeCloseTo(6 / Math.PI ** 2, 8);
  expect(harmonic(250, 0)).toBe(250);
  const { shares, rest } = zipfWorkload({ exponent: 0.9, keys: 5_000_000 });
  expect(shares.reduce((sum, share) => sum + share, rest)).toBeCloseTo(1, 10);
  expect(rest).toBeGreaterThan(0.2);
});

test('finds the hot key in a sample of a million requests', () => {
  const rng = createPrng(3);
  const users = Array.from({ length: 20_000 }, (_, index) => `user:${index}`);
  const requests = Array.from({ length: 1_000_000 }, (_, index) =>
    index % 20 === 0 ? 'celebrity' : (users[rng.nextInt(users.length)] as string),
  );
  const workload = sampledWorkload(requests);
  expect(workload.keys.length).toBe(new Set(requests).size);
  const [hottest, ...others] = hotKeys(workload, 0.01);
  expect(others).toEqual([]);
  expect(hottest).toMatchObject({ key: 'celebrity', share: 0.05, parts: 5 });
});

test('does not report a hot key from a statistically insignificant sample', () => {
  const requests = 'aabcdefghijklmnopqr'.split('');
  const few = sampledWorkload(requests);
  expect(hotKeys(few, 0.05)).toEqual([]);
  const many = sampledWorkload(Array.from({ length: 100 }, () => requests).flat());
  expect(hotKeys(many, 0.08).map(({ key }) => key)).toEqual(['a']);
});
