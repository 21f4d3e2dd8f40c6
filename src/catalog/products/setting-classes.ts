/** Finds the class of a setting by its name. A product's patterns are compiled on first use. */

import { nameKey } from '../../kernel/names.ts';
import { productById } from './catalog.ts';
import { COMMON_DECISIVE, COMMON_HARMLESS } from './common-settings.ts';
import { type Configuration, DEFAULT, type Topic } from './configuration.ts';
import { settingSections } from './setting-sections.ts';
import { isModeled } from './settings.ts';

type Rule = { readonly pattern: RegExp; readonly topic: Topic; readonly neutral: RegExp };
/** A harmless or modeled setting has no rules. `keys` are the spellings under which it may have a default. */
type SettingClass = { readonly rules: readonly Rule[]; readonly keys: readonly string[] };

const classifiers = new Map<string, ReturnType<typeof classifierOf>>();

/** Returns undefined for a name without a class. */
export function classOf(productId: string, name: string): SettingClass | undefined {
  const classify = classifiers.get(productId) ?? classifierOf(productId);
  classifiers.set(productId, classify);
  return classify(name);
}

/** A decisive name may follow any path, but a harmless one only known sections: `quorum.timeout` is not `timeout`. */
function classifierOf(id: string): (name: string) => SettingClass | undefined {
  const { configuration, replication, elections } = productById(id);
  const timing = Object.fromEntries((elections?.settings ?? []).map(({ name }) => [name, DEFAULT]));
  const own = [...rulesOf(configuration?.decisive ?? {}), ...rulesOf({ timing })];
  const common = rulesOf(COMMON_DECISIVE);
  const harmless = compile(`name id ${configuration?.harmless ?? ''}`);
  const plumbing = new RegExp(COMMON_HARMLESS);
  const sections = [...settingSections(id), ...(configuration?.sections?.split(' ') ?? [])].map(nameKey);
  return (name) => {
    const keys = withoutSections(nameKey(name), sections);
    const tails = name.split('.').map((_, start, all) => nameKey(all.slice(start).join('.')));
    const words = name.replaceAll(/(?<=[a-z])(?=[A-Z])|[^A-Za-z\d.]+/g, '_').replace(/^_/, '');
    const noneIf = (isHarmless?: boolean) => (isHarmless ? { rules: [], keys } : undefined);
    return (
      matching(own, keys) ??
      noneIf(keys.some((key) => harmless.test(key)) || (replication && isModeled({ ...replication, id }, name))) ??
      matching(own, tails) ??
      matching(common, [...keys, ...tails]) ??
      noneIf(plumbing.test(words.toLowerCase()) || configuration?.memberList?.names.test(name))
    );
  };
}

function matching(among: readonly Rule[], keys: readonly string[]): SettingClass | undefined {
  const rules = among.filter(({ pattern }) => keys.some((key) => pattern.test(key)));
  return rules.length === 0 ? undefined : { rules, keys };
}

export function rulesOf(decisive: Configuration['decisive']): Rule[] {
  return Object.entries(decisive).flatMap(([topic, settings]) =>
    Object.entries(settings).map(([names, neutral]) => ({ pattern: compile(names), topic: topic as Topic, neutral })),
  );
}

/** An outer `*` beside a separator needs some text: `*_cache_*` does not match `cache`. */
function compile(names: string): RegExp {
  const patterns = names.replaceAll(/(?<=[._-])\*(?!\S)|(?<!\S)\*(?=[._-])/g, '?*').match(/\S+/g) ?? [];
  const source = patterns.map(nameKey).join('|');
  return new RegExp(`^(?:${source.replaceAll('?', '.').replaceAll('*', '.*').replaceAll('#', '\\d+')})$`);
}

function withoutSections(key: string, sections: readonly string[]): string[] {
  const keys = new Set([key]);
  // The loop also visits the keys that it adds.
  for (const each of keys) for (const part of sections) if (each.startsWith(part)) keys.add(each.slice(part.length));
  return [...keys];
}
