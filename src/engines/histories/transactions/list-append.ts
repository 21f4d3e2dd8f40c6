/**
 * The workload list-append: transactions append unique elements to lists and read whole lists, so a read shows the
 * order of all versions before it. The longest read of a key gives its version order; what was appended but never read
 * follows the last element read (Elle, section 4). Linear in the elements read.
 */

import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Value } from '../history.ts';
import { identityOf, isList } from '../values.ts';
import { type AnomalyLog, logOfKey, newLog, show } from './anomaly.ts';
import { EdgeList, RW, WR, WW } from './edge-list.ts';
import { INITIAL, type Observations } from './observations.ts';
import { FAILED, OK, READ, type TransactionTable, versionsByKey, writtenValue } from './transaction-table.ts';

/** Lists that were read, in the order of their readers. */
interface ListReads {
  count: number;
  readonly by: Int32Array;
  readonly key: Int32Array;
  readonly list: (readonly Value[])[];
  /** How many of the elements others appended. */
  readonly foreign: Int32Array;
}

/** The version order of a key. Elements that nobody appended are left out of it. */
interface Chain {
  readonly list: readonly Value[];
  /** By place in the list: the version, or NOBODY. */
  readonly versions: Int32Array;
  /** By place: the next place whose writer committed and differs from the writer here. */
  readonly next: Int32Array;
  /** First place of an element of a failed transaction, or Infinity. */
  readonly firstFailed: number;
  /** Last place of an element of a committed transaction, or -1. */
  readonly last: number;
}

const NOBODY = -1;
/** Most edges from the readers of a key's end to the appends nobody read. */
const MOST_TAIL_EDGES = 1 << 20;
const EMPTY: readonly Value[] = [];

interface Work {
  readonly table: TransactionTable;
  readonly anomalies: AnomalyLog;
  readonly edges: EdgeList;
  readonly committed: Uint8Array;
  readonly doubts: Set<string>;
  /** By version: 1 where a read shows its place. */
  readonly placed: Uint8Array;
  missesOwnWrites: boolean;
}

export function observeListAppend(table: TransactionTable): Observations {
  const committed = table.outcome.map((outcome) => (outcome === OK ? 1 : 0));
  const work: Work = {
    table,
    anomalies: newLog(),
    edges: new EdgeList(2 * table.versionAt.length),
    committed,
    doubts: new Set(),
    placed: new Uint8Array(table.versionKey.length),
    missesOwnWrites: false,
  };
  for (let version = 0; version < table.versionKey.length; version++) {
    if (table.ambiguous[version]) work.doubts.add(doubtOf(table, version));
  }
  const reads = collectReads(work);
  const chains = chainsOf(work, reads);
  addVersionOrder(work, chains);
  const { tails, ...observed } = linkReads(work, reads, chains);
  linkUnread(work, chains, tails);
  return { ...work, ...observed, doubts: [...work.doubts] };
}

function doubtOf(table: TransactionTable, version: number): string {
  const key = show(table.keys[table.versionKey[version] ?? 0] ?? null);
  return `more than one transaction appended ${show(writtenValue(table, version))} to key ${key}; elements must be unique`;
}

/** Takes the reads apart into own and foreign elements, and compares the reads of a key within a transaction. */
function collectReads(work: Work): ListReads {
  const { table } = work;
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
      const mine = appender[key] === t ? (own[key] as number) : 0;
      if (mine > 0 && !endsWithOwn(table, t, at, key, list, mine)) {
        work.missesOwnWrites = true;
        const text = `read ${show(list)}, which does not end with its own appends`;
        logOfKey(work, 'internal', [t], key, (name) => `T1, on key ${name}, ${text}`);
        continue;
      }
      const foreign = list.length - mine;
      const before = reader[key] === t ? (readAt[key] as number) : -1;
      if (before >= 0 && !agree(reads, before, list, foreign)) {
        const text = `read ${show(reads.list[before] ?? null)} and later ${show(list)}`;
        logOfKey(work, 'internal', [t], key, (name) => `T1, on key ${name}, ${text}`);
        continue;
      }
      reader[key] = t;
      readAt[key] = reads.count;
      addRead(reads, t, key, list, foreign);
    }
  }
  return reads;
}

