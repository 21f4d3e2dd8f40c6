/**
 * A target turns a policy into the configuration of one library or proxy: the file or snippet, its actual behavior, and
 * a warning for every deviation from the policy. Each target declares its behavior, and `differences.ts` compares that
 * with the policy.
 */

import { present } from '../../../kernel/answer.ts';
import { defined } from '../../../kernel/defined.ts';
import type { Fact } from '../../../kernel/fact.ts';
import { formatList } from '../../../kernel/format.ts';
import { spellText } from '../../../kernel/text.ts';
import {
  DEFAULT_POLICY,
  mayHaveTakenEffect,
  type RetryableError,
  type RetryPolicy,
  withImpliedErrors,
} from '../policy.ts';
import type { WaitRange } from '../wait-range.ts';
import { type BuiltInRetries, withBuiltInRetries } from './built-in-retries.ts';
import { retryDifferences, timingDifferences } from './differences.ts';
import { httpErrors, statusCodes } from './http-errors.ts';
import type { RetryScope, TargetOperation } from './scope.ts';
import type { ErrorLabels, TargetBehavior, Timeouts } from './target-behavior.ts';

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
  /** The releases whose own backoff formula `wait` describes. Absent if the generated code computes the waits. */
  readonly waitsRelease?: string;
  /** The target rejects fractional milliseconds. */
  readonly requiresIntegerMs?: true;
  /** The server discards the duplicates that retries cause, so any operation can be retried. */
  readonly deduplicatesRetries?: true;
  /** The caveats apply even if no call is retried. */
  readonly hasSingleAttemptCaveats?: true;
  /** The client's own defaults. They replace quorate's, which would give up during an outage that they outlast. */
  readonly defaultAttempts?: Pick<RetryPolicy, 'maxAttempts' | 'isUnlimited'>;
  readonly defaultBackoff?: Partial<Pick<RetryPolicy, 'initialDelayMs' | 'maxDelayMs' | 'jitterMode'>>;
  readonly builtInRetries?: BuiltInRetries;
  /** The meaning of 0 in the target's own setting for the attempts. */
  readonly zeroAttempts?: 'unlimited' | 'no retries';
  /** Set for a reverse proxy, which also cancels a request when its client disconnects. */
  readonly proxy?: ProxyResponses;
}

export interface ProxyResponses {
  /** The error that the client sees if the last attempt got no response. */
  readonly responses: Readonly<Partial<Record<RetryableError, RetryableError>>>;
  readonly source: Fact;
  /** A clause. Unless it is true, the proxy makes fewer attempts than its settings allow. */
  readonly premise?: string;
}

export interface EmittedConfig
  extends Pick<
    TargetBehavior,
    'redelivery' | 'advice' | 'prerequisite' | 'outageWaitMs' | 'retryAfter' | 'triesEachServer' | 'underlying'
  > {
  readonly content: string;
  readonly scope: RetryScope;
  /** Clauses. Unless they are true, these settings can repeat a non-idempotent operation. */
  readonly safeOnlyIf: readonly string[];
  /** Attempts actually made, including the first call. */
  readonly attempts: number;
  readonly isUnlimited: boolean;
  readonly attemptConditions: readonly string[];
  /** The actual wait before attempt `retry` + 1; the first retry is 1. */
  readonly wait: (retry: number) => WaitRange;
  /** The longest total wait before that attempt, after any kind of error. */
  readonly longestWaitedMs: (attempt: number) => number;
  /** The errors that are retried; all others reach the caller. */
  readonly retriedErrors: readonly RetryableError[];
  readonly errorLabels: ErrorLabels;
  /** The longest call that this configuration allows; infinite if it does not stop a hanging attempt. */
  readonly longestMs: number;
  /** The ways in which a server can make a call exceed `longestMs`, as clauses. */
  readonly overruns: readonly string[];
  /** The target's timeouts where they are not the policy's. */
  readonly timeouts: Timeouts;
  readonly defaultMaxDelayMs: number | undefined;
  readonly hasRetryBudget: boolean;
  readonly hasDeadline: boolean;
  readonly deadlineLetsAttemptsHang: boolean;
  readonly hedges: boolean;
  /** The warnings that change the answer. */
  readonly caveats: readonly string[];
  /** Every deviation of the target from the policy. */
  readonly warnings: readonly string[];
}

/**
 * The behavior that a target declares. By default a target makes the policy's attempts, retries all requested errors
 * that HTTP can express, and sets no limits.
 */
export type DeclaredBehavior = Pick<TargetBehavior, 'content' | 'scope' | 'underlying' | 'wait' | 'waitRule'> &
  Partial<TargetBehavior>;

const NO_OWN_RETRIES = 'the client retries nothing itself';

