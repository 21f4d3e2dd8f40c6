/** The client retry settings of a design: those that `generate_retry_config` chooses for its outage. */

import { FAILOVERS } from '../../../src/deployment/write-outage.ts';
import { outagePolicy } from '../../../src/engines/retry/outage.ts';
import { scheduleOf } from '../../../src/engines/retry/schedule.ts';
import { DAY_MS } from '../../../src/engines/retry/targets/durations.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import type { Milliseconds } from '../../../src/kernel/units.ts';
import type { SolutionConfiguration } from '../../../src/runtime/schemas/solution.ts';

export type RetrySettings = NonNullable<SolutionConfiguration['retry']>;

/** A duplicate request within this window gets the response to the original request. */
export const DEDUPLICATION_WINDOW_MS = 300_000;

export function retrySettings(failoverMs: Milliseconds, attemptTimeoutMs: Milliseconds): RetrySettings {
  const policy = { ...outagePolicy(Math.min(DAY_MS, FAILOVERS * failoverMs)), attemptTimeoutMs };
  return {
    max_attempts: policy.maxAttempts,
    initial_delay_ms: policy.initialDelayMs,
    max_delay_ms: policy.maxDelayMs,
    multiplier: policy.multiplier,
    jitter: policy.jitter,
    attempt_timeout_ms: attemptTimeoutMs,
    deadline_ms: Math.ceil(scheduleOf(policy, createPrng(0)).longestMs),
  };
}
