/**
 * Finds product settings that cannot affect a tool's result, such as a read concern in a request for quorum sizes. A
 * setting has no effect if the outcome is the same for every value tried.
 */

import { findProductSetting } from '../catalog/products/settings.ts';
import type { Setting, SettingValue, SettingValues } from '../engines/protocols/settings.ts';
import type { Additions } from '../kernel/answer.ts';
import { attempt } from '../kernel/failure.ts';
import { formatList } from '../kernel/format.ts';
import { isSameName } from '../kernel/names.ts';
import type { Requirement } from '../kernel/verdict.ts';
import type { DeployedProduct } from './deployment.ts';

/** Returns, as plain data, everything that depends on the settings. */
type OutcomeOf = (product: DeployedProduct) => unknown;

/** `subject` is what the tool computes, e.g. "the quorums". */
export function describeIgnoredSettings(
  product: DeployedProduct | undefined,
  outcomeOf: OutcomeOf,
  subject: string,
): Additions {
  const unused = ignoredSettings(product, outcomeOf);
  const paths = unused.filter(({ hasEffect }) => !hasEffect).map(({ path }) => path);
  const harmlessBecause = `with these arguments, no value changes ${subject}`;
  return {
    conditions: unused.flatMap(({ path, hasEffect }) =>
      hasEffect ? [`${path} is not modeled here, but can affect availability.`] : [],
    ),
    ignored: paths.length === 0 ? [] : [{ what: `${formatList(paths)} had no effect`, harmlessBecause }],
  };
}

/** The settings that change the product's availability from its default, but not the model's. */
export function requireModeledSettings(product: DeployedProduct | undefined, outcomeOf: OutcomeOf): Requirement[] {
  return ignoredSettings(product, outcomeOf, true).map(({ path }) => ({
    isMet: false,
    missing: `${path} was not used, and can change the outcome of a failure`,
    remedy: 'repeat the call without it, and apply its effect to the result',
  }));
}

function ignoredSettings(product: DeployedProduct | undefined, outcomeOf: OutcomeOf, mustMatter = false) {
  if (product === undefined) return [];
  const outcomeWith = (changed: SettingValues): string =>
    JSON.stringify(attempt(() => outcomeOf({ ...product, values: { ...product.values, ...changed } })));
  let actual: string | undefined;
  return product.settings.flatMap((setting) => {
    const { spelling, value } = product.stated[setting.name] ?? {};
    // Another name can stand for several settings.
    if (spelling === undefined || !isSameName(findProductSetting(product, spelling) ?? '', setting.name)) return [];
    if (product.layoutSettings?.includes(setting.name)) return [];
    const hasEffect = product.unmodeledEffects?.includes(setting.name) === true;
    if (mustMatter && (!hasEffect || value === setting.default)) return [];
    actual ??= outcomeWith({});
    const isSame = (other: SettingValue): boolean => outcomeWith({ [setting.name]: other }) === actual;
    return valuesOf(setting).every(isSame) ? [{ path: `settings.${spelling}`, hasEffect }] : [];
  });
}

function valuesOf(setting: Setting): readonly SettingValue[] {
  if (setting.kind === 'boolean') return [true, false];
  if (setting.kind === 'choice') return setting.options;
  if (setting.kind === 'text') return [setting.default, '1', '2'];
  return [setting.min, setting.min + 1, setting.default, setting.max];
}
