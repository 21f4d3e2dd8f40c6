/** Log compaction (section 7 and Figure 13). A snapshot is sent in a single message, as a log without entries. */
import type { NodeIndex } from '../../../kernel/units.ts';
import { NO_OUTPUTS } from '../protocol.ts';
import { followLeader, heardLeaderTimer, withFollowerTimers } from './follower.ts';
import { membershipOf, NO_ENTRIES, type RaftLog, termAt, withEntries } from './raft-log.ts';
import {
  type InstallSnapshot,
  persist,
  type RaftOutput,
  type RaftState,
  type RaftStep,
  withReplicated,
} from './raft-state.ts';

/** A witness receives the snapshot without the state machine's data. */
export function snapshotFor(log: RaftLog, isForWitness: boolean): RaftLog {
  if (!isForWitness) return withEntries(log, NO_ENTRIES);
  const { snapshotIndex, snapshotTerm, snapshotMembership } = log;
  const snapshotMachine = { appliedIndex: snapshotIndex, values: [], sessions: [] };
  return { snapshotIndex, snapshotTerm, snapshotMachine, snapshotMembership, entries: NO_ENTRIES };
}

export function onInstallSnapshot(state: RaftState, from: NodeIndex, message: InstallSnapshot): RaftStep {
  const { log: snapshot, round } = message;
  const { snapshotIndex: index } = snapshot;
  const reply = (term: number, success: boolean): RaftOutput => {
    return { kind: 'send', to: from, message: { kind: 'Appended', term, success, index: success ? index : 0, round } };
  };
  if (message.term < state.term) return { state, outputs: [reply(state.term, false)] };
  const follower = followLeader(state, from);
  const next = index <= follower.commitIndex ? follower : install(follower, snapshot);
  const stored = next === follower ? NO_OUTPUTS : [persist(next)];
  const outputs = [heardLeaderTimer(state), ...stored, reply(next.term, true)];
  return { state: next, outputs: withFollowerTimers(state, outputs) };
}

/** Entries after the snapshot are kept when the log agrees with it (Figure 13, step 6). */
function install(state: RaftState, snapshot: RaftLog): RaftState {
  const { snapshotIndex, snapshotTerm, snapshotMachine } = snapshot;
  const agrees = termAt(state.log, snapshotIndex) === snapshotTerm;
  const entries = agrees ? state.log.entries.slice(snapshotIndex - state.log.snapshotIndex) : NO_ENTRIES;
  const log = withEntries(snapshot, entries);
  const { nextIndex, matchIndex } = state;
  return withReplicated(state, log, membershipOf(log), snapshotIndex, snapshotMachine, nextIndex, matchIndex);
}
