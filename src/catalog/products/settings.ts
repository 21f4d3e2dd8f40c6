/** Reads settings as a product spells them: `acks: -1`, `synchronous_mode: true`, `cluster-require-full-coverage: no`. */
import { findSetting, readSettings, type Setting, type SettingValues } from '../../engines/protocols/settings.ts';
import { isMisspelling } from '../../kernel/closest-name.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { formatList } from '../../kernel/format.ts';
import { findName, isSameName, lookUp } from '../../kernel/names.ts';
import type { Replication } from './replication.ts';
import { settingSections } from './setting-sections.ts';

type Declared = Pick<Replication, 'settings' | 'spellings' | 'impliedDefaults'> & { readonly id: string };

/** The translation of a name that is an alias of `name`. */
export function sameAs(name: string): (value: string) => SettingValues {
  return (value) => ({ [name]: value });
}

/** Fills in defaults. Fails on an unknown name, an invalid value, or two spellings with different values. */
export function readProductSettings(
  product: Declared & { readonly title: string },
  input: SettingValues,
): SettingValues {
  const given = translateSettings(product, input);
  return readSettings(product.title, product.settings, { ...product.impliedDefaults?.(given), ...given });
}

/** The given settings under their declared names, without defaults. */
export function translateSettings(product: Declared, input: SettingValues): Readonly<Record<string, string>> {
  const values = new Map<string, { readonly text: string; readonly from: string }>();
  for (const [from, value] of Object.entries(input)) {
    const declared = findProductSetting(product, from) ?? from;
    const translate = lookUp(declared, product.spellings ?? {}) ?? sameAs(declared);
    for (const [alias, translated] of Object.entries(translate(String(value)))) {
      const setting = findSetting(product.settings, alias);
      const name = setting?.name ?? alias;
      const text = setting === undefined ? String(translated) : canonicalValue(setting, String(translated));
      const earlier = values.get(name);
      if (earlier !== undefined && earlier.text !== text) failOnConflict(earlier.from, from, value, earlier.text);
      values.set(name, { text, from });
    }
  }
  return Object.fromEntries([...values].map(([name, { text }]) => [name, text]));
}

export function isModeled(product: Declared, name: string): boolean {
  return findProductSetting(product, name) !== undefined;
}

/** Returns the declared name or spelling. Ignores enclosing sections, and the suffix of `readConcern.level`. */
export function findProductSetting({ id, settings, spellings = {} }: Declared, given: string): string | undefined {
  const declared = [...Object.keys(spellings), ...settings.map(({ name }) => name)];
  const find = (name: string): string | undefined => findName(name, declared, settingSections(id));
  return find(given) ?? find(given.replace(/\.(?:level|mode)$/i, ''));
}

/**
 * Separates the names that quorate does not model, since products have hundreds of settings. A likely misspelling of a
 * modeled name stays with the modeled ones, so that reading it fails.
 */
export function splitSettings(
  product: Declared,
  input: SettingValues,
): { readonly modeled: SettingValues; readonly unmodeled: readonly string[] } {
  const names = product.settings.map(({ name }) => name);
  const isMisspelled = (name: string): boolean => name.length > 3 && isMisspelling(name, names);
  const unmodeled = Object.keys(input).filter((name) => !isModeled(product, name) && !isMisspelled(name));
  return {
    modeled: omitSettings(input, unmodeled),
    unmodeled,
  };
}

const TRUE = ['true', 'on', 'yes'];
const FALSE = ['false', 'off', 'no'];

const BITS: Readonly<Record<string, string>> = { 0: 'false', 1: 'true' };

/** Ignores case, and accepts the usual spellings of booleans. */
function canonicalValue(setting: Setting, text: string): string {
  if (setting.kind !== 'boolean' && setting.kind !== 'choice') return text;
  const word = setting.kind === 'boolean' ? (BITS[text] ?? text.toLowerCase()) : text.toLowerCase();
  const synonyms = [TRUE, FALSE].find((words) => words.includes(word)) ?? [word];
  const options = setting.kind === 'boolean' ? ['true', 'false'] : setting.options;
  return options.find((option) => synonyms.some((each) => isSameName(each, option))) ?? text;
}

function failOnConflict(first: string, second: string, received: unknown, expected: string): never {
  return fail('input/conflict', {
    message: `the settings ${first} and ${second} contradict each other`,
    path: `settings.${second}`,
    received: renderReceived(received),
    expected: `a value that agrees with ${expected}`,
    nextStep: 'Keep the one that is in effect.',
  });
}

export function omitSettings(settings: SettingValues, names: readonly string[]): SettingValues {
  const omitted = new Set(names);
  return Object.fromEntries(Object.entries(settings).filter(([name]) => !omitted.has(name)));
}

export function formatSettings(settings: SettingValues): string {
  return formatList(Object.entries(settings).map(([name, value]) => `${name}=${value}`));
}
