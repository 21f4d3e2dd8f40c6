/**
 * Log replication: sections 5.3 and 5.4. Leaders send ahead of acknowledgements, each entry once; a message that finds
 * a gap makes the follower say where its log ends, and the next heartbeat or answer goes on from there.
 *
 * A heartbeat that brings no news leaves the follower's state as it is, and its answer the leader's: most of a
 * cluster's life is that.
 */

import type { NodeIndex } from '../../../kernel/units.ts';
import { NO_OUTPUTS } from '../protocol.ts';
import { afterSending, appendFor, broadcast } from './broadcast.ts';
import { applyTo, commitTo, compacted } from './commit.ts';
import { followingFirst, hear, heardTimer } from './follower.ts';
import {
  type Entry,
  lastIndexOf,
  type Membership,
  membershipOf,
  type RaftLog,
  termAt,
  withEntries,
} from './raft-log.ts';
import {
  type AppendEntries,
  type Appended,
  persist,
  type RaftOutput,
  type RaftState,
  type RaftStep,
  timer,
  withElement,
  withMatch,
  withReplicated,
  withTenure,
} from './raft-state.ts';
import { answerReads, startLease } from './reads.ts';

export function onHeartbeatTimer(state: RaftState): RaftStep {
  if (state.role !== 'leader') return { state, outputs: NO_OUTPUTS };
  const outputs: RaftOutput[] = [];
  const next = broadcast(state.config.reads === 'lease' ? startLease(state, outputs) : state, outputs);
  outputs.push(timer('heartbeat', state.config.heartbeatMs));
  return { state: next, outputs };
}

export function onAppendEntries(state: RaftState, from: NodeIndex, message: AppendEntries): RaftStep {
  if (message.term < state.term) return { state, outputs: [refusal(state, from, 0, message.round)] };
  const heard = hear(state, from);
  const waiting = heardTimer(state);
  const conflict = conflictOf(heard.log, message);
  if (conflict !== 0)
    return { state: heard, outputs: followingFirst(state, [waiting, refusal(heard, from, conflict, message.round)]) };
  const match = message.prevLogIndex + message.entries.length;
  const log = state.config.rules.append(heard.log, message);
  const next = learn(heard, log, Math.min(message.leaderCommit, match));
  const reply: RaftOutput = {
    kind: 'send',
    to: from,
    message: { kind: 'Appended', term: next.term, success: true, index: match, round: message.round },
  };
  const outputs = next.log === state.log ? [waiting, reply] : [waiting, persist(next), reply];
  return { state: next, outputs: followingFirst(state, outputs) };
}

/** 0 where the logs agree at `prevLogIndex`; else the index from which the leader should try. */
function conflictOf(log: RaftLog, { prevLogIndex, prevLogTerm }: AppendEntries): number {
  const last = lastIndexOf(log);
  if (prevLogIndex > last) return last + 1;
  // Entries covered by the snapshot are committed and therefore agree.
  if (prevLogIndex <= log.snapshotIndex || termAt(log, prevLogIndex) === prevLogTerm) return 0;
  return firstOfTerm(log, prevLogIndex);
}

/** The first index of the conflicting term: the leader skips the whole term (end of section 5.3). */
function firstOfTerm(log: RaftLog, at: number): number {
  const term = termAt(log, at);
  let index = at;
  while (index > log.snapshotIndex + 1 && termAt(log, index - 1) === term) index -= 1;
  return index;
}

function refusal({ term }: RaftState, to: NodeIndex, index: number, round: number): RaftOutput {
  return { kind: 'send', to, message: { kind: 'Appended', term, success: false, index, round } };
}

/** The log with what is new and without what conflicts, and only without that (section 5.3). */
export function append(log: RaftLog, { prevLogIndex, entries }: AppendEntries): RaftLog {
  let skip = Math.max(0, log.snapshotIndex - prevLogIndex);
  while (skip < entries.length && termAt(log, prevLogIndex + 1 + skip) === entries[skip]?.term) skip += 1;
  if (skip >= entries.length) return log;
  return replaceFrom(log, prevLogIndex + 1 + skip, skip === 0 ? entries : entries.slice(skip));
}

export function replaceFrom(log: RaftLog, index: number, entries: readonly Entry[]): RaftLog {
  const keeps = index - log.snapshotIndex - 1;
  return withEntries(log, log.entries.toSpliced(keeps, log.entries.length - keeps, ...entries));
}

/** The configuration in force with another log: only what was removed or added may change it. */
function membershipWith({ log: { entries: before }, membership }: RaftState, log: RaftLog): Membership {
  const { entries } = log;
  const kept = before.length;
  if (entries.length < kept || (kept > 0 && entries[kept - 1] !== before[kept - 1])) return membershipOf(log);
  for (let at = kept; at < entries.length; at++) if (entries[at]?.membership != null) return membershipOf(log);
  return membership;
}

