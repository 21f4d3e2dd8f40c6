/** Converts a request to the engine's types. */

import { checkPolicy } from '../../src/engines/retry/check-policy.ts';
import { type Latency, slowerThan } from '../../src/engines/retry/hedging.ts';
import { hasHttpMethod, isIdempotentByName } from '../../src/engines/retry/idempotency.ts';
import {
  ATTEMPTS_MAX,
  DEFAULT_POLICY,
  mayHaveTakenEffect,
  type RetryableError,
  type RetryBudget,
  type RetryPolicy,
  SAFE_ERRORS,
} from '../../src/engines/retry/policy.ts';
import { DAY_MS } from '../../src/engines/retry/targets/durations.ts';
import type { TargetOperation } from '../../src/engines/retry/targets/scope.ts';
import { withClientDefaults } from '../../src/engines/retry/targets/target.ts';
import { defined } from '../../src/kernel/defined.ts';
import { OUTAGE_ERRORS } from '../../src/kernel/outage.ts';
import type { LayerRequest, RetryRequest } from './schema.ts';
import { findTarget } from './target-configs.ts';

export interface ParsedRequest {
  readonly policy: RetryPolicy;
  readonly operation: TargetOperation;
  /** Absent unless the latencies have a spread and a median within the timeout, which the engine needs. */
  readonly latency?: Latency;
  /** The fraction of attempts that time out, if the timeout is below the median latency. */
  readonly timeoutRate?: number;
}

/** The budget used for comparison if none was requested: retries are limited to 10% of successes. */
export const DEFAULT_BUDGET: RetryBudget = { ratio: 0.1, burst: 10 };

export const BACKOFF_ARGUMENTS = ['initial_delay_ms', 'max_delay_ms', 'multiplier', 'jitter_mode', 'jitter'] as const;
export const POLICY_ARGUMENTS = [
  ...BACKOFF_ARGUMENTS,
  ...(['max_attempts', 'attempt_timeout_ms', 'deadline_ms', 'retry_budget', 'hedge_after_ms', 'retry_on'] as const),
];

/** Where the value of each argument comes from. */
interface Origins {
  readonly isGiven: (argument: keyof RetryRequest) => boolean;
  readonly isDefault: (argument: keyof RetryRequest) => boolean;
}

export function readRequest(
  request: RetryRequest,
  { isGiven, isDefault }: Origins = { isGiven: () => true, isDefault: () => false },
): ParsedRequest {
  const { retry_budget: ratio, attempt_timeout_ms: timeoutMs } = request;
  const operation = readOperation(request, isGiven('max_attempts'));
  const isUnlimited = request.max_attempts < 1;
  const maxAttempts = isUnlimited ? ATTEMPTS_MAX : Math.min(ATTEMPTS_MAX, request.max_attempts);
  const requested: RetryPolicy = {
    maxAttempts,
    isUnlimited,
    hasDefaultAttempts: isDefault('max_attempts'),
    hasDefaultBackoff: BACKOFF_ARGUMENTS.every(isDefault),
    hasDefaultErrors: request.retry_on === undefined,
    initialDelayMs: request.initial_delay_ms,
    maxDelayMs: request.max_delay_ms ?? defaultMaxDelayMs(request, isDefault),
    multiplier: request.multiplier,
    jitterMode: request.jitter_mode,
    jitter: request.jitter,
    retryOn: request.retry_on ?? defaultErrors(request, operation),
    ...defined({
      attemptTimeoutMs: timeoutMs && Math.min(timeoutMs, request.deadline_ms ?? Infinity),
      deadlineMs: request.deadline_ms,
      outageMs: request.outage_ms,
      isWriteOutage: namesAmbiguousErrors(request) || undefined,
      hedgeAfterMs: request.hedge_after_ms,
      retryBudget: ratio === undefined ? undefined : { ...DEFAULT_BUDGET, ratio },
    }),
  };
  const [target, ...others] = new Set(request.targets.map(findTarget));
  const policy = target === undefined || others.length > 0 ? requested : withClientDefaults(requested, target);
  const latencies = readLatency(request, policy);
  checkPolicy(policy, latencies.latency);
  return { policy, operation, ...latencies };
}

/**
 * Ambiguous errors are retried by default only if the operation is idempotent. A policy without a target also retries
 * them if the server checks a key, and so does an operation of unknown idempotency if the outage has them. The answer
 * states these conditions.
 */
