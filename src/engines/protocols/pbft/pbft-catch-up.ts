/**
 * Retransmission and state transfer. A replica that has outstanding work and has made no progress since its timer was
 * set sends a status message. Its peers reply with whatever it is missing: the view, the stable checkpoint with its
 * proof, commit certificates, or their own messages from the current view. The paper leaves this to the library
 * (Castro's thesis, §5.2, describes status messages).
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { send, sendToOthers } from '../kit/steps.ts';
import { executeReady, onCommitted, proposePending, recordReached, truncateLog } from './pbft-ordering.ts';
import { digestOfService } from './pbft-service.ts';
import {
  type Certificate,
  type Checkpoint,
  digestOf,
  isPrimary,
  lastSeq,
  type MessageOf,
  NULL_DIGEST,
  type PbftMessage,
  type PbftOutput,
  type PbftState,
  type Retry,
  sendToAll,
  slotOf,
} from './pbft-state.ts';
import { ownChange, sendNewView } from './pbft-view-change.ts';

/** Maximum number of sequence numbers sent to a replica at a time. */
const BATCH = 32;

/** Whether this replica, or a peer whose progress is unconfirmed, may be missing messages. */
export function isOutstanding(state: PbftState): boolean {
  const { config, service, pending, reached, self } = state;
  if (pending.length > 0 || !state.isActive || lastSeq(state) > service.seq) return true;
  for (let node = 0; node < config.nodes; node++) if (node !== self && (reached[node] ?? 0) < service.seq) return true;
  return false;
}

export function retryMark({ service, pending }: PbftState): Retry {
  return { executed: service.seq, head: digestOf(pending[0] ?? null) };
}

export function onRetry(state: PbftState, out: PbftOutput[]): PbftState {
  const mark = retryMark(state);
  const isStuck = state.retry?.executed === mark.executed;
  if (isOutstanding(state) && isStuck) requestRetransmission(state, out);
  if (mark.head !== NULL_DIGEST && state.retry?.head === mark.head) broadcastPending(state, out);
  return { ...state, retry: null };
}

/** Forwards pending requests so that peers start their timers too, because one replica cannot force a view change. */
function broadcastPending(state: PbftState, out: PbftOutput[]): void {
  for (const request of state.pending) sendToOthers(state, { kind: 'request', request }, out);
}

function requestRetransmission(state: PbftState, out: PbftOutput[]): void {
  const { config, self } = state;
  const isBehind = state.pending.length > 0 || !state.isActive || lastSeq(state) > state.service.seq;
  if (isBehind) sendToOthers(state, statusOf(state), out);
  else
    for (let to = 0; to < config.nodes; to++)
      if (to !== self && (state.reached[to] ?? 0) < state.service.seq) out.push(send(to, statusOf(state)));
  // Includes the replica itself, because a crash may have discarded the first copy.
  if (!state.isActive) sendToAll(state, { kind: 'view_change', change: ownChange(state) }, out);
}

export function statusOf({ view, isActive, stable, service }: PbftState): PbftMessage {
  return { kind: 'status', view, isActive, stable: stable.service.seq, executed: service.seq };
}

export function onStatus(
  state: PbftState,
  from: NodeIndex,
  message: MessageOf<'status'>,
  out: PbftOutput[],
): PbftState {
  const { view, isActive, stable, executed } = message;
  if (executed > state.service.seq) sendToOthers(state, statusOf(state), out);
  if (view < state.view || (view === state.view && !isActive)) sendView(state, from, out);
  if (stable < state.stable.service.seq) out.push(send(from, { kind: 'snapshot', checkpoint: state.stable }));
  for (const { service, digest } of state.snapshots)
    if (service.seq > stable) out.push(send(from, { kind: 'checkpoint', seq: service.seq, digest }));
  sendSlots(state, from, executed, out);
  return recordReached(state, from, executed);
}

function sendView(state: PbftState, to: NodeIndex, out: PbftOutput[]): void {
  if (state.isActive) sendNewView(state, to, out);
  else out.push(send(to, { kind: 'view_change', change: ownChange(state) }));
}

function sendSlots(state: PbftState, to: NodeIndex, executed: number, out: PbftOutput[]): void {
  const first = Math.max(executed, state.stable.service.seq) + 1;
  const last = Math.min(lastSeq(state), first + BATCH - 1);
  for (let seq = first; seq <= last; seq++) sendSlot(state, to, seq, out);
}

/** Sends the commit certificate or, without one, this replica's own messages for the slot in the current view. */
function sendSlot(state: PbftState, to: NodeIndex, seq: number, out: PbftOutput[]): void {
  const { committed, prepared, view, digest, request } = slotOf(state, seq);
  const push = (message: PbftMessage): void => {
    out.push(send(to, message));
  };
  if (committed !== null) push({ kind: 'committed', certificate: committed });
  if (committed !== null || view !== state.view || !state.isActive) return;
  if (isPrimary(state)) push({ kind: 'pre_prepare', view, seq, digest, request });
  else push({ kind: 'prepare', view, seq, digest });
  if (prepared?.view === view) push({ kind: 'commit', view, seq, digest });
}

/** A commit certificate is valid in any view. */
export function onCertificate(state: PbftState, certificate: Certificate, out: PbftOutput[]): PbftState {
  if (certificate.signers.length < state.config.commitQuorum) return state;
  return onCommitted(state, certificate, out);
}

/** Installs a newer stable checkpoint that has a valid proof. */
export function onSnapshot(state: PbftState, checkpoint: Checkpoint, out: PbftOutput[]): PbftState {
  const { service, digest, signers } = checkpoint;
  const isProven = signers.length >= state.config.quorum && digest === digestOfService(service);
  if (!isProven || service.seq <= state.stable.service.seq) return state;
  return proposePending(executeReady(truncateLog(state, checkpoint), out), out);
}
