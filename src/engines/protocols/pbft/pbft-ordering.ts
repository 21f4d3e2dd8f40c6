/**
 * The normal case (§4.2): pre-prepare, prepare, commit, execute and reply. Also checkpoints (§4.3), which truncate the
 * log.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { respond, send, sendToOthers } from '../kit/steps.ts';
import type { Request } from '../protocol.ts';
import { digestOfService, execute, isExecuted, sessionOf } from './pbft-service.ts';
import {
  type Certificate,
  type Checkpoint,
  digestOf,
  durableOf,
  isInWindow,
  isPrimary,
  lastSeq,
  type MessageOf,
  type PbftOutput,
  type PbftState,
  primaryOf,
  type Slot,
  sendToAll,
  slotOf,
  type Vote,
  withSlot,
} from './pbft-state.ts';

/** Handles a request from a client or a relaying replica. An executed request gets its cached response. */
export function onRequest(state: PbftState, request: Request, out: PbftOutput[]): PbftState {
  const { client, number } = request;
  const session = sessionOf(state.service, client);
  if (session !== undefined && session.number >= number) {
    if (session.number === number) out.push(respond({ client, number }, session.response));
    return state;
  }
  const existing = state.pending.findIndex((each) => each.client === client);
  const existingNumber = state.pending[existing]?.number ?? 0;
  if (existingNumber > number) return state;
  if (existingNumber === number) {
    if (!isPrimary(state)) relay(state, request, out);
    return proposePending(state, out);
  }
  const others = existing === -1 ? state.pending : state.pending.filter((_, index) => index !== existing);
  return proposePending({ ...state, pending: [...others, request] }, out);
}

/** Forwards a retried request, because the client may be unable to reach the primary. */
function relay({ config, view, isActive }: PbftState, request: Request, out: PbftOutput[]): void {
  if (isActive) out.push(send(primaryOf(config, view), { kind: 'request', request }));
}

/** The primary assigns a sequence number to each pending request, up to the high water mark. */
export function proposePending(state: PbftState, out: PbftOutput[]): PbftState {
  if (!state.isActive || !isPrimary(state)) return state;
  let next = state;
  for (const request of state.pending) {
    if (isProposed(next, digestOf(request)) || !isInWindow(next, next.nextSeq)) continue;
    next = propose(next, request, out);
  }
  return next;
}

function isProposed(state: PbftState, digest: number): boolean {
  for (let seq = lastSeq(state); seq > state.service.seq; seq--) {
    const slot = slotOf(state, seq);
    if (slot.view === state.view && slot.digest === digest) return true;
  }
  return false;
}

function propose(state: PbftState, request: Request, out: PbftOutput[]): PbftState {
  const { view, nextSeq: seq } = state;
  const digest = digestOf(request);
  const slot = { ...slotOf(state, seq), view, digest, request };
  const next = { ...withSlot(state, seq, slot), nextSeq: seq + 1 };
  out.push({ kind: 'persist', durable: durableOf(next) });
  sendToOthers(state, { kind: 'pre_prepare', view, seq, digest, request }, out);
  return next;
}

/** Accepts the primary's assignment, unless this replica has already accepted that sequence number in this view. */
export function onPrePrepare(
  state: PbftState,
  from: NodeIndex,
  message: MessageOf<'pre_prepare'>,
  out: PbftOutput[],
): PbftState {
  const { view, seq, digest, request } = message;
  if (!state.isActive || view !== state.view || from !== primaryOf(state.config, view)) return state;
  if (request === null || digest !== digestOf(request) || from === state.self || !isInWindow(state, seq)) return state;
  return slotOf(state, seq).view === view ? state : accept(state, seq, request, out);
}

/** Records a pre-prepare of the current view. A backup also broadcasts its prepare. */
export function accept(state: PbftState, seq: number, request: Request | null, out: PbftOutput[]): PbftState {
  const { view } = state;
  const digest = digestOf(request);
  const next = withSlot(state, seq, { ...slotOf(state, seq), view, digest, request });
  if (isPrimary(state)) return next;
  out.push({ kind: 'persist', durable: durableOf(next) });
  sendToAll(state, { kind: 'prepare', view, seq, digest }, out);
  return advance(next, seq, out);
}

/** Stores the vote, even if it is for a future view. A vote counts only if its view and digest match the slot. */
export function onVote(
  state: PbftState,
  from: NodeIndex,
  message: MessageOf<'prepare' | 'commit'>,
  out: PbftOutput[],
): PbftState {
  const { kind, view, seq, digest } = message;
  if (view < state.view || !isInWindow(state, seq)) return state;
  const slot = slotOf(state, seq);
  const votes = kind === 'prepare' ? slot.prepares : slot.commits;
  const existing = votes.findIndex(({ node }) => node === from);
  if ((votes[existing]?.view ?? -1) >= view) return state;
  const vote = { node: from, view, digest };
  const after = existing === -1 ? [...votes, vote] : votes.map((each, index) => (index === existing ? vote : each));
  const stored = withSlot(state, seq, kind === 'prepare' ? { ...slot, prepares: after } : { ...slot, commits: after });
  const next = kind === 'commit' ? recordReached(stored, from, seq) : stored;
  return next.isActive && view === next.view ? advance(next, seq, out) : next;
}

