/**
 * Chain replication (van Renesse and Schneider, OSDI 2004): servers in a line; updates enter at the head, are answered
 * by the tail, and reads are answered by the tail alone. Strong consistency with n - 1 messages down the chain per
 * update, and any n - 1 failures survived as long as the master sees them one after the other.
 *
 * Two invariants carry it. Update propagation: the history of a server is a prefix of that of its predecessor.
 * In-process requests: what a server has more than its successor is in its list Sent. When a middle server fails, its
 * predecessor sends Sent to the new successor; when the tail fails, its predecessor is the tail and is done with all it
 * has; when the head fails, the next is the head, and updates that only the old one had are as if they never came.
 *
 * Not decided here: how the master is replicated, and how objects are spread over several chains.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect, refuse, tell } from '../kit/answers.ts';
import { withApplied } from '../kit/lists.ts';
import { respond, send, setTimer, stepBy, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Protocol, type Request } from '../protocol.ts';
import { chainProperties } from './chain-replication-properties.ts';
import type {
  ChainConfig,
  ChainDurable,
  ChainMessage,
  ChainOutput,
  ChainState,
  ChainStep,
  Master,
  Seen,
  Server,
  Update,
  View,
} from './chain-state.ts';
import { durableOf, isHead, isTail, predecessorOf, SERVERS_MAX, successorOf } from './chain-state.ts';

/** Bytes of a header, and of an update without its payload. */
const HEADER_BYTES = 32;
const UPDATE_BYTES = 16;

const SILENCE_TIMERS: readonly string[] = Array.from({ length: SERVERS_MAX }, (_, server) => `silence-n${server + 1}`);

const stepMaster = stepBy<Master, ChainMessage, ChainStep>({
  messages: { ping: onPing, caught_up: onCaughtUp },
  timers: onSilence,
  request: (state, request) => redirect(state, request, null),
});

const stepServer = stepBy<Server, ChainMessage, ChainStep>({
  messages: {
    update: onUpdate,
    ack: (state, from, { view, length }) => onAck(state, from, view, length),
    need: (state, from, { view, length }) => onNeed(state, from, view, length),
    pong: (state, _from, { view, tick }) => onPong(state, view, tick),
    view: (state, _from, view) => onView(state, view),
  },
  timers: { heartbeat: onHeartbeat, retry: onRetry },
  request: onRequest,
});

export const chainReplication: Protocol<ChainConfig, ChainState, ChainMessage, ChainDurable> = {
  timers: ['heartbeat', 'retry', ...SILENCE_TIMERS],
  initial: (config, self, durable, incarnation) =>
    self === config.servers
      ? initialMaster(config, self, durable?.view)
      : initialServer(config, self, durable?.role === 'server' ? durable : undefined, incarnation),
  step: (state, input) => (state.role === 'master' ? stepMaster(state, input) : stepServer(state, input)),
  properties: chainProperties,
  describe: {
    role: (state) => (state.role === 'master' ? 'master' : roleOf(state)),
    term: ({ view }) => view.view,
    leads: (state) => state.role === 'server' && isHead(state) && state.tick < state.leaseEnd,
    state: (state) =>
      state.role === 'master'
        ? describeView(state.view)
        : `view ${state.view.view}, history ${describeUpdates(state.hist)}, acknowledged ${state.acked}`,
    message: describeMessage,
    messageBytes: (message, payloadBytes) =>
      HEADER_BYTES + (message.kind === 'update' ? message.updates.length * (UPDATE_BYTES + payloadBytes) : 0),
  },
};

const NO_VIEW: View = { view: 0, chain: [], joiner: null };

function initialServer(
  config: ChainConfig,
  self: NodeIndex,
  kept: Pick<Server, 'view' | 'hist' | 'acked'> | undefined,
  incarnation: number,
): ChainStep {
  const hist = kept?.hist ?? [];
  const acked = kept?.acked ?? 0;
  const state: Server = {
    config,
    self,
    role: 'server',
    view: kept?.view ?? (incarnation === 0 ? firstView(config) : NO_VIEW),
    hist,
    acked,
    table: withApplied([], hist, 0, acked),
    seen: withSeen([], hist, 0),
    stuckAt: -1,
    tick: 1,
    leaseEnd: 0,
  };
  const { state: retried, outputs } = onRetry(state);
  return { state: retried, outputs: [...outputs, ...heartbeat(state)] };
}

