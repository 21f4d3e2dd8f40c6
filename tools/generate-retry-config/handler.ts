/**
 * Handler for `generate_retry_config`. It chooses the omitted values, translates the policy for each target, and then
 * judges the result. Nothing changes the settings after that: they are returned as they were judged, or not at all.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { DEFAULT_WINDOW_MS } from '../../src/engines/retry/idempotency.ts';
import { attemptsPerCall, layeredAttempts } from '../../src/engines/retry/load.ts';
import { ATTEMPTS_MAX, DEFAULT_POLICY, type RetryPolicy } from '../../src/engines/retry/policy.ts';
import { addToAnswer, minor, type Note } from '../../src/kernel/answer.ts';
import { CLIENTS_DEFAULT, UTILIZATION_DEFAULT } from '../../src/kernel/argument-defaults.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatPercent } from '../../src/kernel/format.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { arg, call, spellText, type Text, text } from '../../src/kernel/text.ts';
import { type WithOptionalVerdict, withShortfall } from '../../src/kernel/verdict.ts';
import { targetConditions } from './advice.ts';
import { refuseAmbiguousOperation, refuseFileName } from './ambiguous-operation.ts';
import { answerOf, findingsOf, isWithheld } from './answer.ts';
import { successOf } from './behavior.ts';
import { briefSections } from './brief.ts';
import { herdChart, loadChart, overloadChart } from './charts.ts';
import { choosePolicy } from './choose.ts';
import { defaultAssumptions } from './default-notes.ts';
import { ASSUMED_TIMEOUT_MS, herds, type Recovery, recoveries, throttledLoads } from './effects.ts';
import type { Analysis, Problem } from './finding.ts';
import { LATE_MS, lastRetryOf, reliesOnKey } from './key-window.ts';
import { simulatedPolicy } from './load-findings.ts';
import { outageRow } from './outage.ts';
import {
  hedgingRow,
  herdRow,
  idempotencyRow,
  policyRow,
  recoveryRow,
  rounded,
  scheduleRows,
  throttleRow,
  totalWaitRow,
} from './report-rows.ts';
import { DEFAULT_BUDGET, otherAttempts } from './request.ts';
import { FAILURE_RATE_DEFAULT, type RetryReport, type RetryRequest } from './schema.ts';
import { targetNames } from './target-configs.ts';
import { warningsOf } from './warnings.ts';

const SIMULATED_PROBLEMS: readonly (Problem | undefined)[] = ['synchronized_retries', 'contention', 'overload'];

export function handleGenerateRetryConfig(
  request: RetryRequest,
  providedArguments?: readonly string[],
): WithOptionalVerdict<RetryReport> {
  refuseFileName(request);
  refuseAmbiguousOperation(request, providedArguments);
  const analysis = analyze(request, providedArguments);
  const { policy, behavior, isRepeatable, warnings, failureRate, success, throttles, herd, recovery } = analysis;
  const { fewest, most, schedule, longestMs } = behavior;
  const { clients = CLIENTS_DEFAULT, utilization = UTILIZATION_DEFAULT } = request;
  const renderCharts = (): RetryReport['charts'] => [
    { name: 'load', svg: loadChart(fewest.policy, failureRate, createPrng(request.seed).fork('throttles')) },
    { name: 'herd', svg: herdChart(herd, clients) },
    { name: 'overload', svg: overloadChart(recovery, utilization) },
  ];
  const findings = findingsOf(analysis);
  const harmful = findings.find(({ harm }) => harm !== undefined);
  const isReturned = !isWithheld(analysis, findings);
  // Unless the caller chose the errors, the question is whether a retry after a timeout would need a key.
  const retryOn = policy.hasDefaultErrors ? DEFAULT_POLICY.retryOn : policy.retryOn;
  const lastRetryMs = reliesOnKey(analysis) ? lastRetryOf(analysis).usualMs : longestMs;
  const idempotency = idempotencyRow({ ...policy, retryOn }, isRepeatable, schedule, lastRetryMs);
  const report = {
    ...withShortfall(
      answerOf(analysis, findings),
      harmful ? 'violated' : findings.some(({ isUndecided }) => isUndecided) ? 'unknown' : undefined,
      {
        basis: SIMULATED_PROBLEMS.includes(harmful?.problem) ? 'sampled' : 'proof',
        exercised: { policies: 1 },
      },
    ),
    ...(harmful?.problem && { problem: harmful.problem }),
    ...(isReturned && { policy: policyRow(analysis) }),
    warnings,
    configs: isReturned ? configRows(analysis) : [],
    idempotency,
    schedule: scheduleRows(most.policy, schedule),
    total_wait_ms: totalWaitRow(schedule),
    success_probability: success.probability,
    amplification: {
      usual: rounded(attemptsPerCall(most.policy.maxAttempts, failureRate)),
      outage: most.policy.maxAttempts,
      all_layers: layeredAttempts([most.policy.maxAttempts, ...otherAttempts(request)]),
    },
    throttles: throttles.map(throttleRow),
    herd: herd.map(herdRow),
    overload: recovery.map(recoveryRow),
    ...defined({
      longest_call_ms: longestMs === Infinity ? undefined : rounded(longestMs),
      outage: outageRow(analysis),
      hedging: analysis.hedging,
      charts: request.charts ? renderCharts() : undefined,
    }),
    evidence: evidenceOf(most.policy, recovery, request),
    references: [
      reference('brooker2015'),
      reference('bronson2021'),
      ...(policy.hedgeAfterMs === undefined ? [] : [reference('dean2013')]),
    ],
  };
  return addToAnswer(report, {
    details: [...assumptionsOf(analysis, report), ...defaultAssumptions(analysis)],
    nextSteps: nextSteps(request, recovery).map(minor),
  });
}

/** A warning that is a condition of the answer appears only in the summary. */
function configRows(analysis: Analysis): RetryReport['configs'] {
  const stated = new Set(targetConditions(analysis).map((condition) => spellText(condition)));
  return analysis.configs.map(({ row }) => ({
    ...row,
    warnings: row.warnings.filter((warning) => !stated.has(warning)),
  }));
}

