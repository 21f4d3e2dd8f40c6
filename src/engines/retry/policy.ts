/**
 * A library-independent retry policy, from which the schedule, the load and the configuration of each target are
 * derived.
 *
 * Attempts include the first call. The wait before attempt k + 1 is min(maxDelayMs, initialDelayMs × multiplier^(k −
 * 1)), randomized by the jitter mode.
 */
export const JITTER_MODES = {
  none: 'exactly the backoff',
  proportional: 'the backoff, plus or minus the given fraction of it',
  full: 'between 0 and the backoff',
  equal: 'half of the backoff, plus a random part of the other half',
  decorrelated: 'between the initial delay and three times the previous wait, up to the cap',
} as const;

export type JitterMode = keyof typeof JITTER_MODES;
export const JITTERS = Object.keys(JITTER_MODES) as JitterMode[];

export interface RetryPolicy {
  /** Includes the first call; 1 disables retries. */
  readonly maxAttempts: number;
  /** No count ends the retries; `maxAttempts` only ends the analysis. */
  readonly isUnlimited?: boolean;
  /** The caller did not choose the attempts, so a queue or store client keeps its own default. */
  readonly hasDefaultAttempts?: boolean;
  /** The same for the waits. */
  readonly hasDefaultBackoff?: boolean;
  /** The same for `retryOn`. */
  readonly hasDefaultErrors?: boolean;
  readonly initialDelayMs: number;
  /** Upper bound on any wait, including jitter. */
  readonly maxDelayMs: number;
  readonly multiplier: number;
  readonly jitterMode: JitterMode;
  /** For `proportional` jitter: the fraction, from 0 to 1. */
  readonly jitter: number;
  /** Timeout per attempt; if undefined, only the deadline applies. */
  readonly attemptTimeoutMs?: number;
  /** Limit on all attempts and waits combined. */
  readonly deadlineMs?: number;
  /** Limits retries to a fraction of the successful requests. */
  readonly retryBudget?: RetryBudget;
  /** Sends a second attempt after this time without waiting for the first to fail. */
  readonly hedgeAfterMs?: number;
  /** The retries must outlast an outage of this length, so a target lifts the limits that would end them sooner. */
  readonly outageMs?: number;
  /** The caller named the errors of that outage, so the retries are for a write, whatever its HTTP method. */
  readonly isWriteOutage?: boolean;
  /** The retryable errors, under generic names that each target translates. */
  readonly retryOn: readonly RetryableError[];
}

export interface RetryBudget {
  /** Retries per successful request, e.g. 0.1. */
  readonly ratio: number;
  /** Maximum number of retries that can accumulate. */
  readonly burst: number;
}

export const RETRYABLE_ERRORS = {
  connect_failure: 'no connection was established, so the request was not sent',
  unavailable: 'connect_failure, HTTP 503 or gRPC UNAVAILABLE: the operation may have taken effect',
  timeout: 'no response in time: the operation may have taken effect',
  connection_reset: 'the connection was reset: the operation may have taken effect',
  rate_limited: 'too many requests: HTTP 429, gRPC RESOURCE_EXHAUSTED',
  server_error: 'HTTP 500, 502 and 504, gRPC INTERNAL',
  conflict: 'a transaction was aborted in favor of another: SQLSTATE 40001, gRPC ABORTED',
} as const;

export type RetryableError = keyof typeof RETRYABLE_ERRORS;
export const ALL_ERRORS = Object.keys(RETRYABLE_ERRORS) as RetryableError[];

export const ATTEMPTS_MAX = 100;
export const UNLIMITED_ATTEMPTS = { maxAttempts: ATTEMPTS_MAX, isUnlimited: true } as const;

/** For an idempotent operation: 5 attempts, with backoff doubling from 50 ms up to 5 s and ±20% jitter. */
export const DEFAULT_POLICY: RetryPolicy = {
  maxAttempts: 5,
  initialDelayMs: 50,
  maxDelayMs: 5000,
  multiplier: 2,
  jitterMode: 'proportional',
  jitter: 0.2,
  retryOn: ['unavailable', 'timeout', 'connection_reset', 'rate_limited'],
};

/** The default for an operation that may not be idempotent: the server has not acted on such a request. */
export const SAFE_ERRORS: readonly RetryableError[] = ['connect_failure', 'rate_limited'];

/**
 * Whether the error is ambiguous: the operation may or may not have been applied. This includes `unavailable`, because
 * a proxy responds with 503, and gRPC with UNAVAILABLE, when the connection to the server breaks during a request.
 */
export function mayHaveTakenEffect(error: RetryableError): boolean {
  return error === 'unavailable' || error === 'timeout' || error === 'connection_reset' || error === 'server_error';
}

/** Adds `connect_failure` to a list with `unavailable`, which includes it. */
export function withImpliedErrors(errors: readonly RetryableError[]): RetryableError[] {
  return [
    ...new Set(errors.flatMap((error) => (error === 'unavailable' ? (['connect_failure', error] as const) : error))),
  ];
}
