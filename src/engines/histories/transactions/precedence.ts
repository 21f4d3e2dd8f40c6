/**
 * Process-order and real-time edges.
 *
 * A naive real-time order needs an edge from every transaction to all transactions invoked after it completed. Instead,
 * the completions between two invocations share a barrier node, and the barriers form a chain. A path through barriers
 * exists exactly when one transaction completed before the other was invoked. This takes at most three edges per
 * transaction at any concurrency.
 */
import { type EdgeList, NO_LABEL, PROCESS, REALTIME } from './edge-list.ts';
import type { TransactionTable } from './transaction-table.ts';

const EVENTS_PER_OPERATION_MAX = 8;

export function addProcessEdges(table: TransactionTable, committed: Uint8Array, edges: EdgeList): void {
  const last = new Int32Array(table.history.processes.length).fill(-1);
  for (let t = 0; t < table.size; t++) {
    if (!committed[t]) continue;
    const process = table.process[t] as number;
    const before = last[process] as number;
    if (before >= 0) edges.add(before, t, PROCESS, NO_LABEL);
    last[process] = t;
  }
}

/** Returns the number of barriers, which are numbered from `table.size`. */
export function addRealtimeEdges(table: TransactionTable, committed: Uint8Array, edges: EdgeList): number {
  const { invoked, completed } = table;
  const completions = committedByCompletion(table, committed);
  let barriers = 0;
  let next = 0;
  for (let t = 0; t < table.size; t++) {
    if (!committed[t]) continue;
    const isDone = (): boolean =>
      next < completions.length && (completed[completions[next] as number] as number) < (invoked[t] as number);
    if (isDone()) {
      const barrier = table.size + barriers++;
      if (barriers > 1) edges.add(barrier - 1, barrier, REALTIME, NO_LABEL);
      while (isDone()) edges.add(completions[next++] as number, barrier, REALTIME, NO_LABEL);
    }
    if (barriers > 0) edges.add(table.size + barriers - 1, t, REALTIME, NO_LABEL);
  }
  return barriers;
}

/** Event indexes are normally dense, so a bucket sort orders the completions. */
function committedByCompletion({ size, completed }: TransactionTable, committed: Uint8Array): Int32Array {
  const done = Int32Array.from({ length: size }, (_, t) => t).filter(
    (t) => committed[t] === 1 && (completed[t] as number) < Infinity,
  );
  const last = done.reduce((latest, t) => Math.max(latest, completed[t] as number), 0);
  if (last >= EVENTS_PER_OPERATION_MAX * size) {
    // A subset of a longer history has sparse event indexes.
    return done.sort((a, b) => (completed[a] as number) - (completed[b] as number));
  }
  const at = new Int32Array(last + 1).fill(-1);
  for (const t of done) at[completed[t] as number] = t;
  return at.filter((t) => t >= 0);
}
