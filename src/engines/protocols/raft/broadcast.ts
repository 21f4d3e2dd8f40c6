/**
 * The sending half of log replication: builds the AppendEntries and InstallSnapshot messages of a leader.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { type Entry, entriesFrom, lastIndexOf, termAt } from './raft-log.ts';
import {
  isWitness,
  persist,
  type RaftMessage,
  type RaftOutput,
  type RaftState,
  type RaftStep,
  receiversOf,
  withMatch,
} from './raft-state.ts';
import { snapshotFor } from './snapshots.ts';

/**
 * Appends a message for every peer to `outputs`: its unsent entries, or a heartbeat. Peers with the same next index
 * share one message object.
 */
export function broadcast(state: RaftState, outputs: RaftOutput[]): RaftState {
  const last = lastIndexOf(state.log);
  const { config, self, membership } = state;
  let nextIndex: number[] | undefined;
  let shared: RaftMessage | undefined;
  let sharedNext = -1;
  for (const to of receiversOf(membership)) {
    if (to === self) continue;
    const next = state.nextIndex[to] ?? 0;
    if (shared === undefined || next !== sharedNext || isWitness(config, to)) {
      shared = appendFor(state, to, next);
      sharedNext = isWitness(config, to) ? -1 : next;
    }
    outputs.push({ kind: 'send', to, message: shared });
    if (next > last) continue;
    nextIndex ??= state.nextIndex.slice();
    nextIndex[to] = nextIndexAfterSend(state, next);
  }
  return nextIndex === undefined ? state : withMatch(state, nextIndex, state.matchIndex);
}

export function appendFor(state: RaftState, to: NodeIndex, next: number): RaftMessage {
  const { log, term, commitIndex, config } = state;
  const { round } = state.tenure;
  if (next <= log.snapshotIndex)
    return { kind: 'InstallSnapshot', term, log: snapshotFor(log, isWitness(config, to)), round };
  const entries = entriesFrom(log, next, config.maxEntries);
  return {
    kind: 'AppendEntries',
    term,
    prevLogIndex: next - 1,
    prevLogTerm: termAt(log, next - 1) ?? 0,
    entries: entries.length > 0 && isWitness(config, to) ? entries.map(withoutCommand) : entries,
    leaderCommit: commitIndex,
    round,
  };
}

/** A witness receives entries without their commands. */
function withoutCommand({ term, membership }: Entry): Entry {
  return { term, request: null, membership };
}

export function nextIndexAfterSend({ log, config }: RaftState, next: number): number {
  return next <= log.snapshotIndex ? log.snapshotIndex + 1 : Math.min(lastIndexOf(log) + 1, next + config.maxEntries);
}

/** Replicates a new entry in the leader's log: sends it to the peers, persists it, then acknowledges it to itself. */
export function replicate(state: RaftState): RaftStep {
  const outputs: RaftOutput[] = [];
  const next = broadcast(state, outputs);
  const { term, log, self } = next;
  const selfAck: RaftMessage = {
    kind: 'Appended',
    term,
    success: true,
    index: lastIndexOf(log),
    round: next.tenure.round,
  };
  outputs.push(persist(next), { kind: 'send', to: self, message: selfAck });
  return { state: next, outputs };
}