export function defaultErrors(request: RetryRequest, operation = readOperation(request)): readonly RetryableError[] {
  const hasKey = request.targets.length === 0 && request.dedup_window_seconds !== undefined;
  const isRequested = operation.isIdempotencyUnknown && namesAmbiguousErrors(request);
  return operation.isIdempotent || hasKey || isRequested ? DEFAULT_POLICY.retryOn : SAFE_ERRORS;
}

/** The attempts of the layers that are bare numbers, whose order, waits and errors are unknown. */
export function otherAttempts({ layers }: RetryRequest): number[] {
  return layers.filter((layer) => typeof layer === 'number');
}

export function layerPolicies({ layers }: RetryRequest): LayerRequest[] {
  return layers.filter((layer) => typeof layer === 'object');
}

export function hasOtherRetries(request: RetryRequest): boolean {
  return otherAttempts(request).some((attempts) => attempts > 1);
}

/** The errors that a call must survive. A leader that steps down can answer "not leader" to a write that then commits. */
export function outageErrors({ outage_errors: errors }: RetryRequest): RetryableError[] {
  return [...new Set((errors ?? OUTAGE_ERRORS).map((error) => (error === 'not_leader' ? 'unavailable' : error)))];
}

function namesAmbiguousErrors(request: RetryRequest): boolean {
  return (
    request.outage_ms !== undefined &&
    request.outage_errors !== undefined &&
    outageErrors(request).some(mayHaveTakenEffect)
  );
}

/**
 * Most targets need a cap. If the caller gave the delays, it is the longest of them, so that it shortens none. Unlimited
 * attempts have no longest delay, and get Temporal's default.
 */
function defaultMaxDelayMs(request: RetryRequest, isDefault: Origins['isDefault']): number {
  const { initial_delay_ms: firstMs, multiplier, jitter, jitter_mode: mode } = request;
  const attempts = Math.min(ATTEMPTS_MAX, request.max_attempts);
  const hasDelays = !isDefault('initial_delay_ms') || !isDefault('multiplier');
  const lastGrowth =
    mode === 'decorrelated' ? DECORRELATED_GROWTH ** (attempts - 1) : multiplier ** Math.max(0, attempts - 2);
  const growth = attempts < 1 ? Math.min(UNLIMITED_GROWTH, multiplier ** ATTEMPTS_MAX) : lastGrowth;
  const longestMs = hasDelays ? Math.ceil(firstMs * growth * (mode === 'proportional' ? 1 + jitter : 1)) : firstMs;
  return Math.min(DAY_MS, Math.max(DEFAULT_POLICY.maxDelayMs, longestMs || 0));
}

/** With decorrelated jitter, a wait is at most three times the previous one. */
const DECORRELATED_GROWTH = 3;
const UNLIMITED_GROWTH = 100;

function readOperation(request: RetryRequest, hasAttempts = false): TargetOperation {
  const { operation: name, idempotent, retry_on: retryOn, hedge_after_ms: hedgeAfterMs } = request;
  const isIdempotencyUnknown = idempotent === undefined && !hasHttpMethod(name);
  return {
    name,
    isIdempotent: idempotent ?? isIdempotentByName(name),
    isIdempotencyUnknown,
    keepsRequestedRetries:
      (retryOn?.some(mayHaveTakenEffect) ?? (isIdempotencyUnknown && namesAmbiguousErrors(request))) ||
      hedgeAfterMs !== undefined,
    expectsRetries: isIdempotencyUnknown && hasAttempts,
  };
}

function readLatency(
  { latency_ms: percentiles }: RetryRequest,
  { attemptTimeoutMs = Infinity, deadlineMs = Infinity }: RetryPolicy,
): Pick<ParsedRequest, 'latency' | 'timeoutRate'> {
  if (percentiles === undefined) return {};
  const [p50Ms = 0, p99Ms = 0] = percentiles;
  const timeoutMs = Math.min(attemptTimeoutMs, deadlineMs);
  if (p50Ms === p99Ms) return p50Ms > timeoutMs ? { timeoutRate: 1 } : {};
  const latency = { p50Ms, p99Ms };
  return p50Ms > timeoutMs && p99Ms > p50Ms
    ? { timeoutRate: Number(slowerThan(latency, timeoutMs).toPrecision(2)) }
    : { latency };
}
