/**
 * Finds the smallest change to a product's own settings that gives the required models, so that the advice names only
 * modes that the product has. Tries every combination of up to three changed settings.
 */

import type { ProductFacet } from '../catalog/products/product.ts';
import { analyzeGuarantees } from '../engines/consistency/guarantees/analyze-guarantees.ts';
import {
  byPrice,
  maxQuorumSize,
  type PricedConfig,
  priced,
} from '../engines/consistency/guarantees/cheapest-config.ts';
import { majorityOf, type ReadPath, resolveConfig } from '../engines/consistency/guarantees/replication-config.ts';
import { implies, type ObjectModel } from '../engines/histories/object-consistency/object-models.ts';
import type { Setting, SettingValue, SettingValues } from '../engines/protocols/settings.ts';
import { defined } from '../kernel/defined.ts';
import { attempt } from '../kernel/failure.ts';
import type { DeployedProduct } from './deployment.ts';

type Product = ProductFacet<'replication'>;

export interface ProductRemedy extends PricedConfig {
  /** The changed settings, as the product writes them. */
  readonly changes: SettingValues;
  /** The same changes, by their names in the model. */
  readonly settings: SettingValues;
  /** If false, the required models hold only in the absence of faults. */
  readonly toleratesFaults: boolean;
}

const CHANGES_MAX = 3;

export function productRemedy(
  product: DeployedProduct,
  replicas: number,
  required: readonly ObjectModel[],
  reads?: ReadPath,
): ProductRemedy | undefined {
  const { values: settings } = product;
  const covers = (models: readonly ObjectModel[]): boolean =>
    required.every((model) => models.some((guaranteed) => implies(guaranteed, model)));
  const remedies = changesOf(product, settings, replicas).flatMap((changes): ProductRemedy[] => {
    // A product rejects some values, such as a consistency level above the number of replicas.
    const config = attempt(() => {
      const own = product.consistency?.({ ...settings, ...changes }, replicas);
      // A setting that confirms reads applies on whichever node the client uses.
      const path = own?.reads === 'confirmed' ? {} : defined({ reads });
      return resolveConfig({ replication: 'leaderless', ...own, ...path, replicas });
    });
    if (!config.ok) return [];
    const { guarantees, guaranteesWithoutFaults } = analyzeGuarantees(config.value);
    return covers(guaranteesWithoutFaults)
      ? [
          {
            ...priced(config.value),
            changes: product.nativeSettings?.(changes) ?? changes,
            settings: changes,
            toleratesFaults: covers(guarantees),
          },
        ]
      : [];
  });
  const needsEveryReplica = ({ config, changes }: ProductRemedy): number =>
    Number(
      Object.keys(changes).length > 0 && Math.max(config.readQuorum, config.writeQuorum) > maxQuorumSize(replicas),
    );
  return remedies.sort(
    (a, b) =>
      Number(b.toleratesFaults) - Number(a.toleratesFaults) ||
      needsEveryReplica(a) - needsEveryReplica(b) ||
      Object.keys(a.changes).length - Object.keys(b.changes).length ||
      byPrice(a, b),
  )[0];
}

export function changesOf(product: Product, current: SettingValues, replicas: number): SettingValues[] {
  let all: SettingValues[] = [{}];
  for (const setting of product.settings.filter(({ name }) => !product.layoutSettings?.includes(name))) {
    const values = valuesToTry(product, setting, replicas).filter((value) => value !== current[setting.name]);
    const extensible = all.filter((changes) => Object.keys(changes).length < CHANGES_MAX);
    all = [...all, ...extensible.flatMap((changes) => values.map((value) => ({ ...changes, [setting.name]: value })))];
  }
  return all;
}

function valuesToTry({ suggestedValues }: Product, setting: Setting, replicas: number): readonly SettingValue[] {
  const suggested = suggestedValues?.[setting.name];
  if (suggested !== undefined) return suggested;
  if (setting.kind === 'boolean') return [false, true];
  if (setting.kind === 'choice') return setting.options;
  if (setting.kind === 'text') return [];
  // The numbers that matter count followers: one, enough for a majority, or all.
  const counts = new Set([1, majorityOf(replicas) - 1, replicas - 1]);
  return [...counts].filter((count) => count >= setting.min && count <= setting.max);
}
