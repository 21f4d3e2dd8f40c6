/**
 * How clients retry: the usual policy, with a timeout per attempt that outlasts a failover, and the deadline that
 * follows from both.
 */

import { DEFAULT_POLICY } from '../../../src/engines/retry/policy.ts';
import { scheduleOf } from '../../../src/engines/retry/schedule.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import type { Milliseconds } from '../../../src/kernel/units.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';

export type RetrySettings = NonNullable<DistributedSolution['configuration']['retry']>;

/** A request repeated within this time gets the answer of the first one. */
export const DEDUPLICATION_WINDOW_MS = 300_000;

export function retrySettings(noticeMs: Milliseconds): RetrySettings {
  const policy = { ...DEFAULT_POLICY, attemptTimeoutMs: noticeMs };
  const { longestMs } = scheduleOf(policy, createPrng(0));
  return {
    max_attempts: policy.maxAttempts,
    initial_delay_ms: policy.initialDelayMs,
    max_delay_ms: policy.maxDelayMs,
    multiplier: policy.multiplier,
    jitter: policy.jitter,
    attempt_timeout_ms: noticeMs,
    deadline_ms: Math.ceil(longestMs),
  };
}