function newReads(most: number): ListReads {
  const numbers = (): Int32Array => new Int32Array(most);
  return { count: 0, by: numbers(), key: numbers(), list: [], foreign: numbers() };
}

function addRead(reads: ListReads, t: number, key: number, list: readonly Value[], foreign: number): void {
  const r = reads.count++;
  reads.by[r] = t;
  reads.key[r] = key;
  reads.list.push(list);
  reads.foreign[r] = foreign;
}

function listAt(table: TransactionTable, t: number, at: number): readonly Value[] {
  const value = table.valueAt[at] ?? null;
  if (value === null) return EMPTY;
  return isList(value) ? value : notAList(t, value);
}

function notAList(t: number, value: Value): never {
  return fail('input/invalid', {
    message: 'a read of the workload list-append must return a list',
    path: `operations[${t}].output`,
    received: renderReceived(value),
    expected: 'a list of the elements appended so far, or null',
    nextStep: 'set model to "rw-register" if reads return single values',
  });
}

function endsWithOwn(
  table: TransactionTable,
  t: number,
  at: number,
  key: number,
  list: readonly Value[],
  mine: number,
): boolean {
  if (list.length < mine) return false;
  let place = list.length - 1;
  for (let index = at - 1; index >= (table.starts[t] as number); index--) {
    const version = table.versionAt[index] as number;
    if (version === READ || table.keyAt[index] !== key) continue;
    if (!isSame(list[place--], writtenValue(table, version))) return false;
  }
  return true;
}

function agree(reads: ListReads, before: number, list: readonly Value[], foreign: number): boolean {
  const earlier = reads.list[before] ?? EMPTY;
  return reads.foreign[before] === foreign && samePrefix(earlier, list, foreign);
}

function samePrefix(one: readonly Value[], other: readonly Value[], length: number): boolean {
  for (let place = 0; place < length; place++) {
    if (one[place] !== other[place] && !isSame(one[place], other[place])) return false;
  }
  return true;
}

function isSame(one: Value | undefined, other: Value | undefined): boolean {
  return one === other || identityOf(one ?? null) === identityOf(other ?? null);
}

function chainsOf(work: Work, reads: ListReads): (Chain | undefined)[] {
  const longest: (readonly Value[] | undefined)[] = Array.from({ length: work.table.keys.length });
  const longestBy = new Int32Array(work.table.keys.length);
  for (let r = 0; r < reads.count; r++) {
    const key = reads.key[r] as number;
    const list = reads.list[r] as readonly Value[];
    if (list.length > (longest[key]?.length ?? 0)) {
      longest[key] = list;
      longestBy[key] = reads.by[r] as number;
    }
  }
  return longest.map((list, key) =>
    list === undefined ? undefined : chainOf(work, key, list, longestBy[key] as number),
  );
}

function chainOf(work: Work, key: number, list: readonly Value[], reader: number): Chain {
  const { table, committed, placed } = work;
  const versions = new Int32Array(list.length);
  let firstFailed = Infinity;
  for (let place = 0; place < list.length; place++) {
    const element = list[place] as Value;
    const version = table.versionOf(key, element);
    versions[place] = NOBODY;
    if (version === NOBODY) {
      const textOf = (name: string): string => `T1 read ${show(element)} in key ${name}, which no transaction appended`;
      logOfKey(work, 'unwritten-read', [reader], key, textOf);
    } else if (placed[version]) {
      const textOf = (name: string): string => `T1 read ${show(element)} more than once in key ${name}`;
      logOfKey(work, 'duplicate-elements', [reader], key, textOf);
    }
    if (version === NOBODY || table.ambiguous[version] || placed[version]) continue;
    versions[place] = version;
    placed[version] = 1;
    const writer = table.versionWriter[version] as number;
    if (table.outcome[writer] === FAILED) firstFailed = Math.min(firstFailed, place);
    else committed[writer] = 1;
  }
  return { list, versions, firstFailed, ...successorsOf(work, versions) };
}

