/** Finds the class of a setting by its name. A product's patterns are compiled on first use. */

import { nameKey } from '../../kernel/names.ts';
import { productById } from './catalog.ts';
import { COMMON_DECISIVE, COMMON_HARMLESS, VOLATILE } from './common-settings.ts';
import { type Configuration, DEFAULT, type Topic } from './configuration.ts';
import { settingSections } from './setting-sections.ts';
import { isModeled } from './settings.ts';

interface Rule {
  readonly pattern: RegExp;
  readonly topic: Topic;
  readonly neutral: RegExp;
}

export interface SettingClass {
  /** A harmless or modeled setting has none. */
  readonly rules: readonly Rule[];
  /** The keys under which the setting may have a default. */
  readonly keys: readonly string[];
}

const compiled = new Map<string, ReturnType<typeof compileProduct>>();
let common: { readonly rules: Rule[]; readonly volatile: Rule[]; readonly harmless: RegExp } | undefined;

/**
 * Returns undefined for a name without a class. A deciding name may follow any path, but a harmless one only known
 * sections, because `quorum.timeout` is not the `timeout` of Redis.
 */
export function classOf(productId: string, name: string): SettingClass | undefined {
  if (!compiled.has(productId)) compiled.set(productId, compileProduct(productId));
  const { rules, harmless, sections } = compiled.get(productId) as ReturnType<typeof compileProduct>;
  const { configuration, replication } = productById(productId);
  const keys = withoutSections(nameKey(name), sections);
  const tails = name.split('.').map((_, start, all) => nameKey(all.slice(start).join('.')));
  const deciding = (among: readonly Rule[], spellings: readonly string[]): SettingClass | undefined => {
    const found = among.filter(({ pattern }) => spellings.some((key) => pattern.test(key)));
    return found.length === 0 ? undefined : { rules: found, keys: spellings };
  };
  const noneIf = (isHarmless: boolean): SettingClass | undefined => (isHarmless ? { rules: [], keys } : undefined);
  return (
    deciding(rules, keys) ??
    noneIf(replication !== undefined && isModeled({ ...replication, id: productId }, name)) ??
    noneIf(keys.some((key) => harmless.test(key))) ??
    deciding(rules, tails) ??
    deciding(commonClasses().rules, [...keys, ...tails]) ??
    noneIf(configuration?.memberList?.names.test(name) === true) ??
    noneIf(commonClasses().harmless.test(wordsOf(name)) || keys.some((key) => /^(?:name|id)$/.test(key)))
  );
}

export function isVolatileName(name: string, value: string): boolean {
  return commonClasses().volatile.some(({ pattern, neutral }) => pattern.test(nameKey(name)) && !neutral.test(value));
}

function compileProduct(productId: string) {
  const { configuration, elections } = productById(productId);
  const timers = Object.fromEntries((elections?.settings ?? []).map(({ name }) => [name, DEFAULT]));
  return {
    rules: [...rulesOf(configuration?.decisive ?? {}), ...rulesOf({ timing: timers })],
    harmless: compile(configuration?.harmless ?? ''),
    sections: [...settingSections(productId), ...(configuration?.sections?.split(' ') ?? [])].map(nameKey),
  };
}

function commonClasses(): NonNullable<typeof common> {
  common ??= {
    rules: rulesOf(COMMON_DECISIVE),
    volatile: rulesOf({ durability: VOLATILE }),
    harmless: new RegExp(COMMON_HARMLESS),
  };
  return common;
}

function rulesOf(decisive: Configuration['decisive']): Rule[] {
  return Object.entries(decisive).flatMap(([topic, settings]) =>
    Object.entries(settings).map(([names, neutral]) => ({ pattern: compile(names), topic: topic as Topic, neutral })),
  );
}

function compile(names: string): RegExp {
  // An outer `*` beside a separator needs some text: `*_cache_*` does not match `cache`.
  const keys =
    names
      .replaceAll(/(?<=[._-])\*(?!\S)|(?<!\S)\*(?=[._-])/g, '?*')
      .match(/\S+/g)
      ?.map(nameKey) ?? [];
  const source = keys.join('|').replaceAll('?', '.').replaceAll('*', '.*').replaceAll('#', '\\d+');
  return new RegExp(`^(?:${source})(?<=.)$`);
}

function withoutSections(key: string, sections: readonly string[]): string[] {
  const keys = new Set([key]);
  // The loop also visits the keys that it adds.
  for (const each of keys)
    for (const section of sections) if (each.startsWith(section)) keys.add(each.slice(section.length));
  return [...keys];
}

function wordsOf(name: string): string {
  return name
    .replaceAll(/(?<=[a-z])(?=[A-Z])|[^A-Za-z\d.]+/g, '_')
    .replace(/^_/, '')
    .toLowerCase();
}
