/**
 * What remains of several versions, and which updates are lost, under each strategy by which stores and applications
 * resolve a conflict.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { defined } from '../../../kernel/defined.ts';
import type { Relation, Version } from '../clocks/clock-kind.ts';
import { DATA_TYPES } from '../data-types/catalogue.ts';
import { areEqual, FAMILIES } from '../script/families.ts';
import type { LastWrite } from './last-write.ts';
import {
  type Change,
  MERGED_VERSIONS_MAX,
  type MergeableFamily,
  type MergedByType,
  mergeByType,
} from './merge-by-type.ts';
import type { VersionOrder } from './order-versions.ts';

export interface Resolution {
  readonly strategy: string;
  readonly merged: Json;
  /** Updates that are gone although no other writer had seen them. */
  readonly lost: readonly { readonly index: number; readonly because: string }[];
  readonly note: string;
  /** Where timestamps decide: whether the winner was the last write, whatever the clocks did within the given skew. */
  readonly certain?: boolean;
}

export interface OrderedVersions {
  readonly versions: readonly Version[];
  readonly order: VersionOrder;
  /** Undefined where there are no timestamps. */
  readonly last: LastWrite | undefined;
  /** What kind of thing the values are; undefined for one that can only be replaced. */
  readonly family: MergeableFamily | undefined;
  /** The replicated data type asked for. */
  readonly type: string | undefined;
}

/** Each gives undefined where it does not apply to these versions. */
export const STRATEGIES = {
  siblings: keepSiblings,
  lww: keepLastWrite,
  crdt: mergeAsType,
  application: mergeAsApplication,
} as const satisfies Readonly<Record<string, (ordered: OrderedVersions) => Resolution | undefined>>;

export type Strategy = keyof typeof STRATEGIES;

function keepSiblings({ versions, order: { siblings } }: OrderedVersions): Resolution {
  const values = siblings.map((index) => versions[index]?.value ?? null);
  const isOne = values.length === 1;
  return {
    strategy: 'siblings',
    merged: isOne ? (values[0] ?? null) : values,
    lost: [],
    note: isOne
      ? 'the writer of this version had seen all others'
      : `${values.length} values stay until a reader merges them`,
  };
}

function keepLastWrite({ versions, order, last }: OrderedVersions): Resolution | undefined {
  if (last === undefined) return undefined;
  const nameOf = (index: number): string => versions[index]?.id ?? '';
  const { winner, candidates, lost } = last;
  const certain = candidates === undefined ? undefined : candidates.length === 1 && candidates[0] === winner;
  return {
    strategy: 'lww',
    merged: versions[winner]?.value ?? null,
    lost: lost.map((index) => ({ index, because: LOST_BECAUSE[order.relate(index, winner)](nameOf(winner)) })),
    note: `${nameOf(winner)} has the largest timestamp${last.ties.length === 0 ? '' : ', not alone'}${doubtOf(certain, (candidates ?? []).map(nameOf))}`,
    ...defined({ certain }),
  };
}

function doubtOf(certain: boolean | undefined, candidates: readonly string[]): string {
  if (certain !== false) return '';
  return `; the last write ${candidates.length === 1 ? 'was' : 'may have been'} ${candidates.slice(0, NAMED_MAX).join(' or ')}`;
}

const NAMED_MAX = 5;

/** Only where it is certain what every writer had seen. */
function mergeAsType(ordered: OrderedVersions): Resolution | undefined {
  const result = resultOfType(ordered);
  if (result === undefined) return undefined;
  const { type, merged } = result;
  return { strategy: 'crdt', merged, lost: [], note: `as ${type}: ${DATA_TYPES[type]?.decides}` };
}

function resultOfType({ versions, order, family, type }: OrderedVersions): MergedByType | undefined {
  const isExact = order.kind !== undefined && order.kind.blindSpot === undefined;
  if (family === undefined || !isExact || versions.length > MERGED_VERSIONS_MAX) return undefined;
  return mergeByType(versions, order, family, type);
}

/** A change is lost if it is in force after the merge by type, and not after this one. */
function mergeAsApplication(ordered: OrderedVersions): Resolution | undefined {
  const { versions, order, family } = ordered;
  const byType = resultOfType(ordered);
  if (byType === undefined || family === undefined || family === 'map') return undefined;
  const { updated, merge } = FAMILIES[family];
  if (merge === undefined) return undefined;
  const merged = order.siblings.map((index) => versions[index]?.value ?? null).reduce(merge.merged);
  const isInForce = (value: Json, change: Change): boolean =>
    areEqual(updated(value, { id: '', node: '', ...change }), value);
  const isLost = (index: number): boolean =>
    family === 'counter'
      ? order.siblings.includes(index) && versions[index]?.value !== merged
      : (byType.changes[index] ?? []).some((change) => isInForce(byType.merged, change) && !isInForce(merged, change));
  const lost = [...versions.keys()].filter(isLost).map((index) => ({ index, because: merge.decides }));
  return { strategy: 'application', merged, lost, note: `${merge.name} of the siblings: ${merge.decides}` };
}

/** By how the lost version stands to the winner. */
const LOST_BECAUSE: Readonly<Record<Relation, (winner: string) => string>> = {
  concurrent: (winner) => `neither writer had seen the other; ${winner} has the larger timestamp`,
  after: (winner) => `it replaced ${winner} knowingly, but a clock that is behind gave it the smaller timestamp`,
  before_or_concurrent: (winner) => `lost unless the writer of ${winner} had seen it, which these clocks cannot tell`,
  unknown: (winner) => `lost unless the writer of ${winner} had seen it, which nothing here tells`,
  before: (winner) => `replaced by ${winner}`,
  after_or_concurrent: (winner) => `it may even have replaced ${winner}, but has the smaller timestamp`,
  equal: (winner) => `the same write as ${winner}`,
};
