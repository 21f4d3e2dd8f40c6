/**
 * PBFT: settings, replica state, messages and shared helpers.
 *
 * Signatures are modeled implicitly. A certificate lists its signers. Honest replicas list only nodes whose message
 * they received, and the Byzantine behaviors in this folder lie only about the node itself and never fabricate a
 * certificate, which is all that unforgeable signatures allow. A digest identifies a request, because clients are
 * honest and sign one request per number.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { withItem } from '../kit/lists.ts';
import type { MessagesOf } from '../kit/messages.ts';
import { send, sendToOthers } from '../kit/steps.ts';
import type { NodeState, Output, Request, Response, Step } from '../protocol.ts';
import { choice, type DeclaredValues, integer, TEN_MINUTES_MS } from '../settings.ts';

export const SETTINGS = {
  clientReplies: choice('client_replies', ['f+1', '2f+1'])(
    'is the number of matching replies that a client waits for: f+1 in the paper, 2f+1 in BFT-SMaRt',
  ),
  byzantine: integer(
    'byzantine_nodes',
    0,
    [0, 8],
  )('is the number of Byzantine replicas; they have the lowest indices, so they include n1, the first primary'),
  behavior: choice('byzantine_behavior', ['equivocate', 'lie', 'withhold'])(
    'selects what Byzantine replicas do: send conflicting messages, send false votes, or omit messages to some replicas',
  ),
  requestTimeoutMs: integer('request_timeout_ms', 1000, [1, TEN_MINUTES_MS])(
    'is how long a backup waits for a request to execute before it starts a view change; it doubles with each view change',
  ),
  retransmitMs: integer('retransmit_ms', 400, [1, TEN_MINUTES_MS])(
    'is the minimum time without progress before a replica requests retransmission; the maximum is twice that',
  ),
  checkpointInterval: integer(
    'checkpoint_interval',
    128,
    [0, 100_000],
  )('is the number of requests between checkpoints; the log holds twice as many; 0 disables checkpoints'),
};

export interface PbftConfig extends Omit<DeclaredValues<typeof SETTINGS>, 'clientReplies'> {
  readonly nodes: number;
  /** f, the number of Byzantine faults that the quorums are sized for. */
  readonly faults: number;
  /** The quorum size for prepared certificates, new views and stable checkpoints. */
  readonly quorum: number;
  /** Commit messages needed to commit: the quorum size, except in a seeded bug. */
  readonly commitQuorum: number;
  /** Matching replies that a client waits for. */
  readonly clientReplies: number;
  /** Whether view changes report prepared requests. False in a seeded bug. */
  readonly reportsPrepared: boolean;
}

/** Digest of the null request, which changes nothing. */
export const NULL_DIGEST = 0;
const CLIENT_UNIT = 2 ** 26;

/** A request at a view and sequence number, and the replicas that signed it. */
export interface Certificate {
  readonly seq: number;
  readonly view: number;
  readonly digest: number;
  readonly request: Request | null;
  readonly signers: readonly NodeIndex[];
}

/** The latest prepare or commit from a node. */
export interface Vote {
  readonly node: NodeIndex;
  readonly view: number;
  readonly digest: number;
}

/** A replica's state for one sequence number. */
export interface Slot {
  /** The view in which the pre-prepare was accepted, or -1 if there is none. */
  readonly view: number;
  readonly digest: number;
  readonly request: Request | null;
  readonly prepares: readonly Vote[];
  readonly commits: readonly Vote[];
  /** The prepared certificate from the highest view. */
  readonly prepared: Certificate | null;
  readonly committed: Certificate | null;
}

export const BLANK_SLOT: Slot = {
  view: -1,
  digest: NULL_DIGEST,
  request: null,
  prepares: [],
  commits: [],
  prepared: null,
  committed: null,
};

/** An entry in the client table: the client's last executed request and its response. */
export interface Session {
  readonly client: number;
  readonly number: number;
  readonly response: Response;
}

/** The service state after `seq` requests. `chain` is a running digest of those requests. */
export interface Service {
  readonly seq: number;
  readonly chain: number;
  readonly registers: readonly (number | null)[];
  readonly sessions: readonly Session[];
}

export interface Checkpoint {
  readonly service: Service;
  readonly digest: number;
  readonly signers: readonly NodeIndex[];
}

interface CheckpointVote {
  readonly node: NodeIndex;
  readonly seq: number;
  readonly digest: number;
}

