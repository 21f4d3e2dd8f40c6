/**
 * Counts the stale reads of one register in O(n log n). A read is stale if its value was definitely overwritten before
 * the read was invoked. That requires a write that was invoked after every write of the value completed, and that took
 * effect before the read was invoked. A write has taken effect once it completes or, if its value is unique, once some
 * read has returned that value.
 *
 * Not every linearizability violation is a stale read: two reads can also disagree about the order of two writes.
 */
import type { Operation } from './run/operation.ts';

export function countStaleReads(operations: readonly Operation[]): number {
  const reads = operations.filter(({ command, outcome }) => command.kind === 'read' && outcome === 'ok');
  const writes = operations.filter(({ command, outcome }) => command.kind !== 'read' && outcome !== 'failed');
  const lastUs = lastCompletions(writes);
  const effects = inOrderOfEffect(writes, reads);
  return reads.filter((read) => {
    const value = valueRead(read);
    const writtenUs = value === undefined ? -Infinity : lastUs.get(value);
    return writtenUs !== undefined && writtenUs < newestBefore(effects, read.invokedUs);
  }).length;
}

/** Undefined for the initial value. */
function valueRead({ value }: Operation): number | undefined {
  return typeof value === 'number' ? value : undefined;
}

/** For each value, the completion time of its last write. */
function lastCompletions(writes: readonly Operation[]): ReadonlyMap<number, number> {
  const lastUs = new Map<number, number>();
  for (const { command, completedUs = Infinity } of writes) {
    const { value = 0 } = command;
    lastUs.set(value, Math.max(completedUs, lastUs.get(value) ?? -Infinity));
  }
  return lastUs;
}

interface WriteEffect {
  readonly atUs: number;
  /** The latest invocation time among the writes that took effect by `atUs`. */
  readonly newestUs: number;
}

function inOrderOfEffect(writes: readonly Operation[], reads: readonly Operation[]): readonly WriteEffect[] {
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

function newestBefore(effects: readonly WriteEffect[], timeUs: number): number {
  let low = 0;
  let high = effects.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((effects[middle]?.atUs ?? Infinity) < timeUs) low = middle + 1;
    else high = middle;
  }
  return effects[low - 1]?.newestUs ?? -Infinity;
}
