/** Converts a request to the engine's types. */

import { checkPolicy } from '../../src/engines/retry/check-policy.ts';
import type { Latency } from '../../src/engines/retry/hedging.ts';
import { isIdempotentByName } from '../../src/engines/retry/idempotency.ts';
import { DEFAULT_POLICY, type RetryBudget, type RetryPolicy } from '../../src/engines/retry/policy.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { RetryRequest } from './schema.ts';

export interface ParsedRequest {
  readonly policy: RetryPolicy;
  readonly isIdempotent: boolean;
  readonly latency?: Latency;
}

/** The budget used for comparison if none was requested: retries are limited to 10% of successes. */
export const DEFAULT_BUDGET: RetryBudget = { ratio: 0.1, burst: 10 };

export function readRequest(request: RetryRequest): ParsedRequest {
  const { retry_budget: ratio, retry_on: retryOn = DEFAULT_POLICY.retryOn, latency_ms: percentiles } = request;
  const [p50Ms = 0, p99Ms = 0] = percentiles ?? [];
  const policy: RetryPolicy = {
    maxAttempts: request.max_attempts,
    initialDelayMs: request.initial_delay_ms,
    maxDelayMs: request.max_delay_ms,
    multiplier: request.multiplier,
    jitterMode: request.jitter_mode,
    jitter: request.jitter,
    retryOn,
    ...defined({
      attemptTimeoutMs: request.attempt_timeout_ms,
      deadlineMs: request.deadline_ms,
      hedgeAfterMs: request.hedge_after_ms,
      retryBudget: ratio === undefined ? undefined : { ...DEFAULT_BUDGET, ratio },
    }),
  };
  const latency = percentiles === undefined ? undefined : { p50Ms, p99Ms };
  checkPolicy(policy, latency);
  return {
    policy,
    isIdempotent: request.idempotent ?? isIdempotentByName(request.operation),
    ...defined({ latency }),
  };
}
