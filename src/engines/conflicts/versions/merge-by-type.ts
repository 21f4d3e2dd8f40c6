/**
 * Merges versions as a replicated data type would have merged them, had the thing been one from the beginning.
 *
 * The changes of a version are the difference between its value and what its writer had seen merged. Each version
 * becomes a replica that merges those it had seen and then makes its changes; in the end all siblings are merged. So
 * what one side removed does not come back from another that still has it, which no merge of the two values alone can
 * know. Quadratic in the versions.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { invariant } from '../../../kernel/invariant.ts';
import type { Version } from '../clocks/clock-kind.ts';
import { DATA_TYPES } from '../data-types/catalogue.ts';
import { replicaOf, valueNumbers } from '../data-types/replica-of.ts';
import { areEqual } from '../script/families.ts';
import type { Step } from '../script/steps.ts';
import type { VersionOrder } from './order-versions.ts';

/** More would take seconds. */
export const MERGED_VERSIONS_MAX = 300;

/** Kinds of values whose changes can be told from two of them. */
export type MergeableFamily = 'set' | 'counter' | 'map';

export type Change = Pick<Step, 'action' | 'value' | 'key'>;

export interface MergedByType {
  readonly type: string;
  readonly merged: Json;
  /** By version. */
  readonly changes: readonly (readonly Change[])[];
}

export function mergeByType(
  versions: readonly Version[],
  order: VersionOrder,
  family: MergeableFamily,
  type: string = TYPES[family],
): MergedByType {
  const values = valueNumbers([]);
  const make = () => {
    const catalogued = DATA_TYPES[type];
    invariant(catalogued !== undefined, 'the type is in the catalogue');
    return replicaOf(catalogued.type, values);
  };
  const replicas: ReturnType<typeof make>[] = [];
  const changes: Change[][] = [];
  for (const version of inCausalOrder(versions.length, order)) {
    const replica = make();
    for (const [seen, other] of replicas.entries())
      if (other !== undefined && order.relate(seen, version) === 'before') replica.merge(other.snapshot());
    const made = changesBetween(replica.read(), versions[version]?.value ?? null, family);
    for (const [index, change] of made.entries())
      replica.update({ id: '', node: '', ...change, number: version, ordinal: index + 1, stampMs: 0 });
    replicas[version] = replica;
    changes[version] = made;
  }
  const all = make();
  for (const sibling of order.siblings) all.merge((replicas[sibling] ?? make()).snapshot());
  return { type, merged: all.read(), changes };
}

const TYPES = { set: 'or_set', counter: 'pn_counter', map: 'or_map' } as const satisfies Record<
  MergeableFamily,
  string
>;

/** Whoever has seen more comes later. */
function inCausalOrder(count: number, { relate }: VersionOrder): number[] {
  const all = Array.from({ length: count }, (_, index) => index);
  const seen = all.map((version) => all.filter((other) => relate(other, version) === 'before').length);
  return all.sort((one, other) => (seen[one] ?? 0) - (seen[other] ?? 0));
}

function changesBetween(before: Json, after: Json, family: MergeableFamily): Change[] {
  if (family === 'counter') {
    const difference = Number(after) - Number(before);
    if (difference === 0) return [];
    return [{ action: difference > 0 ? 'increment' : 'decrement', value: Math.abs(difference) }];
  }
  if (family === 'set') {
    const old = before as readonly Json[];
    const now = after as readonly Json[];
    const missingIn = (list: readonly Json[]) => (element: Json) => !list.some((each) => areEqual(each, element));
    return [
      ...old.filter(missingIn(now)).map((value): Change => ({ action: 'remove', value })),
      ...now.filter(missingIn(old)).map((value): Change => ({ action: 'add', value })),
    ];
  }
  const old = before as Readonly<Record<string, Json>>;
  const now = after as Readonly<Record<string, Json>>;
  return [
    ...Object.keys(old)
      .filter((key) => !Object.hasOwn(now, key))
      .map((key): Change => ({ action: 'unset', key })),
    ...Object.entries(now)
      .filter(([key, value]) => !areEqual(old[key], value))
      .map(([key, value]): Change => ({ action: 'set', key, value })),
  ];
}
