/** Reads the caller's `settings`, by the names and in the units of the product. */

import { findProduct } from '../../src/catalog/products/catalog.ts';
import { decisiveSettings } from '../../src/catalog/products/decisive-settings.ts';
import { expandSettings } from '../../src/catalog/products/expand-settings.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import { settingSections } from '../../src/catalog/products/setting-sections.ts';
import { omitSettings } from '../../src/catalog/products/settings.ts';
import type { Setting } from '../../src/engines/elections/election-system.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { findNamed } from '../../src/kernel/names.ts';
import { parseDurationMs } from '../../src/kernel/parse-duration.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { namesOf, suggestOmission } from '../analyze-quorum/unmodeled-settings.ts';
import { listNames, unusedSettings } from '../audit-cluster/wording.ts';
import { TIMEOUT_MS_MAX, type TimeoutRequest } from './schema.ts';
import { findModel } from './scope.ts';

const OTHER_FORMS = ['setting_ms', 'election_timeout_min_ms', 'election_timeout_max_ms', 'node_timeouts_ms'] as const;

export function omitUnmodeledSettings({
  system,
  settings: given,
}: TimeoutRequest): Adjustment<TimeoutRequest> | undefined {
  const model = given === undefined ? undefined : findModel(system);
  if (model === undefined || given === undefined) return undefined;
  const id = findProduct(model.id, 'replication')?.id;
  const settings = id === undefined ? given : expandSettings(id, given);
  const modeled = Object.entries(settings).filter(([name]) => settingNamed(model, name) !== undefined);
  const others = omitSettings(
    settings,
    modeled.map(([name]) => name),
  );
  const names = model.settings.map(({ name }) => name);
  const disabling = id === undefined ? [] : decisiveSettings(id, others, ['automatic failover'], []);
  const switches = disabling.filter(({ topic }) => topic !== undefined);
  if (switches.length > 0)
    return {
      change: {},
      remedy: suggestOmission(switches),
      undecided: { reason: `${listNames(namesOf(switches))} can turn off the failover, so there are no times.` },
    };
  const decisive = id === undefined ? Object.keys(others) : namesOf(decisiveSettings(id, others, ['timing'], names));
  const change = { settings: modeled.length === 0 ? undefined : Object.fromEntries(modeled) };
  const ignored = unusedSettings(Object.keys(omitSettings(others, decisive)));
  if (decisive.length === 0) return { change, ignored };
  const condition = `Not modeled: ${listNames(decisive)}. The figures depend only on ${formatList(names)}.`;
  return { change, ignored, conditions: [condition] };
}

/** Returns a value for every setting, or undefined if the request has no settings. */
export function settingValuesOf(
  system: ProductFacet<'elections'>,
  request: TimeoutRequest,
): Record<string, number> | undefined {
  if (request.settings === undefined) return undefined;
  const other = OTHER_FORMS.find((name) => request[name] !== undefined);
  if (other !== undefined) {
    fail('input/conflict', {
      message: 'election timeouts are specified twice',
      path: other,
      expected: `either settings or ${other}`,
      nextStep: text`Omit ${arg(other)}.`,
    });
  }
  return settingValuesIn(system, request.settings);
}

/** Returns a value for every setting, which is the default unless `settings` has one. */
export function settingValuesIn(system: ProductFacet<'elections'>, settings: SettingValues): Record<string, number> {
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

export function settingNamed({ id, settings }: ProductFacet<'elections'>, given: string): Setting | undefined {
  return findNamed(given, settings, settingSections(id));
}

/** Accepts a number in the unit of the setting, or a duration such as `15s` unless the setting counts ticks. */
export function readValue(
  { name, defaultValue, unit = 1, min = 1, max = TIMEOUT_MS_MAX }: Setting,
  given: unknown,
): number {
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
