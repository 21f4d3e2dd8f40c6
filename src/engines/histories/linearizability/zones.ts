/**
 * The zone algorithm for a register with unique values: P. Gibbons, E. Korach, "Testing Shared Memories", SIAM J.
 * Comput. 26(4), 1997, section 4; also E. Anderson et al., "What Consistency Does Your Key-Value Store Actually
 * Provide?", HotDep 2010. O(n log n).
 *
 * A write and the reads of its value form a cluster, which is contiguous in every linearization. Let `first` be the
 * earliest completion in a cluster and `last` its latest invocation. Cluster A must begin before B ends if A.first <
 * B.last. The history is linearizable if and only if no two clusters must each begin before the other ends, no read
 * completes before its write is invoked, and every value read was written. If `first < last` (a forward zone), the
 * register holds the value throughout that interval. Two backward zones never conflict, so the sweep below is complete.
 */

import { bisect } from '../bisect.ts';

/**
 * A cluster, with the operations at both ends of its zone. Undefined stands for the implicit write of the initial
 * value.
 */
export interface Zone<T> {
  readonly write: T | undefined;
  first: number;
  last: number;
  firstBy: T | undefined;
  lastBy: T | undefined;
}

export function zoneOfInitialValue<T>(): Zone<T> {
  return { write: undefined, first: -Infinity, last: -Infinity, firstBy: undefined, lastBy: undefined };
}

export function zoneOfWrite<T>(write: T, invoked: number, completed: number): Zone<T> {
  return { write, first: completed, last: invoked, firstBy: write, lastBy: write };
}

export function addRead<T>(zone: Zone<T>, read: T, invoked: number, completed: number): void {
  if (completed < zone.first) {
    zone.first = completed;
    zone.firstBy = read;
  }
  if (invoked > zone.last) {
    zone.last = invoked;
    zone.lastBy = read;
  }
}

/** Finds two clusters that must each begin before the other ends. Ignores open writes that were never read. */
export function findConflict<T>(zones: readonly Zone<T>[]): readonly [Zone<T>, Zone<T>] | undefined {
  const seen = zones.filter(({ first }) => first !== Infinity);
  const forward = seen.filter(({ first, last }) => first < last).sort((a, b) => a.first - b.first);
  for (let index = 1; index < forward.length; index++) {
    const before = forward[index - 1];
    const after = forward[index];
    if (before !== undefined && after !== undefined && after.first < before.last) return [before, after];
  }
  for (const zone of seen) {
    if (zone.first < zone.last) continue;
    // The forward zones are disjoint, so only the last one that begins before this zone ends can contain it.
    const enclosing = forward[bisect(forward.length, (index) => (forward[index] as Zone<T>).first < zone.last) - 1];
    if (enclosing !== undefined && zone.first < enclosing.last) return [enclosing, zone];
  }
  return undefined;
}
