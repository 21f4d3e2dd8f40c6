/**
 * CASPaxos: settings, node state and messages. Every node is both a proposer and an acceptor.
 */
import type { MessagesOf } from '../kit/messages.ts';
import type { MutableStore, Sessions, Store } from '../kit/register-store.ts';
import type { Ballot } from '../paxos/ballot.ts';
import type { NodeBits } from '../paxos/phase-quorums.ts';
import type { NodeState, Output, Request, Step } from '../protocol.ts';
import { type DeclaredValues, integer, MINUTE_MS } from '../settings.ts';

export const SETTINGS = {
  retryMs: integer('retry_ms', 50, [1, MINUTE_MS])(
    'is the minimum time before an incomplete change is retried; it doubles with each retry, and the maximum is twice the minimum',
  ),
};

export interface CasConfig extends DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
  /** Applies a request to a register, ignoring duplicates. */
  apply(cell: MutableStore, request: Request): void;
  /** Whether the requests may complete after phase 1. Always false in the correct protocol. */
  isDecided(requests: readonly Request[]): boolean;
}

/** A register's value and its client table. */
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

/** A change to one key that this node is proposing. */
export interface Change {
  readonly key: number;
  readonly ballot: Ballot;
  /** Nodes that have replied in this phase. */
  readonly heard: NodeBits;
  /** The highest ballot reported. */
  readonly best: Ballot;
  /** The reported state in phase 1; the proposed state in phase 2. */
  readonly cell: Cell;
  /** Empty in phase 1. In phase 2, the requests applied to the proposed state. */
  readonly requests: readonly Request[];
}

export interface CasDurable {
  /** Indexed by key. */
  readonly registers: readonly (Register | null)[];
}

export interface CasState extends NodeState<CasConfig>, CasDurable {
  readonly changes: readonly Change[];
  readonly waiting: readonly Request[];
  /** Consecutive failed attempts, for exponential backoff. */
  readonly attempts: number;
}

interface KeyedBallot {
  readonly key: number;
  readonly ballot: Ballot;
}

export type CasMessage = MessagesOf<{
  prepare: KeyedBallot;
  accepted: KeyedBallot;
  promise: KeyedBallot & { accepted: Ballot; cell: Cell };
  accept: KeyedBallot & { cell: Cell };
  rejected: KeyedBallot & { promised: Ballot };
}>;

export type CasOutput = Output<CasMessage, CasDurable>;
export type CasStep = Step<CasState, CasMessage, CasDurable>;
