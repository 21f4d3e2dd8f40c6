/**
 * A target turns a policy into the configuration of one library or proxy: the file or snippet, its actual behavior, and
 * a warning for every deviation from the policy. Each target declares its behavior, and `differences.ts` compares that
 * with the policy.
 */
import { defined } from '../../../kernel/defined.ts';
import { mayHaveTakenEffect, type RetryableError, type RetryPolicy } from '../policy.ts';
import type { WaitRange } from '../wait-range.ts';
import { differences } from './differences.ts';
import { httpErrors } from './http-errors.ts';
import type { TargetBehavior } from './target-behavior.ts';

export interface RetryTarget extends TargetDescription {
  readonly emit: (policy: RetryPolicy, operation: TargetOperation) => EmittedConfig;
}

export interface TargetDescription {
  /** The name used in requests: `grpc`, `envoy`, `p-retry`. */
  readonly name: string;
  readonly title: string;
  readonly format:
    | 'json'
    | 'yaml'
    | 'ini'
    | 'properties'
    | 'java'
    | 'csharp'
    | 'go'
    | 'python'
    | 'rust'
    | 'typescript'
    | 'nginx';
  /** The parser or test run that validates the output: `grpc-js 1.14 and a live server`, `schema`, `none`. */
  readonly validatedBy: string;
  /** The target rejects fractional milliseconds. */
  readonly requiresIntegerMs?: true;
}

export interface TargetOperation {
  /** Used for names in the snippet: a gRPC service and method, a route, or a task. */
  readonly name: string;
  readonly isIdempotent: boolean;
}

export interface EmittedConfig {
  readonly content: string;
  /** Attempts actually made, including the first call. */
  readonly attempts: number;
  /** The actual wait before attempt `retry` + 1; the first retry is 1. */
  readonly wait: (retry: number) => WaitRange;
  /** The errors that are retried; all others reach the caller. */
  readonly retriedErrors: readonly RetryableError[];
  /** Every deviation of the target from the policy. */
  readonly warnings: readonly string[];
}

/**
 * The behavior that a target declares. By default a target makes the policy's attempts, retries all requested errors
 * that HTTP can express, and sets no limits.
 */
export type DeclaredBehavior = Pick<TargetBehavior, 'content' | 'wait' | 'waitRule'> & Partial<TargetBehavior>;

export function defineTarget(
  description: TargetDescription,
  configure: (policy: RetryPolicy, operation: TargetOperation) => DeclaredBehavior,
): RetryTarget {
  return {
    ...description,
    emit: (policy, operation) => {
      const exact = operation.isIdempotent ? policy : withoutAmbiguousRetries(policy);
      const safe = description.requiresIntegerMs ? roundToIntegerMs(exact) : exact;
      const behavior = behaviorOf(safe, (each) => ({
        attempts: each.maxAttempts,
        limits: [],
        retriedErrors: httpErrors(each.retryOn),
        notes: [],
        ...configure(each, operation),
      }));
      const { content, attempts, wait, retriedErrors } = behavior;
      const warnings = [
        ...describeOmissions(policy, safe, behavior),
        ...differences(description.title, safe, behavior),
        ...behavior.notes,
      ];
      return { content, attempts, wait, retriedErrors, warnings };
    },
  };
}

/**
 * Configures a single attempt if nothing would be retried, because some targets treat an empty error list as "retry
 * everything".
 */
function behaviorOf(policy: RetryPolicy, configure: (policy: RetryPolicy) => TargetBehavior): TargetBehavior {
  const behavior = configure(policy);
  if (policy.maxAttempts > 1 && behavior.retriedErrors.length > 0) return behavior;
  const { hedgeAfterMs: _, ...once } = policy;
  const single = configure({ ...once, maxAttempts: 1 });
  return { ...single, limits: single.limits.filter((limit) => limit !== 'hedgeAfterMs') };
}

/** A non-idempotent request must not be hedged, or retried after an ambiguous error. */
function withoutAmbiguousRetries(policy: RetryPolicy): RetryPolicy {
  const { hedgeAfterMs: _, ...unhedged } = policy;
  return { ...unhedged, retryOn: policy.retryOn.filter((error) => !mayHaveTakenEffect(error)) };
}

function roundToIntegerMs(policy: RetryPolicy): RetryPolicy {
  const { initialDelayMs, maxDelayMs, attemptTimeoutMs, deadlineMs } = policy;
  const atLeastOne = (ms: number | undefined): number | undefined => ms && Math.max(1, Math.round(ms));
  return {
    ...policy,
    initialDelayMs: Math.round(initialDelayMs),
    maxDelayMs: Math.round(maxDelayMs),
    ...defined({ attemptTimeoutMs: atLeastOne(attemptTimeoutMs), deadlineMs: atLeastOne(deadlineMs) }),
  };
}

function describeOmissions(policy: RetryPolicy, safe: RetryPolicy, { retriedErrors }: TargetBehavior): string[] {
  const errors = policy.retryOn.filter((error) => !safe.retryOn.includes(error) && !retriedErrors.includes(error));
  const hedging = policy.hedgeAfterMs !== safe.hedgeAfterMs ? ['hedging'] : [];
  const missing = [...errors.map((error) => `retries on ${error}`), ...hedging];
  if (missing.length === 0) return [];
  return [
    `Omitted: ${missing.join(', ')}, because the operation is not idempotent; an idempotency key would make it so.`,
  ];
}
