/**
 * Computes the timeouts that a product needs on a given network, and the resulting false suspicion rate.
 *
 * The product's baseline values are scaled up by a common factor until the election timeout is ten round trips
 * (broadcastTime << electionTimeout, Ongaro and Ousterhout 2014, section 5.6; the factor of ten is from etcd's tuning
 * guide) and a live leader is suspected less than once a month. Values are never scaled down unless the caller
 * specifies a timeout, because the defaults also allow for disks and pauses, which round trips do not show. Shorter
 * production recommendations apply only to the networks that the vendor specifies; on slower networks the defaults are
 * the minimum. Scaling for false suspicions stops at ten seconds, because a network that stalls for longer needs
 * fixing; only a measured pause or a slow disk raises the timeout further. Takes at most a few hundred evaluations.
 */

import { attempt, fail, renderReceived } from '../../kernel/failure.ts';
import { arg, text } from '../../kernel/text.ts';
import type { Milliseconds } from '../../kernel/units.ts';
import type { ElectionSystem } from './election-system.ts';
import { type DetectorTiming, falseSuspicionsPerDay } from './failure-detectors.ts';
import { baselineOf, type FittedSettings, fitSettings } from './fitted-settings.ts';
import type { RoundTrips } from './round-trips.ts';
import { diskSuspicionsPerDay, type Stalls, toleratedStallMs } from './stalls.ts';

export interface RequestedTimeouts {
  readonly minMs?: Milliseconds | undefined;
  readonly maxMs?: Milliseconds | undefined;
  /** The value of the product's `mainSetting`, in place of `minMs`. */
  readonly settingMs?: Milliseconds | undefined;
  /** The value of every setting, in place of the other fields. */
  readonly values?: Readonly<Record<string, number>> | undefined;
}

export interface TunedTimeouts extends DetectorTiming {
  readonly settings: FittedSettings;
  readonly falseSuspicionsPerDay: number;
}

export const ROUND_TRIPS_PER_TIMEOUT = 10;
export const FALSE_SUSPICIONS_PER_DAY_MAX = 1 / 30;
/** The timeout is not raised beyond this to absorb rare slow round trips. */
export const TUNED_TIMEOUT_MAX_MS = 10_000;
const STEP = 1.1;
/** Every product tolerates a stall of a quarter of its timeout, so a timeout of four pauses is always enough. */
const PAUSES_PER_TIMEOUT_MAX = 4;
/** A timeout of this many slow disk writes absorbs their extrapolated tail. */
const SLOW_WRITES_PER_TIMEOUT_MAX = 10;

export function tuneTimeouts(
  system: ElectionSystem,
  trips: RoundTrips,
  nodes: number,
  requested: RequestedTimeouts = {},
  stalls: Stalls = {},
): TunedTimeouts {
  const startMs = fitSettings(system, 1).duration(system.timeout);
  const evaluate = (settings: FittedSettings): TunedTimeouts =>
    evaluateSettings(system, settings, trips, nodes, stalls);
  if (requested.values !== undefined)
    return validateSettings(evaluate(fitSettings(withoutCaps(system), 1, requested.values)), trips);
  if (requested.settingMs !== undefined) {
    return validateTimeouts(evaluate(fitMainSetting(system, requested.settingMs)), trips);
  }
  if (requested.minMs !== undefined || requested.maxMs !== undefined) {
    return validateTimeouts(evaluate(fitRequested(system, requested)), trips);
  }
  const pauseMs = longestStallMs(system, stalls);
  const neededMs = ROUND_TRIPS_PER_TIMEOUT * trips.medianMs;
  const blockingWriteMs = system.heartbeatsBypassDisk ? 0 : (stalls.disk?.p99Ms ?? 0);
  const limitMs = Math.max(TUNED_TIMEOUT_MAX_MS, SLOW_WRITES_PER_TIMEOUT_MAX * blockingWriteMs);
  const isTooShort = (tuned: TunedTimeouts, timeoutMs: Milliseconds): boolean =>
    (tuned.falseSuspicionsPerDay > FALSE_SUSPICIONS_PER_DAY_MAX && timeoutMs < limitMs) ||
    (toleratedStallMs(tuned) < pauseMs && timeoutMs < PAUSES_PER_TIMEOUT_MAX * pauseMs) ||
    // A timeout with a constant term grows more slowly than the factor.
    (system.mainSetting !== undefined && tuned.timeoutMinMs < neededMs && timeoutMs < 2 * neededMs);
  const needed = neededMs / startMs;
  let factor = needed > 1 || exceedsNetworkLimit(system, trips) ? Math.max(needed, defaultsFactor(system)) : 1;
  const advised = {
    ...system,
    settings: system.settings.map((setting) =>
      setting.advisedMax === undefined ? setting : { ...setting, max: setting.advisedMax },
    ),
  };
  let tuned = evaluate(fitSettings(advised, factor));
  while (isTooShort(tuned, factor * startMs)) {
    factor = Math.max(factor * STEP, defaultsFactor(system));
    tuned = evaluate(fitSettings(advised, factor));
  }
  return validateTimeouts(tuned, trips);
}

