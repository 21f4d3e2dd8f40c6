/**
 * Transitions to the follower role, shared by elections, replication, snapshots and membership changes.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import { NO_OUTPUTS } from '../protocol.ts';
import { electionTimer, NO_TENURE, type RaftOutput, type RaftState, stateOf, timer, withHeard } from './raft-state.ts';

export const NOBODY: readonly never[] = [];

/** Falls back to following, in `term`; `leader` where the message shows one. */
export function becomeFollower(state: RaftState, term: number, leader: NodeIndex | null): RaftState {
  return stateOf({
    ...state,
    role: 'follower',
    term,
    votedFor: term > state.term ? null : state.votedFor,
    leader,
    votes: NOBODY,
    nextIndex: NOBODY,
    matchIndex: NOBODY,
    tenure: NO_TENURE,
  });
}

/** What a node that stops leading has to stop, and to start. */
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

/** A message of the term's leader: whoever hears it follows. The same state when it followed already. */
export function hear(state: RaftState, from: NodeIndex): RaftState {
  const isFollowing = state.role === 'follower' && state.leader === from;
  const follower = isFollowing ? state : becomeFollower(state, state.term, from);
  return follower.heardLeader ? follower : withHeard(follower, true);
}

export function heardTimer({ config }: RaftState): RaftOutput {
  return timer('heard_leader', config.electionTimeoutMinMs);
}

/** Outputs of a node that hears its leader. One that did not hear it before first stops what it did without. */
export function followingFirst(state: RaftState, outputs: readonly RaftOutput[]): readonly RaftOutput[] {
  const leads = state.role === 'leader';
  if (state.heardLeader && !leads) return outputs;
  const waits: readonly RaftOutput[] = state.heardLeader ? NO_OUTPUTS : [{ kind: 'cancel_timer', timer: 'election' }];
  return [...(leads ? followerTimers(state) : NO_OUTPUTS), ...waits, ...outputs];
}
