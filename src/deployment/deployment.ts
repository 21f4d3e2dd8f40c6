/**
 * A deployment: a product with its release and settings, on members at sites. `read.ts` builds it from the arguments
 * of a tool, and `read-status.ts` its product from status output. No later code sees the caller's spellings.
 */
import type { ProductFacet } from '../catalog/products/product.ts';
import { omitSettings, readProductSettings, translateSettings } from '../catalog/products/settings.ts';
import type { SettingValue, SettingValues } from '../engines/protocols/settings.ts';
import type { DescribedNode, DescribedZone } from '../runtime/schemas/cluster.ts';

export interface Deployment extends Layout {
  /** Absent for a quorum system that is no product. */
  readonly product?: DeployedProduct | undefined;
}

/** The nodes are the listed ones, or else those of the sites, or else a count. Without any, the size is assumed. */
export interface Layout {
  readonly nodes?: DescribedNode[] | undefined;
  readonly sites?: Readonly<Record<string, number>> | undefined;
  readonly node_count?: number | undefined;
  readonly zones?: DescribedZone[] | undefined;
  readonly replication_factor?: number | undefined;
}

export interface Detector extends ProductFacet<'elections'> {
  /** The settings that select this detector instead of the product's usual one. */
  readonly selectedBy?: readonly string[] | undefined;
}

export interface DeployedProduct extends ProductFacet<'replication'> {
  /** The caller's name, with the release. */
  readonly name: string;
  /** Every modeled setting, under its declared name. */
  readonly values: SettingValues;
  /** The settings that do not merely have the model's value. */
  readonly stated: Readonly<Record<string, StatedSetting>>;
  /** The given settings that the replication model lacks, as the caller spells them. They include the timers. */
  readonly otherSettings: SettingValues;
  /** Undefined if the product's own failure detector is not modeled. */
  readonly detector: Detector | undefined;
  /** True if the name or a setting shows which defaults the release has. */
  readonly isReleaseKnown: boolean;
  /** True if the caller gave no settings, and so asks about the usual ones. Otherwise, an omitted one has its default. */
  readonly isTypical: boolean;
}

/** `implied` is by the name or by the members. An omitted setting has the likely values of `omittedValues` instead. */
export type Origin = 'given' | 'implied' | 'release';

export interface StatedSetting {
  readonly value: SettingValue;
  readonly origin: Origin;
  /** The caller's name of the setting. */
  readonly spelling?: string;
}

/** A product about whose release and settings nothing is stated. */
export function unconfigured(rules: ProductFacet<'replication'>): DeployedProduct {
  const unknown = { detector: undefined, isReleaseKnown: false, isTypical: true };
  return withStated({ ...rules, ...unknown, name: rules.title, otherSettings: {} }, {});
}

/** Accepts any spelling of a modeled setting. Fails on an invalid value. */
export function withSettings(
  product: DeployedProduct,
  changed: SettingValues,
  origin: Origin = 'given',
): DeployedProduct {
  if (Object.keys(changed).length === 0) return product;
  const added = Object.entries(translateSettings(product, changed)).map(([name, value]) => [name, { value, origin }]);
  const stated = { ...product.stated, ...Object.fromEntries(added) };
  return withStated({ ...product, isTypical: product.isTypical && origin !== 'given' }, stated);
}

export function withoutSettings(product: DeployedProduct, names: readonly string[]): DeployedProduct {
  const stated = Object.entries(product.stated).filter(([name]) => !names.includes(name));
  return withStated(
    { ...product, otherSettings: omitSettings(product.otherSettings, names) },
    Object.fromEntries(stated),
  );
}

export function withStated(
  product: Omit<DeployedProduct, 'stated' | 'values'>,
  stated: DeployedProduct['stated'],
): DeployedProduct {
  const entries = Object.entries(stated);
  const values = readProductSettings(product, Object.fromEntries(entries.map(([name, { value }]) => [name, value])));
  const parsed = entries.map(([name, setting]) => [name, { ...setting, value: values[name] }]);
  return { ...product, values, stated: Object.fromEntries(parsed) };
}

/** A deployment without a product has no settings, and stays as it is. */
export function changeSettings<Each extends Pick<Deployment, 'product'>>(
  deployment: Each,
  changed: SettingValues,
): Each {
  return deployment.product === undefined
    ? deployment
    : { ...deployment, product: withSettings(deployment.product, changed) };
}

export function statedSettings(
  { stated }: DeployedProduct,
  origins: readonly Origin[] = ['given', 'implied', 'release'],
): SettingValues {
  const entries = Object.entries(stated).filter(([, { origin }]) => origins.includes(origin));
  return Object.fromEntries(entries.map(([name, { value }]) => [name, value]));
}

/** The arguments with which another call reads the same product. */
export function productArguments(product: DeployedProduct): { system: string; settings?: SettingValues } {
  const settings = { ...statedSettings(product, ['given']), ...product.otherSettings };
  return { system: product.name, ...(Object.keys(settings).length > 0 && { settings }) };
}
