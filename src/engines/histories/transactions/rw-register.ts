/**
 * The workload rw-register: transactions write unique values to registers and read single values. A read tells which
 * write it saw, but not the order of the writes. That is known only in part: the initial state comes before every
 * write, and each option that the caller takes adds what a key by itself is promised to do (Elle, section 5). What
 * stays open is for the search in `polygraph.ts`.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import type { Value } from '../history.ts';
import { identityOf } from '../values.ts';
import { type AnomalyLog, logOfKey, newLog, show } from './anomaly.ts';
import { EdgeList, RW, rowsOf, WR, WW } from './edge-list.ts';
import { INITIAL, type Observations } from './observations.ts';
import { addKeyOrders } from './register-key-orders.ts';
import type { RegisterOptions } from './register-options.ts';
import { strongComponents } from './strong-components.ts';
import { FAILED, OK, OPEN, READ, type TransactionTable, versionsByKey, writtenValue } from './transaction-table.ts';

interface Work {
  readonly table: TransactionTable;
  readonly options: RegisterOptions;
  readonly anomalies: AnomalyLog;
  readonly edges: EdgeList;
  readonly committed: Uint8Array;
  readonly versionsOf: (key: number) => Int32Array;
  readonly readBy: number[];
  readonly readKey: number[];
  readonly readVersion: number[];
  readonly doubted: Set<string>;
  missesOwnWrites: boolean;
}

/** Most edges from the readers of one version to the writers after it. */
const MOST_EDGES_OF_A_VERSION = 1 << 20;

export function observeRegisters(table: TransactionTable, options: RegisterOptions): Observations {
  const committed = table.outcome.map((outcome) => (outcome === OK ? 1 : 0));
  const work: Work = {
    table,
    options,
    anomalies: newLog(),
    edges: new EdgeList(),
    committed,
    versionsOf: versionsByKey(table),
    readBy: [],
    readKey: [],
    readVersion: [],
    doubted: new Set(),
    missesOwnWrites: false,
  };
  collectReads(work);
  addInitialOrder(work);
  addKnownVersionOrder(work);
  return { ...work, doubts: [...work.doubted] };
}

/** Gives each read its write; reads of own writes are only compared. */
function collectReads(work: Work): void {
  const { table } = work;
  const writer = new Int32Array(table.keys.length).fill(-1);
  const own = new Int32Array(table.keys.length);
  const reader = new Int32Array(table.keys.length).fill(-1);
  const readAt = new Int32Array(table.keys.length);
  for (let t = 0; t < table.size; t++) {
    if (table.outcome[t] !== OK) continue;
    const end = table.starts[t + 1] as number;
    for (let at = table.starts[t] as number; at < end; at++) {
      const key = table.keyAt[at] as number;
      const version = table.versionAt[at] as number;
      if (version !== READ) {
        writer[key] = t;
        own[key] = version;
        continue;
      }
      const value = table.valueAt[at] ?? null;
      const expected = writer[key] === t ? own[key] : undefined;
      if (expected !== undefined) {
        if (identityOf(writtenValue(table, expected)) === identityOf(value)) continue;
        work.missesOwnWrites = true;
        const written = show(writtenValue(table, expected));
        const textOf = (name: string) => `T1, on key ${name}, read ${show(value)} after it had written ${written}`;
        logOfKey(work, 'internal', [t], key, textOf);
        continue;
      }
      const before = reader[key] === t ? table.valueAt[readAt[key] as number] : undefined;
      if (before !== undefined && identityOf(before) !== identityOf(value)) {
        const textOf = (name: string) => `T1, on key ${name}, read ${show(before)} and later ${show(value)}`;
        logOfKey(work, 'internal', [t], key, textOf);
      }
      reader[key] = t;
      readAt[key] = at;
      addRead(work, t, key, value);
    }
  }
}

