/** The write outage after the loss of a leader or of its site, from the timers of the failure detector. */
import type { Calibration } from '../catalog/products/calibration.ts';
import { productById } from '../catalog/products/catalog.ts';
import { failoverRange, type OutageRange } from '../catalog/products/leader-outage.ts';
import { type FittedSettings, fitSettings } from '../engines/elections/fitted-settings.ts';
import { type RoundTrips, roundTrips } from '../engines/elections/round-trips.ts';
import {
  FALSE_SUSPICIONS_PER_DAY_MAX,
  type RequestedTimeouts,
  ROUND_TRIPS_PER_TIMEOUT,
  type TunedTimeouts,
  tuneTimeouts,
} from '../engines/elections/tune.ts';
import type { SettingValues } from '../engines/protocols/settings.ts';
import { attempt } from '../kernel/failure.ts';
import type { Adjustment } from '../kernel/input-rules.ts';
import { call, text } from '../kernel/text.ts';
import type { DeployedProduct, Detector } from './deployment.ts';
import { calibrationOf } from './detector.ts';
import { ruleText, splitTimers, timerValues } from './timers.ts';

export interface Failover extends OutageRange {
  readonly detector: Detector;
  readonly settings: FittedSettings;
  readonly calibration: Calibration | undefined;
}

/** Undefined if the product has no leader, or no model of its own failure detector. */
export function failoverOf(
  { id, detector, otherSettings }: DeployedProduct,
  roundTripMs: number,
): Failover | undefined {
  if (detector === undefined || productById(id).log?.isLeaderless === true) return undefined;
  return failoverWith(detector, fitSettings(detector, 1, timerValues(detector, otherSettings)), roundTripMs);
}

export function failoverWith(detector: Detector, settings: FittedSettings, roundTripMs: number): Failover {
  const calibration = calibrationOf(detector);
  return { ...failoverRange(detector, settings, roundTripMs, calibration), detector, settings, calibration };
}

/** Default ratio of p99 to median, typical of a quiet local network. */
export const P99_TO_MEDIAN = 2;

/**
 * Undefined unless `tune_timeouts` calls the product's timers too short for this round trip. Otherwise, the values that
 * it recommends instead, which are none if no value is long enough.
 */
export function longerTimers(
  { detector, otherSettings }: DeployedProduct,
  roundTripMs: number,
  nodes: number,
): SettingValues | undefined {
  if (detector === undefined || roundTripMs === 0) return undefined;
  const trips = roundTrips(roundTripMs, P99_TO_MEDIAN * roundTripMs);
  const values = timerValues(detector, otherSettings);
  const tune = (requested: RequestedTimeouts): TunedTimeouts | undefined => {
    const tuned = attempt(() => tuneTimeouts(detector, trips, nodes, requested, {}));
    return tuned.ok && !isTooShortFor(tuned.value, trips) ? tuned.value : undefined;
  };
  if (tune({ values }) !== undefined) return undefined;
  return Object.fromEntries([...(tune({})?.settings.values ?? [])].filter(([name, value]) => value !== values[name]));
}

function isTooShortFor({ timeoutMinMs, falseSuspicionsPerDay }: TunedTimeouts, { medianMs }: RoundTrips): boolean {
  return timeoutMinMs < ROUND_TRIPS_PER_TIMEOUT * medianMs || falseSuspicionsPerDay > FALSE_SUSPICIONS_PER_DAY_MAX;
}

/** For a question that reads no timer. A product may refuse to start with timers that break its rules. */
export function flagInvalidTimers({ detector, otherSettings }: DeployedProduct): Adjustment<object> | undefined {
  // A placeholder of a template is not the value that the product gets.
  const timers = Object.entries(splitTimers(detector, otherSettings).timers).filter(([, value]) =>
    /^[1-9]/.test(String(value)),
  );
  if (detector === undefined || timers.length === 0) return undefined;
  const settings = attempt(() => fitSettings(detector, 1, timerValues(detector, Object.fromEntries(timers))));
  const broken = settings.ok
    ? settings.value.violatedRules.find(({ isRecommendation }) => !isRecommendation)
    : undefined;
  const reason = settings.ok ? broken && ruleText(detector, broken) : settings.failure.message;
  if (reason === undefined) return undefined;
  return {
    remedy: text`Correct the timers with ${call('tune_timeouts')}.`,
    undecided: { reason: text`There is no verdict, because ${reason}.` },
  };
}
