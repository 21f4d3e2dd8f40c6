/** Judges the caller's election timeout against the product's limits, the vendor's guidance and the network. */

import { ruleText } from '../../src/deployment/timers.ts';
import { type ElectionSystem, type Setting, timeoutSettingOf } from '../../src/engines/elections/election-system.ts';
import { defaultSettings, type FittedSettings, fitSettings } from '../../src/engines/elections/fitted-settings.ts';
import type { RoundTrips } from '../../src/engines/elections/round-trips.ts';
import { diskSuspicionsPerDay, type Stalls, toleratedStallMs } from '../../src/engines/elections/stalls.ts';
import {
  configuredTimeoutMs,
  FALSE_SUSPICIONS_PER_DAY_MAX,
  longestStallMs,
  ROUND_TRIPS_PER_TIMEOUT,
  type TunedTimeouts,
  timingOf,
} from '../../src/engines/elections/tune.ts';
import type { Answer } from '../../src/kernel/answer.ts';
import { formatNumber, formatPercent } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { ROUNDING_MAX } from './ignored.ts';
import { SPLIT_RATE_MAX } from './warnings.ts';

export interface CheckedTimeout {
  readonly system: ElectionSystem;
  readonly requestedMs: number;
  /** True if `requestedMs` is the value of the main setting, and false if it is the time without a heartbeat. */
  readonly isSetting: boolean;
  /** True if the caller gave the settings, so that none was derived. */
  readonly hasSettings?: boolean;
  /** The settings closest to the requested timeout that the product accepts. */
  readonly tuned: TunedTimeouts;
  /** The settings that quorate computes when the caller gives no timeout. */
  readonly recommended: TunedTimeouts;
  readonly trips: RoundTrips;
  readonly stalls: Stalls;
  readonly splitRate: number;
}

export function judgeTimeout(checked: CheckedTimeout): Answer {
  const { mainSetting } = checked.system;
  const answer = describeVerdict(checked);
  if (mainSetting === undefined || checked.isSetting) return answer;
  const reading = text`${arg('election_timeout_min_ms')} is the time without a heartbeat, not ${mainSetting}: to check a value of that setting, pass ${arg('setting_ms')} instead.`;
  return { ...answer, conditions: [reading, ...(answer.conditions ?? [])] };
}

function describeVerdict(checked: CheckedTimeout): Answer {
  const { system, requestedMs, tuned, splitRate } = checked;
  const subject = `Your timeout of ${formatNumber(requestedMs)} ms${describeSetting(checked)}`;
  const fittedMs = comparableMs(checked, tuned.settings);
  if (isTooLong(checked)) {
    return {
      outcome: `${subject} is too long: the documented maximum of ${system.title} is ${formatNumber(fittedMs)} ms.`,
    };
  }
  const reasons = reasonsTooShort(checked);
  const stepDown = describeStepDown(checked);
  if (stepDown !== undefined && reasons.length === 1) return stepDown;
  if (reasons.length > 0) return { outcome: `${subject} is too short: ${reasons.join('. Also, ')}.` };
  if (splitRate > SPLIT_RATE_MAX) {
    return {
      outcome: `${subject} has too narrow a range: ${formatPercent(Number(splitRate.toPrecision(2)))} of elections end in a split vote.`,
    };
  }
  const vendorMs = vendorTimeoutMs(checked);
  const isRoundedUp = fittedMs > requestedMs * (1 + ROUNDING_MAX);
  const judged = isRoundedUp
    ? `${subject} was not checked, because the model rounds it up to ${formatNumber(fittedMs)} ms. That value`
    : subject;
  const verdict = fittedMs < vendorMs ? describeRisk(judged, checked, vendorMs) : describeCoverage(judged, checked);
  return { ...verdict, conditions: checked.hasSettings ? [] : effectsOfSingleChange(system, tuned) };
}

/** The setting of the leader's own deadline, if a stall exceeds that deadline but not the timeout of the other nodes. */
export function stepDownSetting({ system, tuned, stalls, hasSettings }: CheckedTimeout): Setting | undefined {
  const stallMs = longestStallMs(system, stalls);
  const isCause = stallMs > toleratedStallMs(tuned) && stallMs <= tuned.timeoutMinMs - tuned.heartbeatMs;
  if (!isCause || !hasSettings) return undefined;
  return system.settings.find(
    ({ name }) => name in (system.stepsDownAfter ?? {}) && !(name in system.heartbeat || name in system.timeout),
  );
}

