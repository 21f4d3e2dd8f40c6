/**
 * Findings on load and success. A figure that rests on a failure rate, a utilization or a number of
 * clients appears only if the caller gave that value.
 */

import { attemptsPerCall, layeredAttempts } from '../../src/engines/retry/load.ts';
import type { RetryPolicy } from '../../src/engines/retry/policy.ts';
import { present } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatList, formatPercent } from '../../src/kernel/format.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { roundSignificant } from '../../src/kernel/rounding.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import { ASSUMED_TIMEOUT_MS, herdOf, OUTAGE_MS, type Recovery, recoveryOf } from './effects.ts';
import type { Analysis, Finding, PolicyAnalysis } from './finding.ts';
import { DEFAULT_BUDGET, hasOtherRetries, otherAttempts } from './request.ts';
import { targetConfigs } from './target-configs.ts';
import { formatTime } from './time-format.ts';

/** Caps the displayed success rate, because more nines would overstate the assumption of independent failures. */
const DISPLAYED_SUCCESS_MAX = 0.9999;
/** The summary mentions a retry budget that lowers the success rate by more than this. */
const BUDGET_EFFECT_MIN = 0.01;
/** The default budgets of the proxies and the AWS SDKs are rarely exhausted below this failure rate. */
const DEFAULT_BUDGET_FAILURE_RATE = 0.1;
const OVERLOAD = 'can overload the server';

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

export function multipliesLayers({ request, behavior }: PolicyAnalysis): boolean {
  return behavior.most.policy.maxAttempts > 1 && hasOtherRetries(request);
}

export function layerFindings(analysis: PolicyAnalysis): Finding[] {
  const { request, behavior } = analysis;
  const factors = [behavior.most.policy.maxAttempts, ...otherAttempts(request)].filter((attempts) => attempts > 1);
  if (factors.length < 2) return [];
  const load = behavior.isUnlimited
    ? `each of this layer’s unlimited attempts becomes up to ${layeredAttempts(otherAttempts(request))}`
    : `one call becomes up to ${factors.join(' × ')} = ${layeredAttempts(factors)}`;
  if (!multipliesLayers(analysis))
    return [
      {
        outcome: `the retries of the other layers still multiply, so ${load} attempts during an outage: retry in only one of them`,
      },
    ];
  return [
    {
      harm: OVERLOAD,
      outcome: `the retries of ${factors.length} layers multiply, so ${load} attempts during an outage`,
      remedy: analysis.isGiven('max_attempts')
        ? 'Retry in one layer only, with jitter and a retry budget'
        : text`Outlast the outage in one layer only: disable the retries of the others and omit ${arg('layers')}, or omit ${arg('outage_ms')}`,
      problem: 'multiplied_layers',
      suggestions: [{ layers: [] }],
    },
  ];
}

/** Other values would spread the first retry, so the target is not the cause. */
export function isSynchronized(analysis: PolicyAnalysis): boolean {
  const { request, policy, behavior } = analysis;
  const { min = 0, max = 0 } = behavior.schedule.attempts[1]?.waitMs ?? {};
  const isHerd = request.clients !== undefined && !policy.retryOn.includes('conflict');
  return isHerd && behavior.most.policy.maxAttempts > 1 && min === max && canSpread(analysis, 1);
}

export function herdFindings(analysis: PolicyAnalysis): Finding[] {
  const { request, policy, behavior } = analysis;
  if (request.clients === undefined) return [];
  if (policy.retryOn.includes('conflict')) return contentionFindings(analysis, request.clients);
  const { min = 0, max = 0 } = behavior.schedule.attempts[1]?.waitMs ?? {};
  const window = min === max ? 'at the same instant' : `within a window of ${formatTime(max - min)}`;
  const outcome = `${request.clients} clients that fail together all send their first retry ${window}`;
  if (!isSynchronized(analysis)) return [{ outcome }];
  const remedy = text`Use full jitter (${arg('jitter_mode')}), with an ${arg('initial_delay_ms')} at least as long as the server needs to serve every client once`;
  return [
    {
      harm: OVERLOAD,
      outcome,
      remedy,
      problem: 'synchronized_retries',
      suggestions: min > 0 ? [{ jitter_mode: 'full' }] : [],
    },
  ];
}

/** quorate does not know the capacity of the server, so the caller must compare it with the window of the first retry. */
export function herdActions(analysis: PolicyAnalysis): Text[] {
  const { request, policy } = analysis;
  if (request.clients === undefined || policy.retryOn.includes('conflict') || isSynchronized(analysis)) return [];
  return [
    canSpread(analysis, 1)
      ? text`${policy.jitterMode === 'full' ? 'Keep' : 'Use'} full jitter, with an ${arg('initial_delay_ms')} at least as long as the server needs to serve every client once.`
      : 'Add a random delay or a concurrency limit in the caller, because no setting of this target spreads the first retry.',
  ];
}

/** Whether some settings give that retry a random wait in every target. */
export function canSpread({ request, policy, operation }: PolicyAnalysis, retry: number): boolean {
  const delayMs = 60_000;
  const spread = {
    initialDelayMs: delayMs,
    maxDelayMs: 8 * delayMs,
    multiplier: 2,
    jitterMode: 'full',
    hasDefaultBackoff: false,
  } as const;
  return targetConfigs(request.targets, { ...policy, ...spread }, operation).every(
    ({ wait }) => wait(retry).maxMs - wait(retry).minMs > delayMs / 10,
  );
}