export function defineTarget(
  description: TargetDescription,
  configure: (policy: RetryPolicy, operation: TargetOperation) => DeclaredBehavior,
): RetryTarget {
  return {
    ...description,
    emit: (requested, operation) => {
      const keepsRetries = operation.isIdempotent || description.deduplicatesRetries === true;
      // A client whose duplicates are discarded does not narrow its retries to the default errors of this operation.
      const widens = keepsRetries && !operation.isIdempotent && requested.hasDefaultErrors;
      const policy = withClientDefaults(
        widens ? { ...requested, retryOn: DEFAULT_POLICY.retryOn } : requested,
        description,
      );
      const behaviorFor = (each: RetryPolicy): TargetBehavior => {
        const retryOn = withImpliedErrors(each.retryOn);
        const isUnlimited = each.isUnlimited === true && each.maxAttempts > 1;
        const defaults = { attempts: each.maxAttempts, limits: [], retriedErrors: httpErrors(retryOn), notes: [] };
        return { ...defaults, ...configure({ ...each, retryOn, isUnlimited }, operation) };
      };
      const exact = keepsRetries ? policy : withoutAmbiguousRetries(policy, operation, behaviorFor);
      const safe = description.requiresIntegerMs ? roundToIntegerMs(exact) : exact;
      const behavior = withRetriedHeaders(safe, behaviorOf(safe, behaviorFor));
      const { content, scope, attempts, wait, limits, timeouts = {}, caveats = [], errorLabels = {} } = behavior;
      const retriedErrors = attempts === 1 ? [] : behavior.retriedErrors;
      const attemptConditions = attempts === 1 ? [] : (behavior.attemptConditions ?? []);
      const {
        isUnlimited = false,
        redelivery,
        advice,
        prerequisite,
        outageWaitMs,
        retryAfter,
        triesEachServer,
        underlying,
      } = behavior;
      const isRestricted = !keepsRetries && attempts > 1 && !retriedErrors.some(mayHaveTakenEffect);
      const safeOnlyIf = isRestricted ? present([behavior.safeOnlyIf, underlying.resends && NO_OWN_RETRIES]) : [];
      const warnings = [
        ...describeOmissions(description.title, policy, safe, retriedErrors),
        ...retryDifferences(description.title, safe, behavior),
        ...(policy.hedgeAfterMs === safe.hedgeAfterMs ? [] : [`Omitted: hedging, ${NOT_IDEMPOTENT}`]),
        ...timingDifferences(description.title, safe, behavior),
        ...attemptConditions,
        ...(safeOnlyIf.length === 0 ? [] : [`These retries are safe only if ${formatList(safeOnlyIf)}.`]),
        ...waitNotes(description, behavior),
        ...(advice === undefined ? [] : [spellText(advice)]),
        ...caveats,
        ...behavior.notes,
      ];
      return {
        content,
        scope,
        attempts,
        isUnlimited,
        attemptConditions,
        wait,
        longestWaitedMs: (attempt) => longestWaitedMs(behavior, attempt),
        retriedErrors,
        errorLabels,
        ...longestCall(safe, behavior),
        timeouts,
        defaultMaxDelayMs: behavior.defaultMaxDelayMs,
        hasRetryBudget: behavior.hasDefaultBudget ?? (safe.retryBudget !== undefined && limits.includes('retryBudget')),
        hasDeadline: limits.includes('deadlineMs'),
        deadlineLetsAttemptsHang: behavior.deadlineLetsAttemptsHang ?? false,
        hedges: safe.hedgeAfterMs !== undefined && limits.includes('hedgeAfterMs'),
        caveats,
        safeOnlyIf,
        underlying,
        ...defined({ redelivery, advice, prerequisite, outageWaitMs, retryAfter, triesEachServer }),
        warnings,
      };
    },
  };
}

export function withClientDefaults(policy: RetryPolicy, target: TargetDescription): RetryPolicy {
  if (target.builtInRetries !== undefined) return withBuiltInRetries(policy, target.builtInRetries);
  return {
    ...policy,
    ...(policy.hasDefaultAttempts && target.defaultAttempts),
    ...(policy.hasDefaultBackoff && target.defaultBackoff),
  };
}

/** Keeps `retryAfter` only if a response is retried, and makes it the `delayHeader` if the target reads it. */
function withRetriedHeaders({ retryOn }: RetryPolicy, { retryAfter, ...behavior }: TargetBehavior): TargetBehavior {
  if (behavior.attempts === 1) return { ...behavior, delayHeader: undefined };
  // `unavailable` also stands for the connection failures that it includes, which have no response.
  const errors = behavior.retriedErrors.filter((error) => error !== 'unavailable' || retryOn.includes(error));
  if (retryAfter === undefined || statusCodes(errors).length === 0) return behavior;
  return { ...behavior, retryAfter, ...(retryAfter.kind !== 'ignored' && { delayHeader: 'Retry-After' }) };
}

