/**
 * Answers `tune_timeouts`: fits a system's settings to the network, and tells what a failover then takes, how often
 * votes split, how often a live leader is suspected, and whether its lease is safe.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { systemNamed } from '../../src/catalog/products/catalogue.ts';
import type { ElectionSystem } from '../../src/engines/elections/election-system.ts';
import { falseSuspicionProbability } from '../../src/engines/elections/failure-detectors.ts';
import { startOf } from '../../src/engines/elections/fitted-settings.ts';
import { longestSafeLeaseMs, toleratedDriftPpm } from '../../src/engines/elections/leases.ts';
import { measuredRoundTrips, type RoundTrips, roundTrips } from '../../src/engines/elections/round-trips.ts';
import { splitVoteRate } from '../../src/engines/elections/split-votes.ts';
import { diskWrites, patienceMs, WRITE_P99_TO_MEDIAN } from '../../src/engines/elections/stalls.ts';
import {
  PATIENCE_MS,
  ROUND_TRIPS_PER_TIMEOUT,
  type TimeoutWishes,
  type TunedTimeouts,
  tuneTimeouts,
} from '../../src/engines/elections/tune.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { formatNumber, listed } from '../../src/kernel/format.ts';
import { grouped } from '../../src/kernel/time-text.ts';
import { failoverChart, falseElectionChart } from './charts.ts';
import { type Failover, timeFailover, WRITE_P99_MS_ASSUMED } from './failover.ts';
import { adjustedTimeoutNotes } from './ignored.ts';
import type { TimeoutReport, TimeoutRequest } from './schema.ts';
import { differenceWarnings, timeoutWarnings } from './warnings.ts';

/** Without a 99th percentile the tail is taken to be as light as on a quiet local network. */
const P99_TO_MEDIAN = 2;
const ACCRUAL_THRESHOLD = 8;
/** Less than once in a thousand years. */
const NEVER_PER_DAY = 1e-6;

export function answerTimeouts(request: TimeoutRequest, budget: Budget): TimeoutReport {
  const system = systemNamed(request.system, 'elections');
  refuseTwoVoters(system, request);
  const trips = tripsOf(request);
  const { nodes, fsync_p99_ms: writeMs, pause_ms: pauseMs } = request;
  const stalls = defined({ disk: writeMs === undefined ? undefined : diskWrites(writeMs), pauseMs });
  const tuned = tuneTimeouts(system, trips, nodes, wishesOf(request), stalls);
  const failover = timeFailover(system, tuned, trips, request, budget);
  const splitRate = system.timeoutMax === undefined ? undefined : splitRateOf(tuned, trips, nodes);
  const lease = leaseOf(system, tuned, request.clock_drift_ppm);
  const { heartbeatMs, timeoutMinMs, timeoutMaxMs, falseSuspicionsPerDay: falseRate } = tuned;
  const summary = `${summaryOf(system, tuned, failover)}${blameText(system, tuned, request)}`;
  return {
    summary: [summary, ...adjustedTimeoutNotes(request, tuned)].join(' '),
    recommended: {
      heartbeat_ms: rounded(heartbeatMs),
      election_timeout_min_ms: rounded(timeoutMinMs),
      election_timeout_max_ms: rounded(timeoutMaxMs),
      ...defined({ leader_lease_ms: lease?.durationMs }),
      settings: system.settings.map(({ name, standard }) => ({
        name,
        value: tuned.settings.values.get(name) ?? standard,
        default: standard,
      })),
    },
    config: { file: system.config.file, content: configOf(system, tuned) },
    failover_ms: failover.percentiles,
    failover_windows: failover.windows.map(({ until, minMs: least, maxMs: most, parts }) => ({
      until,
      min_ms: rounded(least),
      max_ms: rounded(most),
      parts: parts.map((each) => ({ part: each.part, min_ms: rounded(each.minMs), max_ms: rounded(each.maxMs) })),
    })),
    ...defined({ split_vote_rate: splitRate === undefined ? undefined : rounded(splitRate) }),
    false_election_rate: falseRate < NEVER_PER_DAY ? 0 : Number(falseRate.toPrecision(2)),
    failure_detector: {
      kind: system.detector,
      phi: rounded(Math.max(0, -Math.log10(Math.max(Number.MIN_VALUE, falseSuspicionProbability(tuned, trips))))),
      phi_8_after_ms: rounded(heartbeatMs + trips.quantile(1 - 10 ** -ACCRUAL_THRESHOLD) / 2),
    },
    ...defined({ lease: lease?.report }),
    ...defined({
      charts: request.charts
        ? {
            failover_svg: failoverChart(system.title, failover),
            false_elections_svg: falseElectionChart(system.title, tuned, trips, nodes, stalls),
          }
        : undefined,
    }),
    warnings: [
      ...differenceWarnings(request, tuned),
      ...timeoutWarnings({ system, tuned, splitRate, trips, pauseMs, isLeaseSafe: lease?.report.safe ?? true }),
    ],
    evidence: [
      {
        kind: 'reference',
        claim: `Names, defaults and limits of the settings of ${system.title}.`,
        method: 'read in its documentation or source',
        result: system.source,
      },
      ...failover.evidence,
      suspicionEvidence(falseRate, nodes - 1),
    ],
    assumptions: assumptionsOf(system, request, trips),
    references: furtherReading(system),
    next_steps: nextStepsOf(system, request),
  };
}

