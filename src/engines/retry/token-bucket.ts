/**
 * What holds retries back once many are needed: a bucket of tokens that retries or failures take from, and successes
 * fill again.
 *
 * Three rules in use: a retry budget (M. Brooker, "Fixing retries with token buckets and circuit breakers", 2022;
 * Finagle, Envoy and Linkerd have the same), the throttle of gRPC (proposal A6), and the quota of the AWS SDKs
 * (standard mode).
 */
import type { RetryBudget } from './policy.ts';

export interface BucketRule {
  readonly capacity: number;
  /** Retries are sent only while more than this is left. */
  readonly floor: number;
  readonly takenByRetry: number;
  /** By every attempt that fails, retried or not. */
  readonly takenByFailure: number;
  readonly givenBySuccess: number;
  /** A retry that succeeds gives back what it took, and nothing else. */
  readonly isRetryRefunded: boolean;
}

export function budgetRule({ ratio, burst }: RetryBudget): BucketRule {
  return { ...NOTHING_TAKEN, capacity: burst, takenByRetry: 1, givenBySuccess: ratio };
}

export function grpcThrottleRule(maxTokens: number, tokenRatio: number): BucketRule {
  return { ...NOTHING_TAKEN, capacity: maxTokens, floor: maxTokens / 2, takenByFailure: 1, givenBySuccess: tokenRatio };
}

/** 500 tokens; a retry costs 14, or 5 after throttling, since 2026. */
export function awsQuotaRule(cost: number): BucketRule {
  return { ...NOTHING_TAKEN, capacity: 500, takenByRetry: cost, givenBySuccess: 1, isRetryRefunded: true };
}

const NOTHING_TAKEN = { floor: 0, takenByRetry: 0, takenByFailure: 0, isRetryRefunded: false };

export interface TokenBucket {
  /** Takes what a retry costs; false when it must not be sent. */
  readonly takeRetry: () => boolean;
  readonly fail: () => void;
  readonly succeed: (wasRetried: boolean) => void;
}

/** Full at first. */
export function createTokenBucket(rule: BucketRule): TokenBucket {
  const { capacity, floor, takenByRetry, takenByFailure, givenBySuccess, isRetryRefunded } = rule;
  let tokens = capacity;
  return {
    takeRetry: () => {
      // Tenths add up to a little less than one.
      const isEnough = tokens > floor + 1e-9 && tokens >= takenByRetry - 1e-9;
      if (isEnough) tokens -= takenByRetry;
      return isEnough;
    },
    fail: () => {
      tokens = Math.max(0, tokens - takenByFailure);
    },
    succeed: (wasRetried) => {
      tokens = Math.min(capacity, tokens + (wasRetried && isRetryRefunded ? takenByRetry : givenBySuccess));
    },
  };
}