// A server of the chain. Updates enter at the head and travel to the tail; when the tail has one, it answers the
// client, and the acknowledgement travels back. Queries are answered by the tail from what has been acknowledged.
//
// The paper assumes servers that fail by halting, and links that lose nothing. Here updates carry their place in the
// history, so that losses and doubles are noticed; messages carry the view, so that a server that was taken out of the
// chain is not listened to; and a tail reads only under a lease that ends before the master takes it out.

/** Updates in one message. */
const BATCH_MAX = 64;

function onRequest(state: Server, request: Request): ChainStep {
  const { command } = request;
  const isRead = command.kind === 'read';
  const target = isRead ? state.view.chain.at(-1) : state.view.chain[0];
  if (target !== state.self || state.tick >= state.leaseEnd) return redirect(state, request, target ?? null);
  if (isRead) return tell(state, request, { status: 'ok', value: state.table[command.key ?? 0] ?? null });
  if (command.kind === 'write') return onWrite(state, request);
  return refuse(state, request, `a server does not know ${command.kind}`);
}

function onWrite(state: Server, { client, number, command }: Request): ChainStep {
  const seen = state.seen.find((each) => each.client === client);
  if (seen !== undefined && seen.number >= number) {
    const isDone = seen.number === number && seen.index < state.acked;
    const outputs: ChainOutput[] = isDone ? [respond({ client, number }, { status: 'ok' })] : [];
    return { state, outputs };
  }
  return append(state, [{ client, number, key: command.key ?? 0, value: command.value ?? 0 }]);
}

/** Puts updates at the end of the history; on disk first, then on to the successor, or done at the tail. */
function append(state: Server, updates: readonly Update[]): ChainStep {
  const from = state.hist.length;
  const after: Server = { ...state, hist: [...state.hist, ...updates], seen: withSeen(state.seen, updates, from) };
  const successor = successorOf(after);
  if (successor === null) return acknowledge(after, after.hist.length);
  return { state: after, outputs: [durableOf(after), update(after, successor, from)] };
}

function update({ view, hist }: Server, to: NodeIndex, from: number): ChainOutput {
  const updates = hist.slice(from, from + BATCH_MAX);
  return send(to, { kind: 'update', view: view.view, from, total: hist.length, updates });
}

function withSeen(seen: readonly Seen[], updates: readonly Update[], from: number): Seen[] {
  const now = seen.slice();
  for (let place = 0; place < updates.length; place++) {
    const { client, number } = updates[place] ?? { client: 0, number: 0 };
    let at = 0;
    while (at < now.length && now[at]?.client !== client) at += 1;
    now[at] = { client, number, index: from + place };
  }
  return now;
}

/**
 * The tail has the first `length`: applies them, tells the predecessor, and at the tail the clients. The tail answers
 * reads by what is acknowledged, so it must still know that after a restart.
 */
function acknowledge(state: Server, length: number): ChainStep {
  if (length <= state.acked) return unchanged(state);
  const table = withApplied(state.table, state.hist, state.acked, length);
  const after: Server = { ...state, acked: length, table };
  const outputs: ChainOutput[] = isTail(state) || state.view.joiner === state.self ? [durableOf(after)] : [];
  if (isTail(state)) {
    for (let index = state.acked; index < length; index++) {
      const { client, number } = state.hist[index] ?? { client: 0, number: 0 };
      outputs.push(respond({ client, number }, { status: 'ok' }));
    }
  }
  const predecessor = predecessorOf(state);
  if (predecessor !== null) outputs.push(send(predecessor, { kind: 'ack', view: state.view.view, length }));
  return { state: after, outputs };
}

function onUpdate(state: Server, from: NodeIndex, message: ChainMessage & { kind: 'update' }): ChainStep {
  if (message.view !== state.view.view || from !== predecessorOf(state)) return unchanged(state);
  if (!state.config.keepsSent && state.view.joiner !== state.self) return onUnchecked(state, message);
  const { hist, view } = state;
  const length = message.from + message.updates.length;
  const isNew = message.from <= hist.length && length > hist.length;
  const { state: after, outputs } = isNew
    ? append(state, message.updates.slice(hist.length - message.from))
    : unchanged(state);
  if (after.role !== 'server') return unchanged(state);
  if (after.hist.length < message.total) return { state: after, outputs: [...outputs, send(from, need(after))] };
  if (view.joiner === state.self) return { state: after, outputs: [...outputs, ...caughtUp(after, from)] };
  return isNew ? { state: after, outputs } : { state, outputs: ackAgain(state, from) };
}

