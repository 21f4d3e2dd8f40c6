/**
 * What an engineer should know before the settings go into production: limits reached, rules broken, and consequences
 * that hurt.
 */

import type { ElectionSystem, Rule, Setting } from '../../src/engines/elections/election-system.ts';
import type { RoundTrips } from '../../src/engines/elections/round-trips.ts';
import { patienceMs } from '../../src/engines/elections/stalls.ts';
import { FALSE_SUSPICIONS_PER_DAY_MAX, isBeyondMakers, type TunedTimeouts } from '../../src/engines/elections/tune.ts';
import { formatNumber, formatPercent } from '../../src/kernel/format.ts';
import type { TimeoutRequest } from './schema.ts';

interface Judged {
  readonly system: ElectionSystem;
  readonly tuned: TunedTimeouts;
  readonly trips: RoundTrips;
  readonly splitRate: number | undefined;
  readonly isLeaseSafe: boolean;
  readonly pauseMs: number | undefined;
}

/** More than that and a wider range of timeouts pays. */
const SPLIT_RATE_MAX = 0.2;

export function timeoutWarnings({ system, tuned, trips, splitRate = 0, isLeaseSafe, pauseMs = 0 }: Judged): string[] {
  const { settings, falseSuspicionsPerDay, timeoutMaxMs, timeoutMinMs } = tuned;
  const neededMs = Math.ceil(timeoutMinMs + 10 * trips.medianMs);
  const { network } = system;
  return [
    ...(network !== undefined && isBeyondMakers(system, trips)
      ? [
          `${system.title} is made for round trips below ${network.medianMs} ms, and ${network.p99Ms} ms at the 99th percentile (${network.source}): ${network.otherwise}.`,
        ]
      : []),
    ...(pauseMs > patienceMs(tuned)
      ? [
          `A pause of ${formatNumber(pauseMs)} ms costs a leader its term: the others wait for ${formatNumber(patienceMs(tuned))} ms after a heartbeat was due. Shorten the pauses, or lengthen the timeout.`,
        ]
      : []),
    ...settings.limited.map((setting) => limitText(system, setting)),
    ...settings.broken.map((rule) => `${ruleText(system, rule)} (${rule.source}).`),
    ...(falseSuspicionsPerDay > FALSE_SUSPICIONS_PER_DAY_MAX
      ? [
          `A live leader is suspected ${Number(falseSuspicionsPerDay.toPrecision(2))} times a day if round trips and writes beyond the 99th percentile continue the trend of the others: find what stalls them, or lengthen the timeout.`,
        ]
      : []),
    ...(splitRate > SPLIT_RATE_MAX
      ? [
          `${formatPercent(Number(splitRate.toPrecision(3)))} of elections end without a winner: timeouts from ${formatNumber(timeoutMinMs)} to ${formatNumber(timeoutMaxMs)} ms lie too close together; try up to ${neededMs} ms.`,
        ]
      : []),
    ...(isLeaseSafe
      ? []
      : ['At this clock drift the lease of an old leader can outlast the election of a new one: shorten it.']),
    ...system.notes,
  ];
}

/** What follows where members have different settings. */
export function differenceWarnings({ node_timeouts_ms: each = [] }: TimeoutRequest, tuned: TunedTimeouts): string[] {
  const shortestMs = Math.min(...each);
  const longestMs = Math.max(...each);
  if (each.length === 0 || shortestMs === longestMs) return [];
  const apart = `Members wait for ${formatNumber(shortestMs)} to ${formatNumber(longestMs)} ms. The slowest counts: it votes for nobody until it gives up the old leader itself.`;
  const flapping =
    tuned.heartbeatMs >= shortestMs
      ? ` As leader it sends a heartbeat only every ${formatNumber(tuned.heartbeatMs)} ms, so the fastest suspects it again and again.`
      : '';
  return [`${apart}${flapping} Give all members the same settings.`];
}

function limitText({ title, source }: ElectionSystem, { name, min = 1, max }: Setting): string {
  const range = max === undefined ? `at least ${min}` : `${min} to ${max}`;
  return `${name} is at a limit of ${title}, which accepts ${range} (${source}).`;
}

/** `etcd requires election-timeout to be at least 5 × heartbeat-interval`. */
export function ruleText(
  { title }: Pick<ElectionSystem, 'title'>,
  { setting, atLeast, strictly, isAdvice }: Rule,
): string {
  const sum = Object.entries(atLeast).map(([name, times]) => {
    if (name === 'ms') return `${times} ms`;
    return times === 1 ? name : `${times} × ${name}`;
  });
  const limit = `${strictly ? 'above' : 'at least'} ${sum.join(' + ')}`;
  return isAdvice ? `${setting} had better be ${limit}` : `${title} requires ${setting} to be ${limit}`;
}
