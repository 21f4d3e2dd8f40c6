/**
 * The rw-register workload: transactions write unique values to registers and read single values. A read identifies the
 * write it observed, but the version order is only partly known: the initial state precedes every write, and each
 * per-key guarantee in the options adds constraints (Elle, section 5). `commit-order-search.ts` resolves the rest.
 */

import type { Value } from '../history.ts';
import { identityOf } from '../values.ts';
import { type AnomalyLog, logKeyAnomaly, newLog, show } from './anomaly.ts';
import { EdgeList, rowsOf, WR, WW } from './edge-list.ts';
import { leftOverVersions } from './left-over.ts';
import { INITIAL, type Observations } from './observations.ts';
import { addOverwriteEdges } from './overwrite-edges.ts';
import { addKeyOrders } from './register-key-orders.ts';
import type { RegisterOptions } from './register-options.ts';
import { strongComponents } from './strong-components.ts';
import { FAILED, OK, OPEN, READ, type TransactionTable, versionsByKey, writtenValue } from './transaction-table.ts';

interface Context {
  readonly table: TransactionTable;
  readonly options: RegisterOptions;
  readonly anomalies: AnomalyLog;
  readonly edges: EdgeList;
  readonly committed: Uint8Array;
  readonly versionsOf: (key: number) => Int32Array;
  readonly readBy: number[];
  readonly readKey: number[];
  readonly readVersion: number[];
  readonly caveats: Set<string>;
  missesOwnWrites: boolean;
  /** Computed at the first read of a failed write. */
  leftOver?: ReadonlySet<number>;
}

export function observeRegisters(table: TransactionTable, options: RegisterOptions): Observations {
  const committed = table.outcome.map((outcome) => (outcome === OK ? 1 : 0));
  const context: Context = {
    table,
    options,
    anomalies: newLog(),
    edges: new EdgeList(),
    committed,
    versionsOf: versionsByKey(table),
    readBy: [],
    readKey: [],
    readVersion: [],
    caveats: new Set(),
    missesOwnWrites: false,
  };
  collectReads(context);
  addInitialOrder(context);
  addKnownVersionOrder(context);
  return { ...context, caveats: [...context.caveats] };
}

/** Resolves each external read to its write. Reads of a transaction's own writes are only validated. */
function collectReads(context: Context): void {
  const { table } = context;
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
        context.missesOwnWrites = true;
        const written = show(writtenValue(table, expected));
        const textOf = (name: string) => `T1, on key ${name}, read ${show(value)} after it had written ${written}`;
        logKeyAnomaly(context, 'internal', [t], key, textOf);
        continue;
      }
      const before = reader[key] === t ? table.valueAt[readAt[key] as number] : undefined;
      if (before !== undefined && identityOf(before) !== identityOf(value)) {
        const textOf = (name: string) => `T1, on key ${name}, read ${show(before)} and later ${show(value)}`;
        logKeyAnomaly(context, 'internal', [t], key, textOf);
      }
      reader[key] = t;
      readAt[key] = at;
      addRead(context, t, key, value);
    }
  }
}

function addRead(context: Context, t: number, key: number, value: Value): void {
  const { table, committed } = context;
  const version = table.versionOf(key, value);
  if (version < 0) {
    const isInitial = value === null || identityOf(value) === identityOf(context.options.initial ?? null);
    if (isInitial) pushRead(context, t, key, INITIAL);
    else {
      const detail =
        'which no transaction wrote; it may be the initial value (set `initial`) or left over from an earlier run';
      logReadAnomaly(context, 'unwritten-read', [t], key, value, detail);
    }
    return;
  }
  const writer = table.versionWriter[version] as number;
  if (table.ambiguous[version] || value === null) {
    const name = show(table.keys[key] ?? null);
    context.caveats.add(
      `${show(value)} was ${value === null ? 'written to' : 'written more than once to'} key ${name}, but values must be unique`,
    );
    // The read cannot be attributed, so any of the open writers may have committed.
    for (const other of context.versionsOf(key)) if (table.ambiguous[other]) assumeCommittedIfOpen(context, other);
    return;
  }
  if (table.outcome[writer] === FAILED) {
    context.leftOver ??= context.options.hasRealTime === false ? new Set() : leftOverVersions(table);
    if (context.leftOver.has(version)) {
      const detail = 'which had not been written yet when it was first read. It may be left over from an earlier run';
      logReadAnomaly(context, 'unwritten-read', [t], key, value, detail);
      return;
    }
    logReadAnomaly(context, 'G1a', [t, writer], key, value, 'which T2 wrote, although T2 failed');
    return;
  }
  if (writer === t) {
    logReadAnomaly(context, 'future-read', [t], key, value, 'before writing it');
    return;
  }
  committed[writer] = 1;
  if (table.superseded[version]) {
    logReadAnomaly(context, 'G1b', [t, writer], key, value, 'which T2 wrote and then overwrote');
  }
  pushRead(context, t, key, version);
  context.edges.add(writer, t, WR, version);
}

