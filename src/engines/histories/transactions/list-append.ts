/**
 * The list-append workload: transactions append unique elements to lists and read whole lists, so a read reveals the
 * order of all earlier versions. The longest read of a key gives its version order, and appends that were never read
 * follow the last element read (Elle, section 4). Linear in the elements read.
 */

import { fail, renderReceived } from '../../../kernel/failure.ts';
import { arg, text } from '../../../kernel/text.ts';
import type { Value } from '../history.ts';
import { identityOf, isList } from '../values.ts';
import { type AnomalyLog, logKeyAnomaly, newLog, show } from './anomaly.ts';
import { EdgeList, RW, WR, WW } from './edge-list.ts';
import { INITIAL, type Observations } from './observations.ts';
import { addOverwriteEdges } from './overwrite-edges.ts';
import { FAILED, OK, READ, type TransactionTable, versionsByKey, writtenValue } from './transaction-table.ts';

/** The list reads, ordered by transaction. */
interface ListReads {
  count: number;
  readonly reader: Int32Array;
  readonly key: Int32Array;
  readonly list: (readonly Value[])[];
  /** Number of elements that other transactions appended. */
  readonly external: Int32Array;
}

/** The version order of a key, excluding elements that were never appended. */
interface VersionOrder {
  readonly list: readonly Value[];
  /** The version at each list position, or NO_VERSION. */
  readonly versions: Int32Array;
  /** For each position, the next position with a different, committed writer. */
  readonly next: Int32Array;
  /** The first position written by a failed transaction, or Infinity. */
  readonly firstFailed: number;
  /** The last position written by a committed transaction, or -1. */
  readonly last: number;
}

const NO_VERSION = -1;
const EMPTY: readonly Value[] = [];

interface Context {
  readonly table: TransactionTable;
  readonly anomalies: AnomalyLog;
  readonly edges: EdgeList;
  readonly committed: Uint8Array;
  readonly caveats: Set<string>;
  /** 1 for each version that appears in a read. */
  readonly isObserved: Uint8Array;
  missesOwnWrites: boolean;
}

export function observeListAppend(table: TransactionTable): Observations {
  const committed = table.outcome.map((outcome) => (outcome === OK ? 1 : 0));
  const context: Context = {
    table,
    anomalies: newLog(),
    edges: new EdgeList(2 * table.versionAt.length),
    committed,
    caveats: new Set(),
    isObserved: new Uint8Array(table.versionKey.length),
    missesOwnWrites: false,
  };
  for (let version = 0; version < table.versionKey.length; version++) {
    if (table.ambiguous[version]) context.caveats.add(describeDuplicate(table, version));
  }
  const reads = collectReads(context);
  const orders = versionOrdersOf(context, reads);
  addVersionOrder(context, orders);
  const { tails, ...observed } = linkReads(context, reads, orders);
  linkUnread(context, orders, tails);
  return { ...context, ...observed, caveats: [...context.caveats] };
}

function describeDuplicate(table: TransactionTable, version: number): string {
  const key = show(table.keys[table.versionKey[version] ?? 0] ?? null);
  return `more than one transaction appended ${show(writtenValue(table, version))} to key ${key}; elements must be unique`;
}

