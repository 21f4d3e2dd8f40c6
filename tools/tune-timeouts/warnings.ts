/** Warnings to review before deploying the settings: limits reached, rules violated, and operational risks. */

import { ruleText } from '../../src/deployment/timers.ts';
import type { ElectionSystem, Setting } from '../../src/engines/elections/election-system.ts';
import type { RoundTrips } from '../../src/engines/elections/round-trips.ts';
import { toleratedStallMs } from '../../src/engines/elections/stalls.ts';
import {
  exceedsNetworkLimit,
  FALSE_SUSPICIONS_PER_DAY_MAX,
  type TunedTimeouts,
} from '../../src/engines/elections/tune.ts';
import type { Answer } from '../../src/kernel/answer.ts';
import { formatNumber, formatPercent } from '../../src/kernel/format.ts';
import type { Failover } from './failover.ts';
import type { TimeoutRequest } from './schema.ts';

interface WarningContext {
  readonly system: ElectionSystem;
  readonly tuned: TunedTimeouts;
  readonly trips: RoundTrips;
  readonly splitRate: number | undefined;
  readonly isLeaseSafe: boolean;
  readonly pauseMs: number | undefined;
}

/** Above this split vote rate, a wider timeout range is recommended. */
export const SPLIT_RATE_MAX = 0.2;

export function timeoutWarnings({
  system,
  tuned,
  trips,
  splitRate = 0,
  isLeaseSafe,
  pauseMs = 0,
}: WarningContext): string[] {
  const { settings, falseSuspicionsPerDay, timeoutMaxMs, timeoutMinMs } = tuned;
  const neededMs = Math.ceil(timeoutMinMs + 10 * trips.medianMs);
  return [
    ...networkWarnings(system, trips),
    ...(pauseMs > Math.max(0, toleratedStallMs(tuned))
      ? [
          `A pause of ${formatNumber(pauseMs)} ms can trigger a failover: these settings tolerate only ${formatNumber(Math.max(0, toleratedStallMs(tuned)))} ms. Shorten the pauses or increase the timeout.`,
        ]
      : []),
    ...settings.clamped.map((setting) => describeLimit(system, setting)),
    ...settings.violatedRules.map((rule) => `${ruleText(system, rule)} (${rule.source}).`),
    ...(falseSuspicionsPerDay > FALSE_SUSPICIONS_PER_DAY_MAX
      ? [
          `A live leader is suspected ${Number(falseSuspicionsPerDay.toPrecision(2))} times per day, extrapolating round trips and disk writes beyond the 99th percentile. Find the cause of the stalls or increase the timeout.`,
        ]
      : []),
    ...(splitRate > SPLIT_RATE_MAX
      ? [
          `${formatPercent(Number(splitRate.toPrecision(3)))} of elections end without a winner: the timeout range of ${formatNumber(timeoutMinMs)} to ${formatNumber(timeoutMaxMs)} ms is too narrow. Try a maximum of ${neededMs} ms.`,
        ]
      : []),
    ...(isLeaseSafe
      ? []
      : ['At this clock drift the lease of an old leader can outlast the election of a new one: shorten the lease.']),
  ];
}

export function unfinishedElectionWarnings(failover: Failover): string[] {
  if (failover.unfinished === undefined) return [];
  return [`${describeUnfinished(failover)}, where the simulation stops: failover_ms holds only lower bounds.`];
}

export function describeUnfinished({ unfinished: { rate, limitMs } = { rate: 0, limitMs: 0 } }: Failover): string {
  return `${formatPercent(Number(rate.toPrecision(2)))} of the simulated elections had no winner within ${formatNumber(limitMs)} ms`;
}

export function networkWarnings(system: ElectionSystem, trips: RoundTrips): string[] {
  const { title, network } = system;
  if (network === undefined || !exceedsNetworkLimit(system, trips)) return [];
  const tail = network.p99Ms === undefined ? '' : `, and ${network.p99Ms} ms at the 99th percentile`;
  return [
    `${title} is designed for round trips below ${network.medianMs} ms${tail} (${network.source}): ${network.otherwise}.`,
  ];
}

/** Undefined unless the members have different timeouts. */
export function judgeDifference(
  { node_timeouts_ms: nodeTimeouts = [] }: TimeoutRequest,
  tuned: TunedTimeouts,
): Answer | undefined {
  const shortestMs = Math.min(...nodeTimeouts);
  const longestMs = Math.max(...nodeTimeouts);
  if (nodeTimeouts.length === 0 || shortestMs === longestMs) return undefined;
  const flapping = `As leader, the member with the longest timeout sends a heartbeat only every ${formatNumber(tuned.heartbeatMs)} ms, so the member with the shortest timeout suspects it repeatedly.`;
  return {
    outcome: `Member timeouts range from ${formatNumber(shortestMs)} to ${formatNumber(longestMs)} ms, and the longest applies, because that member does not vote until its own timeout expires.`,
    remedy: 'Use the same settings on all members.',
    conditions: tuned.heartbeatMs >= shortestMs ? [flapping] : [],
  };
}

function describeLimit({ title, source }: ElectionSystem, { name, min = 1, max }: Setting): string {
  const range = max === undefined ? `at least ${min}` : `${min} to ${max}`;
  return `${name} is at a limit of ${title}, whose range is ${range} (${source}).`;
}
