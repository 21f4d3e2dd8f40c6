/** Single-decree Paxos: settings, node state and messages. Every node is a proposer, an acceptor and a learner. */

import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { type DeclaredValues, flag, integer, TEN_MINUTES_MS } from '../settings.ts';
import type { Ballot } from './ballot.ts';
import { type NodeBits, type PhaseQuorums, QUORUM_SETTINGS } from './phase-quorums.ts';

export const SETTINGS = {
  ...QUORUM_SETTINGS,
  retryMinMs: integer('retry_min_ms', 150, [1, TEN_MINUTES_MS])(
    'is the minimum time before a proposer retries with a higher ballot; it doubles with each attempt',
  ),
  retryMaxMs: integer('retry_max_ms', 300, [1, TEN_MINUTES_MS])(
    'is the maximum retry delay; the delay is sampled from the range',
  ),
  retriesAtOnce: flag(
    'retry_at_once',
    false,
  )('makes a rejected proposer retry immediately with a higher ballot, so that two proposers may duel forever'),
};

export interface PaxosConfig extends PaxosSwitches, DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
}

/** An acceptor's durable state. */
export interface PaxosDurable {
  readonly promised: Ballot;
  readonly acceptedBallot: Ballot;
  /** Null until a value is accepted. */
  readonly accepted: number | null;
}

interface PaxosClient {
  readonly client: number;
  readonly number: number;
}

export interface PaxosState extends PaxosDurable, NodeState<PaxosConfig> {
  /** The highest ballot seen. */
  readonly seen: Ballot;
  readonly phase: 'idle' | 'prepare' | 'accept';
  /** This node's current or most recent ballot as a proposer. */
  readonly ballot: Ballot;
  readonly heard: NodeBits;
  /** The highest ballot that the promises reported. */
  readonly reportedBallot: Ballot;
  /** The reported value in phase 1; the proposed value in phase 2. */
  readonly value: number | null;
  /** The first value that a client requested at this node. */
  readonly proposal: number | null;
  readonly learned: number | null;
  readonly waiting: readonly PaxosClient[];
  /** Consecutive failed ballots, for exponential backoff. */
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

/** Config fields shared by Paxos and Multi-Paxos: the quorums and the seeded bug flags. */
export interface PaxosSwitches {
  readonly quorums: PhaseQuorums;
  readonly takesAnyReported: boolean;
  readonly countsStalePromises: boolean;
  readonly acceptKeepsPromise: boolean;
}
