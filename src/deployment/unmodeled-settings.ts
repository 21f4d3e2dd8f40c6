/** Sorts the settings that a tool does not read by their class in the catalog: they decide its question, or are harmless. */

import { productById } from '../catalog/products/catalog.ts';
import type { Topic } from '../catalog/products/configuration.ts';
import { type DecisiveSetting, decisiveSettings, volatileSettings } from '../catalog/products/decisive-settings.ts';
import type { SettingValues } from '../engines/protocols/settings.ts';
import { formatList } from '../kernel/format.ts';
import type { Adjustment } from '../kernel/input-rules.ts';
import { arg, call, type Text, text } from '../kernel/text.ts';
import { type DeployedProduct, statedSettings } from './deployment.ts';
import { listSettings, unusedSettings } from './wording.ts';

export type ClassifiedProduct = Pick<DeployedProduct, 'id' | 'release'> & Partial<Pick<DeployedProduct, 'settings'>>;

export function decisiveAmong(
  { id, release }: ClassifiedProduct,
  unread: SettingValues,
  topics: readonly Topic[],
): DecisiveSetting[] {
  return decisiveSettings(id, unread, topics, release);
}

/** Declines the request, or names the settings as harmless. */
export function requireModeled(
  product: ClassifiedProduct,
  unread: SettingValues,
  topics: readonly Topic[],
): Adjustment<object> {
  const decisive = decisiveAmong(product, unread, topics);
  if (decisive.length === 0) return { ignored: unusedSettings(Object.keys(unread)) };
  const modeled = product.settings?.map(({ name }) => name) ?? [];
  const names = listSettings(decisive.map(({ name }) => name));
  return {
    remedy: remedyFor(decisive, product.id),
    nextSteps: modeled.length === 0 ? [] : [`The modeled settings are: ${formatList(modeled)}.`],
    undecided: {
      reason: `${names} ${decisive.length === 1 ? 'is' : 'are'} not modeled and can change the outcome, so there is no verdict, and nothing was computed.`,
    },
  };
}

function remedyFor(decisive: readonly DecisiveSetting[], productId: string): Text {
  const variant = decisive.find(({ resembles }) => resembles !== undefined);
  if (variant !== undefined)
    return `If ${variant.name} means ${variant.resembles}, repeat the call with that name. Otherwise, omit it.`;
  const pronoun = decisive.length === 1 ? 'it' : 'them';
  if (decisive.every(({ topic }) => topic === 'roles'))
    return text`Omit ${pronoun}, and list each member with its role, votes or priority in ${arg('nodes')} of ${call('analyze_quorum')}.`;
  const manual = productById(productId).configuration?.source ?? 'the manual';
  return `Repeat the call without ${pronoun} for the default behavior, and look up the difference in ${manual}.`;
}

/** The settings with which a node can return from a clean restart without its data. */
export function volatileSettingsOf(product: DeployedProduct): string[] {
  return volatileSettings(product.id, { ...statedSettings(product), ...product.otherSettings });
}
