import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { hotKeys } from './hot-keys.ts';
import { sampledWorkload, zipfWorkload } from './workload.ts';
import { harmonic } from './zipf.ts';

test.each([0, 0.5, 0.99, 1, 1.2, 2])('harmonic numbers of exponent %f are the sums they stand for', (exponent) => {
  let sum = 0;
  for (let rank = 1; rank <= 200_000; rank++) sum += rank ** -exponent;
  expect(harmonic(200_000, exponent) / sum).toBeCloseTo(1, 10);
  expect(harmonic(17, exponent)).toBeLessThan(harmonic(18, exponent));
});

test('the most popular keys have the shares that the law gives them', () => {
  // Σ 1/k² is π²/6, so that of very many keys the first has 6/π².
  expect(1 / harmonic(1e9, 2)).toBeCloseTo(6 / Math.PI ** 2, 8);
  expect(harmonic(250, 0)).toBe(250);
  const { shares, rest } = zipfWorkload({ exponent: 0.9, keys: 5_000_000 });
  expect(shares.reduce((sum, share) => sum + share, rest)).toBeCloseTo(1, 10);
  expect(rest).toBeGreaterThan(0.2);
});

test('a million requests are counted, and their hot keys are those that were drawn most', () => {
  const draw = createPrng(3);
  const users = Array.from({ length: 20_000 }, (_, index) => `user:${index}`);
  const requests = Array.from({ length: 1_000_000 }, (_, index) =>
    index % 20 === 0 ? 'celebrity' : (users[draw.nextInt(users.length)] as string),
  );
  const workload = sampledWorkload(requests);
  expect(workload.keys.length).toBe(new Set(requests).size);
  const [hottest, ...others] = hotKeys(workload, 0.01);
  expect(others).toEqual([]);
  expect(hottest).toMatchObject({ key: 'celebrity', share: 0.05, parts: 5 });
});

test('what a few requests show may be chance, and is not called hot', () => {
  const requests = 'aabcdefghijklmnopqr'.split('');
  const few = sampledWorkload(requests);
  expect(hotKeys(few, 0.05)).toEqual([]);
  const many = sampledWorkload(Array.from({ length: 100 }, () => requests).flat());
  expect(hotKeys(many, 0.08).map(({ key }) => key)).toEqual(['a']);
});