function describeStepDown(checked: CheckedTimeout): Answer | undefined {
  const { system, tuned, stalls } = checked;
  const { name } = stepDownSetting(checked) ?? {};
  if (name === undefined) return undefined;
  const stallMs = longestStallMs(system, stalls);
  const peer = system.hasExternalCoordinator ? 'its coordinator' : 'a majority';
  const event =
    stallMs === 0 ? `between two contacts with ${peer}` : `if ${peer} does not answer for ${formatNumber(stallMs)} ms`;
  return { outcome: `${name}=${tuned.settings.values.get(name)} is too short: the leader demotes itself ${event}.` };
}

/** Busy or virtualized hosts commonly stall for this long. */
const COMMON_STALL_MS = 1000;

/** Vendors size their timeouts for stalls, so fast round trips are no evidence that a shorter timeout is safe. */
function describeRisk(subject: string, { system, tuned, trips, stalls }: CheckedTimeout, vendorMs: number): Answer {
  const toleratedMs = Math.round(toleratedStallMs(tuned));
  const risk = `below the vendor’s ${formatNumber(Math.round(vendorMs))} ms, and a stall of more than ${formatNumber(toleratedMs)} ms can trigger a failover`;
  if (stalls.pauseMs) {
    return {
      outcome: `${subject} covers a median round trip of ${formatNumber(trips.medianMs)} ms and your pause of ${formatNumber(stalls.pauseMs)} ms. However, it is ${risk}.`,
    };
  }
  // With a processing limit, a long pause_ms is taken as processing time, so passing it would not change this verdict.
  const remedy =
    system.processingLimit === undefined
      ? text`To keep it, measure the longest stall and pass ${arg('pause_ms')}.`
      : undefined;
  return {
    outcome: `${subject} ${toleratedMs < COMMON_STALL_MS ? 'is risky' : 'may be too short'}, although it covers the round trips. It is ${risk}.`,
    remedy,
  };
}

function describeCoverage(subject: string, checked: CheckedTimeout): Answer {
  const { system, tuned, trips, recommended, stalls } = checked;
  const defaultMs = comparableMs(checked, defaultSettings(system));
  const recommendedMs = comparableMs(checked, recommended.settings);
  const alternative =
    !checked.hasSettings && comparableMs(checked, tuned.settings) > recommendedMs
      ? `. A timeout of ${formatNumber(Math.round(recommendedMs))} ms fails over sooner, but tolerates shorter stalls`
      : '';
  // A vendor's production value can be shorter than its default.
  const remedy =
    comparableMs(checked, tuned.settings) < defaultMs && stalls.pauseMs === undefined
      ? `It is below the default of ${formatNumber(Math.round(defaultMs))} ms: raise it if you see false failovers.`
      : undefined;
  return {
    outcome: `${subject} covers a median round trip of ${formatNumber(trips.medianMs)} ms and process pauses of up to ${formatNumber(Math.round(toleratedStallMs(tuned)))} ms${alternative}.`,
    remedy,
  };
}

/** Names the setting that the caller's value was applied to, because products have several timeouts. */
function describeSetting({ system, isSetting }: CheckedTimeout): string {
  if (system.mainSetting !== undefined && !isSetting) return ' without a heartbeat';
  const { name, unit: tick } = timeoutSettingOf(system) ?? {};
  if (typeof tick === 'string') return ` (${name} × ${tick})`;
  return name === 'election_timeout_min_ms' ? '' : ` (set by ${name})`;
}

/** The judgment is for settings that were scaled together, but a caller may change only the timeout. */
function effectsOfSingleChange(system: ElectionSystem, tuned: TunedTimeouts): string[] {
  const names = system.mainSetting === undefined ? Object.keys(system.timeout) : [system.mainSetting];
  const alone = Object.fromEntries(names.map((name) => [name, tuned.settings.values.get(name) ?? 0]));
  const ticks = system.settings.flatMap(({ name, unit }) => (name in alone && typeof unit === 'string' ? [unit] : []));
  for (const name of ticks) alone[name] = tuned.settings.values.get(name) ?? 0;
  const settings = fitSettings(system, 1, alone);
  if (settings.violatedRules.length > 0)
    return settings.violatedRules.map((rule) => `Do not change it alone: ${ruleText(system, rule)}.`);
  const toleratedMs = toleratedStallMs(timingOf(system, settings));
  if (toleratedMs >= toleratedStallMs(tuned) * (1 - ROUNDING_MAX)) return [];
  return toleratedMs <= 0
    ? ['Do not change it alone: it must exceed the heartbeat interval.']
    : [`If you change only this setting, the limit for pauses is ${formatNumber(Math.round(toleratedMs))} ms.`];
}

