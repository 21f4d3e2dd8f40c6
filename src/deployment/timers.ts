/** Reads the settings of a failure detector, by the names and in the units of the product. */

import { settingSections } from '../catalog/products/setting-sections.ts';
import { omitSettings } from '../catalog/products/settings.ts';
import type { ElectionSystem, Rule, Setting } from '../engines/elections/election-system.ts';
import type { SettingValues } from '../engines/protocols/settings.ts';
import { fail, renderReceived } from '../kernel/failure.ts';
import { formatList } from '../kernel/format.ts';
import { findName, findNamed } from '../kernel/names.ts';
import { parseDurationMs } from '../kernel/parse-duration.ts';
import { arg, text } from '../kernel/text.ts';
import type { DeployedProduct, Detector } from './deployment.ts';

/** Leases and poll intervals can last for days; most products store a timeout in a signed 32-bit integer. */
export const TIMEOUT_MS_MAX = 2 ** 31 - 1;

/** Separates the timers from the settings that the detector does not read. Both keep the caller's spellings. */
export function splitTimers(
  detector: Detector | undefined,
  settings: SettingValues,
): { readonly timers: SettingValues; readonly others: SettingValues } {
  if (detector === undefined) return { timers: {}, others: settings };
  const given = Object.entries(settings);
  const timers = given.filter(([name]) => settingNamed(detector, name));
  const selectors = given.filter(([name]) => findName(name, detector.selectedBy ?? [], settingSections(detector.id)));
  const others = omitSettings(
    settings,
    [...timers, ...selectors].map(([name]) => name),
  );
  return { timers: Object.fromEntries(timers), others };
}

/** Returns a value for every setting, which is the default unless `settings` has one. */
export function timerValues(system: Detector, settings: SettingValues): Record<string, number> {
  const given = Object.entries(settings);
  const valueFor = (setting: Setting): number => {
    const spellings = given.filter(([name]) => settingNamed(system, name) === setting);
    const [value = setting.defaultValue, ...others] = spellings.map(([, each]) => readValue(setting, each));
    if (others.every((each) => each === value)) return value;
    return fail('input/conflict', {
      message: `the settings ${formatList(spellings.map(([name]) => name))} contradict each other`,
      path: 'settings',
      received: renderReceived(Object.fromEntries(spellings)),
      expected: `one value for ${setting.name}`,
      nextStep: 'Keep the one that is in effect.',
    });
  };
  return Object.fromEntries(system.settings.map((setting) => [setting.name, valueFor(setting)]));
}

export function settingNamed({ id, settings }: Detector, given: string): Setting | undefined {
  return findNamed(given, settings, settingSections(id));
}

/** Accepts a number in the unit of the setting, or a duration such as `15s` unless the setting counts ticks. */
function readValue({ name, defaultValue, unit = 1, min = 1, max = TIMEOUT_MS_MAX }: Setting, given: unknown): number {
  const isBare = /^\d+(?:\.\d+)?$/.test(String(given));
  const value = isBare ? Number(given) : Number(parseDurationMs(given)) / Number(unit);
  if (value >= min && value <= max) return value;
  return fail('input/invalid', {
    message: `${name} is not a number within its documented range`,
    path: `settings.${name}`,
    received: renderReceived(given),
    expected: `${min} to ${max}`,
    nextStep: text`Pass e.g. ${arg('settings', { [name]: defaultValue })}, the default.`,
  });
}

/** Formats a rule, e.g. `etcd requires election-timeout to be at least 5 × heartbeat-interval`. */
export function ruleText(
  { title }: Pick<ElectionSystem, 'title'>,
  { setting, atLeast, strictly, isRecommendation }: Rule,
): string {
  const sum = Object.entries(atLeast).map(([name, times]) => {
    if (name === 'ms') return `${times} ms`;
    return times === 1 ? name : `${times} × ${name}`;
  });
  const limit = `${strictly ? 'above' : 'at least'} ${sum.join(' + ')}`;
  return isRecommendation ? `${setting} should be ${limit}` : `${title} requires ${setting} to be ${limit}`;
}

/** Replaces the given timers, in whichever spelling the product has them. */
export function withTimers(product: DeployedProduct, timers: SettingValues): DeployedProduct {
  const { detector, otherSettings } = product;
  if (detector === undefined) return product;
  const replaced = Object.keys(timers).map((name) => settingNamed(detector, name));
  const kept = omitSettings(
    otherSettings,
    Object.keys(otherSettings).filter((name) => replaced.includes(settingNamed(detector, name))),
  );
  return { ...product, otherSettings: { ...kept, ...timers } };
}
