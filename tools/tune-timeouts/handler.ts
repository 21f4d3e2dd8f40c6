/**
 * Handler for `tune_timeouts`: fits a product's settings to the network, and reports failover time, the split vote
 * rate, the false suspicion rate and lease safety.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { resolveProduct } from '../../src/catalog/products/catalog.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import { type Detector, productArguments } from '../../src/deployment/deployment.ts';
import { calibrationOf, lacksDetector } from '../../src/deployment/detector.ts';
import { failoverOf, failoverWith, P99_TO_MEDIAN } from '../../src/deployment/failover.ts';
import { lostWritesOf, mayNotResume } from '../../src/deployment/leader-loss.ts';
import { deploymentReport } from '../../src/deployment/report.ts';
import { ruleText, timerValues, withTimers } from '../../src/deployment/timers.ts';
import { outageRetryCalls, writeOutage } from '../../src/deployment/write-outage.ts';
import type { ElectionSystem } from '../../src/engines/elections/election-system.ts';
import type { TimedWindow } from '../../src/engines/elections/failover-window.ts';
import { falseSuspicionProbability } from '../../src/engines/elections/failure-detectors.ts';
import { longestSafeLeaseMs, toleratedDriftPpm } from '../../src/engines/elections/leases.ts';
import { measuredRoundTrips, type RoundTrips, roundTrips } from '../../src/engines/elections/round-trips.ts';
import { diskWrites, WRITE_P99_TO_MEDIAN } from '../../src/engines/elections/stalls.ts';
import {
  configuredTimeoutMs,
  type RequestedTimeouts,
  ROUND_TRIPS_PER_TIMEOUT,
  TUNED_TIMEOUT_MAX_MS,
  type TunedTimeouts,
  tuneTimeouts,
} from '../../src/engines/elections/tune.ts';
import { type Answer, addToAnswer } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { type Fact, fact, withRelease } from '../../src/kernel/fact.ts';
import { attempt, fail } from '../../src/kernel/failure.ts';
import { formatList, formatNumber } from '../../src/kernel/format.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { arg, spellText, type Text, text } from '../../src/kernel/text.ts';
import { type WithOptionalVerdict, withShortfall } from '../../src/kernel/verdict.ts';
import type { ToolContext } from '../../src/runtime/registry/define-tool.ts';
import type { Evidence, NextCall } from '../../src/runtime/schemas/common-fields.ts';
import type { WriteOutage } from '../../src/runtime/schemas/outage.ts';
import { answerOf, diskNotes, NEGLIGIBLE_PER_DAY, otherCauseNotes } from './answer.ts';
import { failoverChart, falseElectionChart } from './charts.ts';
import { timeFailover, WRITE_P99_MS_ASSUMED } from './failover.ts';
import { type CheckedTimeout, isRejected, isViolated, judgeRecommendation, judgeTimeout } from './judge-timeout.ts';
import { interpretPause } from './pause.ts';
import { belowDefaultNotes, type Recommendation, recommendationFor, UNMEASURED_NOTE } from './recommendation.ts';
import { OTHER_FORMS, type TimeoutReport, type TimeoutRequest, type UnmodeledReport } from './schema.ts';
import { otherTimeoutCalls } from './scope.ts';
import { unmodeledReport } from './unmodeled.ts';
import { judgeDifference, networkWarnings, timeoutWarnings, unfinishedElectionWarnings } from './warnings.ts';

const ACCRUAL_THRESHOLD = 8;

type Context = Pick<ToolContext, 'budget' | 'providedArguments' | 'isUndecided'>;

export function handleTuneTimeouts(
  request: TimeoutRequest,
  context: Context,
): WithOptionalVerdict<TimeoutReport> | WithOptionalVerdict<UnmodeledReport> {
  if (lacksDetector(request.system)) return unmodeledReport(request, tripsOf(request));
  const system = request.detector ?? resolveProduct(request.system, 'elections');
  return modeledReport(system, request, context);
}

function modeledReport(
  system: ProductFacet<'elections'>,
  request: TimeoutRequest,
  { budget, providedArguments = [], isUndecided }: Context,
): WithOptionalVerdict<TimeoutReport> {
  const isNetworkMeasured = providedArguments.some((name) => name.startsWith('rtt_'));
  const hasMedian = providedArguments.includes('rtt_ms') || providedArguments.includes('rtt_samples_ms');
  const trips = tripsOf(request);
  const { nodes, fsync_p99_ms: writeMs } = request;
  const { pauseMs, note: pauseNote, configLine } = interpretPause(system, request.pause_ms);
  const stalls = defined({ disk: writeMs === undefined ? undefined : diskWrites(writeMs), pauseMs });
  const values = settingValuesOf(system, request);
  const tuned = tuneTimeouts(system, trips, nodes, { ...requestedTimeouts(request), values }, stalls);
  const failover = timeFailover(system, tuned, trips, request, budget);
  const { splitRate } = failover;
  const lease = leaseOf(system, tuned, request.clock_drift_ppm);
  const { falseSuspicionsPerDay: falseRate } = tuned;
  const judged = judgmentOf({ system, tuned, trips, stalls, splitRate: splitRate ?? 0 }, request);
  const { recommendation } = judged;
  const isUnmeasured = !isNetworkMeasured && (writeMs ?? request.pause_ms) === undefined && !hasTimeout(request);
  const [caveat, ...otherCaveats] = [
    ...diskNotes(system, writeMs),
    ...networkWarnings(system, trips),
    ...belowDefaultNotes(system, recommendation, stalls, isNetworkMeasured),
    ...(isUnmeasured ? [UNMEASURED_NOTE] : []),
  ];
  // An assumed round trip rules out nothing.
  const otherCauses = isNetworkMeasured && !hasTimeout(request) ? otherCauseNotes(system, tuned, trips, request) : [];
  const difference = judgeDifference(request, tuned);
  const answer = answerOf({ system, request, tuned, trips, failover, pauseNote, hasMedian, ...judged });
  const shortfall = isUndecided ? 'unknown' : judged.isViolated ? 'violated' : undefined;
  const outage = stopsWrites(system, request) ? outageOf(system, tuned, trips, request) : undefined;
  const report = {
    ...withShortfall(answer, shortfall, { basis: 'sampled', exercised: { timeouts: 1 } }),
    recommended: recommendedRow(system, recommendation),
    config: { file: system.config.file, content: configOf(system, recommendation.timeouts) + configLine },
    failover_ms: failover.percentiles,
    ...defined({
      write_outage: outage,
      deployment:
        request.deployment && deploymentReport(request.deployment, nodes, Object.fromEntries(tuned.settings.values)),
    }),
    failover_windows: failover.windows.map(windowRow),
    ...defined({ split_vote_rate: splitRate === undefined ? undefined : rounded(splitRate) }),
    false_election_rate: falseRate < NEGLIGIBLE_PER_DAY ? 0 : Number(falseRate.toPrecision(2)),
    failure_detector: detectorRow(system, tuned, trips),
    ...defined({ lease }),
    ...defined({
      charts: request.charts
        ? {
            failover_svg: failoverChart(system.title, failover),
            false_elections_svg: falseElectionChart(system, tuned, trips, nodes, stalls),
          }
        : undefined,
    }),
    warnings: [
      ...new Set([
        ...[...otherCaveats, ...(caveat === undefined ? [] : otherCauses)].map((each) => spellText(each)),
        ...unfinishedElectionWarnings(failover),
        ...(difference === undefined ? [] : [summaryOf({ answer: difference })]),
        ...timeoutWarnings({ system, tuned, splitRate, trips, pauseMs, isLeaseSafe: lease?.safe ?? true }),
      ]),
    ],
    premises: withRelease(premisesOf(system), system.versions),
    evidence: [sourceEvidence(system), ...failover.evidence, suspicionEvidence(falseRate, nodes - 1)],
    references: furtherReading(system),
    next_calls: [
      ...otherTimeoutCalls(system.id),
      ...simulationCalls(system, request, recommendation, isNetworkMeasured ? trips : undefined),
      ...(outage === undefined ? [] : outageRetryCalls(outage, failover.percentiles.max)),
    ],
  };
  const details = assumptionsOf(system, request, trips);
  return addToAnswer(report, {
    facts: caveat === undefined ? otherCauses : [],
    conditions: [caveat],
    details,
    nextSteps: nextStepsOf(request),
  });
}

/** False for the timeout of a client, of a component or of a store without a leader. */
function stopsWrites({ title, election }: Detector, { deployment }: TimeoutRequest): boolean {
  const { product } = deployment ?? {};
  if (product === undefined) return election !== undefined;
  return failoverOf(product, 0)?.detector.title === title;
}

