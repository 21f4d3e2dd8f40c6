import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { type OverloadOutcome, simulateOverload } from './overload.ts';
import { DEFAULT_POLICY, type RetryPolicy } from './policy.ts';

const BUDGET = { ratio: 0.1, burst: 10 };

/**
 * A database for 300 queries per second that is gone for ten seconds, as in N. Bronson et al., "Metastable Failures",
 * HotOS 2021.
 */
function afterOutage(callsPerSecond: number, policy: Partial<RetryPolicy>): OverloadOutcome {
  const overload = { capacityPerSecond: 300, callsPerSecond, outageMs: 10_000, attemptTimeoutMs: 1000 };
  return simulateOverload({ ...DEFAULT_POLICY, maxAttempts: 2, ...policy }, overload, createPrng(21));
}

test('with one retry 140 calls a second recover, and 280 never do', () => {
  expect(afterOutage(140, {}).recoveredAfterMs).toBeLessThan(15_000);
  const down = afterOutage(280, {});
  expect(down.recoveredAfterMs).toBeUndefined();
  expect(down.finally.succeededPart).toBeLessThan(0.1);
  expect(down.finally.attemptsPerSecond / 560).toBeCloseTo(1, 1);
});

test.each([2, 3, 5])(
  '%d attempts keep the service down only when its load was more than one in as many',
  (maxAttempts) => {
    const limit = 300 / maxAttempts;
    expect(afterOutage(limit * 0.85, { maxAttempts }).recoveredAfterMs).toBeDefined();
    expect(afterOutage(limit * 1.6, { maxAttempts }).recoveredAfterMs).toBeUndefined();
  },
);

test('a retry budget lets it recover, and so does not retrying', () => {
  expect(afterOutage(240, { maxAttempts: 5 }).recoveredAfterMs).toBeUndefined();
  expect(afterOutage(240, { maxAttempts: 5, retryBudget: BUDGET }).recoveredAfterMs).toBeLessThan(20_000);
  expect(afterOutage(240, { maxAttempts: 1 }).recoveredAfterMs).toBeLessThan(20_000);
});

test('nothing fails before the outage, and nothing succeeds in it that was not retried after it', () => {
  const { seconds } = afterOutage(150, { maxAttempts: 1 });
  expect(seconds.slice(0, 4).map(({ succeededPart }) => succeededPart)).toEqual([1, 1, 1, 1]);
  expect(seconds.slice(5, 13).map(({ succeededPart }) => succeededPart)).toEqual(Array(8).fill(0));
});