/** Splits each read into external and own elements, and checks repeated reads of a key within a transaction. */
function collectReads(context: Context): ListReads {
  const { table } = context;
  const reads = newReads(table.versionAt.length - table.versionKey.length);
  const keys = table.keys.length;
  const appender = new Int32Array(keys).fill(-1);
  const own = new Int32Array(keys);
  const reader = new Int32Array(keys).fill(-1);
  const readAt = new Int32Array(keys);
  for (let t = 0; t < table.size; t++) {
    if (table.outcome[t] !== OK) continue;
    const end = table.starts[t + 1] as number;
    for (let at = table.starts[t] as number; at < end; at++) {
      const key = table.keyAt[at] as number;
      if (table.versionAt[at] !== READ) {
        own[key] = appender[key] === t ? (own[key] as number) + 1 : 1;
        appender[key] = t;
        continue;
      }
      const list = listAt(table, t, at);
      const ownCount = appender[key] === t ? (own[key] as number) : 0;
      if (ownCount > 0 && !endsWithOwn(table, t, at, key, list, ownCount)) {
        context.missesOwnWrites = true;
        const text = `read ${show(list)}, which does not end with its own appends`;
        logKeyAnomaly(context, 'internal', [t], key, (name) => `T1, on key ${name}, ${text}`);
        continue;
      }
      const external = list.length - ownCount;
      const before = reader[key] === t ? (readAt[key] as number) : -1;
      if (before >= 0 && !matchesEarlierRead(reads, before, list, external)) {
        const text = `read ${show(reads.list[before] ?? null)} and later ${show(list)}`;
        logKeyAnomaly(context, 'internal', [t], key, (name) => `T1, on key ${name}, ${text}`);
        continue;
      }
      reader[key] = t;
      readAt[key] = reads.count;
      addRead(reads, t, key, list, external);
    }
  }
  return reads;
}

function newReads(capacity: number): ListReads {
  const numbers = (): Int32Array => new Int32Array(capacity);
  return { count: 0, reader: numbers(), key: numbers(), list: [], external: numbers() };
}

function addRead(reads: ListReads, t: number, key: number, list: readonly Value[], external: number): void {
  const r = reads.count++;
  reads.reader[r] = t;
  reads.key[r] = key;
  reads.list.push(list);
  reads.external[r] = external;
}

function listAt(table: TransactionTable, t: number, at: number): readonly Value[] {
  const value = table.valueAt[at] ?? null;
  if (value === null) return EMPTY;
  return isList(value) ? value : failNotAList(t, value);
}

function failNotAList(t: number, value: Value): never {
  return fail('input/invalid', {
    message: 'a read in the list-append workload must return a list',
    path: `operations[${t}].output`,
    received: renderReceived(value),
    expected: 'a list of the elements appended so far, or null',
    nextStep: text`set ${arg('model', 'rw-register')} if reads return single values`,
  });
}

function endsWithOwn(
  table: TransactionTable,
  t: number,
  at: number,
  key: number,
  list: readonly Value[],
  ownCount: number,
): boolean {
  if (list.length < ownCount) return false;
  let position = list.length - 1;
  for (let index = at - 1; index >= (table.starts[t] as number); index--) {
    const version = table.versionAt[index] as number;
    if (version === READ || table.keyAt[index] !== key) continue;
    if (!isSame(list[position--], writtenValue(table, version))) return false;
  }
  return true;
}

function matchesEarlierRead(reads: ListReads, before: number, list: readonly Value[], external: number): boolean {
  const earlier = reads.list[before] ?? EMPTY;
  return reads.external[before] === external && samePrefix(earlier, list, external);
}

function samePrefix(a: readonly Value[], b: readonly Value[], length: number): boolean {
  for (let position = 0; position < length; position++) {
    if (a[position] !== b[position] && !isSame(a[position], b[position])) return false;
  }
  return true;
}

function isSame(a: Value | undefined, b: Value | undefined): boolean {
  return a === b || identityOf(a ?? null) === identityOf(b ?? null);
}

function versionOrdersOf(context: Context, reads: ListReads): (VersionOrder | undefined)[] {
  const longest: (readonly Value[] | undefined)[] = Array.from({ length: context.table.keys.length });
  const longestBy = new Int32Array(context.table.keys.length);
  for (let r = 0; r < reads.count; r++) {
    const key = reads.key[r] as number;
    const list = reads.list[r] as readonly Value[];
    if (list.length > (longest[key]?.length ?? 0)) {
      longest[key] = list;
      longestBy[key] = reads.reader[r] as number;
    }
  }
  return longest.map((list, key) =>
    list === undefined ? undefined : versionOrderOf(context, key, list, longestBy[key] as number),
  );
}

