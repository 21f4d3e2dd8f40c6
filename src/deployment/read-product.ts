/** Resolves the name of a product, and sorts its settings. This is the only code that reads their spellings. */

import {
  familyOf,
  findProduct,
  isUnmodeledProduct,
  managersOf,
  productsNamedIn,
  resolveProduct,
  substitutionNote,
} from '../catalog/products/catalog.ts';
import { expandSettings } from '../catalog/products/expand-settings.ts';
import type { ProductFacet } from '../catalog/products/product.ts';
import { productSlug } from '../catalog/products/product-slug.ts';
import { type AbsentSetting, absentSettings, withoutAbsent } from '../catalog/products/releases.ts';
import { isModeled, omitSettings, splitSettings, translateSettings } from '../catalog/products/settings.ts';
import { hasOlderDefaults, moveVersionToName } from '../catalog/products/settings-version.ts';
import { findSetting, type SettingValues } from '../engines/protocols/settings.ts';
import { mergeAdditions } from '../kernel/answer.ts';
import { defined } from '../kernel/defined.ts';
import { fail, renderReceived } from '../kernel/failure.ts';
import type { Adjustment } from '../kernel/input-rules.ts';
import { type DeployedProduct, type Origin, statedSettings, withStated } from './deployment.ts';
import { detectorOf } from './detector.ts';
import { describeAbsent } from './wording.ts';

export interface ProductArguments {
  readonly system: string;
  readonly settings?: SettingValues | undefined;
  readonly replication_factor?: number | undefined;
}

export interface ProductReading {
  readonly product: DeployedProduct;
  readonly notes: readonly Adjustment<object>[];
}

type Product = ProductFacet<'replication'>;

const FACTOR = 'replication_factor';

/** Products that others depend on, and that a name can mention without changing the subject. */
const DEPENDENCIES = [
  'etcd',
  'consul',
  'zookeeper',
  'clickhouse-keeper',
  'pd',
  'postgresql',
  'mysql',
  'redis-sentinel',
];

/** Fails on a misspelled name or an invalid setting. A tool declines an `unmodeledName` before this. */
export function readProduct(given: ProductArguments): ProductReading {
  const { system, settings = {} } = moveVersionToName(given) ?? given;
  const named = resolveProduct(system, 'replication');
  const factor = defined({ [FACTOR]: given.replication_factor });
  const related = relatedProduct(named, Object.keys({ ...settings, ...factor }));
  const [facet, name] = related === undefined ? [named, system] : [related.product, related.product.id];
  const { product, absent } = configureProduct(facet, name, settings, given.replication_factor);
  const older = Object.entries(statedSettings(product, ['release']));
  const conditions = [
    related && `Assumed: ${facet.title}, which has the setting ${related.setting}.`,
    substitutionNote(name, 'replication'),
    ...older.map(([setting, value]) => `Assumed: ${setting}=${value}, the default of that version, unless it is set.`),
  ];
  return { product, notes: [mergeAdditions({ conditions }, describeAbsent(absent)), ...flagSecondProduct(product)] };
}

/** `facet` has the release. The settings that this release lacks are left out. */
export function configureProduct(
  facet: Product,
  name: string,
  settings: SettingValues,
  factor?: number,
): { readonly product: DeployedProduct; readonly absent: readonly AbsentSetting[] } {
  const expanded = expandSettings(facet.id, settings);
  const all = facet.normalizeSettings?.(expanded) ?? expanded;
  const implied = impliedByName(name, facet);
  const absent = absentSettings(facet, { ...implied, ...all });
  const remaining = withoutAbsent(facet, all, absent);
  const { modeled } = splitSettings(facet, remaining);
  const otherSettings = omitSettings(remaining, Object.keys(modeled));
  const isOlder = hasOlderDefaults(all, facet);
  const withOrigin = (values: SettingValues = {}, origin: Origin) =>
    Object.fromEntries(Object.entries(values).map(([each, value]) => [each, { value, origin }]));
  const product = {
    ...facet,
    name,
    otherSettings,
    detector: detectorOf(facet, name, Object.keys(otherSettings)),
    isReleaseKnown: isOlder !== undefined,
    isTypical: Object.keys(settings).length === 0,
  };
  const stated = {
    ...withOrigin(isOlder === true ? facet.olderDefaults?.settings : {}, 'release'),
    ...withOrigin(
      omitSettings(
        implied,
        absent.map((each) => each.name),
      ),
      'implied',
    ),
    ...givenSettings(facet, modeled, factor),
  };
  return { product: withStated(product, stated), absent };
}

function givenSettings(
  product: Product,
  modeled: SettingValues,
  factor: number | undefined,
): DeployedProduct['stated'] {
  const hasFactor = factor !== undefined && isModeled(product, FACTOR);
  if (hasFactor && Number(modeled[FACTOR] ?? factor) !== factor)
    fail('input/conflict', {
      message: 'replication_factor is given twice, with different values',
      path: FACTOR,
      received: renderReceived(factor),
      expected: String(modeled[FACTOR]),
      nextStep: 'Keep the one that is in effect.',
    });
  const spellings = new Map(
    Object.entries(modeled).flatMap(([spelling, value]) =>
      Object.keys(translateSettings(product, { [spelling]: value })).map((name) => [name, spelling] as const),
    ),
  );
  const values = Object.entries(translateSettings(product, { ...modeled, ...(hasFactor && { [FACTOR]: factor }) }));
  return Object.fromEntries(
    values.map(([name, value]) => [name, { value, origin: 'given', ...defined({ spelling: spellings.get(name) }) }]),
  );
}

/** The users of a cluster manager often name only the database, and `ceph` with a `size` means a pool. */
function relatedProduct(named: Product, names: readonly string[]): { product: Product; setting: string } | undefined {
  for (const id of [...managersOf(named.id), ...(named.mayMean ?? [])]) {
    const product = findProduct(id, 'replication');
    const setting = names.find((each) => product && !isModeled(named, each) && isModeled(product, each));
    if (product !== undefined && setting !== undefined) return { product, setting };
  }
  return undefined;
}

/** A word implies nothing if the name also has another value of the same setting, as in `etcd for Postgres`. */
function impliedByName(name: string, product: Product): SettingValues {
  const words = productSlug(name).split('-');
  const implied = words
    .flatMap((word) => Object.entries(product.impliedByName?.[word] ?? {}))
    .filter(([each, value]) => {
      const setting = findSetting(product.settings, each);
      return setting?.kind !== 'choice' || !setting.options.some((other) => other !== value && words.includes(other));
    });
  return translateSettings(product, Object.fromEntries(implied));
}

function flagSecondProduct({ name, id, title }: DeployedProduct): Adjustment<object>[] {
  const other = productsNamedIn(name, 'replication').find(
    (each) => familyOf(each.id) !== familyOf(id) && !DEPENDENCIES.includes(each.id),
  );
  if (other === undefined) return [];
  const reason = `Only ${title} is analyzed, so there is no verdict.`;
  const assumption = `${other.title} stays available`;
  return [{ remedy: `Make a second call for ${other.title}.`, undecided: { reason, assumption } }];
}

/** The name of an unknown product, or of a variant or release that may behave differently, such as `PostgreSQL with pgpool`. */
export function unmodeledName(given: Parameters<typeof moveVersionToName>[0]): string | undefined {
  const { system } = moveVersionToName(given) ?? given;
  return system !== undefined && isUnmodeledProduct(system, 'replication') ? system : undefined;
}
