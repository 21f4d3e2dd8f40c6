/**
 * Decides which settings outside a model can affect an answer. A setting is harmless only if the catalog says so, or if
 * it has its real default. The cost is the number of given names times that of the product's patterns.
 */

import type { SettingValues } from '../../engines/protocols/settings.ts';
import { isMisspelling } from '../../kernel/closest-name.ts';
import { findName, nameKey } from '../../kernel/names.ts';
import { productById } from './catalog.ts';
import { VOLATILE, VOLATILE_VALUE } from './common-settings.ts';
import type { Topic } from './configuration.ts';
import { classOf, rulesOf } from './setting-classes.ts';
import { isDefault } from './setting-defaults.ts';
import { settingSections } from './setting-sections.ts';

export interface DecisiveSetting {
  readonly name: string;
  /** Undefined for a name without a class, which decides every topic. */
  readonly topic?: Topic;
  /** The known setting that the name may stand for. */
  readonly resembles?: string;
}

/** Without `release`, the defaults are the newest. */
export function decisiveSettings(
  productId: string,
  unmodeled: SettingValues,
  topics: readonly Topic[],
  release?: string,
): DecisiveSetting[] {
  const lists = productById(productId).configuration?.lists ?? [];
  return Object.entries(unmodeled).flatMap(([name, given]): DecisiveSetting[] => {
    const value = String(given);
    // An empty section still selects this kind of volume, and an empty list replaces the default one.
    if (value === '' && !/emptyDir$/i.test(name) && !lists.includes(name)) return [];
    if (topics.includes('durability') && VOLATILE_VALUE.test(value)) return [{ name, topic: 'durability' }];
    const found = classOf(productId, name);
    if (found === undefined) return [{ name, ...suggestion(productId, name, modeledNames(productId, topics)) }];
    const rule = found.rules.find(({ topic, neutral }) => topics.includes(topic) && !neutral.test(value));
    return rule === undefined || isDefault(productId, found.keys, value, release) ? [] : [{ name, topic: rule.topic }];
  });
}

/** Finds a known name with an unknown prefix or with a typo. */
function suggestion(productId: string, name: string, modeled: readonly string[]): Pick<DecisiveSetting, 'resembles'> {
  const decisive = Object.values(productById(productId).configuration?.decisive ?? {}).flatMap(Object.keys);
  const resembles = [...modeled, ...decisive.flatMap((names) => names.split(/\s+/))]
    .filter((known) => /^[^*#]{7,}$/.test(known))
    .find((known) => nameKey(name).endsWith(nameKey(known)) || isMisspelling(name, [known]));
  return resembles === undefined ? {} : { resembles };
}

/** The settings with which a node can return from a clean restart without its data. */
export function volatileSettings(productId: string, settings: SettingValues): string[] {
  const sections = settingSections(productId);
  const nameOf = (known: string): string | undefined =>
    Object.keys(settings).find((name) => findName(name, [known], sections) !== undefined);
  const given = (known: string): string | undefined => settings[nameOf(known) ?? '']?.toString();
  const unsaved = productById(productId).configuration?.unsaved?.(given) ?? [];
  const rules = rulesOf({ durability: VOLATILE });
  const volatile = Object.entries(settings).filter(
    ([name, value]) =>
      VOLATILE_VALUE.test(String(value)) ||
      rules.some(({ pattern, neutral }) => pattern.test(nameKey(name)) && !neutral.test(String(value))),
  );
  return [...unsaved.flatMap((known) => nameOf(known) ?? []), ...volatile.map(([name]) => name)];
}

export function outageTopics(includesWriteLoss: boolean): Topic[] {
  return includesWriteLoss ? ['availability', 'roles', 'durability'] : ['availability', 'roles'];
}

function modeledNames(productId: string, topics: readonly Topic[]): string[] {
  const { replication, elections } = productById(productId);
  const timeouts = topics.includes('timing') ? (elections?.settings ?? []).map(({ name }) => name) : [];
  if (replication === undefined) return timeouts;
  return [...replication.settings.map(({ name }) => name), ...Object.keys(replication.spellings ?? {}), ...timeouts];
}
