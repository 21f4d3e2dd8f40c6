/**
 * Single-decree Paxos: what a node holds and what it sends. Every node is proposer, acceptor and learner.
 */

import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { type DeclaredValues, flag, integer, TEN_MINUTES_MS } from '../settings.ts';
import type { Ballot } from './ballot.ts';
import { type NodeBits, type PhaseQuorums, QUORUM_SETTINGS } from './phase-quorums.ts';

export const SETTINGS = {
  ...QUORUM_SETTINGS,
  retryMinMs: integer('retry_min_ms', 150, [1, TEN_MINUTES_MS])(
    'is how long a proposer waits, at least, before it tries a higher ballot; doubles with each try',
  ),
  retryMaxMs: integer('retry_max_ms', 300, [1, TEN_MINUTES_MS])(
    'is the same at most; the pause is drawn from the range',
  ),
  retriesAtOnce: flag(
    'retry_at_once',
    false,
  )('makes a rejected proposer try a higher ballot at once, so that two may duel forever'),
};

export interface PaxosConfig extends PaxosSwitches, DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
}

/** What an acceptor has on disk. */
export interface PaxosDurable {
  readonly promised: Ballot;
  readonly acceptedBallot: Ballot;
  /** Null as long as nothing was accepted. */
  readonly accepted: number | null;
}

interface PaxosClient {
  readonly client: number;
  readonly number: number;
}

export interface PaxosState extends PaxosDurable, NodeState<PaxosConfig> {
  /** The highest ballot heard of. */
  readonly seen: Ballot;
  readonly phase: 'idle' | 'prepare' | 'accept';
  /** The own ballot, of the phase under way or of the last one. */
  readonly ballot: Ballot;
  readonly heard: NodeBits;
  /** The highest ballot that the promises reported. */
  readonly reportedBallot: Ballot;
  /** In phase 1 the value reported; in phase 2 the value proposed. */
  readonly value: number | null;
  /** The value that the first client here wanted. */
  readonly proposal: number | null;
  readonly learned: number | null;
  readonly waiting: readonly PaxosClient[];
  /** Ballots in a row that came to nothing. */
  readonly attempts: number;
}

export type PaxosMessage = MessagesOf<{
  prepare: { ballot: Ballot };
  promise: { ballot: Ballot; acceptedBallot: Ballot; accepted: number | null };
  accept: { ballot: Ballot; value: number };
  accepted: { ballot: Ballot };
  rejected: { ballot: Ballot; promised: Ballot };
  /** A node with nothing to propose asks for the outcome. */
  ask: object;
  learn: { value: number };
}>;

export type PaxosOutput = Output<PaxosMessage, PaxosDurable>;
export type PaxosStep = Step<PaxosState, PaxosMessage, PaxosDurable>;

/** Switches in the configs of both. */
export interface PaxosSwitches {
  readonly quorums: PhaseQuorums;
  readonly takesAnyReported: boolean;
  readonly countsStalePromises: boolean;
  readonly acceptKeepsPromise: boolean;
}