function addRead(work: Work, t: number, key: number, value: Value): void {
  const { table, committed } = work;
  const version = table.versionOf(key, value);
  if (version < 0) {
    const isInitial = value === null || identityOf(value) === identityOf(work.options.initial ?? null);
    if (isInitial) pushRead(work, t, key, INITIAL);
    else {
      const what =
        'which no transaction wrote; it may be the initial value (set `initial`) or left over from an earlier run';
      logOfRead(work, 'unwritten-read', [t], key, value, what);
    }
    return;
  }
  const writer = table.versionWriter[version] as number;
  if (table.ambiguous[version] || value === null) {
    const name = show(table.keys[key] ?? null);
    work.doubted.add(
      `${show(value)} was ${value === null ? 'written to' : 'written more than once to'} key ${name}; values must be unique`,
    );
    // Whoever of them it was, a write that stayed open may have been it.
    for (const other of work.versionsOf(key)) if (table.ambiguous[other]) maybeCommitted(work, other);
    return;
  }
  if (table.outcome[writer] === FAILED) {
    const isTooEarly = (table.completed[t] as number) < (table.invoked[writer] as number);
    if (isTooEarly && work.options.hasRealTime !== false) {
      const what = 'which nobody had written yet; it may be left over from an earlier run';
      logOfRead(work, 'unwritten-read', [t], key, value, what);
      return;
    }
    logOfRead(work, 'G1a', [t, writer], key, value, 'which T2 wrote, although T2 failed');
    return;
  }
  if (writer === t) {
    logOfRead(work, 'future-read', [t], key, value, 'before writing it');
    return;
  }
  committed[writer] = 1;
  if (table.superseded[version]) {
    logOfRead(work, 'G1b', [t, writer], key, value, 'which T2 wrote and then overwrote');
  }
  pushRead(work, t, key, version);
  work.edges.add(writer, t, WR, version);
}

function maybeCommitted(work: Work, version: number): void {
  const writer = work.table.versionWriter[version] as number;
  if (work.table.outcome[writer] === OPEN) work.committed[writer] = 1;
}

function pushRead(work: Work, t: number, key: number, version: number): void {
  work.readBy.push(t);
  work.readKey.push(key);
  work.readVersion.push(version);
}

function addInitialOrder(work: Work): void {
  const initial = [...work.readBy.keys()].filter((read) => work.readVersion[read] === INITIAL);
  for (const [key, reads] of groupBy(initial, (read) => work.readKey[read] as number)) {
    addOverwrites(work, key, readersIn(work, reads), installedVersions(work, key));
  }
}

/** The last write of each committed transaction that writes the key. */
function installedVersions({ table, committed, versionsOf }: Work, key: number): Int32Array {
  return versionsOf(key).filter(
    (version) => !table.superseded[version] && committed[table.versionWriter[version] as number] === 1,
  );
}

function addOverwrites(
  work: Work,
  key: number,
  readers: readonly number[],
  versions: ArrayLike<number> & Iterable<number>,
): void {
  if (readers.length * versions.length > MOST_EDGES_OF_A_VERSION) {
    work.doubted.add(
      `key ${show(work.table.keys[key] ?? null)}: ${readers.length} reads and ${versions.length} writes give too many edges`,
    );
    return;
  }
  for (const version of versions) {
    const writer = work.table.versionWriter[version] as number;
    for (const reader of readers) if (reader !== writer) work.edges.add(reader, writer, RW, version);
  }
}

/** The orders that the options promise; a cycle among them is an anomaly, and its versions are left unordered. */
function addKnownVersionOrder(work: Work): void {
  const { table, edges } = work;
  const order = new EdgeList();
  addKeyOrders(work, order);
  if (order.count === 0) return;
  const components = strongComponents(order, rowsOf(order, table.versionKey.length, ~0));
  for (const versions of components.cyclic) logCyclic(work, versions);
  const reads = groupBy(work.readBy.keys(), (read) => work.readVersion[read] as number);
  for (let e = 0; e < order.count; e++) {
    const before = order.from[e] as number;
    const after = order.to[e] as number;
    if (components.of[before] === components.of[after]) continue;
    const writer = table.versionWriter[before] as number;
    const overwriter = table.versionWriter[after] as number;
    if (writer !== overwriter) edges.add(writer, overwriter, WW, after);
    addOverwrites(work, table.versionKey[after] as number, readersIn(work, reads.get(before) ?? []), [after]);
  }
}

function readersIn({ readBy }: Work, reads: readonly number[]): readonly number[] {
  return reads.map((read) => readBy[read] as number);
}

/** What is wrong with a value that T1 read. */
function logOfRead(
  work: Work,
  type: 'unwritten-read' | 'G1a' | 'G1b' | 'future-read',
  transactions: readonly number[],
  key: number,
  value: Value,
  what: string,
): void {
  logOfKey(work, type, transactions, key, (name) => `T1 read ${name} = ${show(value)}, ${what}`);
}

function logCyclic(work: Work, versions: Int32Array): void {
  const { table } = work;
  const writers = Array.from(versions, (version) => table.versionWriter[version] as number);
  logOfKey(work, 'cyclic-versions', writers, table.versionKey[versions[0] as number] as number, (name) => {
    const values = Array.from(versions, (version) => show(writtenValue(table, version))).join(', ');
    return `under the assumed guarantee of each key, the values ${values} of key ${name} would have to precede each other`;
  });
}
