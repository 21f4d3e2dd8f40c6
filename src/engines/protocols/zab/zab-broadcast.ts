/**
 * Broadcast (phase 3). The leader gives each request the next zxid of its epoch and proposes it; followers log
 * proposals in order and acknowledge them; what a quorum has logged is committed, in order, and delivered. Pings keep
 * leader and followers together. Zab has FIFO channels that lose nothing while a connection lasts; here a follower
 * passes over what does not follow on what it has, and pings and pongs carry what has been committed and logged, so
 * that what was lost is sent again.
 *
 * Delivery, and the reads that are answered without a broadcast, stand below.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect, refuse } from '../kit/answers.ts';
import { answerTo, execute, isUnderWay, openStore, quorumAcked } from '../kit/register-store.ts';
import { respond, send, setTimer, unchanged } from '../kit/steps.ts';
import type { Request } from '../protocol.ts';
import {
  compacted,
  lastCounter,
  lastPlace,
  logAfter,
  placeOf,
  type Transaction,
  transactionAt,
} from './zab-history.ts';
import {
  isEstablished,
  isFromLeader,
  type Leadership,
  LIMIT,
  type MessageOf,
  type PendingRead,
  persist,
  TICK,
  type ZabMessage,
  type ZabOutput,
  type ZabState,
  type ZabStep,
} from './zab-state.ts';
import { look } from './zab-voting.ts';

export function onRequest(state: ZabState, request: Request): ZabStep {
  const { client, number, command } = request;
  if (command.kind !== 'read' && command.kind !== 'write') return refuse(state, request, 'not a read or write');
  if (state.phase !== 'broadcast' || state.leader === null) return redirect(state, request, null);
  if (command.kind === 'read' && state.config.reads !== 'log') return onRead(state, request);
  if (state.role !== 'leading') return redirect(state, request, state.leader);
  const session = state.database.sessions[client] ?? null;
  if (session !== null && session.number >= number)
    return { state, outputs: answerTo(state.database.sessions, request) };
  return isUnderWay(state.history.log, state.delivered - state.history.snapshot.index, request)
    ? unchanged(state)
    : propose(state, request);
}

/** The followers log while the leader does. */
function propose(state: ZabState, { client, number, command }: Request): ZabStep {
  const { history, currentEpoch: epoch, self } = state;
  const counter = lastCounter(history, epoch) + 1;
  const txn: Transaction = { epoch, counter, client, number, command };
  const next: ZabState = { ...state, history: { snapshot: history.snapshot, log: [...history.log, txn] } };
  const outputs: ZabOutput[] = [];
  sendToSynced(next, { kind: 'proposal', epoch, txns: [txn] }, outputs);
  persist(next, outputs);
  outputs.push(send(self, { kind: 'ack', epoch, counter }));
  return { state: next, outputs };
}

/** To those that have acknowledged NEWLEADER; the others get with UPTODATE what they miss. */
function sendToSynced({ leadership, self }: ZabState, message: ZabMessage, outputs: ZabOutput[]): void {
  const acked = leadership?.acked ?? [];
  for (let to = 0; to < acked.length; to++) if (to !== self && (acked[to] ?? -1) >= 0) outputs.push(send(to, message));
}

export function onProposal(state: ZabState, from: NodeIndex, { epoch, txns }: MessageOf<'proposal'>): ZabStep {
  if (!isFromLeader(state, from, epoch)) return unchanged(state);
  const { history } = state;
  let counter = lastCounter(history, epoch);
  const fresh: Transaction[] = [];
  for (const txn of txns) {
    if (txn.counter !== counter + 1) continue;
    fresh.push(txn);
    counter += 1;
  }
  if (fresh.length === 0) return { state, outputs: [acknowledge(from, epoch, counter)] };
  const next: ZabState = { ...state, history: { snapshot: history.snapshot, log: [...history.log, ...fresh] } };
  const outputs: ZabOutput[] = [];
  persist(next, outputs);
  outputs.push(acknowledge(from, epoch, counter));
  return { state: next, outputs };
}

function acknowledge(to: NodeIndex, epoch: number, counter: number): ZabOutput {
  return send(to, { kind: 'ack', epoch, counter });
}

