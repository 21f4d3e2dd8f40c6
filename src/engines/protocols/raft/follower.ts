/**
 * Transitions to the follower role, shared by elections, replication, snapshots and membership changes.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import { NO_OUTPUTS } from '../protocol.ts';
import {
  electionTimer,
  NO_TENURE,
  type RaftOutput,
  type RaftState,
  stateOf,
  timer,
  withHeardLeader,
} from './raft-state.ts';

export const EMPTY: readonly never[] = [];

/** Becomes a follower in `term`. `leader` is null if the leader is not yet known. */
export function becomeFollower(state: RaftState, term: number, leader: NodeIndex | null): RaftState {
  return stateOf({
    ...state,
    role: 'follower',
    term,
    votedFor: term > state.term ? null : state.votedFor,
    leader,
    votes: EMPTY,
    nextIndex: EMPTY,
    matchIndex: EMPTY,
    tenure: NO_TENURE,
  });
}

/** Cancels the leader's timers and arms the election timer. */
export function followerTimers(state: RaftState): RaftOutput[] {
  return [
    { kind: 'cancel_timer', timer: 'heartbeat' },
    { kind: 'cancel_timer', timer: 'check_quorum' },
    { kind: 'cancel_timer', timer: 'lease_0' },
    { kind: 'cancel_timer', timer: 'lease_1' },
    { kind: 'cancel_timer', timer: 'transfer' },
    electionTimer(state),
  ];
}

/** Follows the sender of a message from the current term's leader. Returns the same state if nothing changes. */
export function followLeader(state: RaftState, from: NodeIndex): RaftState {
  const isFollowing = state.role === 'follower' && state.leader === from;
  const follower = isFollowing ? state : becomeFollower(state, state.term, from);
  return follower.heardLeader ? follower : withHeardLeader(follower, true);
}

export function heardLeaderTimer({ config }: RaftState): RaftOutput {
  return timer('heard_leader', config.electionTimeoutMinMs);
}

/**
 * Prepends the timer changes needed when a node hears from a leader after being leaderless or being the leader itself.
 */
export function withFollowerTimers(state: RaftState, outputs: readonly RaftOutput[]): readonly RaftOutput[] {
  const leads = state.role === 'leader';
  if (state.heardLeader && !leads) return outputs;
  const cancelElection: readonly RaftOutput[] = state.heardLeader
    ? NO_OUTPUTS
    : [{ kind: 'cancel_timer', timer: 'election' }];
  return [...(leads ? followerTimers(state) : NO_OUTPUTS), ...cancelElection, ...outputs];
}
