/**
 * Measures the CPU time of a thread on Linux.
 *
 * Wall-clock time is unsuitable for classifying calls: on a busy machine, 10 ms of work may take a second.
 */
import { readFileSync, readlinkSync } from 'node:fs';

/** The /proc path of the current thread, e.g. `4711/task/4713`; undefined on systems without one. */
export function currentThreadPath(): string | undefined {
  try {
    return readlinkSync('/proc/thread-self');
  } catch {
    return undefined;
  }
}

/** Returns undefined if the system does not report CPU time, or the thread has exited. */
export function threadCpuMs(thread: string | undefined): number | undefined {
  if (thread === undefined) return undefined;
  try {
    // proc(5): the first field is the CPU time in nanoseconds.
    return Number(readFileSync(`/proc/${thread}/schedstat`, 'utf8').split(' ')[0]) / 1e6;
  } catch {
    return undefined;
  }
}