function outageOf(
  system: ProductFacet<'elections'>,
  { settings }: TunedTimeouts,
  trips: RoundTrips,
  { deployment = {} }: TimeoutRequest,
): WriteOutage {
  const range = failoverWith(system, settings, trips.medianMs);
  return writeOutage({
    range: mayNotResume(deployment) ? undefined : range,
    lostWrites: lostWritesOf(deployment),
    calibration: range.calibration,
    roundTripMs: trips.medianMs,
  });
}

/** Returns a value for every timer, or undefined if the request has no settings. */
function settingValuesOf(system: Detector, request: TimeoutRequest): Record<string, number> | undefined {
  if (request.settings === undefined) return undefined;
  const other = OTHER_FORMS.find((name) => request[name] !== undefined);
  if (other === undefined) return timerValues(system, request.settings);
  return fail('input/conflict', {
    message: 'election timeouts are specified twice',
    path: other,
    expected: `either settings or ${other}`,
    nextStep: text`Omit ${arg(other)}.`,
  });
}

function premisesOf(system: ProductFacet<'elections'>): Fact[] {
  const calibration = calibrationOf(system);
  const { title, source, settings, rules, facts = [] } = system;
  const values = formatList(settings.map(({ name, defaultValue }) => `${name}=${defaultValue}`));
  return [
    fact(source, `${title}: failure detection depends on these settings, whose standard values are ${values}.`),
    ...rules.map((rule) => fact(rule.source, `${ruleText(system, rule)}.`)),
    ...facts,
    ...(calibration === undefined ? [] : [calibration.premise]),
  ];
}

