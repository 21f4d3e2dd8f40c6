/** Assembles the answer: the judgment of a given timeout, the settings with their failover time, and the conditions. */

import { leaderOutage } from '../../src/catalog/products/leader-outage.ts';
import type { ElectionSystem } from '../../src/engines/elections/election-system.ts';
import { baselineOf, fitSettings } from '../../src/engines/elections/fitted-settings.ts';
import type { RoundTrips } from '../../src/engines/elections/round-trips.ts';
import { toleratedStallMs } from '../../src/engines/elections/stalls.ts';
import { exceedsNetworkLimit, ROUND_TRIPS_PER_TIMEOUT, type TunedTimeouts } from '../../src/engines/elections/tune.ts';
import { type Answer, mergeAdditions, present } from '../../src/kernel/answer.ts';
import { formatList, formatNumber } from '../../src/kernel/format.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import { type Failover, roundEstimate } from './failover.ts';
import { adjustedTimeoutNotes } from './ignored.ts';
import type { Recommendation } from './recommendation.ts';
import type { TimeoutRequest } from './schema.ts';
import { describeUnfinished } from './warnings.ts';

/** Less than once in a thousand years. */
export const NEGLIGIBLE_PER_DAY = 1e-6;

interface Findings {
  readonly system: ElectionSystem;
  readonly request: TimeoutRequest;
  readonly tuned: TunedTimeouts;
  readonly trips: RoundTrips;
  readonly failover: Failover;
  /** Absent if the caller gave no timeout and the recommended one works. */
  readonly judgment: Answer | undefined;
  readonly isViolated: boolean;
  /** Present if another setting than the timeout must cover the pause. */
  readonly pauseNote: string | undefined;
  readonly recommendation: Recommendation;
  /** The caller gave the median round trip, or samples. */
  readonly hasMedian: boolean;
}

export function answerOf(findings: Findings): Answer {
  const { system, request, tuned, trips, judgment, pauseNote, recommendation, hasMedian, isViolated } = findings;
  const figures = describeFailover(findings);
  const { killed, silent } = leaderOutage(system, tuned.settings);
  const own = {
    facts: [
      figures,
      system.detectsClosedConnections ? 'A process crash closes the connections, and is detected at once.' : undefined,
    ],
    conditions: [
      killed === undefined || killed === silent
        ? undefined
        : `If the leader stops responding instead of crashing, majority writes stop for about ${formatMs(silent.maxMs)}.`,
      ...adjustedTimeoutNotes(system, request, tuned),
      hasMedian
        ? undefined
        : text`Assumed: a median round trip of ${formatNumber(trips.medianMs)} ms. Measure it between the farthest members and pass ${arg('rtt_ms')}.`,
    ],
  };
  // The renderer states a sentence only once, so the outcome may also be among the facts or conditions.
  const [outcome = figures, ...others] = present(
    isViolated ? [judgment?.outcome, pauseNote] : [pauseNote, judgment?.outcome],
  );
  return { ...mergeAdditions({ conditions: others }, recommendation.notes, judgment, own), outcome };
}

/** For a rejected timeout, the settings are omitted, because a list of changes reads as advice. */
function describeFailover({ system, request, tuned, failover, recommendation }: Findings): string {
  const rejected = recommendation.checkedName;
  const hasSettings = request.settings !== undefined;
  const { timeoutMinMs, timeoutMaxMs, heartbeatMs } = tuned;
  const range = [...new Set([timeoutMinMs, timeoutMaxMs])].map((ms) => formatNumber(Math.round(ms))).join('–');
  const timing = `heartbeat ${formatNumber(heartbeatMs)} ms, timeout ${range} ms`;
  const settings =
    rejected === undefined
      ? `${system.title}: ${timing}${hasSettings ? ' with your settings' : describeOrigin(system, tuned)}`
      : `With ${rejected}: ${timing}`;
  return `${settings}. ${describeOutcome(system, failover)}.`;
}

/** From this rate on, the 99th percentile is the time limit of the simulation. */
const UNFINISHED_RATE_MAX = 0.01;