/** Of `ack` and `pong` alike: the follower is there, and has logged that much of the epoch. */
export function onAck(state: ZabState, from: NodeIndex, { epoch, counter }: MessageOf<'ack' | 'pong'>): ZabStep {
  const { leadership } = state;
  if (leadership === null || !isEstablished(state) || epoch !== leadership.epoch) return unchanged(state);
  const isNews = counter > (leadership.acked[from] ?? -1);
  if (!isNews && leadership.heard[from] === leadership.halfTicks) return unchanged(state);
  const heard = leadership.heard.with(from, leadership.halfTicks);
  if (!isNews) return unchanged({ ...state, leadership: { ...leadership, heard } });
  const acked = leadership.acked.with(from, counter);
  return commit(
    { ...state, leadership: { ...leadership, acked, heard } },
    leadership,
    quorumAcked(acked, state.config.quorum),
  );
}

/** Delivers up to a counter of the epoch, one COMMIT for each transaction. */
export function commit(state: ZabState, { epoch, initial }: Leadership, upTo: number): ZabStep {
  const outputs: ZabOutput[] = [];
  const next = deliverUpTo(state, initial + upTo, outputs);
  for (let counter = state.delivered - initial + 1; counter <= upTo; counter++)
    sendToSynced(next, { kind: 'commit', epoch, counter }, outputs);
  return { state: next, outputs };
}

export function onCommit(state: ZabState, from: NodeIndex, { epoch, counter }: MessageOf<'commit'>): ZabStep {
  if (!isFromLeader(state, from, epoch) || state.phase !== 'broadcast') return unchanged(state);
  const outputs: ZabOutput[] = [];
  const next = deliverUpTo(state, placeOf(state.history, { epoch, counter }), outputs);
  return { state: next, outputs };
}

export function onPing(state: ZabState, from: NodeIndex, { epoch, committed }: MessageOf<'ping'>): ZabStep {
  if (!isFromLeader(state, from, epoch) || state.phase !== 'broadcast') return unchanged(state);
  const { config, history } = state;
  const counter = lastCounter(history, epoch);
  const outputs: ZabOutput[] = [
    send(from, { kind: 'pong', epoch, counter }),
    setTimer(LIMIT, config.syncLimit * config.tickMs),
  ];
  const next = isDelivered(state, committed)
    ? state
    : deliverUpTo(state, placeOf(history, { epoch, counter: committed }), outputs);
  return { state: next, outputs };
}

/** Whether nothing up to that counter is left to deliver: the common case of a ping. */
function isDelivered({ history, delivered, currentEpoch }: ZabState, committed: number): boolean {
  const next = transactionAt(history, delivered + 1);
  return next === undefined || (next.epoch === currentEpoch && next.counter > committed);
}

/**
 * Twice a tick: pings, sends again what was proposed before the last ping and is not acknowledged, and counts who is
 * there.
 */
export function onLeaderTick(state: ZabState): ZabStep {
  const { leadership, config, self, history, delivered } = state;
  if (leadership === null) return unchanged(state);
  const { acked, epoch, initial, retryBelow } = leadership;
  const halfTicks = leadership.halfTicks + 1;
  if (!isEstablished(state)) {
    if (halfTicks > 2 * config.initLimit) return look(state);
    return {
      state: { ...state, leadership: { ...leadership, halfTicks } },
      outputs: [setTimer(TICK, config.tickMs / 2)],
    };
  }
  if (!hasQuorum(leadership, halfTicks, state)) return look(state);
  const outputs: ZabOutput[] = [];
  const ping: ZabMessage = { kind: 'ping', epoch, committed: delivered - initial };
  for (let to = 0; to < acked.length; to++) {
    const counter = acked[to] ?? -1;
    // A follower that lacks entries which are already compacted is dropped: he times out, and comes back for a
    // snapshot.
    if (to === self || counter < 0 || initial + counter < history.snapshot.index) continue;
    outputs.push(send(to, ping));
    if (counter < retryBelow)
      outputs.push(send(to, { kind: 'proposal', epoch, txns: logAfter(history, initial + counter) }));
  }
  outputs.push(setTimer(TICK, config.tickMs / 2));
  const next = { ...leadership, halfTicks, retryBelow: lastCounter(history, epoch) };
  return { state: { ...state, leadership: next }, outputs };
}

/** Whether a quorum, the leader among it, was heard within the sync limit. */
function hasQuorum({ acked, heard }: Leadership, halfTicks: number, { config, self }: ZabState): boolean {
  let present = 0;
  for (let node = 0; node < acked.length; node++) {
    const isPresent = (acked[node] ?? -1) >= 0 && halfTicks - (heard[node] ?? 0) <= 2 * config.syncLimit;
    if (node === self || isPresent) present += 1;
  }
  return present >= config.quorum;
}