function sourceEvidence({ title, source }: ElectionSystem): Evidence {
  return {
    kind: 'reference',
    claim: `Names, defaults and limits of the settings of ${title}.`,
    method: 'taken from the product’s documentation or source code',
    result: source,
  };
}

function detectorRow(
  { detector }: ElectionSystem,
  tuned: TunedTimeouts,
  trips: RoundTrips,
): TimeoutReport['failure_detector'] {
  return {
    kind: detector,
    phi: rounded(Math.max(0, -Math.log10(Math.max(Number.MIN_VALUE, falseSuspicionProbability(tuned, trips))))),
    phi_8_after_ms: rounded(tuned.heartbeatMs + trips.quantile(1 - 10 ** -ACCRUAL_THRESHOLD) / 2),
  };
}

function windowRow({ until, minMs, maxMs, parts }: TimedWindow): TimeoutReport['failover_windows'][number] {
  return {
    until,
    min_ms: rounded(minMs),
    max_ms: rounded(maxMs),
    parts: parts.map((phase) => ({ part: phase.part, min_ms: rounded(phase.minMs), max_ms: rounded(phase.maxMs) })),
  };
}

function recommendedRow(system: ElectionSystem, { timeouts, source }: Recommendation): TimeoutReport['recommended'] {
  const { heartbeatMs, timeoutMinMs, timeoutMaxMs, settings } = timeouts;
  return {
    source,
    heartbeat_ms: rounded(heartbeatMs),
    election_timeout_min_ms: rounded(timeoutMinMs),
    election_timeout_max_ms: rounded(timeoutMaxMs),
    ...(system.lease !== undefined && { leader_lease_ms: settings.duration(system.lease) }),
    settings: system.settings.map(({ name, defaultValue }) => ({
      name,
      value: settings.values.get(name) ?? defaultValue,
      default: defaultValue,
    })),
  };
}

