/**
 * Records the first entry stored and the first entry committed at each index during a run, for monitors to compare
 * later logs with. Uses parallel arrays because a run has very many indices.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { type Entry, entryAt } from './raft-log.ts';
import type { RaftState } from './raft-state.ts';

interface StoredEntry {
  readonly entry: Entry;
  readonly previousTerm: number | undefined;
}

/** The first entry stored on any node at each index and term. */
export class FirstStored {
  private readonly entries: (Entry | undefined)[] = [];
  private readonly previousTerms: (number | undefined)[] = [];
  /** Entries from other terms at the same index, which are rare. */
  private readonly otherTerms = new Map<number, StoredEntry[]>();

  /** Whether the entry and its preceding term match the first ones recorded. Records them if they are the first. */
  agrees(index: number, entry: Entry, previousTerm: number | undefined): boolean {
    const first = this.entries[index];
    if (first === undefined) {
      this.entries[index] = entry;
      this.previousTerms[index] = previousTerm;
      return true;
    }
    if (first.term === entry.term) return this.previousTerms[index] === previousTerm && sameEntry(first, entry);
    const others = this.otherTerms.get(index) ?? [];
    const other = others.find((each) => each.entry.term === entry.term);
    if (other !== undefined) return other.previousTerm === previousTerm && sameEntry(other.entry, entry);
    this.otherTerms.set(index, [...others, { entry, previousTerm }]);
    return true;
  }
}

export interface CommittedEntry {
  readonly entry: Entry;
  /** The term of the node that first committed the entry. */
  readonly inTerm: number;
  readonly by: NodeIndex;
}

/** The first entry committed at each index, with the committing node and its term. Index 0 is unused. */
export class FirstCommitted {
  private readonly entries: (Entry | undefined)[] = [];
  private readonly inTerms: number[] = [];
  private readonly by: NodeIndex[] = [];

  /** Records a node's newly committed entries. Returns the first index that conflicts with an earlier commit, or 0. */
  record(node: NodeIndex, before: RaftState | undefined, after: RaftState): number {
    const from = Math.max(before?.commitIndex ?? 0, after.log.snapshotIndex);
    let differing = 0;
    for (let index = from + 1; index <= after.commitIndex; index++) {
      const entry = entryAt(after.log, index);
      if (entry === undefined) continue;
      const first = this.entries[index];
      if (first === undefined) this.add(index, entry, after.term, node);
      else if (differing === 0 && !sameEntry(first, entry)) differing = index;
    }
    return differing;
  }

  /** The last index committed in a term before `term`, or 0 if there is none. */
  lastBefore(term: number): number {
    let index = this.entries.length - 1;
    while (index > 0 && (this.inTerms[index] ?? Number.POSITIVE_INFINITY) >= term) index -= 1;
    return Math.max(0, index);
  }

  at(index: number): CommittedEntry | undefined {
    const entry = this.entries[index];
    const inTerm = this.inTerms[index];
    const by = this.by[index];
    return entry === undefined || inTerm === undefined || by === undefined ? undefined : { entry, inTerm, by };
  }

  private add(index: number, entry: Entry, inTerm: number, by: NodeIndex): void {
    this.entries[index] = entry;
    this.inTerms[index] = inTerm;
    this.by[index] = by;
  }
}

/** Entries without a request, such as those on a witness, are compared by term only. */
export function sameEntry(a: Entry, b: Entry): boolean {
  if (a === b) return true;
  if (a.request === null || b.request === null) return a.term === b.term;
  return a.term === b.term && a.request.client === b.request.client && a.request.number === b.request.number;
}