/** The timeout of `settings`, measured in the same way as the caller's timeout. */
export function comparableMs({ system, isSetting }: FittedTimeout, settings: FittedSettings): number {
  return isSetting ? configuredTimeoutMs(system, settings) : settings.duration(system.timeout);
}

function shortestTimeoutMs(fitted: FittedTimeout): number {
  return fitted.system.acceptsFractions ? 0 : comparableMs(fitted, fitSettings(fitted.system, 0));
}

type FittedTimeout = Omit<CheckedTimeout, 'recommended' | 'splitRate'>;

/** A limit of the product or of the tuning can leave the recommended timeout too short. */
export function judgeRecommendation(fitted: Omit<FittedTimeout, 'requestedMs' | 'isSetting'>): string | undefined {
  const reasons = reasonsTooShort({ ...fitted, requestedMs: Infinity, isSetting: false });
  return reasons.length === 0 ? undefined : `Even the recommended timeout is too short: ${reasons.join('. Also, ')}.`;
}

/** True if the judgment calls the timeout too short or risky, or its range too narrow. */
export function isRejected(checked: CheckedTimeout): boolean {
  return causesElections(checked) || isRisky(checked);
}

/** A risky timeout is no violation, because nothing that the caller measured exceeds it. */
export function isViolated(checked: CheckedTimeout): boolean {
  return causesElections(checked) || isTooLong(checked);
}

function causesElections(checked: CheckedTimeout): boolean {
  return reasonsTooShort(checked).length > 0 || checked.splitRate > SPLIT_RATE_MAX;
}

function isTooLong(checked: CheckedTimeout): boolean {
  const { system, requestedMs, tuned } = checked;
  const { clamped, values } = tuned.settings;
  const isCapped = clamped.some(({ name, max }) => name in system.timeout && values.get(name) === max);
  return isCapped && requestedMs > comparableMs(checked, tuned.settings);
}

/** Only a measured pause justifies a timeout below the vendor's. */
function isRisky(checked: CheckedTimeout): boolean {
  return !checked.stalls.pauseMs && comparableMs(checked, checked.tuned.settings) < vendorTimeoutMs(checked);
}

function vendorTimeoutMs(checked: CheckedTimeout): number {
  return comparableMs(checked, fitSettings(checked.system, 1));
}

function reasonsTooShort(fitted: FittedTimeout): string[] {
  const { system, requestedMs, tuned, trips, stalls } = fitted;
  const { timeoutMinMs, falseSuspicionsPerDay: perDay, settings } = tuned;
  const stallMs = longestStallMs(system, stalls);
  const shortestMs = shortestTimeoutMs(fitted);
  const isDiskBound = !system.heartbeatsBypassDisk && diskSuspicionsPerDay(tuned, stalls) > perDay / 2;
  return [
    requestedMs < shortestMs &&
      `the shortest that ${system.title} accepts is ${formatNumber(Math.round(shortestMs))} ms by default`,
    ...settings.violatedRules.map((rule) => ruleText(system, rule)),
    timeoutMinMs < ROUND_TRIPS_PER_TIMEOUT * trips.medianMs && `it is less than ${ROUND_TRIPS_PER_TIMEOUT} round trips`,
    perDay > FALSE_SUSPICIONS_PER_DAY_MAX &&
      `slow ${isDiskBound ? 'disk writes' : 'round trips'} can delay heartbeats beyond it (an extrapolated ${formatNumber(Number(perDay.toPrecision(1)))} times per day)`,
    stallMs > toleratedStallMs(tuned) &&
      `a ${stallMs === stalls.pauseMs ? 'pause' : 'disk write'} of ${formatNumber(stallMs)} ms can trigger a failover${system.processingLimit === undefined ? '' : ', if it also stops heartbeats'}`,
  ].filter((reason) => reason !== false);
}