function suspicionEvidence(perDay: number, followers: number): TimeoutReport['evidence'][number] {
  const isNever = perDay < NEVER_PER_DAY;
  const rate = `${formatNumber(Number(perDay.toPrecision(2)))} times a day`;
  return {
    kind: 'computation',
    claim: isNever
      ? 'A live leader is practically never suspected for what was given.'
      : `A live leader is suspected ${rate}.`,
    method: 'chance that a heartbeat is later than the timeout, summed over timeouts, followers and heartbeats',
    result: `${isNever ? 'less than once in a thousand years' : rate} with ${followers} followers`,
  };
}

function refuseTwoVoters({ title, decidedElsewhere }: ElectionSystem, { nodes }: TimeoutRequest): void {
  if (nodes > 2 || decidedElsewhere) return;
  fail('input/invalid', {
    message: `of two members of ${title} none takes over: one alone is no majority, whatever the timeouts`,
    path: 'nodes',
    received: renderReceived(nodes),
    expected: 'at least 3',
    nextStep: 'Add a third member, and ask again with nodes=3.',
  });
}

/** Where members differ, the slowest one counts. */
function wishesOf(request: TimeoutRequest): TimeoutWishes {
  const { election_timeout_min_ms: minMs, election_timeout_max_ms: maxMs, node_timeouts_ms: each } = request;
  if (each === undefined) return { minMs, maxMs };
  if (minMs === undefined && maxMs === undefined) return { minMs: Math.max(...each) };
  return fail('input/conflict', {
    message: 'election timeouts are given twice',
    path: 'node_timeouts_ms',
    expected: 'election_timeout_min_ms if all members have the same, else node_timeouts_ms alone',
    nextStep: 'Leave election_timeout_min_ms and election_timeout_max_ms out.',
  });
}

/** Callers ask because leaders change, and the cause is mostly none that round trips show: a lost link, for one. */
function blameText({ heartbeatsBypassDisk }: ElectionSystem, tuned: TunedTimeouts, request: TimeoutRequest): string {
  const { fsync_p99_ms: writeMs, pause_ms: pauseMs = 0, node_timeouts_ms: each } = request;
  const isExplained = tuned.falseSuspicionsPerDay >= NEVER_PER_DAY || pauseMs > patienceMs(tuned) || each !== undefined;
  const unknown = [
    'lost packets',
    ...(writeMs === undefined && !heartbeatsBypassDisk ? ['slow disks (fsync_p99_ms)'] : []),
    ...(pauseMs === 0 ? ['pauses (pause_ms)'] : []),
  ];
  if (isExplained) return '';
  return ` If failovers happen all the same, it is not by these round trips: look at ${listed(unknown)}.`;
}

function tripsOf({ rtt_ms: medianMs, rtt_p99_ms: p99Ms, rtt_samples_ms: samplesMs }: TimeoutRequest): RoundTrips {
  if (medianMs !== undefined && samplesMs !== undefined) {
    return fail('input/conflict', {
      message: 'round trips are given twice',
      path: 'rtt_samples_ms',
      expected: 'rtt_ms, or rtt_samples_ms',
      nextStep: 'Leave rtt_ms out: samples are more precise.',
    });
  }
  if (medianMs !== undefined) return roundTrips(medianMs, p99Ms ?? P99_TO_MEDIAN * medianMs);
  if (samplesMs !== undefined) return measuredRoundTrips(samplesMs);
  return fail('input/missing', {
    message: 'timeouts depend on the round trips between members',
    path: 'rtt_ms',
    expected: 'rtt_ms, or rtt_samples_ms',
    nextStep: 'Measure with ping between the two members that are farthest apart, and give the median, e.g. rtt_ms=1.',
  });
}

function splitRateOf({ timeoutMinMs, timeoutMaxMs }: TunedTimeouts, trips: RoundTrips, nodes: number): number {
  return splitVoteRate({ nodes, live: nodes - 1, timeoutMinMs, timeoutMaxMs, oneWayMs: trips.medianMs / 2 });
}