/** Advances a slot from pre-prepared to prepared to committed, as far as the current view's votes allow. */
function advance(state: PbftState, seq: number, out: PbftOutput[]): PbftState {
  const slot = slotOf(state, seq);
  if (slot.view !== state.view) return state;
  const isFresh = slot.prepared?.view !== state.view;
  if (!isFresh) return slot.committed === null ? tryCommit(state, seq, slot, out) : state;
  const signers = signersOf(slot.prepares, slot, primaryOf(state.config, state.view));
  if (signers.length < state.config.quorum) return state;
  const { view, digest, request } = slot;
  const prepared = { seq, view, digest, request, signers };
  const next = withSlot(state, seq, { ...slot, prepared });
  out.push({ kind: 'persist', durable: durableOf(next) });
  sendToAll(state, { kind: 'commit', view, seq, digest }, out);
  return slot.committed === null ? tryCommit(next, seq, { ...slot, prepared }, out) : next;
}

function tryCommit(state: PbftState, seq: number, slot: Slot, out: PbftOutput[]): PbftState {
  const signers = signersOf(slot.commits, slot, undefined);
  if (signers.length < state.config.commitQuorum) return state;
  const { view, digest, request } = slot;
  return onCommitted(state, { seq, view, digest, request, signers }, out);
}

/** The replicas that voted for the slot's request. The pre-prepare serves as the primary's only prepare. */
function signersOf(votes: readonly Vote[], { view, digest }: Slot, primary: NodeIndex | undefined): NodeIndex[] {
  const signers = primary === undefined ? [] : [primary];
  for (const vote of votes)
    if (vote.view === view && vote.digest === digest && vote.node !== primary) signers.push(vote.node);
  return signers;
}

/** Marks a slot as committed, by local votes or by a certificate, and executes the requests that are next in order. */
export function onCommitted(state: PbftState, certificate: Certificate, out: PbftOutput[]): PbftState {
  const { seq } = certificate;
  const slot = slotOf(state, seq);
  if (slot.committed !== null || !isInWindow(state, seq)) return state;
  return proposePending(executeReady(withSlot(state, seq, { ...slot, committed: certificate }), out), out);
}

export function executeReady(state: PbftState, out: PbftOutput[]): PbftState {
  let next = state;
  for (;;) {
    const { committed } = slotOf(next, next.service.seq + 1);
    if (committed === null || lastSeq(next) <= next.service.seq) return next;
    next = executeOne(next, committed.request, out);
  }
}

function executeOne(state: PbftState, request: Request | null, out: PbftOutput[]): PbftState {
  const isNew = request !== null && !isExecuted(state.service, request);
  const service = execute(state.service, request);
  const pending = request === null ? state.pending : withoutExecuted(state.pending, request);
  const next: PbftState = { ...state, service, pending, failedViews: isNew ? 0 : state.failedViews };
  const session = isNew ? sessionOf(service, request.client) : undefined;
  if (session !== undefined) {
    const { client, number, response } = session;
    out.push(respond({ client, number }, response));
  }
  const { checkpointInterval: interval } = state.config;
  return interval > 0 && service.seq % interval === 0 ? takeCheckpoint(next, out) : next;
}

function withoutExecuted(pending: readonly Request[], { client, number }: Request): readonly Request[] {
  const isPending = pending.some((each) => each.client === client && each.number <= number);
  return isPending ? pending.filter((each) => each.client !== client || each.number > number) : pending;
}

function takeCheckpoint(state: PbftState, out: PbftOutput[]): PbftState {
  const { service } = state;
  const digest = digestOfService(service);
  const next: PbftState = { ...state, snapshots: [...state.snapshots, { service, digest, signers: [] }] };
  out.push({ kind: 'persist', durable: durableOf(next) });
  sendToAll(next, { kind: 'checkpoint', seq: service.seq, digest }, out);
  return next;
}

export function onCheckpoint(
  state: PbftState,
  from: NodeIndex,
  { seq, digest }: MessageOf<'checkpoint'>,
  out: PbftOutput[],
): PbftState {
  if (seq <= state.stable.service.seq) return state;
  const isDuplicate = state.checkpointVotes.some((each) => each.node === from && each.seq === seq);
  if (isDuplicate) return state;
  // An honest replica has at most two checkpoints between the water marks, so its older votes are evicted.
  const own = state.checkpointVotes.filter((each) => each.node === from).slice(-1);
  const others = state.checkpointVotes.filter((each) => each.node !== from);
  return stabilize({ ...state, checkpointVotes: [...others, ...own, { node: from, seq, digest }] }, seq, out);
}

/** A checkpoint is stable once a quorum, including this replica, agrees on it. The log is then truncated up to it. */
function stabilize(state: PbftState, seq: number, out: PbftOutput[]): PbftState {
  const own = state.snapshots.find((each) => each.service.seq === seq);
  if (own === undefined) return state;
  const votes = state.checkpointVotes.filter((each) => each.seq === seq && each.digest === own.digest);
  if (votes.length < state.config.quorum) return state;
  return proposePending(truncateLog(state, { ...own, signers: votes.map(({ node }) => node) }), out);
}

/** Advances the stable checkpoint, and also the service state if it is behind. */
export function truncateLog(state: PbftState, stable: Checkpoint): PbftState {
  const { seq } = stable.service;
  const isBehind = state.service.seq < seq;
  const service = isBehind ? stable.service : state.service;
  return {
    ...state,
    stable,
    service,
    slots: state.slots.slice(seq - state.stable.service.seq),
    snapshots: state.snapshots.filter((each) => each.service.seq > seq),
    checkpointVotes: state.checkpointVotes.filter((each) => each.seq > seq),
    pending: isBehind ? state.pending.filter((each) => !isExecuted(service, each)) : state.pending,
    nextSeq: Math.max(state.nextSeq, seq + 1),
  };
}

/** Records that `node` has reached sequence number `seq`. */
export function recordReached(state: PbftState, node: NodeIndex, seq: number): PbftState {
  if ((state.reached[node] ?? 0) >= seq) return state;
  const reached = state.reached.slice();
  reached[node] = seq;
  return { ...state, reached };
}
