/** Reads the release in a product's name, and finds the given settings that this release lacks. */

import type { SettingValue, SettingValues } from '../../engines/protocols/settings.ts';
import { nameKey } from '../../kernel/names.ts';
import { slugify } from '../../kernel/slugify.ts';
import { isOlder } from './older-release.ts';
import type { ProductFacet } from './product.ts';
import type { ReleaseChange } from './replication.ts';
import { isModeled, translateSettings } from './settings.ts';

type Product = ProductFacet<'replication'>;

/** A whole number before a noun counts the nodes. */
const VERSION = /(?<![\d.])v?(\d+(?:\.\d+)+|\d+(?![\d\s-]*(?:node|broker|server|member|instance|replicas)))/i;
/** Words that may stand between a product and its release. After any other word, the release is another program's. */
const NEUTRAL = /^(?:v|cluster|servers?|brokers?|replica|set|queues?|kraft|ha)?$/;

/** `Kafka 3.6 on Kubernetes` gives 3.6. `Confluent 7.4` and `Kafka on Kubernetes 1.29` give undefined. */
export function releaseIn(
  name: string,
  { id, title, releaseNames = [], continuingForks = [], forks = {}, impliedByName = {} }: Product,
): string | undefined {
  const fork = Object.keys(forks).find((each) => nameKey(name).includes(each));
  if (fork !== undefined) return forks[fork];
  const match = VERSION.exec(name);
  const words = slugify(name.slice(0, match?.index ?? 0)).split('-');
  const last = words.findLast((word) => !NEUTRAL.test(word) && !Object.hasOwn(impliedByName, word));
  if (last === undefined) return undefined;
  const own = [...slugify(`${id} ${title}`).split('-'), nameKey(id), ...releaseNames, ...continuingForks.map(nameKey)];
  return own.some((word) => word.startsWith(last) || (last.length > 1 && word.endsWith(last))) ? match?.[1] : undefined;
}

/** Undefined if the release is unknown, or too short to compare, as 3 is with 3.7. */
export function isBefore(release: string | undefined, boundary: string): boolean | undefined {
  if (release === undefined) return undefined;
  const parts = release.split('.');
  if (isOlder(parts, boundary)) return true;
  return isOlder([...parts, '0', '0'], boundary) ? undefined : false;
}

export interface AbsentSetting {
  /** As the caller spelled it. */
  readonly name: string;
  readonly change: ReleaseChange;
  /** A clause, e.g. "RabbitMQ 4.0 removed it". */
  readonly reason: string;
}

/** The given settings that the product's named release has removed, or does not have yet. */
export function absentSettings(product: Product, settings: SettingValues): AbsentSetting[] {
  return (product.releases ?? []).flatMap((change) => {
    const isEarlier = isBefore(product.release, change.release);
    if (isEarlier === undefined) return [];
    const names = namesAmong(product, settings, isEarlier ? change.adds : change.removes);
    const verb = isEarlier ? 'introduced' : 'removed';
    const isValue = (isEarlier ? change.adds : change.removes)?.every((pattern) => pattern.includes('='));
    const reason = `${product.title} ${change.release} ${verb} ${isValue ? 'that value' : names.length === 1 ? 'it' : 'them'}`;
    return names.map((name) => ({ name, change, reason }));
  });
}

/** The first change that removed a given setting, unless the name shows whether it applies. */
export function undecidedRemoval(product: Product, settings: SettingValues): ReleaseChange | undefined {
  return product.releases?.find(
    ({ release, removes }) =>
      isBefore(product.release, release) === undefined && namesAmong(product, settings, removes).length > 0,
  );
}

function namesAmong(product: Product, settings: SettingValues, patterns: readonly string[] = []): string[] {
  const matches = ([name, value]: readonly [string, SettingValue]): boolean =>
    patterns.some((pattern) => {
      const [part = '', only] = pattern.split('=');
      return nameKey(name).includes(nameKey(part)) && (only === undefined || only === String(value));
    });
  return Object.entries(settings)
    .filter(([name, value]) => {
      const declared = isModeled(product, name) ? translateSettings(product, { [name]: value }) : {};
      return [[name, value] as const, ...Object.entries(declared)].some(matches);
    })
    .map(([name]) => name);
}

/** The settings without the absent ones, and with what remains of their effect. */
export function withoutAbsent(
  product: Product,
  settings: SettingValues,
  absent: readonly AbsentSetting[],
): SettingValues {
  if (absent.length === 0) return settings;
  const kept = Object.entries(settings).filter(([name]) => absent.every((each) => each.name !== name));
  const given = translateSettings(product, Object.fromEntries(kept));
  const left = absent.flatMap(({ change }) => Object.entries(change.leaves ?? {}));
  return Object.fromEntries([...left.filter(([name]) => !(name in given)), ...kept]);
}