/** The variant trusts its link: what comes is next. */
function onUnchecked(state: Server, { updates }: ChainMessage & { kind: 'update' }): ChainStep {
  const fresh = updates.filter(
    ({ client, number }) => !state.seen.some((each) => each.client === client && each.number >= number),
  );
  return fresh.length === 0 ? unchanged(state) : append(state, fresh);
}

function need({ view, hist }: Server): ChainMessage {
  return { kind: 'need', view: view.view, length: hist.length };
}

/** Something came twice: the acknowledgement may have been lost. */
function ackAgain({ view, acked }: Server, to: NodeIndex): ChainOutput[] {
  return acked === 0 ? [] : [send(to, { kind: 'ack', view: view.view, length: acked })];
}

function caughtUp(state: Server, tail: NodeIndex): ChainOutput[] {
  const { view } = state.view;
  return [
    send(tail, { kind: 'ack', view, length: state.hist.length }),
    send(state.config.servers, { kind: 'caught_up', view }),
  ];
}

function onAck(state: Server, from: NodeIndex, view: number, length: number): ChainStep {
  if (view !== state.view.view || from !== successorOf(state)) return unchanged(state);
  return acknowledge(state, Math.min(length, state.hist.length));
}

function onNeed(state: Server, from: NodeIndex, view: number, length: number): ChainStep {
  const isMine = view === state.view.view && from === successorOf(state) && length < state.hist.length;
  return { state, outputs: isMine ? [update(state, from, length)] : NO_OUTPUTS };
}

/** Sends Sent again when it has not moved since the last time. A tail keeps asking the joiner how far it is. */
function onRetry(state: Server): ChainStep {
  const { config, acked, hist, stuckAt } = state;
  const timer: ChainOutput = setTimer('retry', config.retryMs);
  const successor = successorOf(state);
  const feedsJoiner = successor !== null && successor === state.view.joiner;
  const isStuck = acked < hist.length && stuckAt === acked && config.keepsSent;
  const after = stuckAt === acked ? state : { ...state, stuckAt: acked };
  return successor !== null && (feedsJoiner || isStuck)
    ? { state: after, outputs: [update(state, successor, acked), timer] }
    : { state: after, outputs: [timer] };
}

/**
 * A new view. Whoever has a new successor sends it what is not acknowledged; a new tail is done with all it has; a
 * server that comes back as the joiner drops what it had, for the chain may have gone on without it.
 */
function onView(state: Server, view: View): ChainStep {
  if (view.view <= state.view.view) return unchanged(state);
  const startsOver = view.joiner === state.self && state.view.joiner !== state.self;
  const kept: Server = startsOver ? { ...state, hist: [], acked: 0, table: [], seen: [] } : state;
  const after: Server = { ...kept, view: { view: view.view, chain: view.chain, joiner: view.joiner } };
  const outputs: ChainOutput[] = [durableOf(after)];
  const successor = successorOf(after);
  if (isTail(after) && (successor === null || successor === view.joiner)) {
    const { state: done, outputs: told } = acknowledge(after, after.hist.length);
    const feed = successor === null ? NO_OUTPUTS : [update(after, successor, after.hist.length)];
    return { state: done, outputs: [...outputs, ...told, ...feed] };
  }
  if (successor !== null && after.config.keepsSent) outputs.push(update(after, successor, after.acked));
  return { state: after, outputs };
}

/** Renews the lease, and hears of new views. */
function onHeartbeat(state: Server): ChainStep {
  const tick = state.tick + 1;
  return { state: { ...state, tick }, outputs: heartbeat({ ...state, tick }) };
}

function heartbeat({ config, view, tick }: Server): ChainOutput[] {
  return [send(config.servers, { kind: 'ping', view: view.view, tick }), setTimer('heartbeat', config.heartbeatMs)];
}

function onPong(state: Server, view: number, tick: number): ChainStep {
  const { leaseMs, heartbeatMs } = state.config;
  const leaseEnd = tick + Math.max(1, Math.floor(leaseMs / heartbeatMs));
  const isNews = view === state.view.view && leaseEnd > state.leaseEnd && (isHead(state) || isTail(state));
  return unchanged(isNews ? { ...state, leaseEnd } : state);
}

