/**
 * The split vote rate and the mean leaderless time: the closed forms from Ongaro's dissertation on Raft (2014, chapter
 * on the evaluation of leader election), generalized to any timeout range.
 *
 * The formulas assume that every surviving server can win, that latency is constant, and that all timers started at the
 * last heartbeat. For percentiles, variable latency and outdated logs, use `simulate-elections.ts`.
 */
import type { Milliseconds, Probability } from '../../kernel/units.ts';

export interface ElectionParameters {
  /** Number of members, including failed members. */
  readonly nodes: number;
  /** Number of members that can vote. */
  readonly live: number;
  readonly timeoutMinMs: Milliseconds;
  readonly timeoutMaxMs: Milliseconds;
  readonly oneWayMs: Milliseconds;
}

/**
 * The probability of a split vote: enough timers expire within one latency of the first that its server cannot win a
 * majority. With s timers uniform over a range and c candidates needed for a split, this is the probability that at
 * least c - 1 others fall within a fraction l of the range after the first.
 */
export function splitVoteRate({ nodes, live, timeoutMinMs, timeoutMaxMs, oneWayMs }: ElectionParameters): Probability {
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
 * Mean time from a leader crash, at a random point between two heartbeats, to the next leader's first heartbeat.
 * Infinite if votes always split.
 */
export function meanLeaderlessMs(
  parameters: ElectionParameters & { readonly heartbeatMs: Milliseconds; readonly voteWriteMs: Milliseconds },
): Milliseconds {
  const { live, timeoutMinMs, timeoutMaxMs, oneWayMs, heartbeatMs, voteWriteMs } = parameters;
  const firstTimeoutMs = timeoutMinMs + (timeoutMaxMs - timeoutMinMs) / (live + 1);
  const roundMs = firstTimeoutMs + oneWayMs;
  return roundMs / (1 - splitVoteRate(parameters)) + oneWayMs + voteWriteMs - heartbeatMs / 2;
}

function choose(n: number, k: number): number {
  let ways = 1;
  for (let index = 0; index < k; index++) ways = (ways * (n - index)) / (index + 1);
  return ways;
}