function describeOutcome(system: ElectionSystem, failover: Failover): string {
  if ((failover.unfinished?.rate ?? 0) >= UNFINISHED_RATE_MAX) {
    return `After a crash, the cluster may fail to elect a leader (${describeUnfinished(failover)})`;
  }
  const outcome = `${system.windows[0].until} in ${describeDuration(system, failover)}`;
  return `After ${system.detectsClosedConnections ? 'a host stops responding' : 'a crash'}, ${outcome}`;
}

/** A sum of phases has no retries, so it supports a range but no 99th percentile. */
function describeDuration(
  { election, preVoteSince }: ElectionSystem,
  { percentiles: { p50, p99, max }, windows, medianWithoutPreVoteMs: olderMs }: Failover,
): string {
  if (election === undefined) {
    const minMs = roundEstimate(windows[0]?.minMs ?? 0);
    const range = minMs === max ? '' : ` (${formatThousands(Math.round(minMs))} to ${formatMs(max)})`;
    return `about ${formatMs(p50)}${range}, if no step is delayed or retried`;
  }
  const older =
    olderMs === undefined ? '' : `. Before ${preVoteSince}, which added pre-vote, the median is ${formatMs(olderMs)}`;
  return `${formatMs(p50)} (median), 99% within ${formatMs(p99)}${older}`;
}

/** The figures apply only with every changed setting, so the summary names them all. */
function describeOrigin({ settings, mainSetting }: ElectionSystem, { settings: { values } }: TunedTimeouts): string {
  const changed = settings.filter(({ name, defaultValue }) => values.get(name) !== defaultValue);
  if (changed.length === 0) {
    // The timeout differs from the main setting, so it would be mistaken for that setting's default.
    return ` (${mainSetting === undefined ? 'the vendor’s values' : `derived from the vendor’s ${mainSetting}=${values.get(mainSetting)}`})`;
  }
  const list = formatList(
    changed.map(({ name, defaultValue }) => `${name} from ${defaultValue} to ${values.get(name)}`),
  );
  const isBaseline = settings.every((setting) => values.get(setting.name) === baselineOf(setting));
  return `, if you change ${list}${isBaseline ? ', as the vendor recommends for production' : ''}`;
}

export function diskNotes({ title, writeP99MaxMs = Infinity }: ElectionSystem, writeMs = 0): string[] {
  if (writeMs <= writeP99MaxMs) return [];
  return [
    `The disk is too slow: ${title} expects a 99th percentile of fsync below ${writeP99MaxMs} ms, and a longer timeout can avoid elections, but does not make requests faster.`,
  ];
}

/** Suggests other causes, because users typically ask about leader changes that latency does not explain. */
export function otherCauseNotes(
  system: ElectionSystem,
  tuned: TunedTimeouts,
  trips: RoundTrips,
  request: TimeoutRequest,
): Text[] {
  const { fsync_p99_ms: writeMs, pause_ms: pauseMs = 0, node_timeouts_ms: nodeTimeouts } = request;
  const isExplained =
    tuned.falseSuspicionsPerDay >= NEGLIGIBLE_PER_DAY ||
    pauseMs > toleratedStallMs(tuned) ||
    (system.processingLimit !== undefined && pauseMs > 0) ||
    exceedsNetworkLimit(system, trips) ||
    tuned.timeoutMinMs < ROUND_TRIPS_PER_TIMEOUT * trips.medianMs ||
    tuned.settings.violatedRules.length > 0 ||
    nodeTimeouts !== undefined;
  // The judgment of a timeout below the vendor's already names these causes.
  const isBelowVendor = tuned.timeoutMinMs < fitSettings(system, 1).duration(system.timeout);
  if (isExplained || isBelowVendor || diskNotes(system, writeMs).length > 0) return [];
  const causes = [
    'packet loss',
    'CPU starvation',
    // A disk that the model ignores or finds fast enough can still stall the whole process.
    writeMs === undefined && !system.heartbeatsBypassDisk ? text`slow disks (${arg('fsync_p99_ms')})` : 'disk stalls',
    text`pauses above ${formatNumber(Math.round(toleratedStallMs(tuned)))} ms (${arg('pause_ms')})`,
  ];
  return [
    text`A false failover would be caused by a stall, not by these round trips. Check ${listText(causes)}. Raise the timeout if you cannot remove the stall.`,
  ];
}

const formatMs = (ms: number): string => `${formatThousands(Math.round(ms))} ms`;
