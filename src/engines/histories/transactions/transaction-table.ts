/**
 * The transactions of a history in flat arrays: keys and written values are numbered once, so that everything after
 * this works on integers.
 *
 * A transaction's number is its operation's place in the history. A version is one write of one value to one key.
 * Transactions that failed keep their writes, because a read of such a write is an anomaly; those that stayed open keep
 * theirs, because a read may show that they committed. Linear in the number of micro-operations.
 */

import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { History, Operation, Outcome, Value } from '../history.ts';
import { identityOf, isList } from '../values.ts';
import { ValueNumbers, VersionIndex } from './version-index.ts';

export type Workload = 'list-append' | 'rw-register';

export interface TransactionTable {
  readonly history: History;
  readonly workload: Workload;
  readonly size: number;
  /** By transaction, as its operation says. */
  readonly outcome: Uint8Array;
  readonly process: Int32Array;
  readonly invoked: Float64Array;
  readonly completed: Float64Array;
  readonly keys: readonly Value[];
  /** The micro-operations of transaction t lie from `starts[t]` up to `starts[t + 1]`. */
  readonly starts: Int32Array;
  readonly keyAt: Int32Array;
  /**
   * The version that a write makes; `READ` where the micro-operation is a read. What was read is known of those that
   * are `OK`.
   */
  readonly versionAt: Int32Array;
  /** What was written or read. */
  readonly valueAt: readonly Value[];
  readonly versionKey: Int32Array;
  readonly versionWriter: Int32Array;
  /** By version, its place among the micro-operations. */
  readonly versionPlace: Int32Array;
  /** 1 where the same transaction wrote the key again later: nobody else should ever see it. */
  readonly superseded: Uint8Array;
  /** 1 where another write of the same value to the same key exists, so that a read cannot be attributed. */
  readonly ambiguous: Uint8Array;
  /** The version that wrote a value to a key, or -1. */
  readonly versionOf: (key: number, value: Value) => number;
}

/** In `versionAt`: the micro-operation reads. */
export const READ = -1;

/** In `outcome`. */
export const FAILED = 0;
export const OK = 1;
export const OPEN = 2;
const OUTCOME_CODES: Readonly<Record<Outcome, number>> = { failed: FAILED, ok: OK, open: OPEN };

/** Arrays are as long as they can get, and cut at the end. */
interface Draft extends Omit<TransactionTable, 'versionOf'> {
  readonly valueAt: Value[];
  readonly keys: Value[];
  readonly keyNumber: Map<Value, number>;
  /** By key, its last version so far. */
  readonly latest: number[];
  readonly values: ValueNumbers;
  /** By version, the number of its value. */
  readonly valueNumber: Int32Array;
  versions: number;
}

export function tabulate(history: History, workload: Workload): TransactionTable {
  const size = history.operations.length;
  const starts = new Int32Array(size + 1);
  for (let t = 0; t < size; t++) starts[t + 1] = (starts[t] as number) + microsOf(history.operations[t], t).length;
  const micros = starts[size] as number;
  const draft: Draft = {
    history,
    workload,
    size,
    outcome: new Uint8Array(size),
    process: new Int32Array(size),
    invoked: new Float64Array(size),
    completed: new Float64Array(size),
    keys: [],
    starts,
    keyAt: new Int32Array(micros),
    versionAt: new Int32Array(micros),
    valueAt: new Array<Value>(micros),
    versionKey: new Int32Array(micros),
    versionWriter: new Int32Array(micros),
    versionPlace: new Int32Array(micros),
    superseded: new Uint8Array(micros),
    ambiguous: new Uint8Array(micros),
    keyNumber: new Map(),
    latest: [],
    values: new ValueNumbers(),
    valueNumber: new Int32Array(micros),
    versions: 0,
  };
  for (let t = 0; t < size; t++) addTransaction(draft, history.operations[t] as Operation, t);
  return finished(draft);
}

export function writtenValue({ valueAt, versionPlace }: TransactionTable, version: number): Value {
  return valueAt[versionPlace[version] as number] ?? null;
}

/** The versions of each key, in the order in which they were asked for. */
export function versionsByKey({ keys, versionKey }: TransactionTable): (key: number) => Int32Array {
  const starts = new Int32Array(keys.length + 2);
  const shift = (at: number, by: number): void => {
    starts[at] = (starts[at] as number) + by;
  };
  for (const key of versionKey) shift(key + 2, 1);
  for (let at = 2; at < starts.length; at++) shift(at, starts[at - 1] as number);
  const grouped = new Int32Array(versionKey.length);
  // Where a key begins moves on as it fills up, until it stands where the next key begins.
  for (let version = 0; version < versionKey.length; version++) {
    const at = (versionKey[version] as number) + 1;
    grouped[starts[at] as number] = version;
    shift(at, 1);
  }
  return (key) => grouped.subarray(starts[key], starts[key + 1]);
}

