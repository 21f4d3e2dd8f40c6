/** The minimum and maximum wait that a policy allows before a retry. */
import type { RetryPolicy } from './policy.ts';

export interface WaitRange {
  readonly minMs: number;
  readonly maxMs: number;
}

/** Before attempt `retry` + 1; the first retry is 1. */
export function policyWait(policy: RetryPolicy, retry: number): WaitRange {
  const { initialDelayMs, maxDelayMs, multiplier, jitterMode, jitter } = policy;
  // Avoid NaN from zero times an overflowing power.
  const backoffMs = initialDelayMs === 0 ? 0 : Math.min(maxDelayMs, initialDelayMs * multiplier ** (retry - 1));
  switch (jitterMode) {
    case 'none':
      return { minMs: backoffMs, maxMs: backoffMs };
    case 'proportional':
      return { minMs: backoffMs * (1 - jitter), maxMs: Math.min(maxDelayMs, backoffMs * (1 + jitter)) };
    case 'full':
      return { minMs: 0, maxMs: backoffMs };
    case 'equal':
      return { minMs: backoffMs / 2, maxMs: backoffMs };
    case 'decorrelated':
      return { minMs: Math.min(maxDelayMs, initialDelayMs), maxMs: Math.min(maxDelayMs, initialDelayMs * 3 ** retry) };
  }
}
