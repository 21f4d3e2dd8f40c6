/**
 * Problems that a policy is likely to cause in production, whatever library implements it: each rule with its reason
 * and what to do.
 *
 * What a single library does otherwise than the policy says is told by its target.
 */
import { type Latency, slowerThan } from './hedging.ts';
import { layeredAttempts } from './load.ts';
import { mayHaveTakenEffect, type RetryPolicy } from './policy.ts';
import type { Schedule } from './schedule.ts';

export interface PolicyWarning {
  /** Stable, for callers that sort or silence. */
  readonly rule: string;
  readonly message: string;
}

export interface LintedPolicy {
  readonly policy: RetryPolicy;
  readonly schedule: Schedule;
  /** By itself, or because a key tells repetitions apart. */
  readonly isRepeatable: boolean;
  /** Attempts of the other layers that retry the same call. */
  readonly layers: readonly number[];
  readonly latency?: Latency;
}

/** Fewer do no harm worth a warning. */
const HARMLESS_ATTEMPTS = 2;
const FALSE_TIMEOUTS_MAX = 0.01;
const HEDGED_MAX = 0.05;

export function lintPolicy(linted: LintedPolicy): PolicyWarning[] {
  const { policy } = linted;
  const timing = [...lateAttempts(linted), ...missingLimits(policy), ...falseTimeouts(linted)];
  const found = policy.maxAttempts === 1 ? [] : [...repetition(linted), ...waits(policy), ...load(linted), ...timing];
  return [...found, ...hedging(linted), ...errorAdvice(policy)];
}

function repetition({ policy: { retryOn }, isRepeatable, schedule }: LintedPolicy): PolicyWarning[] {
  const doubtful = retryOn.filter(mayHaveTakenEffect);
  if (doubtful.length === 0) return [];
  if (!isRepeatable) {
    const message = `after ${doubtful.join(' or ')} the operation may already have taken effect, and a retry would repeat it: send an idempotency key that the server checks`;
    return [{ rule: 'repeats_without_key', message }];
  }
  if (schedule.longestMs < Infinity) return [];
  const message = 'nothing ends a call, so no server can know how long to remember its key: set deadline_ms';
  return [{ rule: 'endless_call', message }];
}

function waits({ initialDelayMs, jitterMode, jitter }: RetryPolicy): PolicyWarning[] {
  const isSynchronous = jitterMode === 'none' || (jitterMode === 'proportional' && jitter === 0);
  const message = 'clients that fail together retry together, every time: add jitter, preferably "full"';
  if (initialDelayMs === 0) {
    return [
      { rule: 'no_delay', message: 'retries follow immediately, while the cause persists: start with about 50 ms' },
    ];
  }
  return isSynchronous ? [{ rule: 'no_jitter', message }] : [];
}

function load({ policy: { maxAttempts, retryBudget }, layers }: LintedPolicy): PolicyWarning[] {
  const warnings: PolicyWarning[] = [];
  const others = layers.filter((attempts) => attempts > 1);
  if (others.length > 0) {
    const factors = [maxAttempts, ...others];
    const message = `${factors.length} layers retry, so one call becomes up to ${factors.join(' × ')} = ${layeredAttempts(factors)}: retry in one layer only, ideally the one closest to the failure`;
    warnings.push({ rule: 'layers_multiply', message });
  }
  if (retryBudget === undefined && maxAttempts > HARMLESS_ATTEMPTS) {
    const message = `an outage multiplies the load by ${maxAttempts}, which can keep the service down after its cause is gone: set retry_budget, e.g. 0.1`;
    warnings.push({ rule: 'no_budget', message });
  }
  return warnings;
}

function lateAttempts({ policy, schedule }: LintedPolicy): PolicyWarning[] {
  const late = schedule.attempts.find(({ inTime }) => inTime.timeouts === 0);
  if (late === undefined) return [];
  const message = `when attempts time out, attempt ${late.attempt} would begin after the deadline of ${policy.deadlineMs} ms and is never made: allow more time, or make attempts shorter or fewer`;
  return [{ rule: 'past_deadline', message }];
}

function missingLimits({ attemptTimeoutMs, deadlineMs, retryOn }: RetryPolicy): PolicyWarning[] {
  if (attemptTimeoutMs !== undefined || !retryOn.includes('timeout')) return [];
  const limit = deadlineMs === undefined ? 'hangs for good' : 'uses up the whole deadline';
  const message = `an attempt without an answer ${limit} and is never retried: set attempt_timeout_ms, a little above the 99.9th percentile`;
  return [{ rule: 'no_attempt_timeout', message }];
}

function falseTimeouts({ policy: { attemptTimeoutMs }, latency }: LintedPolicy): PolicyWarning[] {
  if (attemptTimeoutMs === undefined || latency === undefined) return [];
  const part = slowerThan(latency, attemptTimeoutMs);
  if (part <= FALSE_TIMEOUTS_MAX) return [];
  const message = `${percent(part)} of the answers take longer than ${attemptTimeoutMs} ms even when all is well, and are retried needlessly`;
  return [{ rule: 'timeout_below_latency', message }];
}

function hedging({ policy: { hedgeAfterMs }, latency, isRepeatable }: LintedPolicy): PolicyWarning[] {
  if (hedgeAfterMs === undefined) return [];
  const twice =
    'both attempts of a hedged call may take effect: hedge only operations that are idempotent or carry a key';
  const part = latency === undefined ? 0 : slowerThan(latency, hedgeAfterMs);
  const early = `${percent(part)} of the calls are sent twice: hedge only after the 95th percentile, and it will be 5%`;
  return [
    ...(isRepeatable ? [] : [{ rule: 'hedges_without_key', message: twice }]),
    ...(part <= HEDGED_MAX ? [] : [{ rule: 'hedges_early', message: early }]),
  ];
}

function errorAdvice({ retryOn, maxAttempts }: RetryPolicy): PolicyWarning[] {
  if (maxAttempts === 1 || !retryOn.includes('conflict')) return [];
  const message = 'after a conflict, repeat the whole transaction with its reads, not just the statement that failed';
  return [{ rule: 'repeat_transaction', message }];
}

function percent(part: number): string {
  return `${Number((100 * part).toPrecision(2))}%`;
}