function waitNotes({ waitsRelease }: TargetDescription, { attempts, delayHeader }: TargetBehavior): string[] {
  return [
    ...(waitsRelease === undefined || attempts === 1 ? [] : [`The waits are those of ${waitsRelease}.`]),
    ...(delayHeader === undefined ? [] : [`The ${delayHeader} header can extend a wait beyond max_delay_ms.`]),
  ];
}

function longestWaitedMs({ wait, throttledWait = wait }: TargetBehavior, attempt: number): number {
  let totalMs = 0;
  for (let retry = 1; retry < attempt; retry++) totalMs += throttledWait(retry).maxMs;
  return totalMs;
}

/** Only the limits that the target enforces bound a call. */
function longestCall(policy: RetryPolicy, behavior: TargetBehavior): Pick<EmittedConfig, 'longestMs' | 'overruns'> {
  const { attempts, limits, timeouts, deadlineLetsAttemptsHang, delayHeader, hasIdleTimeout } = behavior;
  const enforced = (limit: 'attemptTimeoutMs' | 'deadlineMs'): number =>
    timeouts?.[limit] ?? (limits.includes(limit) ? policy[limit] : undefined) ?? Infinity;
  const attemptMs = enforced('attemptTimeoutMs');
  const waitedMs = longestWaitedMs(behavior, attempts) + (behavior.outageWaitMs ?? 0);
  const totalMs = behavior.isUnlimited ? Infinity : attempts * attemptMs + waitedMs;
  const longestMs = Math.min(totalMs, enforced('deadlineMs') + (deadlineLetsAttemptsHang ? attemptMs : 0));
  const { blocksMs = 0, waits } = behavior.underlying;
  if (longestMs === enforced('deadlineMs')) return { longestMs: longestMs + blocksMs, overruns: [] };
  const overruns = [
    ...(delayHeader === undefined ? [] : [`the ${delayHeader} header extends a wait`]),
    ...(hasIdleTimeout ? ['a response keeps streaming'] : []),
    ...present([waits]),
    ...(behavior.triesEachServer ? [`the upstream has more than ${attempts} server lines`] : []),
  ];
  return { longestMs: longestMs + blocksMs, overruns };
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

/**
 * A non-idempotent request must not be hedged, or retried after an ambiguous error. An unambiguous error is dropped too
 * if the target cannot distinguish it from an ambiguous one. If that leaves no retry although the caller expects
 * some, the target retries on `unavailable` too, and the answer must state that condition.
 */
function withoutAmbiguousRetries(
  policy: RetryPolicy,
  { expectsRetries, keepsRequestedRetries }: TargetOperation,
  behaviorFor: (policy: RetryPolicy) => TargetBehavior,
): RetryPolicy {
  if (keepsRequestedRetries === true) return policy;
  const { hedgeAfterMs: _, ...unhedged } = policy;
  const retryOn = withImpliedErrors(policy.retryOn).filter(
    (error) =>
      !mayHaveTakenEffect(error) &&
      !behaviorFor({ ...unhedged, retryOn: [error] }).retriedErrors.some(mayHaveTakenEffect),
  );
  const retriesSomething = retryOn.some((error) => behaviorFor({ ...unhedged, retryOn }).retriedErrors.includes(error));
  if (retriesSomething) return { ...unhedged, retryOn };
  const wanted = policy.hasDefaultErrors ? DEFAULT_POLICY.retryOn : policy.retryOn;
  const fallback = wanted.filter((error) => error === 'unavailable' || !mayHaveTakenEffect(error));
  return expectsRetries === true && fallback.length > 0
    ? { ...unhedged, retryOn: fallback }
    : { ...unhedged, retryOn: [], maxAttempts: 1 };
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

function describeOmissions(
  title: string,
  policy: RetryPolicy,
  safe: RetryPolicy,
  retried: readonly RetryableError[],
): string[] {
  const kept = [...withImpliedErrors(safe.retryOn), ...retried];
  const errors =
    policy.maxAttempts === 1 ? [] : withImpliedErrors(policy.retryOn).filter((error) => !kept.includes(error));
  const ambiguous = errors.filter(mayHaveTakenEffect).map((error) => (error === 'unavailable' ? UNAVAILABLE : error));
  const indistinct = errors.filter((error) => !mayHaveTakenEffect(error));
  return [
    ...(ambiguous.length === 0 ? [] : [`Omitted: retries on ${ambiguous.join(', ')}, ${NOT_IDEMPOTENT}`]),
    ...(indistinct.length === 0
      ? []
      : [
          `Omitted: retries on ${indistinct.join(', ')}. ${title} cannot retry them separately from errors after which the operation may have taken effect.`,
        ]),
  ];
}

const NOT_IDEMPOTENT = 'because the operation is not idempotent. An idempotency key would make it so.';
const UNAVAILABLE = 'unavailable (HTTP 503, gRPC UNAVAILABLE)';