/** Judges the caller's timeout if there is one, and otherwise the recommended timeout. */
function judgmentOf(
  fitted: Omit<CheckedTimeout, 'requestedMs' | 'isSetting' | 'recommended'>,
  request: TimeoutRequest,
): { readonly judgment: Answer | undefined; readonly recommendation: Recommendation; readonly isViolated: boolean } {
  const { system, tuned, trips, stalls } = fitted;
  const { election_timeout_min_ms: minMs, nodes } = request;
  const hasSettings = request.settings !== undefined;
  const settingMs = hasSettings ? configuredTimeoutMs(system, tuned.settings) : request.setting_ms;
  if (!hasTimeout(request)) {
    const outcome = judgeRecommendation(fitted);
    return {
      judgment: outcome === undefined ? undefined : { outcome },
      recommendation: { timeouts: tuned, source: 'computed' },
      isViolated: outcome !== undefined,
    };
  }
  // On a very slow network, no setting of the product may work.
  const recommended = attempt(() => tuneTimeouts(system, trips, nodes, {}, stalls));
  const checked = {
    ...fitted,
    requestedMs: settingMs ?? minMs ?? tuned.timeoutMinMs,
    isSetting: settingMs !== undefined,
    hasSettings,
    recommended: recommended.ok ? recommended.value : tuned,
  };
  const difference = judgeDifference(request, tuned);
  const judgment = judgeTimeout(checked);
  return {
    judgment:
      difference !== undefined && isRejected(checked)
        ? { ...difference, outcome: text`${judgment.outcome} ${difference.outcome}` }
        : (difference ?? judgment),
    recommendation: recommendationFor(checked, nodes),
    isViolated: isViolated(checked),
  };
}

function hasTimeout(request: TimeoutRequest): boolean {
  return request.settings !== undefined || Object.values(requestedTimeouts(request)).some((ms) => ms !== undefined);
}

function suspicionEvidence(perDay: number, followers: number): TimeoutReport['evidence'][number] {
  const isNegligible = perDay < NEGLIGIBLE_PER_DAY;
  const rate = `${formatNumber(Number(perDay.toPrecision(2)))} times per day`;
  return {
    kind: 'computation',
    claim: isNegligible
      ? 'With these inputs, a live leader is practically never suspected.'
      : `A live leader is suspected ${rate}.`,
    method: 'probability that a heartbeat is later than the timeout, summed over timeouts, followers and heartbeats',
    result: `${isNegligible ? 'less than once in a thousand years' : rate} with ${followers} followers`,
  };
}

/** If members have different timeouts, the longest applies. */
function requestedTimeouts(request: TimeoutRequest): RequestedTimeouts {
  const { election_timeout_min_ms: minMs, election_timeout_max_ms: maxMs, node_timeouts_ms: nodeTimeouts } = request;
  if (nodeTimeouts === undefined) return { minMs, maxMs, settingMs: request.setting_ms };
  if (minMs === undefined && maxMs === undefined) return { minMs: Math.max(...nodeTimeouts) };
  return fail('input/conflict', {
    message: 'election timeouts are specified twice',
    path: 'node_timeouts_ms',
    expected: 'election_timeout_min_ms if all members use the same timeout, otherwise only node_timeouts_ms',
    nextStep: text`Omit ${arg('election_timeout_min_ms')} and ${arg('election_timeout_max_ms')}.`,
  });
}

function tripsOf({ rtt_ms: medianMs, rtt_p99_ms: p99Ms, rtt_samples_ms: samplesMs }: TimeoutRequest): RoundTrips {
  if (medianMs !== undefined && samplesMs !== undefined) {
    return fail('input/conflict', {
      message: 'round-trip times are specified twice',
      path: 'rtt_samples_ms',
      expected: 'rtt_ms, or rtt_samples_ms',
      nextStep: text`Omit ${arg('rtt_ms')}; samples are more precise.`,
    });
  }
  if (medianMs !== undefined) return roundTrips(medianMs, p99Ms ?? P99_TO_MEDIAN * medianMs);
  invariant(samplesMs !== undefined, 'an input rule supplies a missing round trip');
  return measuredRoundTrips(samplesMs);
}

