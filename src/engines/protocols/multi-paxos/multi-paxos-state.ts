/**
 * Multi-Paxos: what a node holds and what it sends.
 *
 * The log is an array of slots; an entry carries the ballot in which this node accepted it. All slots below `commit`
 * are chosen and applied.
 */
import type { MessagesOf } from '../kit/messages.ts';
import type { Sessions, Store } from '../kit/register-store.ts';
import { setTimer } from '../kit/steps.ts';
import type { Ballot } from '../paxos/ballot.ts';
import type { PaxosSwitches } from '../paxos/paxos-state.ts';
import { type NodeBits, QUORUM_SETTINGS } from '../paxos/phase-quorums.ts';
import type { Command, NodeState, Output, Step } from '../protocol.ts';
import { type DeclaredValues, integer, TEN_MINUTES_MS } from '../settings.ts';

export const SETTINGS = {
  ...QUORUM_SETTINGS,
  electionMinMs: integer('election_timeout_min_ms', 150, [1, TEN_MINUTES_MS])(
    'is how long a follower hears no leader, at least, before it starts phase 1; doubles with each lost election',
  ),
  electionMaxMs: integer('election_timeout_max_ms', 300, [1, TEN_MINUTES_MS])(
    'is the same at most; the timeout is drawn from the range, so that proposers do not duel for long',
  ),
  heartbeatMs: integer('heartbeat_ms', 50, [1, TEN_MINUTES_MS])(
    'is the time between heartbeats of the leader, which also send again what was not answered',
  ),
};

export interface MultiPaxosConfig extends PaxosSwitches, DeclaredValues<typeof SETTINGS> {
  readonly nodes: number;
}

export interface Entry {
  readonly ballot: Ballot;
  /** -1 for a no-op, which fills a slot that a new leader found empty. */
  readonly client: number;
  readonly number: number;
  readonly command: Command;
}

/** Null where this node has accepted nothing. */
export type Slots = readonly (Entry | null)[];

/** Phase 1 under way: `merged` is the most recent entry reported for each slot from `from` on. */
export interface Campaign {
  readonly heard: NodeBits;
  readonly from: number;
  readonly merged: Slots;
}

export interface Tenure {
  /** Who has accepted the slots from `commit` on. */
  readonly acks: readonly NodeBits[];
  /** Slots below it were under way at the last heartbeat already and are sent again at the next. */
  readonly retryBelow: number;
  /** The slots below it were found in phase 1; followers are told as soon as they are chosen. 0 when done. */
  readonly takeoverEnd: number;
}

export interface MultiPaxosState extends NodeState<MultiPaxosConfig> {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly promised: Ballot;
  readonly log: Slots;
  readonly commit: number;
  /** Values by key. */
  readonly store: Store;
  /** By client. */
  readonly sessions: Sessions;
  /** The highest ballot heard of; the next own one lies above it. */
  readonly seen: Ballot;
  /** Elections in a row without a leader: they back off. */
  readonly attempts: number;
  readonly campaign: Campaign | null;
  readonly tenure: Tenure | null;
}

export type MultiPaxosDurable = Pick<MultiPaxosState, 'promised' | 'log'>;

export type MultiPaxosMessage = MessagesOf<{
  prepare: { ballot: Ballot; from: number };
  promise: { ballot: Ballot; from: number; entries: Slots };
  accept: { ballot: Ballot; slot: number; entries: Slots; commit: number };
  accepted: { ballot: Ballot; slot: number; end: number };
  rejected: { ballot: Ballot; promised: Ballot };
  heartbeat: { ballot: Ballot; commit: number };
  catch_up: { ballot: Ballot; from: number };
  chosen: { ballot: Ballot; slot: number; entries: Slots; commit: number };
}>;

export type MultiPaxosOutput = Output<MultiPaxosMessage, MultiPaxosDurable>;
export type MultiPaxosStep = Step<MultiPaxosState, MultiPaxosMessage, MultiPaxosDurable>;

export const ELECTION = 'election';
export const HEARTBEAT = 'heartbeat';

/** Most entries in one message that catches up or sends again. */
export const BATCH = 64;

const BACKOFF_DOUBLINGS_MAX = 4;

export function armElection({ config, attempts }: MultiPaxosState): MultiPaxosOutput {
  const factor = 2 ** Math.min(attempts, BACKOFF_DOUBLINGS_MAX);
  return setTimer(ELECTION, config.electionMinMs * factor, config.electionMaxMs * factor);
}

export function armHeartbeat({ config }: MultiPaxosState): MultiPaxosOutput {
  return setTimer(HEARTBEAT, config.heartbeatMs);
}

export function persist({ promised, log }: MultiPaxosState): MultiPaxosOutput {
  return { kind: 'persist', durable: { promised, log } };
}

/** A ballot above its own was seen: whoever led or wanted to lead gives up. */
export function follow(state: MultiPaxosState, seen: Ballot): MultiPaxosState {
  if (state.role === 'follower') return seen > state.seen ? { ...state, seen } : state;
  return { ...state, role: 'follower', seen: Math.max(seen, state.seen), campaign: null, tenure: null };
}

/** `write 0=3 of client 1/2`. */
export function describeEntry(entry: Entry | null): string {
  if (entry === null) return 'nothing';
  if (entry.client < 0) return 'no-op';
  const { kind, key, value } = entry.command;
  return `${kind} ${key ?? 0}${value === undefined ? '' : `=${value}`} of client ${entry.client}/${entry.number}`;
}
