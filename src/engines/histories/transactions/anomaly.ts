/** Anomaly types, named after Adya (1999) and Elle (Kingsbury and Alvaro, VLDB 2020). */
import type { Value } from '../history.ts';
import type { TransactionTable } from './transaction-table.ts';

type DependencyCycle = 'G0' | 'G1c' | 'G-single-item' | 'G-nonadjacent-item' | 'G2-item';

/** The suffix indicates that the cycle needs process order or real-time order. */
export type CycleAnomaly = DependencyCycle | `${DependencyCycle}-process` | `${DependencyCycle}-realtime`;

export type AnomalyType =
  | CycleAnomaly
  | 'G1a'
  | 'G1b'
  | 'internal'
  | 'lost-update'
  | 'dirty-update'
  | 'duplicate-elements'
  | 'incompatible-order'
  | 'cyclic-versions'
  | 'future-read'
  /** A read of a value that was never written. */
  | 'unwritten-read'
  /** No commit order satisfies the axiom of the requested model. */
  | 'no-commit-order';

export type EdgeKind = 'ww' | 'wr' | 'rw' | 'process' | 'realtime' | 'inferred';

export interface ExplainedEdge {
  /** Operation ids. */
  readonly from: number;
  readonly to: number;
  readonly kind: EdgeKind;
  /** `T1 < T2, because T2 observed T1's append of 1 to key y`; T1 is the first of the anomaly's transactions. */
  readonly reason: string;
}

export interface Anomaly {
  readonly type: AnomalyType;
  /** A well-known special case of the type. */
  readonly pattern?: 'write-skew' | 'long-fork';
  /** Operation ids. T1, T2, … in the texts refer to these, in order. */
  readonly transactions: readonly number[];
  /** The edges from T1 back to T1. */
  readonly cycle?: readonly ExplainedEdge[];
  readonly key?: Value;
  readonly text: string;
}

const EXAMPLES_PER_TYPE_MAX = 16;

/** Counts all anomalies but keeps only the first few of each type, since a buggy store can produce millions. */
export interface AnomalyLog {
  readonly kept: Anomaly[];
  readonly counts: Map<AnomalyType, number>;
}

export function newLog(): AnomalyLog {
  return { kept: [], counts: new Map() };
}

export function logAnomaly(log: AnomalyLog, type: AnomalyType, describe: () => Omit<Anomaly, 'type'>): void {
  const count = (log.counts.get(type) ?? 0) + 1;
  log.counts.set(type, count);
  if (count <= EXAMPLES_PER_TYPE_MAX) log.kept.push({ type, ...describe() });
}

/** Logs an anomaly on one key. `textOf` receives the formatted key. */
export function logKeyAnomaly(
  { table, anomalies }: { readonly table: Pick<TransactionTable, 'keys'>; readonly anomalies: AnomalyLog },
  type: AnomalyType,
  transactions: readonly number[],
  keyId: number,
  textOf: (key: string) => string,
): void {
  const key = table.keys[keyId] ?? null;
  logAnomaly(anomalies, type, () => ({ transactions, key, text: textOf(show(key)) }));
}

export function show(value: Value): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
