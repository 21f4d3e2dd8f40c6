import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { WaitDraw } from './draw-wait.ts';
import { deduplicationWindow, earliestDuplicateMs, isIdempotentByName } from './idempotency.ts';
import { DEFAULT_POLICY } from './policy.ts';
import { scheduleOf } from './schedule.ts';

test('no duplicate of a call that times out every time comes after the window, or before the earliest', () => {
  const policy = { ...DEFAULT_POLICY, jitterMode: 'full', retryOn: ['timeout'], attemptTimeoutMs: 20_000_000 } as const;
  const prng = createPrng(4);
  const wait = new WaitDraw(policy);
  const { longestMs, attempts } = scheduleOf(policy, prng);
  const { neededMs, recommendedMs } = deduplicationWindow(longestMs, 1000);
  const earliestMs = earliestDuplicateMs(policy, attempts[1]?.waitMs.min ?? 0) ?? Infinity;
  for (let call = 0; call < 1000; call++) {
    let sentMs = 0;
    for (let retry = 1; retry < policy.maxAttempts; retry++) {
      sentMs += policy.attemptTimeoutMs + wait.nextMs(retry, 0, prng);
      if (sentMs < earliestMs || sentMs + 1000 > neededMs) throw new Error(`a duplicate after ${sentMs} ms`);
    }
  }
  expect(recommendedMs).toBe(neededMs);
});

/** https://docs.stripe.com/api/idempotent_requests and others: keys are removed after at least 24 hours. */
test('a day is enough for what ends sooner, and all that can be said of what never ends', () => {
  expect(deduplicationWindow(5000, 1000)).toEqual({ neededMs: 6000, recommendedMs: 86_400_000 });
  expect(deduplicationWindow(Infinity, 1000)).toEqual({ neededMs: Infinity, recommendedMs: 86_400_000 });
});

test('there is no duplicate where nothing is repeated in doubt', () => {
  expect(earliestDuplicateMs({ ...DEFAULT_POLICY, retryOn: ['unavailable'] }, 40)).toBeUndefined();
  expect(earliestDuplicateMs({ ...DEFAULT_POLICY, maxAttempts: 1 }, 0)).toBeUndefined();
  expect(earliestDuplicateMs({ ...DEFAULT_POLICY, maxAttempts: 1, hedgeAfterMs: 20 }, 0)).toBe(20);
});

test('methods are idempotent as RFC 9110 says', () => {
  const methods = ['GET /a', 'PUT /a', 'DELETE /a', 'POST /a', 'PATCH /a', 'CONNECT a', 'charge card', 'GETAWAY'];
  expect(methods.filter(isIdempotentByName)).toEqual(['GET /a', 'PUT /a', 'DELETE /a']);
});
