/**
 * Counts the reads of one register that are stale: they return a value that had certainly been replaced before they
 * were invoked. A write certainly replaced the value when it was invoked after every write of that value had completed,
 * and was over (it had completed, or, if its value is written once, somebody had read it) before the read was invoked.
 * O(n log n).
 *
 * A violation of linearizability need not be a stale read: two reads may also disagree about the order of two writes.
 */
import type { Operation } from './run/operation.ts';

export function countStaleReads(operations: readonly Operation[]): number {
  const reads = operations.filter(({ command, outcome }) => command.kind === 'read' && outcome === 'ok');
  const writes = operations.filter(({ command, outcome }) => command.kind !== 'read' && outcome !== 'failed');
  const lastUs = lastCompletions(writes);
  const overs = inOrderOfEffect(writes, reads);
  return reads.filter((read) => {
    const value = valueRead(read);
    const writtenUs = value === undefined ? -Infinity : lastUs.get(value);
    return writtenUs !== undefined && writtenUs < newestBefore(overs, read.invokedUs);
  }).length;
}

/** Undefined for the initial value. */
function valueRead({ value }: Operation): number | undefined {
  return typeof value === 'number' ? value : undefined;
}

/** By value, when the last of its writes completed. */
function lastCompletions(writes: readonly Operation[]): ReadonlyMap<number, number> {
  const lastUs = new Map<number, number>();
  for (const { command, completedUs = Infinity } of writes) {
    const { value = 0 } = command;
    lastUs.set(value, Math.max(completedUs, lastUs.get(value) ?? -Infinity));
  }
  return lastUs;
}

interface Over {
  readonly atUs: number;
  /** Of the writes over by then, when the one invoked last was invoked. */
  readonly newestUs: number;
}

function inOrderOfEffect(writes: readonly Operation[], reads: readonly Operation[]): readonly Over[] {
  const timesWritten = new Map<number, number>();
  for (const { command } of writes)
    timesWritten.set(command.value ?? 0, (timesWritten.get(command.value ?? 0) ?? 0) + 1);
  const seenUs = new Map<number, number>();
  for (const read of reads) {
    const value = valueRead(read);
    if (value === undefined || timesWritten.get(value) !== 1) continue;
    seenUs.set(value, Math.min(read.completedUs ?? Infinity, seenUs.get(value) ?? Infinity));
  }
  let newestUs = -Infinity;
  return writes
    .map(({ command, invokedUs, completedUs = Infinity }) => ({
      invokedUs,
      atUs: Math.min(completedUs, seenUs.get(command.value ?? 0) ?? Infinity),
    }))
    .sort((a, b) => a.atUs - b.atUs)
    .map(({ invokedUs, atUs }) => {
      newestUs = Math.max(newestUs, invokedUs);
      return { atUs, newestUs };
    });
}

function newestBefore(overs: readonly Over[], timeUs: number): number {
  let low = 0;
  let high = overs.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((overs[middle]?.atUs ?? Infinity) < timeUs) low = middle + 1;
    else high = middle;
  }
  return overs[low - 1]?.newestUs ?? -Infinity;
}