function versionOrderOf(context: Context, key: number, list: readonly Value[], reader: number): VersionOrder {
  const { table, committed, isObserved } = context;
  const versions = new Int32Array(list.length);
  let firstFailed = Infinity;
  for (let position = 0; position < list.length; position++) {
    const element = list[position] as Value;
    const version = table.versionOf(key, element);
    versions[position] = NO_VERSION;
    if (version === NO_VERSION) {
      const textOf = (name: string): string => `T1 read ${show(element)} in key ${name}, which no transaction appended`;
      logKeyAnomaly(context, 'unwritten-read', [reader], key, textOf);
    } else if (isObserved[version]) {
      const textOf = (name: string): string => `T1 read ${show(element)} more than once in key ${name}`;
      logKeyAnomaly(context, 'duplicate-elements', [reader], key, textOf);
    }
    if (version === NO_VERSION || table.ambiguous[version] || isObserved[version]) continue;
    versions[position] = version;
    isObserved[version] = 1;
    const writer = table.versionWriter[version] as number;
    if (table.outcome[writer] === FAILED) firstFailed = Math.min(firstFailed, position);
    else committed[writer] = 1;
  }
  return { list, versions, firstFailed, ...successorsOf(context, versions) };
}

function successorsOf(context: Context, versions: Int32Array): { next: Int32Array; last: number } {
  const next = new Int32Array(versions.length).fill(-1);
  let last = -1;
  let following = -1;
  let afterFollowing = -1;
  for (let position = versions.length - 1; position >= 0; position--) {
    const writer = writerAt(context, versions, position);
    // Consecutive elements of one writer share a successor.
    const same = following >= 0 && writerAt(context, versions, following) === writer;
    next[position] = same ? afterFollowing : following;
    if (writer < 0) continue;
    if (!same) afterFollowing = following;
    following = position;
    if (last < 0) last = position;
  }
  return { next, last };
}

/** The committed writer at a position, or -1. */
function writerAt(context: Context, versions: Int32Array, position: number): number {
  const version = versions[position] as number;
  if (version < 0) return -1;
  const writer = context.table.versionWriter[version] as number;
  return context.committed[writer] ? writer : -1;
}

function addVersionOrder(context: Context, orders: readonly (VersionOrder | undefined)[]): void {
  for (let key = 0; key < orders.length; key++) {
    const order = orders[key];
    if (order === undefined) continue;
    const { versions, next, firstFailed, last } = order;
    if (firstFailed < last) logDirtyUpdate(context, key, order);
    for (let position = 0; position < versions.length; position++) {
      const from = writerAt(context, versions, position);
      const after = next[position] as number;
      if (from < 0 || after < 0) continue;
      // Only the last position of a writer's run adds the edge, to avoid duplicates.
      if (position + 1 < after && writerAt(context, versions, position + 1) === from) continue;
      context.edges.add(from, writerAt(context, versions, after), WW, versions[after] as number);
    }
  }
}

interface LinkedReads extends Pick<Observations, 'readBy' | 'readKey' | 'readVersion'> {
  /** For each key, the transactions that read its last observed version. */
  readonly tails: (number[] | undefined)[];
}

/** Adds the wr and rw edges of each read. */
function linkReads(context: Context, reads: ListReads, orders: readonly (VersionOrder | undefined)[]): LinkedReads {
  const { table, edges } = context;
  const tails: (number[] | undefined)[] = Array.from({ length: orders.length });
  const seen = new Int32Array(reads.count);
  let kept = 0;
  for (let r = 0; r < reads.count; r++) {
    const t = reads.reader[r] as number;
    const key = reads.key[r] as number;
    const list = reads.list[r] as readonly Value[];
    const external = reads.external[r] as number;
    const order = orders[key];
    if (order !== undefined && list !== order.list && !samePrefix(list, order.list, list.length)) {
      const textOf = (name: string): string =>
        `T1 read ${show(list)} in key ${name}, which is not a prefix of the longest read, ${show(order.list)}`;
      logKeyAnomaly(context, 'incompatible-order', [t], key, textOf);
      continue;
    }
    const position = lastCommitted(context, order, external - 1);
    if (order !== undefined && order.firstFailed < external)
      logObserved(context, 'G1a', t, key, order.versions[order.firstFailed] as number);
    const version = position < 0 || order === undefined ? INITIAL : (order.versions[position] as number);
    reads.reader[kept] = t;
    reads.key[kept] = key;
    seen[kept++] = version;
    if (version !== INITIAL) {
      const writer = table.versionWriter[version] as number;
      if (writer !== t) edges.add(writer, t, WR, version);
      else {
        const value = show(writtenValue(table, version));
        logKeyAnomaly(
          context,
          'future-read',
          [t],
          key,
          (name) => `T1 read ${value} in key ${name} before appending it`,
        );
      }
      if (table.superseded[version] && writer !== t && position === external - 1)
        logObserved(context, 'G1b', t, key, version);
    }
    const after = nextPosition(context, order, position);
    if (after < 0 || order === undefined) {
      tails[key] ??= [];
      tails[key].push(t);
    } else {
      const overwriter = writerAt(context, order.versions, after);
      if (overwriter !== t) edges.add(t, overwriter, RW, order.versions[after] as number);
    }
  }
  return {
    tails,
    readBy: reads.reader.subarray(0, kept),
    readKey: reads.key.subarray(0, kept),
    readVersion: seen.subarray(0, kept),
  };
}