export function analyze(request: RetryRequest, providedArguments?: readonly string[]): Analysis {
  const analysis = choosePolicy(request, providedArguments);
  const { policy, latency, timeoutRate, behavior } = analysis;
  const { clients = CLIENTS_DEFAULT, utilization = UTILIZATION_DEFAULT } = request;
  const rng = createPrng(request.seed);
  // A timeout that is not retried fails the call, but adds no load.
  const retriedTimeoutRate = behavior.most.policy.retryOn.includes('timeout') ? (timeoutRate ?? 0) : 0;
  const failureRate = Math.max(request.failure_rate ?? FAILURE_RATE_DEFAULT, retriedTimeoutRate);
  return {
    ...analysis,
    warnings: warningsOf(analysis),
    failureRate,
    herd: herds(policy, clients, rng.fork('herd')),
    recovery: recoveries(simulatedPolicy(analysis), utilization, rng.fork('overload')),
    throttles: throttledLoads(behavior.fewest.policy, failureRate, rng.fork('throttles')),
    success: successOf(policy, behavior.fewest, failureRate, timeoutRate),
    hedging: hedgingRow(policy, latency),
  };
}

function evidenceOf(
  policy: RetryPolicy,
  [, unbudgeted, budgeted]: readonly Recovery[],
  { seed }: RetryRequest,
): RetryReport['evidence'] {
  const outcome = (recovery: Recovery | undefined): string =>
    recovery?.recoveredAfterMs === undefined ? 'not within a minute' : `after ${recovery.recoveredAfterMs / 1000} s`;
  return [
    {
      kind: 'computation',
      claim: `during an outage, each call makes ${policy.maxAttempts} attempts`,
      method: '(1 − pⁿ)/(1 − p) attempts per call, n where p = 1',
      result: `${policy.maxAttempts}`,
    },
    {
      kind: 'simulation',
      claim: 'recovery after a ten-second outage',
      method: `queue and clients in virtual time, seed ${seed}`,
      result: `recovers ${outcome(unbudgeted)} without a retry budget, ${outcome(budgeted)} with one`,
    },
  ];
}

/** The assumption behind a field is minor if the brief result omits that field. */
function assumptionsOf(
  { policy, failureRate, success: { assumesTimeouts }, request, behavior }: Analysis,
  { idempotency: { required: needsKey }, outage }: Pick<RetryReport, 'idempotency' | 'outage'>,
): Note[] {
  const { showsHerd, showsOutage } = briefSections(request);
  const noteIf = (isShown: boolean, note: string): Note => (isShown ? note : minor(note));
  const { attemptTimeoutMs, retryBudget } = { ...policy, ...behavior.most.policy };
  const { latency_ms: latency, clients = CLIENTS_DEFAULT, utilization = UTILIZATION_DEFAULT } = request;
  const origin =
    request.failure_rate === undefined && failureRate === FAILURE_RATE_DEFAULT ? ' (quorate’s default)' : '';
  return [
    `success_probability: ${formatPercent(failureRate)} of attempts fail${origin}, independently and with a retried error${assumesTimeouts ? ', and take their whole timeout' : ''}.`,
    noteIf(
      needsKey,
      `window_s: HTTP APIs usually keep keys for ${DEFAULT_WINDOW_MS / 3_600_000} hours, because users and jobs also retry; for needed_window_s, clocks and queues delay a duplicate by at most ${LATE_MS / 1000} s.`,
    ),
    noteIf(
      showsHerd,
      `herd: ${clients} clients update one row with the policy’s waits and unlimited attempts; messages take 10 ms (standard deviation 2).`,
    ),
    noteIf(
      showsOutage,
      `overload: a server that was ${formatPercent(utilization)} busy, processes requests in order and does not notice that clients time out after ${attemptTimeoutMs ?? ASSUMED_TIMEOUT_MS} ms; a budget of ${(retryBudget ?? DEFAULT_BUDGET).ratio} retries per success.`,
    ),
    ...(outage === undefined
      ? []
      : [minor('recovery_delay_ms: no response header, such as Retry-After, extends a wait.')]),
    ...(outage?.recovery_load === undefined
      ? []
      : ['recovery_load: new calls arrive at a steady rate during the outage, and every one of them keeps retrying.']),
    ...(behavior.isUnlimited ? [`The attempts are unlimited, and the figures cover the first ${ATTEMPTS_MAX}.`] : []),
    ...(latency === undefined ? [] : ['Latencies follow a log-logistic distribution fitted to the two percentiles.']),
  ];
}

function nextSteps({ targets, charts }: RetryRequest, recovery: readonly Recovery[]): Text[] {
  const failsToRecover = recovery.some(({ recoveredAfterMs }) => recoveredAfterMs === undefined);
  return [
    ...(targets.length > 0
      ? []
      : [text`Set ${arg('targets')} to get their configuration: ${targetNames().join(', ')}.`]),
    ...(failsToRecover && !charts ? [text`Set ${arg('charts', true)} to plot the outage and the recovery.`] : []),
    text`To check that a retry repeats no effect in your service, run ${call('test_service')} with its test file.`,
  ];
}
