import { expect, test } from 'vitest';
import { exactMcNemar, passAtK, passHatK, wilsonInterval } from './statistics.ts';

test('Wilson intervals match published values', () => {
  // Newcombe, Statistics in Medicine 17 (1998), table I, method 3.
  for (const [passed, total, low, high] of [
    [81, 263, 0.2553, 0.3662],
    [15, 148, 0.0624, 0.1605],
    [0, 20, 0, 0.1611],
    [1, 29, 0.0061, 0.1718],
  ] as const) {
    const interval = wilsonInterval(passed, total);
    expect(interval.low).toBeCloseTo(low, 4);
    expect(interval.high).toBeCloseTo(high, 4);
  }
  expect(wilsonInterval(0, 0)).toEqual({ low: 0, high: 1 });
});

/** All combinations of `k` answers. */
function combinations<T>(answers: readonly T[], k: number): T[][] {
  if (k === 0) return [[]];
  return answers.flatMap((first, index) =>
    combinations(answers.slice(index + 1), k - 1).map((rest) => [first, ...rest]),
  );
}

test('pass@k and pass^k equal the fractions of combinations with any and with all answers correct', () => {
  for (const [passed, total, k] of [
    [2, 5, 3],
    [4, 5, 2],
    [0, 4, 2],
    [4, 4, 4],
    [1, 6, 6],
  ] as const) {
    const all = combinations(
      Array.from({ length: total }, (_, index) => index < passed),
      k,
    );
    expect(passAtK(passed, total, k)).toBeCloseTo(
      all.filter((combination) => combination.includes(true)).length / all.length,
      12,
    );
    expect(passHatK(passed, total, k)).toBeCloseTo(
      all.filter((combination) => !combination.includes(false)).length / all.length,
      12,
    );
  }
});

test('the exact McNemar test matches an enumeration of coin tosses', () => {
  for (const [better, worse] of [
    [0, 0],
    [1, 0],
    [6, 0],
    [9, 1],
    [3, 3],
    [2, 10],
  ] as const) {
    const tosses = better + worse;
    let uneven = 0;
    for (let toss = 0; toss < 2 ** tosses; toss += 1) {
      const heads = toss.toString(2).replaceAll('0', '').length;
      if (Math.abs(2 * heads - tosses) >= Math.abs(better - worse)) uneven += 1;
    }
    expect(exactMcNemar(better, worse)).toBeCloseTo(uneven / 2 ** tosses, 12);
  }
});
