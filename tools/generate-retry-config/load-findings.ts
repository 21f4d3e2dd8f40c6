/**
 * Findings on load and success. A figure that rests on a failure rate, a utilization or a number of
 * clients appears only if the caller gave that value.
 */

import { attemptsPerCall, layeredAttempts } from '../../src/engines/retry/load.ts';
import { formatPercent } from '../../src/kernel/format.ts';
import { roundSignificant } from '../../src/kernel/rounding.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { duplicateFindings } from './advice.ts';
import { hasOwnWaits } from './behavior.ts';
import { ASSUMED_TIMEOUT_MS, OUTAGE_MS } from './effects.ts';
import type { Analysis, Finding } from './finding.ts';
import { DEFAULT_BUDGET } from './request.ts';
import { type TargetConfig, targetConfigs } from './target-configs.ts';
import { formatTime } from './time-format.ts';

/** Caps the displayed success rate, because more nines would overstate the assumption of independent failures. */
const DISPLAYED_SUCCESS_MAX = 0.9999;
/** The summary mentions a retry budget that lowers the success rate by more than this. */
const BUDGET_EFFECT_MIN = 0.01;
/** The default budgets of the proxies and the AWS SDKs are rarely exhausted below this failure rate. */
const DEFAULT_BUDGET_FAILURE_RATE = 0.1;
const OVERLOAD = 'can overload the server';
const POSSIBLE_OVERLOAD = 'may cause a load spike';

export function successFindings(analysis: Analysis): Finding[] {
  const { request, policy, configs, throttles, failureRate, behavior } = analysis;
  if (request.failure_rate === undefined || behavior.isUnlimited) return [];
  const { probability: success, assumesTimeouts } = analysis.success;
  const share =
    success > DISPLAYED_SUCCESS_MAX && failureRate > 0
      ? `over ${formatPercent(DISPLAYED_SUCCESS_MAX)}`
      : formatPercent(roundSignificant(success));
  const qualifier = assumesTimeouts ? 'by timing out' : 'with a retried error';
  const isBudgeted =
    configs.length === 0 ? policy.retryBudget !== undefined : configs.some((each) => each.hasRetryBudget);
  const budgeted = throttles[1]?.successProbability ?? success;
  const isLimited =
    policy.retryBudget === undefined
      ? failureRate > DEFAULT_BUDGET_FAILURE_RATE
      : success - budgeted > BUDGET_EFFECT_MIN;
  const lowered =
    policy.retryBudget === undefined ? 'fewer' : `about ${formatPercent(Number(budgeted.toPrecision(2)))}`;
  const budget =
    isBudgeted && isLimited && success > 0 ? `. Once the retry budget is exhausted, ${lowered} succeed` : '';
  const {
    policy: { maxAttempts },
    schedule,
  } = behavior.fewest;
  const average = Number(attemptsPerCall(maxAttempts, failureRate).toPrecision(3));
  const allStart = schedule.attempts.every(({ inTime }) => inTime.timeouts > 0);
  const load = allStart ? ` within ${maxAttempts} attempts (${average} on average)` : '';
  return [
    {
      outcome: `if ${formatPercent(failureRate)} of attempts fail independently ${qualifier}, ${share} of calls succeed${load}${budget}`,
    },
  ];
}

export function layerFindings(analysis: Analysis): Finding[] {
  const { request, policy, behavior } = analysis;
  // The returned settings may omit unsafe retries, but the finding is about the requested ones.
  const { maxAttempts } = duplicateFindings(analysis).length > 0 ? policy : behavior.most.policy;
  const factors = [maxAttempts, ...request.layers].filter((attempts) => attempts > 1);
  if (factors.length < 2) return [];
  const load = behavior.isUnlimited
    ? `each of this layer’s unlimited attempts becomes up to ${layeredAttempts(request.layers)}`
    : `one call becomes up to ${factors.join(' × ')} = ${layeredAttempts(factors)}`;
  return [
    {
      harm: OVERLOAD,
      outcome: `the retries of ${factors.length} layers multiply, so ${load} attempts during an outage`,
      remedy: 'Retry in one layer only, with jitter and a retry budget',
      problem: 'multiplied_layers',
      suggestions: [{ layers: [] }],
    },
  ];
}