/** The simulated herd contends for one row, so its figures apply only to conflicts. */
function attemptsInHerd({ policy, request }: PolicyAnalysis, clients: number): number {
  return herdOf(policy, policy.jitterMode, clients, createPrng(request.seed).fork('herd')).calls / clients;
}

export function isContended(analysis: PolicyAnalysis): boolean {
  const { request, behavior } = analysis;
  const { retryOn, maxAttempts } = behavior.fewest.policy;
  if (request.clients === undefined || !retryOn.includes('conflict') || maxAttempts === 1) return false;
  return attemptsInHerd(analysis, request.clients) > maxAttempts;
}

function contentionFindings(analysis: PolicyAnalysis, clients: number): Finding[] {
  const outcome = `in a simulation of ${clients} clients that update one row at once, a client needs ${Number(attemptsInHerd(analysis, clients).toPrecision(2))} attempts on average`;
  if (!isContended(analysis)) return [{ outcome }];
  return [
    {
      harm: 'give up too early',
      outcome: text`${outcome}, which exceeds ${arg('max_attempts')} ${analysis.behavior.fewest.policy.maxAttempts}`,
      remedy: text`Retry the whole transaction with more attempts, longer waits and full jitter, or serialize the updates of the ${arg('clients')}`,
      problem: 'contention',
    },
  ];
}

/** The simulation has the attempts, the timeout and the errors of the settings, with the waits of the policy. */
export function simulatedPolicy({ policy, behavior, configs }: PolicyAnalysis): RetryPolicy {
  const retryOn = configs.length === 0 ? policy.retryOn : configs.flatMap(({ retriedErrors }) => retriedErrors);
  const { maxAttempts, attemptTimeoutMs } = behavior.most.policy;
  return { ...policy, maxAttempts, retryOn, ...defined({ attemptTimeoutMs }) };
}

function hasBudget({ policy, configs }: PolicyAnalysis): boolean {
  if (configs.length === 0) return policy.retryBudget !== undefined;
  return configs.every(({ hasRetryBudget, attempts }) => hasRetryBudget || attempts === 1);
}

function recoveryMs(analysis: PolicyAnalysis, retries: Recovery['retries']): number | undefined {
  const { utilization = 0, seed } = analysis.request;
  return recoveryOf(simulatedPolicy(analysis), retries, utilization, createPrng(seed).fork('overload'))
    .recoveredAfterMs;
}

/** Every failure in the simulation is a timeout, so only the retries of timeouts add load. */
function retriesTimeouts(analysis: PolicyAnalysis): boolean {
  const { maxAttempts, retryOn } = simulatedPolicy(analysis);
  return maxAttempts > 1 && retryOn.includes('timeout');
}

/** The retries keep down a server that would recover without them. */
export function isOverloaded(analysis: PolicyAnalysis): boolean {
  if (analysis.request.utilization === undefined || !retriesTimeouts(analysis)) return false;
  const retries = hasBudget(analysis) ? 'with_budget' : 'without_budget';
  return recoveryMs(analysis, retries) === undefined && recoveryMs(analysis, 'none') !== undefined;
}

export function overloadFindings(analysis: PolicyAnalysis): Finding[] {
  const { request, policy, behavior } = analysis;
  if (request.utilization === undefined) return [];
  const premise = `in a simulated outage of ${formatTime(OUTAGE_MS)} with ${formatPercent(request.utilization)} utilization`;
  if (!retriesTimeouts(analysis)) return [{ outcome: 'no timeout is retried, so a slow server causes no retries' }];
  const assumptions = present([
    simulatedPolicy(analysis).attemptTimeoutMs === undefined
      ? `an attempt timeout of ${ASSUMED_TIMEOUT_MS} ms`
      : undefined,
    policy.retryBudget === undefined && hasBudget(analysis)
      ? `a budget of ${formatPercent(DEFAULT_BUDGET.ratio)} in place of the target’s own`
      : undefined,
  ]);
  const assumed = assumptions.length === 0 ? '' : `. The simulation assumes ${formatList(assumptions)}`;
  if (!isOverloaded(analysis)) {
    const recoveredMs = recoveryMs(analysis, hasBudget(analysis) ? 'with_budget' : 'without_budget');
    if (recoveredMs === undefined)
      return [
        {
          outcome: `${premise}, the service needs over a minute to recover even without retries: shed load or add capacity${assumed}`,
        },
      ];
    return [
      {
        outcome: `${premise}, the service recovers ${recoveredMs === 0 ? 'immediately' : `after ${formatTime(recoveredMs)}`} despite the retries${assumed}`,
      },
    ];
  }
  const attempts = behavior.isUnlimited ? 'unlimited' : `up to ${behavior.most.policy.maxAttempts}`;
  const outcome = `${premise}, the service is still overloaded a minute later, with ${attempts} attempts per call${assumed}`;
  // quorate has already tried a retry budget.
  const remedy = text`Add a circuit breaker, or lower the ${arg('utilization')} by shedding load at the server or adding capacity`;
  return [{ harm: OVERLOAD, outcome, remedy, problem: 'overload' }];
}

export function hedgingFindings({ configs, hedging, request }: Analysis): Finding[] {
  if (hedging === undefined || (configs.length > 0 && !configs.some(({ hedges }) => hedges))) return [];
  const outcome = `hedging after ${request.hedge_after_ms} ms sends ${formatPercent(Number(hedging.extra_load.toPrecision(2)))} of calls twice, and changes the 99th percentile from ${request.latency_ms?.[1]} to ${Math.round(hedging.p99_ms)} ms if their latencies are independent`;
  return [{ outcome }];
}
