/**
 * Edges that do not come from data: the order within a process, and real time.
 *
 * Real time would need an edge from every transaction to all that were invoked after it completed. Instead completions
 * between two invocations share one barrier, a node of its own; barriers form a chain. A path through barriers exists
 * exactly where one transaction completed before the other was invoked, with at most three edges for each transaction
 * at any concurrency.
 */
import { type EdgeList, NO_LABEL, PROCESS, REALTIME } from './edge-list.ts';
import type { TransactionTable } from './transaction-table.ts';

const MOST_EVENTS_OF_AN_OPERATION = 8;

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

/** Barriers are numbered from `table.size` on; how many there are. */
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

/** Events are numbered, so the order of completions is found by putting each in its place. */
function committedByCompletion({ size, completed }: TransactionTable, committed: Uint8Array): Int32Array {
  const done = Int32Array.from({ length: size }, (_, t) => t).filter(
    (t) => committed[t] === 1 && (completed[t] as number) < Infinity,
  );
  const last = done.reduce((latest, t) => Math.max(latest, completed[t] as number), 0);
  if (last >= MOST_EVENTS_OF_AN_OPERATION * size) {
    // A cutting of a longer history, whose numbers are far apart.
    return done.sort((a, b) => (completed[a] as number) - (completed[b] as number));
  }
  const at = new Int32Array(last + 1).fill(-1);
  for (const t of done) at[completed[t] as number] = t;
  return at.filter((t) => t >= 0);
}