function leaseOf(
  { lease, voteHoldoff, timeout }: ElectionSystem,
  { settings }: TunedTimeouts,
  driftPpm: number,
): TimeoutReport['lease'] {
  if (lease === undefined) return undefined;
  const durationMs = settings.duration(lease);
  const holdoffMs = settings.duration(voteHoldoff ?? timeout);
  const longestMs = longestSafeLeaseMs(holdoffMs, driftPpm);
  return {
    safe: durationMs <= longestMs,
    longest_safe_ms: rounded(longestMs),
    tolerated_drift_ppm: Math.floor(toleratedDriftPpm(durationMs, holdoffMs)),
  };
}

function configOf({ config }: ElectionSystem, { settings }: TunedTimeouts): string {
  return config.text.replaceAll(/\{([\w.-]+)\}/g, (_, name: string) => String(settings.values.get(name)));
}

function assumptionsOf({ heartbeatsBypassDisk }: ElectionSystem, request: TimeoutRequest, trips: RoundTrips): string[] {
  const { rtt_ms: medianMs, rtt_p99_ms: p99Ms, fsync_p99_ms: writeMs, pause_ms: pauseMs } = request;
  const shape = `Round trips are log-normal with median ${formatNumber(trips.medianMs)} ms and 99th percentile ${formatNumber(trips.p99Ms)} ms`;
  return [
    medianMs !== undefined && p99Ms === undefined ? `${shape}. The 99th percentile is assumed.` : `${shape}.`,
    writeMs === undefined || heartbeatsBypassDisk
      ? `Disk writes never delay a heartbeat, and a vote is persisted within ${writeMs ?? WRITE_P99_MS_ASSUMED} ms.`
      : `Each heartbeat waits for a disk write, with a median of ${formatNumber(writeMs / WRITE_P99_TO_MEDIAN)} ms.`,
    ...(pauseMs === undefined ? ['No member pauses.'] : []),
    ...(hasTimeout(request)
      ? []
      : [
          `The timeout is the vendor’s value, raised to at least ${ROUND_TRIPS_PER_TIMEOUT} round trips, and further if a live leader would be suspected more than once a month (for round trips, only up to ${TUNED_TIMEOUT_MAX_MS / 1000} s).`,
        ]),
    'One member fails, and only the timeout detects it. The others are up, up to date and reachable.',
  ];
}

function furtherReading({ detector, lease, election }: ElectionSystem): TimeoutReport['references'] {
  return [
    ...(election === undefined ? [] : [reference('ongaro2014'), reference('ongaro2014dissertation')]),
    ...(detector === 'phi_accrual' ? [reference('hayashibara2004')] : []),
    ...(lease === undefined ? [] : [reference('gray1989')]),
  ];
}

function nextStepsOf({ rtt_p99_ms: p99Ms, rtt_samples_ms: samplesMs }: TimeoutRequest): Text[] {
  if ((p99Ms ?? samplesMs) !== undefined) return [];
  return [
    text`Measure the 99th percentile of round trips under load and pass it as ${arg('rtt_p99_ms')}: false elections depend on it.`,
  ];
}

function simulationCalls(
  detector: Detector,
  { deployment, nodes }: TimeoutRequest,
  { timeouts }: Recommendation,
  trips: RoundTrips | undefined,
): NextCall[] {
  const cluster = { nodes, ...(trips && { network: { one_way_ms: rounded(trips.medianMs / 2) } }) };
  const product = deployment?.product;
  if (product !== undefined && calibrationOf(detector) !== undefined) {
    const input = {
      ...productArguments(withTimers(product, Object.fromEntries(timeouts.settings.values))),
      scenario: 'split-brain',
      ...cluster,
    };
    return [{ purpose: 'The write outage if the leader is isolated', tool: 'run_simulation', arguments: input }];
  }
  const purpose = 'The effect of a Raft failover on clients';
  return detector.election === undefined
    ? []
    : [{ purpose, tool: 'run_simulation', arguments: { protocol: 'raft', ...cluster } }];
}

/** Six digits: more would only be noise. */
function rounded(value: number): number {
  return Number(value.toPrecision(6));
}
