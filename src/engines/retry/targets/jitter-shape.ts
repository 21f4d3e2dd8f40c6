/**
 * The range of each jitter mode as fractions of the backoff, for targets with a single parameterized kind of jitter.
 */
import type { RetryPolicy } from '../policy.ts';

export interface JitterShape {
  readonly low: number;
  readonly high: number;
  readonly mean: number;
}

/** Decorrelated jitter is not a function of the backoff, so it is approximated by full jitter. */
export function jitterShape({ jitterMode, jitter }: RetryPolicy): JitterShape {
  switch (jitterMode) {
    case 'none':
      return { low: 1, high: 1, mean: 1 };
    case 'proportional':
      return { low: 1 - jitter, high: 1 + jitter, mean: 1 };
    case 'equal':
      return { low: 0.5, high: 1, mean: 0.75 };
    default:
      return { low: 0, high: 1, mean: 0.5 };
  }
}
