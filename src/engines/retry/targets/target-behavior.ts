import type { RetryableError } from '../policy.ts';
import type { WaitRange } from '../wait-range.ts';

/** What a target does with `content`. */
export interface TargetBehaviour {
  readonly content: string;
  readonly attempts: number;
  readonly wait: (retry: number) => WaitRange;
  /** How the target waits, as a sentence that follows its name; said where the waits are not those of the policy. */
  readonly waitRule: string;
  /** The limits of the policy that `content` sets or that the target has by itself. */
  readonly limits: readonly PolicyLimit[];
  /** Looks at the deadline between attempts only. */
  readonly deadlineLetsAttemptsHang?: true;
  readonly retriedErrors: readonly RetryableError[];
  /** What else bites in production, as whole sentences. */
  readonly notes: readonly string[];
}

export type PolicyLimit = 'attemptTimeoutMs' | 'deadlineMs' | 'retryBudget' | 'hedgeAfterMs';
