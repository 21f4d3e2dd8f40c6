/**
 * What a library or proxy needs to be told for a policy: the exact file or snippet, what it will really do with it, and
 * every difference from the policy as a warning. A target states its behaviour; the comparison is `differences.ts`, one
 * for all.
 */
import { defined } from '../../../kernel/defined.ts';
import { mayHaveTakenEffect, type RetryableError, type RetryPolicy } from '../policy.ts';
import type { WaitRange } from '../wait-range.ts';
import { differences } from './differences.ts';
import { httpErrors } from './http-errors.ts';
import type { TargetBehaviour } from './target-behavior.ts';

export interface RetryTarget extends TargetDescription {
  readonly emit: (policy: RetryPolicy, operation: TargetOperation) => EmittedConfig;
}

export interface TargetDescription {
  /** As callers name it: `grpc`, `envoy`, `p-retry`. */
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
  /** Which parser or run accepts what is emitted, in the tests: `grpc-js 1.14 and a live server`, `schema`, `none`. */
  readonly validatedBy: string;
  /** Refuses fractions of a millisecond. */
  readonly takesWholeMs?: true;
}

export interface TargetOperation {
  /** What is called, for the names in the snippet: a gRPC service and method, a route, a task. */
  readonly name: string;
  readonly isIdempotent: boolean;
}

export interface EmittedConfig {
  readonly content: string;
  /** That are really made, with the first call. */
  readonly attempts: number;
  /** The actual wait before attempt `retry` + 1; the first retry is 1. */
  readonly wait: (retry: number) => WaitRange;
  /** After which it tries again; what else fails reaches the caller. */
  readonly retriedErrors: readonly RetryableError[];
  /** Where the target deviates from the policy. Nothing is changed silently. */
  readonly warnings: readonly string[];
}

/**
 * What most targets have in common may be left out: they make the attempts of the policy, after all errors that HTTP
 * can tell, and set no limits.
 */
export type Configured = Pick<TargetBehaviour, 'content' | 'wait' | 'waitRule'> & Partial<TargetBehaviour>;

export function defineTarget(
  description: TargetDescription,
  configure: (policy: RetryPolicy, operation: TargetOperation) => Configured,
): RetryTarget {
  return {
    ...description,
    emit: (policy, operation) => {
      const exact = operation.isIdempotent ? policy : withoutDoubt(policy);
      const safe = description.takesWholeMs ? inWholeMs(exact) : exact;
      const behaviour = behaviourOf(safe, (each) => ({
        attempts: each.maxAttempts,
        limits: [],
        retriedErrors: httpErrors(each.retryOn),
        notes: [],
        ...configure(each, operation),
      }));
      const { content, attempts, wait, retriedErrors } = behaviour;
      const warnings = [
        ...leftOut(policy, safe, behaviour),
        ...differences(description.title, safe, behaviour),
        ...behaviour.notes,
      ];
      return { content, attempts, wait, retriedErrors, warnings };
    },
  };
}

/** Where nothing would be retried, the settings say so: an empty list of errors means all of them to some targets. */
function behaviourOf(policy: RetryPolicy, configure: (policy: RetryPolicy) => TargetBehaviour): TargetBehaviour {
  const behaviour = configure(policy);
  if (policy.maxAttempts > 1 && behaviour.retriedErrors.length > 0) return behaviour;
  const { hedgeAfterMs: _, ...once } = policy;
  const single = configure({ ...once, maxAttempts: 1 });
  return { ...single, limits: single.limits.filter((limit) => limit !== 'hedgeAfterMs') };
}

/**
 * A request that is not idempotent must not be sent twice, nor again after an error that leaves open whether it took
 * effect.
 */
function withoutDoubt(policy: RetryPolicy): RetryPolicy {
  const { hedgeAfterMs: _, ...unhedged } = policy;
  return { ...unhedged, retryOn: policy.retryOn.filter((error) => !mayHaveTakenEffect(error)) };
}

function inWholeMs(policy: RetryPolicy): RetryPolicy {
  const { initialDelayMs, maxDelayMs, attemptTimeoutMs, deadlineMs } = policy;
  const atLeastOne = (ms: number | undefined): number | undefined => ms && Math.max(1, Math.round(ms));
  return {
    ...policy,
    initialDelayMs: Math.round(initialDelayMs),
    maxDelayMs: Math.round(maxDelayMs),
    ...defined({ attemptTimeoutMs: atLeastOne(attemptTimeoutMs), deadlineMs: atLeastOne(deadlineMs) }),
  };
}

function leftOut(policy: RetryPolicy, safe: RetryPolicy, { retriedErrors }: TargetBehaviour): string[] {
  const errors = policy.retryOn.filter((error) => !safe.retryOn.includes(error) && !retriedErrors.includes(error));
  const hedging = policy.hedgeAfterMs !== safe.hedgeAfterMs ? ['hedging'] : [];
  const missing = [...errors.map((error) => `retries on ${error}`), ...hedging];
  if (missing.length === 0) return [];
  return [
    `Left out: ${missing.join(', ')}, because the operation is not idempotent; an idempotency key would make it so.`,
  ];
}