function assumeCommittedIfOpen(context: Context, version: number): void {
  const writer = context.table.versionWriter[version] as number;
  if (context.table.outcome[writer] === OPEN) context.committed[writer] = 1;
}

function pushRead(context: Context, t: number, key: number, version: number): void {
  context.readBy.push(t);
  context.readKey.push(key);
  context.readVersion.push(version);
}

function addInitialOrder(context: Context): void {
  const initial = [...context.readBy.keys()].filter((read) => context.readVersion[read] === INITIAL);
  for (const [key, reads] of Map.groupBy(initial, (read) => context.readKey[read] as number)) {
    addOverwrites(context, key, readersIn(context, reads), installedVersions(context, key));
  }
}

/** The last write of each committed transaction that writes the key. */
function installedVersions({ table, committed, versionsOf }: Context, key: number): Int32Array {
  return versionsOf(key).filter(
    (version) => !table.superseded[version] && committed[table.versionWriter[version] as number] === 1,
  );
}

function addOverwrites(
  context: Context,
  key: number,
  readers: readonly number[],
  versions: ArrayLike<number> & Iterable<number>,
): void {
  if (addOverwriteEdges(context.table, context.edges, readers, versions)) return;
  context.caveats.add(
    `key ${show(context.table.keys[key] ?? null)}: ${readers.length} reads and ${versions.length} writes produce too many edges`,
  );
}

/**
 * Adds the version orders that the options imply. A cycle among them is an anomaly, and its versions stay unordered.
 */
function addKnownVersionOrder(context: Context): void {
  const { table, edges } = context;
  const order = new EdgeList();
  addKeyOrders(context, order);
  if (order.count === 0) return;
  const components = strongComponents(order, rowsOf(order, table.versionKey.length, ~0));
  for (const versions of components.cyclic) logCyclic(context, versions);
  const reads = Map.groupBy(context.readBy.keys(), (read) => context.readVersion[read] as number);
  for (let e = 0; e < order.count; e++) {
    const before = order.from[e] as number;
    const after = order.to[e] as number;
    if (components.of[before] === components.of[after]) continue;
    const writer = table.versionWriter[before] as number;
    const overwriter = table.versionWriter[after] as number;
    if (writer !== overwriter) edges.add(writer, overwriter, WW, after);
    addOverwrites(context, table.versionKey[after] as number, readersIn(context, reads.get(before) ?? []), [after]);
  }
}

function readersIn({ readBy }: Context, reads: readonly number[]): readonly number[] {
  return reads.map((read) => readBy[read] as number);
}

/** Logs an anomaly about a value that T1 read. */
function logReadAnomaly(
  context: Context,
  type: 'unwritten-read' | 'G1a' | 'G1b' | 'future-read',
  transactions: readonly number[],
  key: number,
  value: Value,
  detail: string,
): void {
  logKeyAnomaly(context, type, transactions, key, (name) => `T1 read ${name} = ${show(value)}, ${detail}`);
}

function logCyclic(context: Context, versions: Int32Array): void {
  const { table } = context;
  const writers = Array.from(versions, (version) => table.versionWriter[version] as number);
  logKeyAnomaly(context, 'cyclic-versions', writers, table.versionKey[versions[0] as number] as number, (name) => {
    const values = Array.from(versions, (version) => show(writtenValue(table, version))).join(', ');
    return `under the assumed per-key guarantees, the values ${values} of key ${name} form a cycle in the version order`;
  });
}