function microsOf(operation: Operation | undefined, t: number): readonly Value[] {
  if (operation === undefined) return [];
  const { f, input, output, outcome } = operation;
  const micros = outcome === 'ok' && output !== null ? output : input;
  return f === 'txn' && isList(micros) ? micros : refuseOperation(operation, t);
}

function addTransaction(draft: Draft, operation: Operation, t: number): void {
  draft.outcome[t] = OUTCOME_CODES[operation.outcome];
  draft.process[t] = operation.process;
  draft.invoked[t] = operation.invoked;
  draft.completed[t] = operation.completed;
  const micros = microsOf(operation, t);
  const start = draft.starts[t] as number;
  const writes = draft.workload === 'list-append' ? 'append' : 'w';
  for (let index = 0; index < micros.length; index++) {
    const micro = micros[index];
    if (!isList(micro) || micro.length < 2) refuseMicro(draft.workload, t, index, micro);
    const key = keyNumberOf(draft, micro[1] ?? null);
    const value = micro[2] ?? null;
    draft.valueAt[start + index] = value;
    draft.keyAt[start + index] = key;
    if (micro[0] === 'r') draft.versionAt[start + index] = READ;
    else if (micro[0] === writes) addWrite(draft, t, start + index, key, value);
    else refuseMicro(draft.workload, t, index, micro);
  }
}

function keyNumberOf({ keys, keyNumber, latest }: Draft, key: Value): number {
  const identity = identityOf(key);
  const known = keyNumber.get(identity);
  if (known !== undefined) return known;
  const number = keys.push(key) - 1;
  keyNumber.set(identity, number);
  latest.push(-1);
  return number;
}

function addWrite(draft: Draft, t: number, at: number, key: number, value: Value): void {
  const version = draft.versions++;
  const before = draft.latest[key] as number;
  if (before >= 0 && draft.versionWriter[before] === t) draft.superseded[before] = 1;
  draft.latest[key] = version;
  draft.versionAt[at] = version;
  draft.versionKey[version] = key;
  draft.versionWriter[version] = t;
  draft.versionPlace[version] = at;
  draft.valueNumber[version] = draft.values.numberOf(value);
}

function finished(draft: Draft): TransactionTable {
  const { values, versions } = draft;
  const versionKey = draft.versionKey.subarray(0, versions);
  const index = new VersionIndex(versionKey, draft.valueNumber);
  const table: TransactionTable = {
    ...draft,
    versionKey,
    versionWriter: draft.versionWriter.subarray(0, versions),
    versionPlace: draft.versionPlace.subarray(0, versions),
    superseded: draft.superseded.subarray(0, versions),
    ambiguous: draft.ambiguous.subarray(0, versions),
    versionOf: (key, value) => index.find(key, values.numberOf(value)),
  };
  for (let version = 0; version < versions; version++) {
    const other = index.find(versionKey[version] as number, draft.valueNumber[version] as number);
    if (other >= 0 && !isReplaced(table, other, version)) continue;
    index.put(version);
  }
  return table;
}

/** A value written again after an attempt that failed belongs to the attempt that did not. */
function isReplaced({ outcome, versionWriter, ambiguous }: TransactionTable, other: number, version: number): boolean {
  if (outcome[versionWriter[version] as number] === FAILED) return false;
  if (outcome[versionWriter[other] as number] === FAILED) return true;
  ambiguous[other] = 1;
  ambiguous[version] = 1;
  return false;
}

function refuseOperation(operation: Operation, t: number): never {
  return fail('input/invalid', {
    message: 'every operation must be a transaction',
    path: `operations[${t}]`,
    received: renderReceived({ f: operation.f, input: operation.input, output: operation.output }),
    expected: 'f "txn" with a list of micro-operations such as [["r", "x", null], ["append", "y", 1]]',
    nextStep: 'if its operations are single reads and writes, check this history for linearizability',
  });
}

function refuseMicro(workload: Workload, t: number, index: number, micro: Value | undefined): never {
  const write = workload === 'list-append' ? 'append' : 'w';
  return fail('input/invalid', {
    message: `a micro-operation does not fit the workload ${workload}`,
    path: `operations[${t}].output[${index}]`,
    received: renderReceived(micro),
    expected: `["r", key, value] or ["${write}", key, value]`,
    nextStep: `set model to "${workload === 'list-append' ? 'rw-register' : 'list-append'}" if that is what the clients ran`,
  });
}
