/**
 * The log: a snapshot of everything up to `snapshotIndex`, and the entries after it. Indices start at 1 and never
 * change (sections 5.3 and 7). Entries are shared between logs and never copied.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { Request } from '../protocol.ts';
import type { Machine } from './state-machine.ts';

export interface Entry {
  readonly term: number;
  /** A client request; null in a leader's initial no-op entry and in configuration entries that no client requested. */
  readonly request: Request | null;
  readonly membership: Membership | null;
}

export interface RaftLog {
  readonly snapshotIndex: number;
  readonly snapshotTerm: number;
  readonly snapshotMachine: Machine;
  readonly snapshotMembership: Membership;
  readonly entries: readonly Entry[];
}

export function lastIndexOf(log: RaftLog): number {
  return log.snapshotIndex + log.entries.length;
}

export function lastTermOf(log: RaftLog): number {
  return termAt(log, lastIndexOf(log)) ?? log.snapshotTerm;
}

/** Undefined if the entry is compacted or past the end of the log; 0 at index 0. */
export function termAt(log: RaftLog, index: number): number | undefined {
  return index === log.snapshotIndex ? log.snapshotTerm : entryAt(log, index)?.term;
}

/** The bounds check avoids negative array indices, which would deoptimize every access. */
export function entryAt({ snapshotIndex, entries }: RaftLog, index: number): Entry | undefined {
  return index > snapshotIndex ? entries[index - snapshotIndex - 1] : undefined;
}

export function entriesFrom(log: RaftLog, index: number, limit: number): readonly Entry[] {
  const start = index - log.snapshotIndex - 1;
  return start >= log.entries.length ? NO_ENTRIES : log.entries.slice(start, start + limit);
}

export const NO_ENTRIES: readonly Entry[] = [];

export function withEntries(log: RaftLog, entries: readonly Entry[]): RaftLog {
  const { snapshotIndex, snapshotTerm, snapshotMachine, snapshotMembership } = log;
  return { snapshotIndex, snapshotTerm, snapshotMachine, snapshotMembership, entries };
}

export function appendEntry(log: RaftLog, entry: Entry): RaftLog {
  return withEntries(log, log.entries.toSpliced(log.entries.length, 0, entry));
}

/** The active configuration: the latest one in the log, whether or not it is committed (section 6). */
export function membershipOf(log: RaftLog): Membership {
  for (let index = log.entries.length - 1; index >= 0; index--) {
    const membership = log.entries[index]?.membership;
    if (membership != null) return membership;
  }
  return log.snapshotMembership;
}

/** Replaces the entries up to `machine.appliedIndex` with a snapshot of `machine` (section 7). */
export function compact(log: RaftLog, machine: Machine): RaftLog {
  const upTo = machine.appliedIndex;
  const kept = log.entries.slice(upTo - log.snapshotIndex);
  const dropped = withEntries(log, log.entries.slice(0, upTo - log.snapshotIndex));
  return {
    snapshotIndex: upTo,
    snapshotTerm: termAt(log, upTo) ?? log.snapshotTerm,
    snapshotMachine: machine,
    snapshotMembership: membershipOf(dropped),
    entries: kept,
  };
}

/** A cluster configuration. During joint consensus, a quorum needs a majority of both `voters` and `outgoing`. */
export interface Membership {
  readonly voters: readonly NodeIndex[];
  readonly outgoing: readonly NodeIndex[] | null;
  readonly learners: readonly NodeIndex[];
}
