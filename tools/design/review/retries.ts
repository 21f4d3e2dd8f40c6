/** Checks that all retries fit within the deadline, and that each attempt's timeout exceeds a round trip. */

import { DEFAULT_POLICY } from '../../../src/engines/retry/policy.ts';
import { scheduleOf } from '../../../src/engines/retry/schedule.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import type { Check, Refutation, ReviewContext } from './check.ts';
import type { ClaimedSetting } from './settings.ts';

const ATTEMPTS_MAX = 1_000;

export function checkRetries({ settings, problem }: ReviewContext): Check[] {
  const { attemptTimeoutMs, deadlineMs, longestDelayMs, firstDelayMs } = settings;
  const roundTripMs = 2 * (problem.network_assumptions?.latency_ms ?? 0);
  const checks: Check[] = [];
  const add = (setting: ClaimedSetting, claim: string, refutation: Refutation | undefined): void => {
    checks.push({ path: setting.path, claim, refutation });
  };
  if (attemptTimeoutMs !== undefined && roundTripMs > 0) {
    const computed = `one round trip takes ${roundTripMs} ms, so every attempt times out`;
    const refutation = { computed, evidence: '2 × latency_ms' };
    add(
      attemptTimeoutMs,
      `each attempt waits ${attemptTimeoutMs.value} ms`,
      attemptTimeoutMs.value > roundTripMs ? undefined : refutation,
    );
  }
  if (longestDelayMs !== undefined && firstDelayMs !== undefined) {
    const refutation = {
      computed: `the first backoff delay is already ${firstDelayMs.value} ms`,
      evidence: 'backoff delays do not decrease',
    };
    add(
      longestDelayMs,
      `no backoff delay is longer than ${longestDelayMs.value} ms`,
      longestDelayMs.value >= firstDelayMs.value ? undefined : refutation,
    );
  }
  if (deadlineMs !== undefined)
    add(deadlineMs, `retries end within ${deadlineMs.value} ms`, refuteDeadline(settings, deadlineMs.value));
  return checks;
}

/** The last attempt must begin and finish before the deadline. */
function refuteDeadline(settings: ReviewContext['settings'], deadlineMs: number): Refutation | undefined {
  const { attempts, firstDelayMs, longestDelayMs, multiplier, jitter, attemptTimeoutMs } = settings;
  const maxAttempts = attempts?.value;
  if (maxAttempts === undefined || maxAttempts < 1 || maxAttempts > ATTEMPTS_MAX || !Number.isInteger(maxAttempts))
    return undefined;
  const initialDelayMs = firstDelayMs?.value ?? DEFAULT_POLICY.initialDelayMs;
  const schedule = scheduleOf(
    {
      ...DEFAULT_POLICY,
      maxAttempts,
      initialDelayMs,
      maxDelayMs: Math.max(initialDelayMs, longestDelayMs?.value ?? DEFAULT_POLICY.maxDelayMs),
      multiplier: Math.max(1, multiplier?.value ?? DEFAULT_POLICY.multiplier),
      jitter: Math.min(1, jitter?.value ?? DEFAULT_POLICY.jitter),
      attemptTimeoutMs: attemptTimeoutMs?.value ?? 0,
    },
    createPrng(0),
  );
  if (deadlineMs >= Math.floor(schedule.longestMs)) return undefined;
  return {
    computed: `${maxAttempts} attempts and their backoff delays take up to ${Math.ceil(schedule.longestMs)} ms`,
    evidence: 'sum of the maximum backoff delays and the timeouts of all attempts',
  };
}