function successorsOf(work: Work, versions: Int32Array): { next: Int32Array; last: number } {
  const next = new Int32Array(versions.length).fill(-1);
  let last = -1;
  let following = -1;
  let afterFollowing = -1;
  for (let place = versions.length - 1; place >= 0; place--) {
    const writer = writerAt(work, versions, place);
    // Runs of one writer share the successor of the run.
    const same = following >= 0 && writerAt(work, versions, following) === writer;
    next[place] = same ? afterFollowing : following;
    if (writer < 0) continue;
    if (!same) afterFollowing = following;
    following = place;
    if (last < 0) last = place;
  }
  return { next, last };
}

/** The committed writer of a place, or -1. */
function writerAt(work: Work, versions: Int32Array, place: number): number {
  const version = versions[place] as number;
  if (version < 0) return -1;
  const writer = work.table.versionWriter[version] as number;
  return work.committed[writer] ? writer : -1;
}

function addVersionOrder(work: Work, chains: readonly (Chain | undefined)[]): void {
  for (let key = 0; key < chains.length; key++) {
    const chain = chains[key];
    if (chain === undefined) continue;
    const { versions, next, firstFailed, last } = chain;
    if (firstFailed < last) logDirtyUpdate(work, key, chain);
    for (let place = 0; place < versions.length; place++) {
      const from = writerAt(work, versions, place);
      const after = next[place] as number;
      if (from < 0 || after < 0) continue;
      // Only the last place of a run, so that the edge is there once.
      if (place + 1 < after && writerAt(work, versions, place + 1) === from) continue;
      work.edges.add(from, writerAt(work, versions, after), WW, versions[after] as number);
    }
  }
}

interface LinkedReads extends Pick<Observations, 'readBy' | 'readKey' | 'readVersion'> {
  /** By key, who saw all that anybody saw. */
  readonly tails: (number[] | undefined)[];
}

/** The edges of each read. */
function linkReads(work: Work, reads: ListReads, chains: readonly (Chain | undefined)[]): LinkedReads {
  const { table, edges } = work;
  const tails: (number[] | undefined)[] = Array.from({ length: chains.length });
  const seen = new Int32Array(reads.count);
  let kept = 0;
  for (let r = 0; r < reads.count; r++) {
    const t = reads.by[r] as number;
    const key = reads.key[r] as number;
    const list = reads.list[r] as readonly Value[];
    const foreign = reads.foreign[r] as number;
    const chain = chains[key];
    if (chain !== undefined && list !== chain.list && !samePrefix(list, chain.list, list.length)) {
      const textOf = (name: string): string =>
        `T1 read ${show(list)} in key ${name}, which is not a prefix of the longest read, ${show(chain.list)}`;
      logOfKey(work, 'incompatible-order', [t], key, textOf);
      continue;
    }
    const place = lastCommitted(work, chain, foreign - 1);
    if (chain !== undefined && chain.firstFailed < foreign)
      logObserved(work, 'G1a', t, key, chain.versions[chain.firstFailed] as number);
    const version = place < 0 || chain === undefined ? INITIAL : (chain.versions[place] as number);
    reads.by[kept] = t;
    reads.key[kept] = key;
    seen[kept++] = version;
    if (version !== INITIAL) {
      const writer = table.versionWriter[version] as number;
      if (writer !== t) edges.add(writer, t, WR, version);
      else {
        const value = show(writtenValue(table, version));
        logOfKey(work, 'future-read', [t], key, (name) => `T1 read ${value} in key ${name} before appending it`);
      }
      if (table.superseded[version] && writer !== t && place === foreign - 1) logObserved(work, 'G1b', t, key, version);
    }
    const after = nextPlace(work, chain, place);
    if (after < 0 || chain === undefined) {
      tails[key] ??= [];
      tails[key].push(t);
    } else {
      const overwriter = writerAt(work, chain.versions, after);
      if (overwriter !== t) edges.add(t, overwriter, RW, chain.versions[after] as number);
    }
  }
  return {
    tails,
    readBy: reads.by.subarray(0, kept),
    readKey: reads.key.subarray(0, kept),
    readVersion: seen.subarray(0, kept),
  };
}

