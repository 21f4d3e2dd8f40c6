/**
 * How long a thread has computed, as Linux counts it.
 *
 * On a busy machine a call of ten milliseconds may last a second; that does not make it a long one.
 */
import { readFileSync, readlinkSync } from 'node:fs';

/** The name of this thread for others, e.g. `4711/task/4713`; undefined where the system has none. */
export function ownThread(): string | undefined {
  try {
    return readlinkSync('/proc/thread-self');
  } catch {
    return undefined;
  }
}

/** Undefined if the system does not say, or the thread has ended. */
export function computedMs(thread: string | undefined): number | undefined {
  if (thread === undefined) return undefined;
  try {
    // proc(5): time spent on the processor, in nanoseconds, then time spent waiting for it.
    return Number(readFileSync(`/proc/${thread}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
  } catch {
    return undefined;
  }
}