/** A follower's new log, and what its leader says is committed, in one step. */
function learn(state: RaftState, appended: RaftLog, told: number): RaftState {
  const { config, commitIndex, machine, nextIndex, matchIndex } = state;
  const index = config.rules.commitIndexOf(commitIndex, told);
  const membership = appended === state.log ? state.membership : membershipWith(state, appended);
  if (index > commitIndex) {
    const applied = applyTo(state, appended, index, undefined);
    return withReplicated(state, compacted(state, appended), membership, index, applied, nextIndex, matchIndex);
  }
  if (appended === state.log && index === commitIndex) return state;
  return withReplicated(state, appended, membership, index, machine, nextIndex, matchIndex);
}

export function onAppended(state: RaftState, from: NodeIndex, message: Appended): RaftStep {
  if (state.role !== 'leader' || message.term !== state.term) return { state, outputs: NO_OUTPUTS };
  const { success, index, round } = message;
  const heard = withAnswer(state, from, round);
  if (!success) return resend(heard, from, index);
  if (index > (heard.matchIndex[from] ?? 0)) return onMatch(heard, from, index);
  return heard.tenure.pendingReads.length > 0 && heard !== state
    ? answerReads(heard)
    : { state: heard, outputs: NO_OUTPUTS };
}

function withAnswer(state: RaftState, from: NodeIndex, round: number): RaftState {
  const { active, answeredRound } = state.tenure;
  const isNewRound = round > (answeredRound[from] ?? 0);
  const isActive = active[from] === true;
  if (!isNewRound && isActive) return state;
  return withTenure(state, {
    active: isActive ? active : withElement(active, from, true),
    answeredRound: isNewRound ? withElement(answeredRound, from, round) : answeredRound,
  });
}

function onMatch(state: RaftState, from: NodeIndex, index: number): RaftStep {
  const next = Math.max(state.nextIndex[from] ?? 0, index + 1);
  const nextIndex = next === state.nextIndex[from] ? state.nextIndex : withElement(state.nextIndex, from, next);
  const matchIndex = withElement(state.matchIndex, from, index);
  const commitIndex = committedBy(state, matchIndex);
  const { pendingReads, transferee } = state.tenure;
  const isHanded = transferee === from && index === lastIndexOf(state.log);
  const committed: RaftStep =
    commitIndex > state.commitIndex
      ? commitTo(state, commitIndex, nextIndex, matchIndex)
      : { state: withMatch(state, nextIndex, matchIndex), outputs: NO_OUTPUTS };
  if (pendingReads.length === 0 && !isHanded) return committed;
  const answered = answerReads(committed.state);
  const outputs = [...committed.outputs, ...answered.outputs];
  const { tenure, log } = answered.state;
  if (tenure.transferee === from && index === lastIndexOf(log))
    outputs.push({ kind: 'send', to: from, message: { kind: 'TimeoutNow', term: state.term } });
  return { state: answered.state, outputs };
}

/** To the follower that told where its log goes on. */
function resend(state: RaftState, to: NodeIndex, index: number): RaftStep {
  const next = Math.max(1, Math.min(index, state.nextIndex[to] ?? 1));
  const message = appendFor(state, to, next);
  const nextIndex = withElement(state.nextIndex, to, afterSending(state, next));
  return { state: withMatch(state, nextIndex, state.matchIndex), outputs: [{ kind: 'send', to, message }] };
}

/** The greatest index that may be committed. */
function committedBy(state: RaftState, matchIndex: readonly number[]): number {
  let best = state.commitIndex;
  for (const index of matchIndex)
    if (index > best && state.config.rules.mayCommit(state, matchIndex, index)) best = index;
  return best;
}

/**
 * A majority has it, and its entry is of the leader's own term: one of an earlier term that a majority has may still be
 * overwritten (section 5.4.2 and Figure 8).
 */
export function mayCommit({ log, term, membership }: RaftState, matchIndex: readonly number[], index: number): boolean {
  return termAt(log, index) === term && isStored(membership, matchIndex, index);
}

/** Whether a majority stores the entry: in joint consensus, of both configurations. */
export function isStored({ voters, outgoing }: Membership, matchIndex: readonly number[], index: number): boolean {
  return isStoredBy(voters, matchIndex, index) && (outgoing === null || isStoredBy(outgoing, matchIndex, index));
}

function isStoredBy(voters: readonly NodeIndex[], matchIndex: readonly number[], index: number): boolean {
  let count = 0;
  for (const voter of voters) if ((matchIndex[voter] ?? 0) >= index) count += 1;
  return 2 * count > voters.length;
}
