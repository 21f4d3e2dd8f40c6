import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { simulateHerd } from './herd.ts';
import { DEFAULT_POLICY, type JitterMode, type RetryPolicy } from './policy.ts';

/**
 * As in the published experiment, the first retry waits twice the 5 ms base, except that decorrelated jitter starts at
 * the base.
 */
function experiment(jitterMode: JitterMode, initialDelayMs = 10): RetryPolicy {
  return { ...DEFAULT_POLICY, initialDelayMs, maxDelayMs: 2000, jitterMode };
}

/**
 * Completion time in milliseconds and total calls, from running the published simulator
 * (github.com/aws-samples/aws-arch-backoff-simulator) on Python 3 with seed 20150304 and 100 trials.
 */
const PUBLISHED: readonly (readonly [string, RetryPolicy, number, readonly [number, number]])[] = [
  ['no backoff', experiment('none', 0), 100, [2030, 2424]],
  ['exponential', experiment('none'), 100, [62_737, 1848]],
  ['equal', experiment('equal'), 100, [6555, 812]],
  ['full', experiment('full'), 100, [4865, 796]],
  ['decorrelated', experiment('decorrelated', 5), 100, [4558, 1003]],
  ['no backoff', experiment('none', 0), 10, [374, 50]],
  ['exponential', experiment('none'), 10, [3486, 51]],
  ['full', experiment('full'), 10, [463, 39]],
];

test.each(PUBLISHED)('%s matches the published simulator', (_, policy, clients, [completionMs, calls]) => {
  const outcome = simulateHerd(policy, clients, 100, createPrng(1));
  expect(outcome.calls / calls).toBeGreaterThan(0.95);
  expect(outcome.calls / calls).toBeLessThan(1.05);
  expect(outcome.completionMs / completionMs).toBeGreaterThan(0.88);
  expect(outcome.completionMs / completionMs).toBeLessThan(1.12);
});

test('full jitter saves more than half of the calls and finishes more than ten times sooner', () => {
  const [none, full] = (['none', 'full'] as const).map((mode) =>
    simulateHerd(experiment(mode), 100, 50, createPrng(7)),
  );
  const calls = (full?.calls ?? 0) / (none?.calls ?? 1);
  expect(Math.abs(calls - 0.43)).toBeLessThan(0.03);
  expect((none?.completionMs ?? 0) / (full?.completionMs ?? 1)).toBeGreaterThan(10);
  expect(full?.doneAtMs).toHaveLength(100);
});
