/** Sorts the settings that a model lacks into decisive and unused ones, for all tools that take a product. */

import { findProduct } from '../../src/catalog/products/catalog.ts';
import type { Topic } from '../../src/catalog/products/configuration.ts';
import { type DecisiveSetting, decisiveSettings, modeledNames } from '../../src/catalog/products/decisive-settings.ts';
import { omitSettings, splitSettings } from '../../src/catalog/products/settings.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { findName } from '../../src/kernel/names.ts';
import { listSettings, unusedSettings } from '../audit-cluster/wording.ts';
import type { ProductChoice } from './product-rules.ts';

export interface UnmodeledSettings {
  readonly decisive: readonly DecisiveSetting[];
  readonly unused: readonly string[];
}

/** `alsoRead` lists the settings that the tool reads besides those of the product's model. */
export function unmodeledSettings(
  { system = '', settings = {} }: ProductChoice,
  topics: readonly Topic[],
  alsoRead: readonly string[] = [],
): UnmodeledSettings {
  const product = findProduct(system, 'replication');
  if (product === undefined) return { decisive: [], unused: [] };
  const { modeled, unmodeled } = splitSettings(product, settings);
  const read = unmodeled.filter((name) => findName(name, alsoRead) !== undefined);
  const others = omitSettings(settings, [...Object.keys(modeled), ...read]);
  // A single word, such as `mode`, ends too many unrelated names.
  const known = [...modeledNames(product.id, topics), ...alsoRead.filter((name) => name.includes('_'))];
  const decisive = decisiveSettings(product.id, others, topics, known);
  return { decisive, unused: Object.keys(omitSettings(others, namesOf(decisive))) };
}

export function namesOf(settings: readonly DecisiveSetting[]): string[] {
  return settings.map(({ name }) => name);
}

export function omitUnused(
  { settings = {} }: ProductChoice,
  unused: readonly string[],
): Adjustment<{ settings: SettingValues }> | undefined {
  if (unused.length === 0) return undefined;
  return { change: { settings: omitSettings(settings, unused) }, ignored: unusedSettings(unused) };
}

/** A clause that starts the summary. */
export function describeDecisive(decisive: readonly DecisiveSetting[]): string {
  return `${listSettings(namesOf(decisive))} ${decisive.length === 1 ? 'is' : 'are'} not modeled and can change the outcome`;
}

/** Returns a sentence, unless no name resembles a known one. */
export function suggestSpelling(decisive: readonly DecisiveSetting[]): string | undefined {
  const variant = decisive.find(({ resembles }) => resembles !== undefined);
  return (
    variant && `If ${variant.name} means ${variant.resembles}, repeat the call with that name. Otherwise, omit it.`
  );
}

export function suggestOmission(decisive: readonly DecisiveSetting[]): string {
  return `For the default behavior, repeat the call without ${decisive.length === 1 ? 'it' : 'them'}.`;
}
