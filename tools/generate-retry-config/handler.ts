/**
 * Answers `generate_retry_config`: the policy, what it does to callers and servers, what is likely to hurt, and the
 * settings of each target.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { USUAL_WINDOW_MS } from '../../src/engines/retry/idempotency.ts';
import { lintPolicy } from '../../src/engines/retry/lint-policy.ts';
import { attemptsPerCall, layeredAttempts, successInTime } from '../../src/engines/retry/load.ts';
import type { RetryPolicy } from '../../src/engines/retry/policy.ts';
import { scheduleOf } from '../../src/engines/retry/schedule.ts';
import { CLIENTS_ASSUMED, UTILIZATION_ASSUMED } from '../../src/kernel/assumed.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatPercent } from '../../src/kernel/format.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { herdChart, loadChart, overloadChart } from './charts.ts';
import { ASSUMED_TIMEOUT_MS, herds, type Recovery, recoveries, throttledLoads } from './consequences.ts';
import { unexpressedSettingNotes } from './ignored.ts';
import {
  guessed,
  hedgingRow,
  idempotencyRow,
  LATE_MS,
  policyRow,
  recoveryRow,
  rounded,
  scheduleRows,
  totalWaitRow,
} from './report-rows.ts';
import { readRequest, USUAL_BUDGET } from './request.ts';
import type { RetryReport, RetryRequest } from './schema.ts';
import { summaryOf } from './summary.ts';
import { targetConfigs, targetNames } from './target-configs.ts';

export function generateRetryConfig(request: RetryRequest): RetryReport {
  const { policy, isIdempotent, latency } = readRequest(request);
  const { failure_rate: failureRate, layers, clients = CLIENTS_ASSUMED, utilization = UTILIZATION_ASSUMED } = request;
  const operation = { name: request.operation, isIdempotent };
  const configs = targetConfigs(request.targets, policy, operation);
  const attempts = configs.length === 0 ? [policy.maxAttempts] : configs.map((config) => config.attempts);
  // The caller can rely on the fewest, and the server has to bear the most.
  const made = { ...policy, maxAttempts: Math.min(...attempts) };
  const borne = { ...policy, maxAttempts: Math.max(...attempts) };
  const prng = createPrng(request.seed);
  const schedule = scheduleOf(policy, prng.fork('schedule'));
  const scheduleMade = scheduleOf(made, prng.fork('schedule'));
  const herd = herds(policy, clients, prng.fork('herd'));
  const recovery = recoveries(policy, utilization, prng.fork('overload'));
  const throttlePrng = prng.fork('throttles');
  const inTime = scheduleMade.attempts.map((attempt) => attempt.inTime.timeouts);
  const success = successInTime(inTime, failureRate);
  const draw = (): RetryReport['charts'] => [
    { name: 'load', svg: loadChart(made, failureRate, throttlePrng) },
    { name: 'herd', svg: herdChart(herd, clients) },
    { name: 'overload', svg: overloadChart(recovery, utilization) },
  ];
  const summary = summaryOf({ policy, configs, success, schedule: scheduleMade, recovery }, request);
  return {
    summary: [summary, ...unexpressedSettingNotes(configs, policy, operation)].join(' '),
    policy: policyRow(policy),
    warnings: lintPolicy({
      policy: borne,
      schedule: scheduleOf(borne, prng.fork('schedule')),
      isRepeatable: isIdempotent,
      layers,
      ...defined({ latency }),
    }),
    configs: configs.map(({ row }) => row),
    idempotency: idempotencyRow(policy, isIdempotent, schedule),
    schedule: scheduleRows(policy, schedule),
    total_wait_ms: totalWaitRow(schedule),
    success_probability: success,
    amplification: {
      usual: rounded(attemptsPerCall(borne.maxAttempts, failureRate)),
      outage: borne.maxAttempts,
      all_layers: layeredAttempts([borne.maxAttempts, ...layers]),
    },
    throttles: throttledLoads(made, failureRate, throttlePrng).map((throttled) => ({
      throttle: throttled.name,
      load: rounded(throttled.attemptsPerCall),
      success_probability: rounded(throttled.successProbability),
    })),
    herd: herd.map(({ mode, completionMs, calls }) => ({
      jitter_mode: mode,
      completion_ms: guessed(completionMs),
      calls: guessed(calls),
    })),
    overload: recovery.map(recoveryRow),
    ...defined({
      longest_call_ms: schedule.longestMs === Infinity ? undefined : rounded(schedule.longestMs),
      hedging: hedgingRow(policy, latency),
      charts: request.charts ? draw() : undefined,
    }),
    evidence: evidenceOf(borne, recovery, request),
    assumptions: assumptionsOf(policy, request),
    references: [
      reference('brooker2015'),
      reference('bronson2021'),
      ...(policy.hedgeAfterMs === undefined ? [] : [reference('dean2013')]),
    ],
    next_steps: nextSteps(request, recovery),
  };
}

function evidenceOf(
  policy: RetryPolicy,
  [, free, budgeted]: readonly Recovery[],
  { seed }: RetryRequest,
): RetryReport['evidence'] {
  const outcome = (recovery: Recovery | undefined): string =>
    recovery?.recoveredAfterMs === undefined ? 'not within a minute' : `after ${recovery.recoveredAfterMs / 1000} s`;
  return [
    {
      kind: 'computation',
      claim: `the load in an outage is ${policy.maxAttempts} times the calls`,
      method: '(1 − pⁿ)/(1 − p) attempts per call, n where p = 1',
      result: `${policy.maxAttempts}`,
    },
    {
      kind: 'simulation',
      claim: 'what happens once an outage of ten seconds is over',
      method: `queue and clients in virtual time, seed ${seed}`,
      result: `recovers ${outcome(free)} without a retry budget, ${outcome(budgeted)} with one`,
    },
  ];
}

function assumptionsOf(
  { attemptTimeoutMs, deadlineMs, retryBudget }: RetryPolicy,
  { latency_ms: latency, clients = CLIENTS_ASSUMED, utilization = UTILIZATION_ASSUMED }: RetryRequest,
): string[] {
  return [
    `attempts fail independently, except in the simulated outage${deadlineMs === undefined || attemptTimeoutMs === undefined ? '' : ', and take their whole timeout'}`,
    `window_s: HTTP APIs usually keep keys for ${USUAL_WINDOW_MS / 3_600_000} hours, because users and jobs try again too; for needed_window_s, clocks and queues delay a duplicate by at most ${LATE_MS / 1000} s`,
    `herd: ${clients} clients, messages take 10 ms (standard deviation 2), and the number of attempts is not limited`,
    `overload: a server that was ${formatPercent(utilization)} busy, answers in order and does not notice that clients gave up, after ${attemptTimeoutMs ?? ASSUMED_TIMEOUT_MS} ms; a budget of ${(retryBudget ?? USUAL_BUDGET).ratio} retries per success`,
    ...(latency === undefined ? [] : ['latencies follow the log-logistic distribution through the two percentiles']),
  ];
}

function nextSteps({ targets, charts }: RetryRequest, recovery: readonly Recovery[]): string[] {
  const isKeptDown = recovery.some(({ recoveredAfterMs }) => recoveredAfterMs === undefined);
  return [
    ...(targets.length > 0 ? [] : [`Give targets to get their settings: ${targetNames().join(', ')}.`]),
    ...(isKeptDown && !charts ? ['"charts":true draws the outage and its aftermath.'] : []),
  ];
}
