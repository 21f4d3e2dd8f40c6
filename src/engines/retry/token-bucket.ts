/**
 * Token buckets that throttle retries: retries or failures consume tokens, and successes refill them.
 *
 * Three variants are modeled: a retry budget (M. Brooker, "Fixing retries with token buckets and circuit breakers",
 * 2022; also in Finagle, Envoy and Linkerd), gRPC retry throttling (proposal A6), and the AWS SDK retry quota (standard
 * mode).
 */
import type { RetryBudget } from './policy.ts';

export interface BucketRule {
  readonly capacity: number;
  /** Retries are allowed only while more tokens than this remain. */
  readonly floor: number;
  readonly retryCost: number;
  /** Charged for every failed attempt, whether or not it is retried. */
  readonly failureCost: number;
  readonly successReward: number;
  /** Whether a successful retry refunds its cost instead of earning the success reward. */
  readonly isRetryRefunded: boolean;
}

export function budgetRule({ ratio, burst }: RetryBudget): BucketRule {
  return { ...RULE_DEFAULTS, capacity: burst, retryCost: 1, successReward: ratio };
}

export function grpcThrottleRule(maxTokens: number, tokenRatio: number): BucketRule {
  return { ...RULE_DEFAULTS, capacity: maxTokens, floor: maxTokens / 2, failureCost: 1, successReward: tokenRatio };
}

/** 500 tokens; a retry costs 14, or 5 after throttling, since 2026. */
export function awsQuotaRule(cost: number): BucketRule {
  return { ...RULE_DEFAULTS, capacity: 500, retryCost: cost, successReward: 1, isRetryRefunded: true };
}

const RULE_DEFAULTS = { floor: 0, retryCost: 0, failureCost: 0, isRetryRefunded: false };

export interface TokenBucket {
  /** Charges for a retry; returns false if the retry is not allowed. */
  readonly takeRetry: () => boolean;
  readonly fail: () => void;
  readonly succeed: (wasRetried: boolean) => void;
}

/** The bucket starts full. */
export function createTokenBucket(rule: BucketRule): TokenBucket {
  const { capacity, floor, retryCost, failureCost, successReward, isRetryRefunded } = rule;
  let tokens = capacity;
  return {
    takeRetry: () => {
      // Allow for rounding: ten times 0.1 sums to slightly less than 1.
      const isEnough = tokens > floor + 1e-9 && tokens >= retryCost - 1e-9;
      if (isEnough) tokens -= retryCost;
      return isEnough;
    },
    fail: () => {
      tokens = Math.max(0, tokens - failureCost);
    },
    succeed: (wasRetried) => {
      tokens = Math.min(capacity, tokens + (wasRetried && isRetryRefunded ? retryCost : successReward));
    },
  };
}
