/**
 * The settings of a system, all stretched by one factor, so that what its authors balanced stays in balance; rounded to
 * what the system takes, and held within its limits. Nothing is hidden: reports what a limit cut and which rules are
 * broken.
 */
import type { Milliseconds } from '../../kernel/units.ts';
import type { ElectionSystem, FailoverWindow, Rule, Setting, Sum } from './election-system.ts';
import { sumParts, type TimedWindow } from './failover-window.ts';

export interface FittedSettings {
  readonly values: ReadonlyMap<string, number>;
  /** Settings that would have gone beyond a limit of the system, and stand at it. */
  readonly limited: readonly Setting[];
  readonly broken: readonly Rule[];
  readonly duration: (sum: Sum) => Milliseconds;
}

/** `given` are values that the caller insists on. */
export function fitSettings(
  system: ElectionSystem,
  factor: number,
  given: Readonly<Record<string, number>> = {},
): FittedSettings {
  const { settings, rules, timeout } = system;
  const values = new Map<string, number>();
  const limited: Setting[] = [];
  for (const setting of settings) {
    const { name, min = 1, max = Number.POSITIVE_INFINITY } = setting;
    const wanted = given[name] ?? stretch(setting, factor, name in timeout);
    const value = Math.min(max, Math.max(min, wanted));
    if (value !== wanted) limited.push(setting);
    values.set(name, value);
  }
  const duration = (sum: Sum): Milliseconds => durationOf(sum, settings, values);
  for (const { name, atMost } of settings) {
    if (atMost !== undefined) values.set(name, Math.min(values.get(name) ?? 0, Math.floor(duration(atMost))));
  }
  // Rounding can break what a system demands; what the caller gave is left, and reported.
  for (const rule of rules.filter(({ setting, isAdvice }) => !isAdvice && !(setting in given))) {
    const { max = Number.POSITIVE_INFINITY } = settings.find(({ name }) => name === rule.setting) ?? {};
    const next = (): number => (values.get(rule.setting) ?? 0) + 1;
    while (!isKept(rule, duration) && next() <= max && Object.keys(given).length === 0)
      values.set(rule.setting, next());
  }
  return { values, limited, broken: rules.filter((rule) => !isKept(rule, duration)), duration };
}

/** Timeouts are rounded up and everything else down: neither makes a false alarm likelier. */
function stretch(setting: Setting, factor: number, isTimeout: boolean): number {
  const value = startOf(setting) * (setting.grows ? factor : 1);
  const exact = Number(value.toPrecision(12));
  return isTimeout ? Math.ceil(exact) : Math.floor(exact);
}

/** What a setting is before anything is known of the network. */
export function startOf({ production, standard }: Setting): number {
  return production ?? standard;
}

export function timeWindow(
  { until, parts }: FailoverWindow,
  { duration }: FittedSettings,
  roundTripMs: readonly [Milliseconds, Milliseconds],
  heartbeatMs: Milliseconds,
): TimedWindow {
  const [shortestMs, longestMs] = roundTripMs;
  const timed = parts.map(({ part, of, upTo = of, times: [least, most] }) => {
    if (of === 'round_trip') return { part, minMs: least * shortestMs, maxMs: most * longestMs };
    if (of === 'heartbeat') return { part, minMs: least * heartbeatMs, maxMs: most * heartbeatMs };
    return { part, minMs: duration({ [of]: least }), maxMs: duration({ [upTo]: most }) };
  });
  return sumParts(until, timed);
}

function isKept({ setting, atLeast, strictly = false }: Rule, duration: (sum: Sum) => Milliseconds): boolean {
  const spareMs = duration({ [setting]: 1 }) - duration(atLeast);
  return strictly ? spareMs > 0 : spareMs >= 0;
}

function durationOf(sum: Sum, settings: readonly Setting[], values: ReadonlyMap<string, number>): Milliseconds {
  const unitMs = (name: string): Milliseconds => {
    if (name === 'ms') return 1;
    const unit = settings.find((setting) => setting.name === name)?.unit ?? 1;
    return (values.get(name) ?? 0) * (typeof unit === 'string' ? unitMs(unit) : unit);
  };
  return Object.entries(sum).reduce((totalMs, [name, times]) => totalMs + times * unitMs(name), 0);
}