/** Given values stay as they are, so that a rule reports one that is too large. */
function withoutCaps(system: ElectionSystem): ElectionSystem {
  return { ...system, settings: system.settings.map((setting) => ({ ...setting, atMost: undefined })) };
}

/** Slow disk writes stall a Raft node even if its heartbeats bypass the disk, because it must persist its votes. */
export function longestStallMs(
  { election, heartbeatsBypassDisk }: ElectionSystem,
  { pauseMs = 0, disk }: Stalls,
): Milliseconds {
  return Math.max(pauseMs, election !== undefined && heartbeatsBypassDisk ? (disk?.p99Ms ?? 0) : 0);
}

/** The timeout as users state it, e.g. 60 s for a `net_ticktime` of 60, which detects a failure after 45 s or more. */
export function configuredTimeoutMs({ mainSetting, timeout }: ElectionSystem, settings: FittedSettings): Milliseconds {
  return settings.duration(mainSetting === undefined ? timeout : { [mainSetting]: 1 });
}

export function exceedsNetworkLimit({ network }: ElectionSystem, { medianMs, p99Ms }: RoundTrips): boolean {
  return network !== undefined && (medianMs >= network.medianMs || p99Ms >= (network.p99Ms ?? Infinity));
}

/** The ratio of the defaults to the production recommendations. */
function defaultsFactor({ settings }: ElectionSystem): number {
  return Math.max(...settings.map(({ defaultValue, production = defaultValue }) => defaultValue / production));
}

/** The other settings keep their defaults, unless rules tie them to the main setting. */
function fitMainSetting(system: ElectionSystem, settingMs: Milliseconds): FittedSettings {
  const factor = settingMs / configuredTimeoutMs(system, fitSettings(system, 1));
  const scaled = fitSettings(system, factor);
  const { mainSetting, rules } = system;
  if (mainSetting === undefined || rules.length > 0) return scaled;
  return fitSettings(system, 1, { [mainSetting]: scaled.values.get(mainSetting) ?? 0 });
}

/** Only generic Raft has a setting for the maximum timeout; products derive it by their own rule. */
function fitRequested(system: ElectionSystem, { minMs, maxMs }: RequestedTimeouts): FittedSettings {
  const startMs = fitSettings(system, 1).duration(system.timeout);
  const { ms: constantMs = 0 } = system.timeout;
  const factor = ((minMs ?? startMs) - constantMs) / (startMs - constantMs);
  const longest = Object.keys(system.timeoutMax ?? {}).find((name) => !(name in system.timeout));
  if (maxMs === undefined) return fitSettings(system, Math.max(factor, factorMin(system)));
  if (longest !== undefined) return fitSettings(system, factor, { [longest]: maxMs });
  return fail('input/conflict', {
    message: `${system.title} has no setting for the maximum election timeout`,
    path: 'election_timeout_max_ms',
    received: renderReceived(maxMs),
    expected: 'only election_timeout_min_ms',
    nextStep: text`Omit ${arg('election_timeout_max_ms')}, or use ${arg('system', 'raft')}.`,
  });
}