/** A signed VIEW-CHANGE. `stable` represents its checkpoint with 2f+1 proofs, and `prepared` is the set P. */
export interface ViewChange {
  readonly node: NodeIndex;
  readonly view: number;
  readonly stable: number;
  readonly prepared: readonly Certificate[];
}

export interface NewView {
  readonly view: number;
  readonly changes: readonly ViewChange[];
}

export type PbftMessage = MessagesOf<{
  request: { request: Request };
  pre_prepare: { view: number; seq: number; digest: number; request: Request | null };
  prepare: { view: number; seq: number; digest: number };
  commit: { view: number; seq: number; digest: number };
  checkpoint: { seq: number; digest: number };
  view_change: { change: ViewChange };
  new_view: { newView: NewView };
  /** Reports the sender's progress, so that peers can retransmit missing messages. */
  status: { view: number; isActive: boolean; stable: number; executed: number };
  committed: { certificate: Certificate };
  snapshot: { checkpoint: Checkpoint };
}>;

/** The state that survives a crash. */
export interface PbftDurable {
  readonly view: number;
  readonly isActive: boolean;
  readonly newView: NewView | null;
  readonly stable: Checkpoint;
  readonly snapshots: readonly Checkpoint[];
  readonly slots: readonly Slot[];
  readonly service: Service;
  readonly nextSeq: number;
}

export interface PbftState extends PbftDurable, NodeState<PbftConfig> {
  /** The latest VIEW-CHANGE from each node, including this one. */
  readonly changes: readonly ViewChange[];
  readonly checkpointVotes: readonly CheckpointVote[];
  /** Unexecuted requests in order of arrival, at most one per client. */
  readonly pending: readonly Request[];
  /** View changes since a request was last executed: each doubles the timeout. */
  readonly failedViews: number;
  /** For each node, the highest sequence number that it is known to have reached in this view. */
  readonly reached: readonly number[];
  readonly retry: Retry | null;
  /** For a Byzantine node: requests to equivocate with. */
  readonly decoys: readonly Request[];
}

/** The replica's progress at the time the retransmission timer was armed. */
export interface Retry {
  readonly executed: number;
  readonly head: number;
}

export type MessageOf<Kind extends PbftMessage['kind']> = PbftMessage & { readonly kind: Kind };
export type PbftOutput = Output<PbftMessage, PbftDurable>;
export type PbftStep = Step<PbftState, PbftMessage, PbftDurable>;

export function digestOf(request: Request | null): number {
  return request === null ? NULL_DIGEST : request.client * CLIENT_UNIT + request.number;
}

export function formatDigest(digest: number): string {
  return digest === NULL_DIGEST ? 'null' : `c${Math.floor(digest / CLIENT_UNIT)}#${digest % CLIENT_UNIT}`;
}

export function primaryOf(config: PbftConfig, view: number): NodeIndex {
  return view % config.nodes;
}

export function isPrimary({ config, self, view }: PbftState): boolean {
  return primaryOf(config, view) === self;
}

/** Replaces the window between the low and high water marks when checkpoints are disabled. */
const WINDOW_WITHOUT_CHECKPOINTS = 1000;

export function isInWindow({ config, stable, service }: PbftState, seq: number): boolean {
  const { checkpointInterval: interval } = config;
  const low = stable.service.seq;
  return seq > low && seq <= (interval > 0 ? low + 2 * interval : service.seq + WINDOW_WITHOUT_CHECKPOINTS);
}

export function slotOf({ slots, stable }: PbftState, seq: number): Slot {
  return slots[seq - stable.service.seq - 1] ?? BLANK_SLOT;
}

export function lastSeq({ slots, stable }: PbftState): number {
  return stable.service.seq + slots.length;
}

/** The caller has checked that `seq` is in the window. */
export function withSlot(state: PbftState, seq: number, slot: Slot): PbftState {
  return { ...state, slots: withItem(state.slots, seq - state.stable.service.seq - 1, slot, BLANK_SLOT) };
}

export function durableOf(state: PbftState): PbftDurable {
  const { view, isActive, newView, stable, snapshots, slots, service, nextSeq } = state;
  return { view, isActive, newView, stable, snapshots, slots, service, nextSeq };
}

/** Sends to all peers and then to the replica itself, which receives the message once earlier writes are durable. */
export function sendToAll(state: PbftState, message: PbftMessage, out: PbftOutput[]): void {
  sendToOthers(state, message, out);
  out.push(send(state.self, message));
}