// The master: takes servers that fell silent out of the chain, and lets those that return in at its tail, one at a
// time. It is one node that stands for a replicated service (the paper runs Paxos there).
//
// A joiner first copies the history of the tail. From the moment the tail knows of it, the tail waits for its
// acknowledgements, so when it has caught up nothing is acknowledged that it lacks, and the next view makes it the
// tail.

/** The master waits longer than a tail relies on its lease: their clocks may run ten per cent apart each. */
const CLOCK_MARGIN = 1.25;

function initialMaster(config: ChainConfig, self: NodeIndex, kept: View | undefined): ChainStep {
  const view = kept ?? firstView(config);
  const outputs = Array.from({ length: config.servers }, (_, server) => silenceTimer(config, server));
  return { state: { config, self, role: 'master', view }, outputs };
}

function firstView({ servers }: ChainConfig): View {
  return { view: 1, chain: Array.from({ length: servers }, (_, server) => server), joiner: null };
}

function onCaughtUp(state: Master, from: NodeIndex, message: ChainMessage & { kind: 'caught_up' }): ChainStep {
  const { view, chain, joiner } = state.view;
  return message.view === view && from === joiner
    ? install(state, { view: view + 1, chain: [...chain, from], joiner: null })
    : unchanged(state);
}

/** A member without a view has lost its disk: it counts as silent until it is out, and then joins like any other. */
function onPing(state: Master, from: NodeIndex, message: ChainMessage & { kind: 'ping' }): ChainStep {
  const { config, view } = state;
  const { view: known, tick } = message;
  const isMember = view.chain.includes(from);
  if (isMember && known === 0) return unchanged(state);
  if (!isMember && view.joiner === null)
    return install(state, { view: view.view + 1, chain: view.chain, joiner: from }, [silenceTimer(config, from)]);
  const pong: ChainOutput =
    known < view.view ? send(from, viewMessage(view)) : send(from, { kind: 'pong', view: view.view, tick });
  return { state, outputs: [pong, silenceTimer(config, from)] };
}

function onSilence(state: Master, timer: string): ChainStep {
  const server = SILENCE_TIMERS.indexOf(timer);
  const { view, chain, joiner } = state.view;
  if (server === joiner) return install(state, { view: view + 1, chain, joiner: null });
  const isOut = !chain.includes(server);
  if (isOut) return unchanged(state);
  if (chain.length === 1) return { state, outputs: [silenceTimer(state.config, server)] };
  return install(state, { view: view + 1, chain: chain.filter((each) => each !== server), joiner });
}

function install(state: Master, view: View, others: readonly ChainOutput[] = NO_OUTPUTS): ChainStep {
  const outputs: ChainOutput[] = [{ kind: 'persist', durable: { role: 'master', view } }];
  for (let to = 0; to < state.config.servers; to++) outputs.push(send(to, viewMessage(view)));
  for (const output of others) outputs.push(output);
  return { state: { ...state, view }, outputs };
}

function viewMessage({ view, chain, joiner }: View): ChainMessage {
  return { kind: 'view', view, chain, joiner };
}

function silenceTimer({ leaseMs }: ChainConfig, server: NodeIndex): ChainOutput {
  const ms = leaseMs * CLOCK_MARGIN;
  return setTimer(SILENCE_TIMERS[server] ?? '', ms);
}

// Chains in words.

function roleOf(state: Server): string {
  if (isHead(state)) return 'head';
  if (isTail(state)) return 'tail';
  if (state.view.joiner === state.self) return 'joiner';
  return state.view.chain.includes(state.self) ? 'middle' : 'out';
}

function describeView({ view, chain, joiner }: View): string {
  const line = chain.map((server) => `n${server + 1}`).join(' → ');
  return `view ${view}: ${line}${joiner === null ? '' : `, n${joiner + 1} joins`}`;
}

function describeUpdates(updates: readonly Update[]): string {
  return updates.length === 0 ? 'empty' : updates.map(({ value }) => value).join(' ');
}

function describeMessage(message: ChainMessage): string {
  switch (message.kind) {
    case 'update':
      return `update view ${message.view}, ${describeUpdates(message.updates)} behind ${message.from}`;
    case 'need':
    case 'ack':
      return `${message.kind} view ${message.view}, length ${message.length}`;
    case 'view':
      return describeView(message);
    case 'caught_up':
      return `caught up in view ${message.view}`;
    default:
      return `${message.kind} view ${message.view}`;
  }
}