function lastCommitted(work: Work, chain: Chain | undefined, from: number): number {
  let place = from;
  while (place >= 0 && chain !== undefined && writerAt(work, chain.versions, place) < 0) place--;
  return chain === undefined ? -1 : place;
}

/** The place right after, of whatever committed writer: an intermediate read is overwritten by its own writer. */
function nextPlace(work: Work, chain: Chain | undefined, place: number): number {
  if (chain === undefined) return -1;
  let next = place + 1;
  while (next <= chain.last && writerAt(work, chain.versions, next) < 0) next++;
  return next <= chain.last ? next : -1;
}

/** Committed appends that no read shows come after everything that was read. */
function linkUnread(work: Work, chains: readonly (Chain | undefined)[], tails: (number[] | undefined)[]): void {
  const { table, edges, committed, placed } = work;
  const versionsOf = versionsByKey(table);
  for (let key = 0; key < chains.length; key++) {
    const chain = chains[key];
    const written = versionsOf(key);
    const shown = chain === undefined ? 0 : chain.versions.length;
    if (written.length === shown && chain?.last === shown - 1) continue;
    const unread = written.filter(
      (version) =>
        !placed[version] &&
        !table.ambiguous[version] &&
        !table.superseded[version] &&
        committed[table.versionWriter[version] as number],
    );
    if (unread.length === 0) continue;
    const tail = tails[key] ?? [];
    const last = chain === undefined || chain.last < 0 ? -1 : writerAt(work, chain.versions, chain.last);
    if (unread.length * tail.length > MOST_TAIL_EDGES) {
      work.doubts.add(`${unread.length} appends to key ${show(table.keys[key] ?? null)} were never read`);
      continue;
    }
    for (const version of unread) {
      const writer = table.versionWriter[version] as number;
      if (last >= 0 && last !== writer) edges.add(last, writer, WW, version);
      for (const reader of tail) if (reader !== writer) edges.add(reader, writer, RW, version);
    }
  }
}

/** An append that the reader should not have seen, or not by itself. */
function logObserved(work: Work, type: 'G1a' | 'G1b', reader: number, key: number, version: number): void {
  const { table } = work;
  const but = type === 'G1a' ? 'although T2 failed' : 'but not what T2 appended to it afterwards';
  logOfKey(work, type, [reader, table.versionWriter[version] as number], key, (name) => {
    return `T1 observed T2's append of ${show(writtenValue(table, version))} to key ${name}, ${but}`;
  });
}

/** An element of a failed transaction that a later one built on. */
function logDirtyUpdate(work: Work, key: number, { versions, firstFailed }: Chain): void {
  const { table } = work;
  let place = firstFailed + 1;
  while (writerAt(work, versions, place) < 0) place++;
  const failed = versions[firstFailed] as number;
  const later = versions[place] as number;
  const writers = [failed, later].map((version) => table.versionWriter[version] as number);
  logOfKey(work, 'dirty-update', writers, key, (name) => {
    const [first, second] = [failed, later].map((version) => show(writtenValue(table, version)));
    return `T1 failed, but T2's append of ${second} to key ${name} built on T1's append of ${first}`;
  });
}
