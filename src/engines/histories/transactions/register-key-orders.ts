/**
 * Derives version orders from per-key guarantees: writes follow reads, and process or real-time order among the
 * transactions that access the key. Linear in the number of accesses times their concurrency.
 */
import { type EdgeList, NO_LABEL, WW } from './edge-list.ts';
import { INITIAL } from './observations.ts';
import type { RegisterOptions } from './register-options.ts';
import type { TransactionTable } from './transaction-table.ts';

interface Reads {
  readonly table: TransactionTable;
  readonly options: RegisterOptions;
  readonly committed: Uint8Array;
  readonly readBy: ArrayLike<number>;
  readonly readKey: ArrayLike<number>;
  readonly readVersion: ArrayLike<number>;
}

/**
 * A transaction's access to a key: the first and last versions that it read or wrote, either of which may be INITIAL.
 */
interface KeyAccess {
  readonly transaction: number;
  firstVersion: number;
  lastVersion: number;
}

export function addKeyOrders(context: Reads, order: EdgeList): void {
  const { writesFollowReads, sequentialKeys, linearizableKeys } = context.options;
  if (!writesFollowReads && !sequentialKeys && !linearizableKeys) return;
  for (const accesses of accessesByKey(context)) {
    for (const { firstVersion, lastVersion } of accesses) addOrder(order, firstVersion, lastVersion);
    if (sequentialKeys) addSequential(context.table, accesses, order);
    if (linearizableKeys) addRealtime(context.table, accesses, order);
  }
}

function addOrder(order: EdgeList, before: number, after: number): void {
  if (before !== INITIAL && after !== INITIAL && before !== after) order.add(before, after, WW, NO_LABEL);
}

function accessesByKey(context: Reads): KeyAccess[][] {
  const { table, committed } = context;
  const accesses: KeyAccess[][] = table.keys.map(() => []);
  let read = 0;
  for (let t = 0; t < table.size; t++) {
    for (; context.readBy[read] === t; read++) {
      const version = context.readVersion[read] as number;
      recordAccess(accesses[context.readKey[read] as number], t, version, version);
    }
    if (!committed[t]) continue;
    for (let at = table.starts[t] as number; at < (table.starts[t + 1] as number); at++) {
      const version = table.versionAt[at] as number;
      if (version >= 0 && !table.superseded[version])
        recordAccess(accesses[table.keyAt[at] as number], t, version, version);
    }
  }
  return accesses;
}

function recordAccess(
  accesses: KeyAccess[] | undefined,
  transaction: number,
  firstVersion: number,
  lastVersion: number,
): void {
  const last = accesses?.[accesses.length - 1];
  if (last?.transaction === transaction) last.lastVersion = lastVersion;
  else accesses?.push({ transaction, firstVersion, lastVersion });
}

function addSequential(table: TransactionTable, accesses: readonly KeyAccess[], order: EdgeList): void {
  const last = new Map<number, KeyAccess>();
  for (const current of accesses) {
    const process = table.history.operations[current.transaction]?.process ?? 0;
    const before = last.get(process);
    if (before !== undefined) addOrder(order, before.lastVersion, current.firstVersion);
    last.set(process, current);
  }
}

/**
 * `accesses` are in invocation order. `frontier` holds the completed accesses that no other completed access follows.
 */
function addRealtime(table: TransactionTable, accesses: readonly KeyAccess[], order: EdgeList): void {
  const { operations } = table.history;
  const completed = ({ transaction }: KeyAccess): number => operations[transaction]?.completed ?? Infinity;
  const invoked = ({ transaction }: KeyAccess): number => operations[transaction]?.invoked ?? 0;
  let frontier: KeyAccess[] = [];
  let running: KeyAccess[] = [];
  for (const current of accesses) {
    const start = invoked(current);
    const done = running.filter((access) => completed(access) < start).sort((a, b) => completed(a) - completed(b));
    if (done.length > 0) running = running.filter((access) => completed(access) >= start);
    for (const access of done) {
      frontier = frontier.filter((before) => completed(before) >= invoked(access));
      frontier.push(access);
    }
    for (const before of frontier) addOrder(order, before.lastVersion, current.firstVersion);
    running.push(current);
  }
}
