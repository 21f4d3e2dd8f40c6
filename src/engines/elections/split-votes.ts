/**
 * How often votes split, and how long a cluster is without a leader on average: the closed forms of Ongaro's
 * dissertation on Raft (2014, chapter on the evaluation of leader election), with the range of timeouts left free.
 *
 * They assume that whoever is left may win, one constant latency, and timers that all began with the last heartbeat.
 * For percentiles, spread-out latencies and servers that lack entries there is the simulation of
 * `simulate-elections.ts`.
 */
import type { Milliseconds, Probability } from '../../kernel/units.ts';

export interface Candidacy {
  /** Members, the failed ones included. */
  readonly nodes: number;
  /** Members that are left to vote. */
  readonly live: number;
  readonly timeoutMinMs: Milliseconds;
  readonly timeoutMaxMs: Milliseconds;
  readonly oneWayMs: Milliseconds;
}

/**
 * The chance that an election ends without a winner: so many timers expire within one latency of the first that no
 * majority is left for it. Of s timers, uniform over a range, at least c - 1 others or all lie within a share l of it
 * after the first.
 */
export function splitVoteRate({ nodes, live, timeoutMinMs, timeoutMaxMs, oneWayMs }: Candidacy): Probability {
  const rangeMs = timeoutMaxMs - timeoutMinMs;
  if (rangeMs <= oneWayMs) return 1;
  const share = oneWayMs / rangeMs;
  const candidatesThatSplit = live - Math.floor(nodes / 2) + 1;
  let rate = 0;
  for (let within = candidatesThatSplit - 1; within <= live; within++) {
    rate += choose(live, within) * share ** within * (1 - share) ** (live - within);
  }
  return Math.min(1, rate);
}

/**
 * From the crash of the leader, at any moment between two heartbeats, to the first heartbeat of the next; infinite if
 * votes always split.
 */
export function meanLeaderlessMs(
  candidacy: Candidacy & { readonly heartbeatMs: Milliseconds; readonly voteWriteMs: Milliseconds },
): Milliseconds {
  const { live, timeoutMinMs, timeoutMaxMs, oneWayMs, heartbeatMs, voteWriteMs } = candidacy;
  const firstTimeoutMs = timeoutMinMs + (timeoutMaxMs - timeoutMinMs) / (live + 1);
  const roundMs = firstTimeoutMs + oneWayMs;
  return roundMs / (1 - splitVoteRate(candidacy)) + oneWayMs + voteWriteMs - heartbeatMs / 2;
}

function choose(n: number, k: number): number {
  let ways = 1;
  for (let index = 0; index < k; index++) ways = (ways * (n - index)) / (index + 1);
  return ways;
}
