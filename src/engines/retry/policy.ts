/**
 * A retry policy in words of its own, from which everything else follows: the schedule, the load, and the settings of
 * each library and proxy.
 *
 * Attempts count the first call. The wait before attempt k + 1 is drawn from min(capMs, initialDelayMs × multiplier^(k
 * − 1)) by the jitter mode.
 */
export const JITTER_MODES = {
  none: 'exactly the back-off',
  proportional: 'the back-off, plus or minus the given fraction of it',
  full: 'between 0 and the back-off',
  equal: 'half of the back-off, plus a random part of the other half',
  decorrelated: 'between the initial delay and three times the previous wait, up to the cap',
} as const;

export type JitterMode = keyof typeof JITTER_MODES;
export const JITTERS = Object.keys(JITTER_MODES) as JitterMode[];

export interface RetryPolicy {
  /** With the first call; 1 never retries. */
  readonly maxAttempts: number;
  readonly initialDelayMs: number;
  /** No wait is longer, jitter included. */
  readonly maxDelayMs: number;
  readonly multiplier: number;
  readonly jitterMode: JitterMode;
  /** For `proportional`: the part, 0 to 1. */
  readonly jitter: number;
  /** For each attempt by itself; undefined: as long as the deadline allows. */
  readonly attemptTimeoutMs?: number;
  /** For all attempts and waits together. */
  readonly deadlineMs?: number;
  /** Retries are sent only while they are less than this part of all requests. */
  readonly retryBudget?: RetryBudget;
  /** Sends a second attempt after this time without waiting for the first to fail. */
  readonly hedgeAfterMs?: number;
  /** The errors worth retrying, by names that every target translates. */
  readonly retryOn: readonly RetryableError[];
}

export interface RetryBudget {
  /** Retries per successful request, e.g. 0.1. */
  readonly ratio: number;
  /** Retries that may be saved up. */
  readonly burst: number;
}

export const RETRYABLE_ERRORS = {
  unavailable: 'the server cannot be reached or is unavailable: refused connections, HTTP 503, gRPC UNAVAILABLE',
  timeout: 'no answer in time: it may have taken effect',
  connection_reset: 'the connection broke: it may have taken effect',
  rate_limited: 'too many requests: HTTP 429, gRPC RESOURCE_EXHAUSTED',
  server_error: 'HTTP 500, 502 and 504, gRPC INTERNAL',
  conflict: 'a transaction was aborted in favour of another: SQLSTATE 40001, gRPC ABORTED',
} as const;

export type RetryableError = keyof typeof RETRYABLE_ERRORS;
export const ALL_ERRORS = Object.keys(RETRYABLE_ERRORS) as RetryableError[];

/** 5 attempts from 50 ms up to 5 s, doubling, a fifth more or less. */
export const DEFAULT_POLICY: RetryPolicy = {
  maxAttempts: 5,
  initialDelayMs: 50,
  maxDelayMs: 5000,
  multiplier: 2,
  jitterMode: 'proportional',
  jitter: 0.2,
  retryOn: ['unavailable', 'timeout', 'connection_reset', 'rate_limited'],
};

/** After these nobody knows whether the operation was done. */
export function mayHaveTakenEffect(error: RetryableError): boolean {
  return error === 'timeout' || error === 'connection_reset' || error === 'server_error';
}