interface JudgedLease {
  readonly durationMs: number;
  readonly report: NonNullable<TimeoutReport['lease']>;
}

function leaseOf(
  { lease, quiet, timeout }: ElectionSystem,
  { settings }: TunedTimeouts,
  driftPpm: number,
): JudgedLease | undefined {
  if (lease === undefined) return undefined;
  const durationMs = settings.duration(lease);
  const quietMs = settings.duration(quiet ?? timeout);
  const longestMs = longestSafeLeaseMs(quietMs, driftPpm);
  return {
    durationMs,
    report: {
      safe: durationMs <= longestMs,
      longest_safe_ms: rounded(longestMs),
      tolerated_drift_ppm: Math.floor(toleratedDriftPpm(durationMs, quietMs)),
    },
  };
}

function configOf({ config }: ElectionSystem, { settings }: TunedTimeouts): string {
  return config.text.replaceAll(/\{([\w.-]+)\}/g, (_, name: string) => String(settings.values.get(name)));
}

function summaryOf(system: ElectionSystem, tuned: TunedTimeouts, { percentiles }: Failover): string {
  const { timeoutMinMs, timeoutMaxMs, heartbeatMs, settings } = tuned;
  const isStandard = system.settings.every((setting) => settings.values.get(setting.name) === startOf(setting));
  const range =
    timeoutMinMs === timeoutMaxMs
      ? formatNumber(timeoutMinMs)
      : `${formatNumber(timeoutMinMs)}–${formatNumber(timeoutMaxMs)}`;
  return (
    `${system.title}: heartbeat ${formatNumber(heartbeatMs)} ms, timeout ${range} ms` +
    `${isStandard ? ', its intended values' : ''}. ` +
    `After a crash ${system.windows[0].until} in ${wholeMs(percentiles.p50)} (median), 99% within ${wholeMs(percentiles.p99)}.`
  );
}

function assumptionsOf({ heartbeatsBypassDisk }: ElectionSystem, request: TimeoutRequest, trips: RoundTrips): string[] {
  const { rtt_ms: medianMs, rtt_p99_ms: p99Ms, fsync_p99_ms: writeMs, pause_ms: pauseMs } = request;
  const { minMs, maxMs } = wishesOf(request);
  const isGiven = minMs !== undefined || maxMs !== undefined;
  const shape = `Round trips are log-normal with median ${formatNumber(trips.medianMs)} ms and 99th percentile ${formatNumber(trips.p99Ms)} ms`;
  return [
    medianMs !== undefined && p99Ms === undefined ? `${shape}; the latter was not given.` : `${shape}.`,
    writeMs === undefined || heartbeatsBypassDisk
      ? `Disks never hold up a heartbeat, and write a vote within ${writeMs ?? WRITE_P99_MS_ASSUMED} ms.`
      : `Each heartbeat waits for a write to disk, with a median of ${formatNumber(writeMs / WRITE_P99_TO_MEDIAN)} ms.`,
    ...(pauseMs === undefined ? ['No member pauses.'] : []),
    ...(isGiven
      ? []
      : [
          `The timeout is what the makers intend, and longer where that is below ${ROUND_TRIPS_PER_TIMEOUT} round trips, or, up to ${PATIENCE_MS / 1000} s, where a live leader would be suspected more than once a month.`,
        ]),
    'One member fails; the others are up, up to date and reachable.',
  ];
}

function furtherReading({ detector, lease, election }: ElectionSystem): TimeoutReport['references'] {
  return [
    ...(election === undefined ? [] : [reference('ongaro2014'), reference('ongaro2014dissertation')]),
    ...(detector === 'phi_accrual' ? [reference('hayashibara2004')] : []),
    ...(lease === undefined ? [] : [reference('gray1989')]),
  ];
}

function nextStepsOf(
  { election }: ElectionSystem,
  { rtt_p99_ms: p99Ms, rtt_samples_ms: samplesMs, nodes }: TimeoutRequest,
): string[] {
  return [
    ...(p99Ms === undefined && samplesMs === undefined
      ? [
          'Measure the 99th percentile of round trips under load and give it as rtt_p99_ms: false elections depend on it.',
        ]
      : []),
    ...(election === undefined
      ? []
      : [
          `run_simulation with protocol=raft, nodes=${nodes} and these timeouts shows what clients see during a failover.`,
        ]),
  ];
}

const wholeMs = (ms: number): string => `${grouped(Math.round(ms))} ms`;

/** Six digits: more would only be noise. */
function rounded(value: number): number {
  return Number(value.toPrecision(6));
}