// Delivering committed transactions in the order of the history, each request of a client once. ZooKeeper leaves it to
// clients whether they repeat a write whose answer was lost; here clients do, so the client table is part of what is
// replicated.

/** Delivers up to `place`, as far as the history reaches; an established leader answers its clients. */
export function deliverUpTo(state: ZabState, place: number, outputs: ZabOutput[]): ZabState {
  const { history, delivered, config } = state;
  const end = Math.min(place, lastPlace(history));
  if (end <= delivered) return state;
  const database = openStore(state.database);
  for (let each = delivered + 1; each <= end; each++) {
    const txn = transactionAt(history, each);
    if (txn === undefined) continue;
    execute(database, txn);
    if (isEstablished(state)) outputs.push(...answerTo(database.sessions, txn));
  }
  // Folded away is only what was delivered before this step, so that every step still shows what it delivers.
  const shorter = compacted(history, delivered, config.committedLogTxns);
  return answerReads({ ...state, history: shorter, delivered: end, database }, outputs);
}

// Reads that are not broadcast. A local read is answered from what the server has delivered, however old that is. After
// a sync the server has delivered all that its leader had proposed when it was asked. ZooKeeper's sync asks no quorum,
// so a leader that has been deposed and does not know it yet answers too: such a read is fresh while the leader is the
// leader, and not linearizable.

function onRead(state: ZabState, { client, number, command }: Request): ZabStep {
  const { config, currentEpoch: epoch, leader, history } = state;
  const isLeading = isEstablished(state);
  const counter = isLeading ? lastCounter(history, epoch) : null;
  const read: PendingRead = { client, number, key: command.key ?? 0, counter };
  if (config.reads === 'local') return { state, outputs: [answerRead(state, read)] };
  // Repeated or given up: a client has one request open.
  const others = state.pendingReads.filter((each) => each.client !== client);
  const outputs: ZabOutput[] = [];
  if (!isLeading && leader !== null) outputs.push(send(leader, { kind: 'sync', epoch, client, number }));
  return { state: answerReads({ ...state, pendingReads: [...others, read] }, outputs), outputs };
}

export function onSync(state: ZabState, from: NodeIndex, { epoch, client, number }: MessageOf<'sync'>): ZabStep {
  if (!isEstablished(state) || epoch !== state.currentEpoch) return unchanged(state);
  const counter = lastCounter(state.history, epoch);
  return { state, outputs: [send(from, { kind: 'synced', epoch, client, number, counter })] };
}

export function onSynced(state: ZabState, from: NodeIndex, message: MessageOf<'synced'>): ZabStep {
  const { epoch, client, number, counter } = message;
  if (!isFromLeader(state, from, epoch)) return unchanged(state);
  const isIt = (read: PendingRead): boolean => read.client === client && read.number === number;
  if (!state.pendingReads.some((read) => isIt(read) && read.counter === null)) return unchanged(state);
  const pendingReads = state.pendingReads.map((read) => (isIt(read) ? { ...read, counter } : read));
  const outputs: ZabOutput[] = [];
  return { state: answerReads({ ...state, pendingReads }, outputs), outputs };
}

/** Answers the waiting reads for which enough is delivered. */
function answerReads(state: ZabState, outputs: ZabOutput[]): ZabState {
  const { pendingReads } = state;
  if (pendingReads.length === 0) return state;
  const delivered = deliveredCounter(state);
  const ready = pendingReads.filter(({ counter }) => counter !== null && counter <= delivered);
  if (ready.length === 0) return state;
  for (const read of ready) outputs.push(answerRead(state, read));
  return { ...state, pendingReads: pendingReads.filter((read) => !ready.includes(read)) };
}

/** Last counter of the current epoch that is delivered. */
function deliveredCounter({ history, delivered, currentEpoch }: ZabState): number {
  const { epoch, counter } = transactionAt(history, delivered) ?? history.snapshot.zxid;
  return epoch === currentEpoch ? counter : 0;
}

function answerRead({ database }: ZabState, { client, number, key }: PendingRead): ZabOutput {
  return respond({ client, number }, { status: 'ok', value: database.store[key] ?? null });
}
