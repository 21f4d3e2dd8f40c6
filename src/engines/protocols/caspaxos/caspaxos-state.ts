/**
 * CASPaxos: what a node holds and what it sends. Every node proposes and accepts.
 */
import type { MessagesOf } from '../kit/messages.ts';
import type { OpenStore, Sessions, Store } from '../kit/register-store.ts';
import type { Ballot } from '../paxos/ballot.ts';
import type { NodeBits } from '../paxos/phase-quorums.ts';
import type { NodeState, Output, Request, Step } from '../protocol.ts';
import { type DeclaredValues, integer, MINUTE_MS } from '../settings.ts';

export const SETTINGS = {
  retryMs: integer('retry_ms', 50, [1, MINUTE_MS])(
    'is the shortest time after which a change that has not ended begins again; doubles with each, and the longest is twice that',
  ),
};

export interface CasConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** Does a request to a register, once however often it comes. */
  apply(cell: OpenStore, request: Request): void;
  /** Whether requests are done once a majority has told the state: none is before the change is accepted. */
  isDecided(requests: readonly Request[]): boolean;
}

/** A value, and whose requests made it. */
interface Cell {
  readonly store: Store;
  readonly sessions: Sessions;
}

export interface Register {
  readonly promised: Ballot;
  /** The ballot in which `cell` was accepted. */
  readonly accepted: Ballot;
  readonly cell: Cell;
}

/** A change of one key that this node has under way. */
export interface Change {
  readonly key: number;
  readonly ballot: Ballot;
  /** Who has answered in this phase. */
  readonly heard: NodeBits;
  /** The highest ballot reported. */
  readonly best: Ballot;
  /** The state reported; in phase 2 the state proposed. */
  readonly cell: Cell;
  /** Empty in phase 1; then what the proposed state has done. */
  readonly requests: readonly Request[];
}

export interface CasDurable {
  /** By key. */
  readonly registers: readonly (Register | null)[];
}

export interface CasState extends NodeState<CasConfig>, CasDurable {
  readonly changes: readonly Change[];
  readonly waiting: readonly Request[];
  /** Times in a row that changes came to nothing: they back off. */
  readonly attempts: number;
}

interface Ballots {
  readonly key: number;
  readonly ballot: Ballot;
}

export type CasMessage = MessagesOf<{
  prepare: Ballots;
  accepted: Ballots;
  promise: Ballots & { accepted: Ballot; cell: Cell };
  accept: Ballots & { cell: Cell };
  rejected: Ballots & { promised: Ballot };
}>;

export type CasOutput = Output<CasMessage, CasDurable>;
export type CasStep = Step<CasState, CasMessage, CasDurable>;
