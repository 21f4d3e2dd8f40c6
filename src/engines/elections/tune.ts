/**
 * Which timeouts a system needs on a given network, and what they lead to.
 *
 * The system's own values are lengthened, all by the same factor, until the election timeout is ten round trips
 * (broadcastTime << electionTimeout, Ongaro and Ousterhout 2014, section 5.6; the ten are from etcd's tuning guide) and
 * a live leader is suspected less than once a month. They are never shortened unless the caller names a timeout:
 * defaults also allow for disks and pauses, which round trips do not show. Where a system's makers advise shorter values
 * for production, those are for the networks they name: on a slower one its defaults are the least. Nor are they stretched forever: a network
 * that still stalls after ten seconds wants mending. At most a hundred evaluations.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';
import type { Milliseconds } from '../../kernel/units.ts';
import type { ElectionSystem } from './election-system.ts';
import { falseSuspicionsPerDay, type Silence } from './failure-detectors.ts';
import { type FittedSettings, fitSettings } from './fitted-settings.ts';
import type { RoundTrips } from './round-trips.ts';
import { diskSuspicionsPerDay, patienceMs, type Stalls } from './stalls.ts';

export interface TimeoutWishes {
  readonly minMs?: Milliseconds | undefined;
  readonly maxMs?: Milliseconds | undefined;
}

export interface TunedTimeouts extends Silence {
  readonly settings: FittedSettings;
  readonly falseSuspicionsPerDay: number;
}

export const ROUND_TRIPS_PER_TIMEOUT = 10;
export const FALSE_SUSPICIONS_PER_DAY_MAX = 1 / 30;
/** A timeout is not lengthened beyond this for the sake of a few slow round trips. */
export const PATIENCE_MS = 10_000;
const STEP = 1.1;
/** A leader's heartbeats take up to a third of the timeout, so that three pauses always outlast one. */
const PAUSES_PER_TIMEOUT_MAX = 3;

export function tuneTimeouts(
  system: ElectionSystem,
  trips: RoundTrips,
  nodes: number,
  wishes: TimeoutWishes = {},
  stalls: Stalls = {},
): TunedTimeouts {
  const startMs = fitSettings(system, 1).duration(system.timeout);
  const at = (settings: FittedSettings): TunedTimeouts => judge(system, settings, trips, nodes, stalls);
  if (wishes.minMs !== undefined || wishes.maxMs !== undefined) {
    return checked(at(asWished(system, startMs, wishes)), trips);
  }
  const { pauseMs = 0 } = stalls;
  const isTooShort = (tuned: TunedTimeouts, timeoutMs: Milliseconds): boolean =>
    (tuned.falseSuspicionsPerDay > FALSE_SUSPICIONS_PER_DAY_MAX && timeoutMs < PATIENCE_MS) ||
    (patienceMs(tuned) < pauseMs && timeoutMs < PAUSES_PER_TIMEOUT_MAX * pauseMs);
  const needed = (ROUND_TRIPS_PER_TIMEOUT * trips.medianMs) / startMs;
  let factor = needed > 1 || isBeyondMakers(system, trips) ? Math.max(needed, defaultsFactor(system)) : 1;
  let tuned = at(fitSettings(system, factor));
  while (isTooShort(tuned, factor * startMs)) {
    factor = Math.max(factor * STEP, defaultsFactor(system));
    tuned = at(fitSettings(system, factor));
  }
  return checked(tuned, trips);
}

export function isBeyondMakers({ network }: ElectionSystem, { medianMs, p99Ms }: RoundTrips): boolean {
  return network !== undefined && (medianMs >= network.medianMs || p99Ms >= network.p99Ms);
}

/** How much longer the defaults are than what is advised for production. */
function defaultsFactor({ settings }: ElectionSystem): number {
  return Math.max(...settings.map(({ standard, production = standard }) => standard / production));
}

/** Only Raft as such has a setting for the longest timeout; the systems draw it by a rule of their own. */
function asWished(system: ElectionSystem, startMs: Milliseconds, { minMs, maxMs }: TimeoutWishes): FittedSettings {
  const factor = (minMs ?? startMs) / startMs;
  const longest = Object.keys(system.timeoutMax ?? {}).find((name) => !(name in system.timeout));
  if (maxMs === undefined) return fitSettings(system, factor);
  if (longest !== undefined) return fitSettings(system, factor, { [longest]: maxMs });
  return fail('input/conflict', {
    message: `${system.title} has no setting for the longest election timeout`,
    path: 'election_timeout_max_ms',
    received: renderReceived(maxMs),
    expected: 'election_timeout_min_ms alone',
    nextStep: `Leave election_timeout_max_ms out, or ask for system="raft".`,
  });
}

function judge(
  system: ElectionSystem,
  settings: FittedSettings,
  trips: RoundTrips,
  nodes: number,
  stalls: Stalls,
): TunedTimeouts {
  const timeoutMinMs = settings.duration(system.timeout);
  const intervalMs = settings.duration(system.heartbeat);
  const silence: Silence = {
    heartbeatMs: system.pings ? Math.min(intervalMs, timeoutMinMs) : intervalMs,
    timesAnswers: system.pings === true,
    timeoutMinMs,
    timeoutMaxMs: system.timeoutMax === undefined ? timeoutMinMs : settings.duration(system.timeoutMax),
  };
  const byDisk = system.heartbeatsBypassDisk ? 0 : diskSuspicionsPerDay(silence, stalls);
  return { ...silence, settings, falseSuspicionsPerDay: falseSuspicionsPerDay(silence, trips, nodes - 1) + byDisk };
}

function checked(tuned: TunedTimeouts, { medianMs }: RoundTrips): TunedTimeouts {
  const { timeoutMinMs, timeoutMaxMs, heartbeatMs, timesAnswers } = tuned;
  if (timeoutMaxMs < timeoutMinMs) {
    return fail('input/conflict', {
      message: 'the longest election timeout is shorter than the shortest',
      path: 'election_timeout_max_ms',
      received: renderReceived(timeoutMaxMs),
      expected: `at least ${timeoutMinMs}`,
      nextStep: `Give election_timeout_max_ms=${2 * timeoutMinMs}: twice the shortest.`,
    });
  }
  if (timeoutMinMs <= heartbeatMs && !timesAnswers) {
    return fail('input/conflict', {
      message: 'a living leader may be silent for longer than the timeout: no leader could keep its term',
      path: 'election_timeout_min_ms',
      received: `${timeoutMinMs}, with up to ${heartbeatMs} ms between signs of life`,
      expected: `more than ${heartbeatMs}; ${2 * heartbeatMs} is sound`,
      nextStep: `Give election_timeout_min_ms=${2 * heartbeatMs}, or leave it out.`,
    });
  }
  if (timeoutMinMs > medianMs) return tuned;
  return fail('input/conflict', {
    message: 'the election timeout is shorter than a round trip: no leader could keep its term',
    path: 'election_timeout_min_ms',
    received: `${timeoutMinMs} with round trips of ${medianMs} ms`,
    expected: `more than ${medianMs}; ${ROUND_TRIPS_PER_TIMEOUT * medianMs} is sound`,
    nextStep: `Give election_timeout_min_ms=${ROUND_TRIPS_PER_TIMEOUT * medianMs}, or bring the members closer together.`,
  });
}