export function herdFindings(analysis: Analysis): Finding[] {
  const { request, policy, behavior } = analysis;
  if (request.clients === undefined) return [];
  if (policy.retryOn.includes('conflict')) return contentionFindings(analysis, request.clients);
  const { min = 0, max = 0 } = behavior.schedule.attempts[1]?.waitMs ?? {};
  const window = min === max ? 'at the same instant' : `within a window of ${formatTime(max - min)}`;
  const origin = analysis.isOmitted('initial_delay_ms') ? 'with the default backoff, clients' : 'clients';
  const outcome = `${origin} that fail together all send their first retry ${window}`;
  if (!canSpreadFirstRetry(analysis))
    return [
      {
        harm: POSSIBLE_OVERLOAD,
        outcome,
        remedy:
          'Add a random delay or a concurrency limit in the caller, because these settings cannot spread that retry',
      },
    ];
  const remedy = text`${policy.jitterMode === 'full' ? 'Keep' : 'Use'} full jitter, with an ${arg('initial_delay_ms')} at least as long as the server needs to serve every client once`;
  if (min !== max || min === 0) return [{ harm: POSSIBLE_OVERLOAD, outcome, remedy }];
  const fix = { jitter_mode: 'full' } as const;
  return [{ harm: OVERLOAD, outcome, remedy, problem: 'synchronized_retries', suggestions: [fix], fix }];
}

function canSpreadFirstRetry({ request, policy, operation }: Analysis): boolean {
  const delayMs = 60_000;
  const spread = {
    initialDelayMs: delayMs,
    maxDelayMs: 2 * delayMs,
    jitterMode: 'full',
    hasDefaultBackoff: false,
  } as const;
  return targetConfigs(request.targets, { ...policy, ...spread }, operation).every(
    ({ wait }) => wait(1).maxMs - wait(1).minMs > delayMs / 10,
  );
}

/** The simulated herd contends for one row, so its figures apply only to conflicts. */
function contentionFindings({ policy, behavior, herd }: Analysis, clients: number): Finding[] {
  const attempts = (herd.find(({ mode }) => mode === policy.jitterMode)?.calls ?? 0) / clients;
  const { maxAttempts } = behavior.fewest.policy;
  const outcome = `in a simulation of ${clients} clients that update one row at once, a client needs ${Number(attempts.toPrecision(2))} attempts on average`;
  if (attempts <= maxAttempts) return [{ outcome }];
  return [
    {
      harm: 'give up too early',
      outcome: text`${outcome}, which exceeds ${arg('max_attempts')} ${maxAttempts}`,
      remedy: 'Retry the whole transaction with more attempts, longer waits and full jitter, or serialize the updates',
    },
  ];
}

export function overloadFindings(analysis: Analysis): Finding[] {
  const {
    request,
    policy,
    recovery: [, unbudgeted, budgeted],
  } = analysis;
  if (request.utilization === undefined || !isOverloadSimulated(analysis)) return [];
  const assumed =
    policy.attemptTimeoutMs === undefined
      ? `. The simulation assumes an attempt timeout of ${ASSUMED_TIMEOUT_MS} ms`
      : '';
  const premise = `in a simulated outage of ${formatTime(OUTAGE_MS)} with ${formatPercent(request.utilization)} utilization`;
  const recoveredMs = (policy.retryBudget === undefined ? unbudgeted : budgeted)?.recoveredAfterMs;
  if (recoveredMs !== undefined)
    return [
      {
        outcome: `${premise}, the service recovers ${recoveredMs === 0 ? 'immediately' : `after ${formatTime(recoveredMs)}`} despite the retries${assumed}`,
      },
    ];
  const outcome = `${premise}, the service is still overloaded a minute later, with ${policy.isUnlimited ? 'unlimited' : `up to ${policy.maxAttempts}`} attempts per call${assumed}`;
  if (budgeted?.recoveredAfterMs === undefined)
    return [
      {
        harm: OVERLOAD,
        outcome,
        problem: 'overload',
        remedy: 'Shed load at the server or add capacity, because a retry budget alone is not enough',
      },
    ];
  const remedy = text`Limit retries to ${formatPercent(DEFAULT_BUDGET.ratio)} of successes (${arg('retry_budget')}), with which the service recovers after ${formatTime(budgeted.recoveredAfterMs)}, or add a circuit breaker`;
  const fix = { retry_budget: DEFAULT_BUDGET.ratio };
  return [{ harm: OVERLOAD, outcome, remedy, problem: 'overload', suggestions: [fix], fix }];
}

/** The simulation retries timeouts with the backoff and the budget of the policy. */
function isOverloadSimulated({ policy, configs }: Analysis): boolean {
  const followsPolicy = (config: TargetConfig): boolean =>
    config.hasRetryBudget === (policy.retryBudget !== undefined) &&
    config.retriedErrors.includes('timeout') &&
    !hasOwnWaits(config, policy);
  return policy.retryOn.includes('timeout') && configs.every(followsPolicy);
}

export function hedgingFindings({ configs, hedging, request }: Analysis): Finding[] {
  if (hedging === undefined || (configs.length > 0 && !configs.some(({ hedges }) => hedges))) return [];
  const outcome = `hedging after ${request.hedge_after_ms} ms sends ${formatPercent(Number(hedging.extra_load.toPrecision(2)))} of calls twice, and changes the 99th percentile from ${request.latency_ms?.[1]} to ${Math.round(hedging.p99_ms)} ms if their latencies are independent`;
  return [{ outcome }];
}
