/**
 * Vector clocks: the number of events seen from each participant (Parker et al., 1983; Mattern, 1989). Missing entries
 * are zero.
 */
import { withItem } from './kit/lists.ts';

export type Clock = readonly number[];

export const NO_CLOCK: Clock = [];

/** Returns the entrywise maximum, or `mine` itself if it already dominates `theirs`. */
export function joinClocks(mine: Clock, theirs: Clock): Clock {
  if (dominates(mine, theirs)) return mine;
  return Array.from({ length: Math.max(mine.length, theirs.length) }, (_, index) =>
    Math.max(mine[index] ?? 0, theirs[index] ?? 0),
  );
}

/** Whether every entry of `mine` is at least the corresponding entry of `theirs`. */
export function dominates(mine: Clock, theirs: Clock): boolean {
  for (let index = 0; index < theirs.length; index++) if ((theirs[index] ?? 0) > (mine[index] ?? 0)) return false;
  return true;
}

/** Returns a copy of the clock with one entry replaced. */
export function withEntry(clock: Clock, index: number, count: number): Clock {
  return withItem(clock, index, count, 0);
}