function lastCommitted(context: Context, order: VersionOrder | undefined, from: number): number {
  let position = from;
  while (position >= 0 && order !== undefined && writerAt(context, order.versions, position) < 0) position--;
  return order === undefined ? -1 : position;
}

/** The next position with any committed writer: an intermediate version is overwritten by its own writer. */
function nextPosition(context: Context, order: VersionOrder | undefined, position: number): number {
  if (order === undefined) return -1;
  let next = position + 1;
  while (next <= order.last && writerAt(context, order.versions, next) < 0) next++;
  return next <= order.last ? next : -1;
}

/** Committed appends that no read observed follow all observed versions. */
function linkUnread(
  context: Context,
  orders: readonly (VersionOrder | undefined)[],
  tails: (number[] | undefined)[],
): void {
  const { table, edges, committed, isObserved } = context;
  const versionsOf = versionsByKey(table);
  for (let key = 0; key < orders.length; key++) {
    const order = orders[key];
    const written = versionsOf(key);
    const observedCount = order === undefined ? 0 : order.versions.length;
    if (written.length === observedCount && order?.last === observedCount - 1) continue;
    const unread = written.filter(
      (version) =>
        !isObserved[version] &&
        !table.ambiguous[version] &&
        !table.superseded[version] &&
        committed[table.versionWriter[version] as number],
    );
    if (unread.length === 0) continue;
    const tail = tails[key] ?? [];
    const last = order === undefined || order.last < 0 ? -1 : writerAt(context, order.versions, order.last);
    for (const version of unread) {
      const writer = table.versionWriter[version] as number;
      if (last >= 0 && last !== writer) edges.add(last, writer, WW, version);
    }
    if (!addOverwriteEdges(table, edges, tail, unread))
      context.caveats.add(`${unread.length} appends to key ${show(table.keys[key] ?? null)} were never read`);
  }
}

/** Logs an aborted read (G1a) or an intermediate read (G1b). */
function logObserved(context: Context, type: 'G1a' | 'G1b', reader: number, key: number, version: number): void {
  const { table } = context;
  const qualifier = type === 'G1a' ? 'although T2 failed' : 'but not what T2 appended to it afterwards';
  logKeyAnomaly(context, type, [reader, table.versionWriter[version] as number], key, (name) => {
    return `T1 observed T2's append of ${show(writtenValue(table, version))} to key ${name}, ${qualifier}`;
  });
}

/** Logs a committed append that follows an aborted one. */
function logDirtyUpdate(context: Context, key: number, { versions, firstFailed }: VersionOrder): void {
  const { table } = context;
  let position = firstFailed + 1;
  while (writerAt(context, versions, position) < 0) position++;
  const failed = versions[firstFailed] as number;
  const later = versions[position] as number;
  const writers = [failed, later].map((version) => table.versionWriter[version] as number);
  logKeyAnomaly(context, 'dirty-update', writers, key, (name) => {
    const [first, second] = [failed, later].map((version) => show(writtenValue(table, version)));
    return `T1 failed, but T2's append of ${second} to key ${name} built on T1's append of ${first}`;
  });
}