/** The factor at which the timeout reaches the product's lower limit; the other settings must not shrink further. */
function factorMin({ settings, timeout }: ElectionSystem): number {
  const terms = settings.flatMap(({ name, unit }) => (name in timeout ? [name, unit] : []));
  const scaled = settings.filter(({ name, scalesWithLatency }) => scalesWithLatency && terms.includes(name));
  return scaled.length === 0 ? 0 : Math.min(...scaled.map((setting) => (setting.min ?? 0) / baselineOf(setting)));
}

function evaluateSettings(
  system: ElectionSystem,
  settings: FittedSettings,
  trips: RoundTrips,
  nodes: number,
  stalls: Stalls,
): TunedTimeouts {
  const timing = timingOf(system, settings);
  return { ...timing, settings, falseSuspicionsPerDay: suspicionsPerDay(system, timing, trips, nodes, stalls) };
}

export function timingOf(system: ElectionSystem, settings: FittedSettings): DetectorTiming {
  const timeoutMinMs = settings.duration(system.timeout);
  const intervalMs = Math.min(...[system.heartbeat, system.heartbeatMax ?? system.heartbeat].map(settings.duration));
  return {
    heartbeatMs: system.pings ? Math.min(intervalMs, timeoutMinMs) : intervalMs,
    timesOutResponses: system.pings === true,
    timeoutMinMs,
    timeoutMaxMs: system.timeoutMax === undefined ? timeoutMinMs : settings.duration(system.timeoutMax),
    ...(system.stepsDownAfter && { stepDownMs: settings.duration(system.stepsDownAfter) }),
    ...(system.contactIntervalMaxMs && { contactMs: Math.min(intervalMs, system.contactIntervalMaxMs) }),
  };
}

/** How often a live leader is suspected because of slow round trips or slow disk writes. */
export function suspicionsPerDay(
  { heartbeatsBypassDisk }: ElectionSystem,
  timing: DetectorTiming,
  trips: RoundTrips,
  nodes: number,
  stalls: Stalls,
): number {
  const byDisk = heartbeatsBypassDisk ? 0 : diskSuspicionsPerDay(timing, stalls);
  return falseSuspicionsPerDay(timing, trips, nodes - 1) + byDisk;
}

function validateSettings(tuned: TunedTimeouts, trips: RoundTrips): TunedTimeouts {
  const result = attempt(() => validateTimeouts(tuned, trips));
  if (result.ok) return tuned;
  return fail(result.failure.code, {
    ...result.failure,
    path: 'settings',
    nextStep: text`Omit ${arg('settings')} to get values that work.`,
  });
}

function validateTimeouts(tuned: TunedTimeouts, { medianMs }: RoundTrips): TunedTimeouts {
  const { timeoutMinMs, timeoutMaxMs, heartbeatMs, timesOutResponses } = tuned;
  if (timeoutMaxMs < timeoutMinMs) {
    return fail('input/conflict', {
      message: 'the maximum election timeout is below the minimum',
      path: 'election_timeout_max_ms',
      received: renderReceived(timeoutMaxMs),
      expected: `at least ${timeoutMinMs}`,
      nextStep: text`Set ${arg('election_timeout_max_ms', 2 * timeoutMinMs)}, twice the minimum.`,
    });
  }
  if (timeoutMinMs <= heartbeatMs && !timesOutResponses) {
    return fail('input/conflict', {
      message: 'the election timeout does not exceed the heartbeat interval, so no leader could keep its term',
      path: 'election_timeout_min_ms',
      received: `${timeoutMinMs}, with up to ${heartbeatMs} ms between heartbeats`,
      expected: `more than ${heartbeatMs}; ${2 * heartbeatMs} is recommended`,
      nextStep: text`Set ${arg('election_timeout_min_ms', 2 * heartbeatMs)}, or omit it.`,
    });
  }
  if (timeoutMinMs > medianMs) return tuned;
  return fail('input/conflict', {
    message: 'the election timeout does not exceed a round trip, so no leader could keep its term',
    path: 'election_timeout_min_ms',
    received: `${timeoutMinMs} with round trips of ${medianMs} ms`,
    expected: `more than ${medianMs}; ${ROUND_TRIPS_PER_TIMEOUT * medianMs} is recommended`,
    nextStep: text`Set ${arg('election_timeout_min_ms', ROUND_TRIPS_PER_TIMEOUT * medianMs)}, or bring the members closer together.`,
  });
}
