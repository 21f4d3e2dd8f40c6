/**
 * Tracks acceptances in one Paxos instance. A value is chosen once a phase-2 quorum has accepted it in one ballot,
 * whether or not any node has learned it. An acceptance that was lost in a crash before it was durable is retracted
 * when the node restarts.
 */
import type { Ballot } from './ballot.ts';
import { isQuorum, type NodeBits, type PhaseQuorum } from './phase-quorums.ts';

export interface Vote<Value> {
  readonly ballot: Ballot;
  readonly value: Value;
  /** The nodes that accepted the value. */
  bits: NodeBits;
}

type IsSame<Value> = (a: Value, b: Value) => boolean;

/** Records an acceptance, and returns the combined vote for that value and ballot. */
export function castVote<Value>(
  votes: Vote<Value>[],
  { ballot, value, bits }: Vote<Value>,
  isSame: IsSame<Value>,
): Vote<Value> {
  const existing = votes.find((each) => each.ballot === ballot && isSame(each.value, value));
  const vote = existing ?? { ballot, value, bits: 0 };
  if (existing === undefined) votes.push(vote);
  vote.bits |= bits;
  return vote;
}

/** Retracts acceptances above the persisted ballot, which were never durable. */
export function retractVotes(votes: readonly Vote<unknown>[], bits: NodeBits, durable: Ballot): void {
  for (const vote of votes) if (vote.ballot > durable) vote.bits &= ~bits;
}

/** If `vote` is chosen, returns another chosen vote with a different value, if there is one. */
export function findConflictingChoice<Value>(
  votes: readonly Vote<Value>[],
  vote: Vote<Value>,
  phase2: PhaseQuorum,
  isSame: IsSame<Value>,
): Vote<Value> | undefined {
  if (!isQuorum(phase2, vote.bits)) return undefined;
  return votes.find((each) => !isSame(each.value, vote.value) && isQuorum(phase2, each.bits));
}
