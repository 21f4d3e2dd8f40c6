/** Reads a name that selects a setting or a component, and states what its election model leaves out. */

import {
  familyOf,
  findBaseProduct,
  findTimeoutGuide,
  isUnmodeledProduct,
  productById,
  productsNamedIn,
  productsWith,
  substitutionNote,
} from '../../src/catalog/products/catalog.ts';
import { productSlug } from '../../src/catalog/products/product-slug.ts';
import { settingSections } from '../../src/catalog/products/setting-sections.ts';
import { findDetector, lacksDetector, variantWords } from '../../src/deployment/detector.ts';
import { timeoutSettingOf } from '../../src/engines/elections/election-system.ts';
import { findNamed } from '../../src/kernel/names.ts';
import { arg, listText, quote, type Text, text } from '../../src/kernel/text.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';

interface NamedSetting {
  readonly modelId: string;
  readonly setting: string;
  /** True for the setting that `setting_ms` stands for. */
  readonly isTimeout: boolean;
}

/** Finds a modeled setting that is named alone or after its product, as in `kafka broker.session.timeout.ms`. */
export function findNamedSetting(name: string): NamedSetting | undefined {
  const words = name.trim().split(/\s+/);
  const setting = (words.pop() ?? '').replace(/^--/, '');
  const product = words.join(' ');
  // A single plain word, such as `ttl`, is a setting of many products.
  if (product === '' && /^[a-z]*$/.test(setting)) return undefined;
  // A release or a distribution can have its own defaults for the same setting.
  if (product !== '' && (findTimeoutGuide(product) !== undefined || /\d/.test(product) || lacksDetector(product)))
    return undefined;
  const family = familyOf(findBaseProduct(product, 'elections')?.id);
  const matches = productsWith('elections').flatMap((model) => {
    const declared = findNamed(setting, model.settings, settingSections(model.id))?.name;
    if (declared === undefined || (product !== '' && familyOf(model.id) !== family)) return [];
    return { modelId: model.id, setting: declared, isTimeout: declared === timeoutSettingOf(model)?.name };
  });
  // Products share names, so without one only the spelling tells `election-timeout` from `ElectionTimeout`.
  const exact = matches.filter((each) => each.setting === setting);
  const [match, other] = exact.length > 0 || product === '' ? exact : matches;
  return other === undefined ? match : undefined;
}

/** True for `my own Raft implementation`, and false for a library such as `raft-rs`. */
export function isTextbookRaft(name: string): boolean {
  return (
    isUnmodeledProduct(name, 'elections') &&
    /^(?:(?:my|our|own|custom|generic|textbook) )*raft(?: implementation)?$/i.test(name)
  );
}

/** Names the substitute, and the parts of the name that the model does not cover. */
export function scopeNotes(name: string): Text[] {
  const model = findDetector(name);
  if (model === undefined || findTimeoutGuide(name) !== undefined) return [];
  const isSubstitute = substitutionNote(name, 'elections') !== '';
  const others = productsNamedIn(name, 'elections').filter(
    ({ id }) => id !== model.id && productSlug(name).includes(id),
  );
  const words = variantWords(name);
  return [
    isSubstitute ? `Assumed: ${name} means ${model.title}.` : '',
    ...others.map(({ id, title }) => text`${title} has its own timeouts: use ${arg('system', id)} for those.`),
    words.length === 0
      ? ''
      : text`The model does not cover ${listText(words.map(quote))}: this answer is for plain ${model.title}, whose settings and defaults may differ.`,
  ];
}

/** Suggests the other failure detectors of the product, because a caller may mean one of those. */
export function otherTimeoutCalls(modelId: string): NextCall[] {
  const siblings = productsWith('elections').filter(({ id }) => id !== modelId && familyOf(id) === familyOf(modelId));
  return [...siblings.map(({ id }) => id), ...componentsOf(modelId)].map((system) => ({
    purpose: `The timeouts of ${system}`,
    tool: 'tune_timeouts',
    arguments: { system },
  }));
}

/** The modeled products, each followed by its components. */
export function timeoutSystems(): string[] {
  return productsWith('elections').flatMap(({ id }) => [id, ...componentsOf(id)]);
}

function componentsOf(modelId: string): string[] {
  return (productById(modelId).timeoutGuides ?? []).flatMap(({ words, model }) =>
    words === undefined || model !== undefined ? [] : `${modelId} ${words[0]}`,
  );
}
