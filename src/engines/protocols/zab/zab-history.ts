/**
 * A history is a sequence of transactions in zxid order, with the oldest compacted into a snapshot.
 *
 * Two histories that contain the same zxid are identical up to it, because a single leader broadcasts an epoch on top
 * of one initial history. A follower's last zxid therefore determines which transactions it lacks and which it must
 * truncate.
 */
import { execute, mutableCopy, type Sessions, type Store } from '../kit/register-store.ts';
import type { Command } from '../protocol.ts';

export interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}

export interface Transaction extends Zxid {
  readonly client: number;
  readonly number: number;
  readonly command: Command;
}

/** The state after the first `index` transactions, the last of which is `zxid`. */
export interface Snapshot {
  readonly index: number;
  readonly zxid: Zxid;
  readonly database: Database;
}

export interface History {
  readonly snapshot: Snapshot;
  /** The transactions after the snapshot. */
  readonly log: readonly Transaction[];
}

export const NO_ZXID: Zxid = { epoch: 0, counter: 0 };

export const EMPTY_HISTORY: History = {
  snapshot: { index: 0, zxid: NO_ZXID, database: { store: [], sessions: [] } },
  log: [],
};

export function compareZxids(a: Zxid, b: Zxid): number {
  return a.epoch - b.epoch || a.counter - b.counter;
}

export function lastIndex({ snapshot, log }: History): number {
  return snapshot.index + log.length;
}

export function lastZxid({ snapshot, log }: History): Zxid {
  const last = log.at(-1);
  return last === undefined ? snapshot.zxid : { epoch: last.epoch, counter: last.counter };
}

/** The last counter of `epoch` in a history that holds no later epoch. */
export function lastCounter({ snapshot, log }: History, epoch: number): number {
  const last = log.at(-1) ?? snapshot.zxid;
  return last.epoch === epoch ? last.counter : 0;
}

/** The transaction at a 1-based index, or undefined if it is compacted or past the end. */
export function transactionAt({ snapshot, log }: History, index: number): Transaction | undefined {
  return log[index - snapshot.index - 1];
}

/** The index of the last transaction at or before `zxid`, but at least the snapshot index. */
export function indexOfZxid({ snapshot, log }: History, zxid: Zxid): number {
  let length = log.length;
  for (let last = log[length - 1]; last !== undefined && compareZxids(last, zxid) > 0; last = log[length - 1]) length--;
  return snapshot.index + length;
}

/** The transactions after `index`, excluding those in the snapshot. */
export function logAfter({ snapshot, log }: History, index: number): readonly Transaction[] {
  return log.slice(Math.max(0, index - snapshot.index));
}

/** The history truncated to `index`, which must not precede the snapshot. */
export function upTo({ snapshot, log }: History, index: number): History {
  return { snapshot, log: log.slice(0, index - snapshot.index) };
}

/**
 * Chooses the sync mode. DIFF if the leader has the follower's last transaction. TRUNC if the follower's extra
 * transactions extend an epoch that the leader has, or extend the leader's whole history. Otherwise SNAP: as in
 * ZooKeeper, a TRUNC never crosses an epoch boundary in the middle of the history.
 */
export function syncFrom(history: History, last: Zxid): Sync {
  const { snapshot, log } = history;
  if (compareZxids(last, snapshot.zxid) < 0) return { mode: 'snap', snapshot, txns: log };
  const index = indexOfZxid(history, last);
  const to = zxidAt(history, index);
  const txns = log.slice(index - snapshot.index);
  if (compareZxids(to, last) === 0) return { mode: 'diff', txns };
  const isSafe = to.epoch === last.epoch || txns.length === 0;
  return isSafe ? { mode: 'trunc', to, txns } : { mode: 'snap', snapshot, txns: log };
}

function zxidAt(history: History, index: number): Zxid {
  const { epoch, counter } = transactionAt(history, index) ?? history.snapshot.zxid;
  return { epoch, counter };
}

/** The follower's history after applying a sync. */
export function synchronized(history: History, sync: Sync): History {
  if (sync.mode === 'snap') return { snapshot: sync.snapshot, log: sync.txns };
  const kept = sync.mode === 'trunc' ? upTo(history, indexOfZxid(history, sync.to)) : history;
  return sync.txns.length === 0 ? kept : { snapshot: kept.snapshot, log: [...kept.log, ...sync.txns] };
}

/** Compacts all but the last `keep` delivered transactions into the snapshot, once twice that many have accumulated. */
export function compacted(history: History, delivered: number, keep: number): History {
  const { snapshot, log } = history;
  if (delivered - snapshot.index < 2 * keep) return history;
  const folded = delivered - snapshot.index - keep;
  const last = log[folded - 1];
  if (last === undefined) return history;
  const database = mutableCopy(snapshot.database);
  for (const txn of log.slice(0, folded)) execute(database, txn);
  const zxid = { epoch: last.epoch, counter: last.counter };
  return {
    snapshot: { index: snapshot.index + folded, zxid, database },
    log: log.slice(folded),
  };
}

/** The state produced by the delivered transactions. */
export interface Database {
  /** Values by key. */
  readonly store: Store;
  readonly sessions: Sessions;
}

/**
 * The changes that bring a follower from its last zxid to the leader's history. ZooKeeper sends them before NEWLEADER
 * on the same TCP connection; here they are part of that message.
 */
export type Sync =
  | { readonly mode: 'diff'; readonly txns: readonly Transaction[] }
  | { readonly mode: 'trunc'; readonly to: Zxid; readonly txns: readonly Transaction[] }
  | { readonly mode: 'snap'; readonly snapshot: Snapshot; readonly txns: readonly Transaction[] };
