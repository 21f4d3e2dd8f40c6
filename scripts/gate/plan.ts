/**
 * Divides the long and real-time test files into those that run for every commit, and shards of the slowest ones. A run
 * of the gate has the former and one shard. The plan depends only on the list of files and on their recorded durations.
 */
import type { Durations } from './durations.ts';

/** Estimated wall times, in seconds. */
export interface Budget {
  /** Of one run, including its shard. */
  readonly total: number;
  /** The part of the total that is reserved for the shard, if any file does not fit. */
  readonly shard: number;
}

export interface Group {
  readonly files: readonly string[];
  /** The estimated wall time. */
  readonly seconds: number;
}

export interface Plan {
  readonly always: Group;
  readonly shards: readonly Group[];
}

/** Installation, the fast tests and the static checks take about 5 more minutes. */
export const BUDGET: Budget = { total: 17 * 60, shard: 4 * 60 };

/** These tests guard the released manual, stored data and the golden answers, so they run for every commit, however slow they are. */
const NEVER_SHARDED = /^e2e\/(?:released|stored|answers)\//;

export function planGate(files: readonly string[], durations: Durations, budget: Budget): Plan {
  const slowestFirst = files
    .toSorted()
    .map((file): Group => ({ files: [file], seconds: costOf(file, durations) }))
    .sort((a, b) => b.seconds - a.seconds);
  const all = merge(slowestFirst);
  if (all.seconds <= budget.total) return { always: all, shards: [] };
  let excess = all.seconds - (budget.total - budget.shard);
  const sharded: Group[] = [];
  for (const each of slowestFirst) {
    if (excess <= 0 || each.seconds === 0) break;
    if (each.files.some((file) => NEVER_SHARDED.test(file))) continue;
    sharded.push(each);
    excess -= each.seconds;
  }
  return { always: merge(slowestFirst.filter((each) => !sharded.includes(each))), shards: pack(sharded, budget.shard) };
}

/** The shard of a commit, from 1. It needs only the hash, because a shallow clone cannot count commits. */
export function shardOfCommit(hash: string, shardCount: number): number {
  return (Number.parseInt(hash.slice(0, 8), 16) % shardCount) + 1;
}

/** A file without a duration costs nothing, so a new file always runs. Real-time files run one at a time. */
function costOf(file: string, { seconds, speedup }: Durations): number {
  return (seconds[file] ?? 0) / (file.endsWith('.realtime.test.ts') ? 1 : speedup);
}

/** First-fit decreasing bin packing. A file above the capacity gets a shard of its own. */
function pack(slowestFirst: readonly Group[], capacity: number): Group[] {
  const shards: Group[][] = [];
  for (const each of slowestFirst) {
    const shard = shards.find((members) => merge(members).seconds + each.seconds <= capacity);
    if (shard === undefined) shards.push([each]);
    else shard.push(each);
  }
  return shards.map(merge);
}

function merge(groups: readonly Group[]): Group {
  return {
    files: groups.flatMap(({ files }) => files),
    seconds: groups.reduce((sum, { seconds }) => sum + seconds, 0),
  };
}
