/**
 * How long a server has to remember which operations it has done, so that a retry is not done again.
 *
 * A duplicate may arrive as late as the last retry is sent, plus what a queue keeps it, plus how far the clocks are
 * apart. Keys and answers follow draft-ietf-httpapi-idempotency-key-header: 409 while the first is still in progress,
 * 422 for a key that was used with another payload.
 */
import { mayHaveTakenEffect, type RetryPolicy } from './policy.ts';

export interface DeduplicationWindow {
  /** When the last duplicate may come; infinite if nothing ends a call. */
  readonly neededMs: number;
  readonly recommendedMs: number;
}

/** As HTTP APIs keep them, e.g. https://docs.stripe.com/api/idempotent_requests: later, a user or a job tries again. */
export const USUAL_WINDOW_MS = 86_400_000;

/**
 * As long as is usual, or longer where retries are. `lateMs` is how far clocks are apart and how long a queue on the
 * way may keep a request.
 */
export function deduplicationWindow(longestCallMs: number, lateMs: number): DeduplicationWindow {
  const neededMs = longestCallMs + lateMs;
  return { neededMs, recommendedMs: neededMs === Infinity ? USUAL_WINDOW_MS : Math.max(USUAL_WINDOW_MS, neededMs) };
}

/**
 * A duplicate can arrive so soon after the first attempt, which may still be in progress; undefined: no retry follows
 * doubt.
 */
export function earliestDuplicateMs(policy: RetryPolicy, firstWaitMs: number): number | undefined {
  const { maxAttempts, retryOn, hedgeAfterMs, attemptTimeoutMs = Infinity } = policy;
  const isRepeated = maxAttempts > 1 && retryOn.some(mayHaveTakenEffect);
  const afterDoubtMs = isRepeated
    ? (retryOn.includes('connection_reset') ? 0 : attemptTimeoutMs) + firstWaitMs
    : Infinity;
  const soonestMs = Math.min(afterDoubtMs, hedgeAfterMs ?? Infinity);
  return soonestMs === Infinity ? undefined : soonestMs;
}

const IDEMPOTENT_METHODS = /^(?:GET|HEAD|OPTIONS|TRACE|PUT|DELETE)\b/;

/**
 * As RFC 9110, 9.2.2 says of HTTP methods. An operation without a method, such as `charge card`, counts as not
 * idempotent.
 */
export function isIdempotentByName(operation: string): boolean {
  return IDEMPOTENT_METHODS.test(operation);
}
