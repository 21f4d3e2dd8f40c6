/**
 * CRDTs replicated by gossip: every replica accepts updates locally, and all replicas converge without consensus
 * (Shapiro et al., SSS 2011: strong eventual consistency).
 *
 * State-based: a replica periodically sends its full state to a random peer, which merges it. Merging is a join, so
 * loss, duplication and reordering are harmless. Operation-based: an update is broadcast immediately, and each replica
 * applies it exactly once, in causal order (using vector clocks and a buffer for early arrivals). Gossip repairs
 * losses: a replica sends its clock to a peer, which replies with the missing operations from its log. Operations known
 * to be on all replicas are pruned from the log.
 *
 * An update is acknowledged once one replica has persisted it. A client always uses the same replica, which also
 * persists the ID of the client's last update, so a retried increment counts once. The data types are in
 * `data-types.ts`.
 */

import type { Milliseconds, NodeIndex } from '../../../kernel/units.ts';
import { withItem } from '../kit/lists.ts';
import { byKind } from '../kit/messages.ts';
import { rejectRequest, replyWith } from '../kit/responses.ts';
import { createStep, respond, send, setTimer, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Output, type Protocol, type Request, type Step } from '../protocol.ts';
import { type Clock, dominates, joinClocks, NO_CLOCK, withEntry } from '../vector-clock.ts';
import { crdtProperties } from './crdt-gossip-properties.ts';
import {
  type CrdtConfig,
  type CrdtDurable,
  type CrdtMessage,
  type CrdtState,
  describeValue,
  payloadAt,
  valueAt,
} from './crdt-gossip-state.ts';
import type { Operation, Payload } from './data-types.ts';
import { applyOperation, emptyPayload, mergePayloads, prepare, readPayload, UPDATES } from './data-types.ts';

type CrdtOutput = Output<CrdtMessage, CrdtDurable>;
type CrdtStep = Step<CrdtState, CrdtMessage, CrdtDurable>;

const GOSSIP = 'gossip';
const PEER = 'peer';

export const crdtGossip: Protocol<CrdtConfig, CrdtState, CrdtMessage, CrdtDurable> = {
  timers: [GOSSIP],
  initial: (config, self, durable) => {
    const { clock, payloads, pending, log, clients } = durable ?? EMPTY_DURABLE;
    const state: CrdtState = { config, self, clock, payloads, pending, log, clients, seen: [] };
    return { state, outputs: [gossipTimer(config)] };
  },
  step: createStep<CrdtState, CrdtMessage, CrdtStep>({
    messages: {
      state: (state, _from, { clock, payloads }) => onState(state, clock, payloads),
      digest: (state, from, { clock }) => onDigest(state, from, clock),
      operations: (state, _from, { operations }) => onOperations(state, operations),
    },
    timers: {
      [GOSSIP]: (state) => ({ state, outputs: [{ kind: 'choose', name: PEER, options: state.config.nodes - 1 }] }),
    },
    request: onRequest,
    choice: (state, _name, chosen) => onPeer(state, chosen),
  }),
  properties: crdtProperties,
  describe: {
    role: () => 'replica',
    state: describeState,
    message: byKind({
      state: ({ payloads }) =>
        `State ${payloads.map((payload, key) => `key ${key}: ${describeValue(readPayload(payload))}`).join(', ') || 'empty'}`,
      digest: ({ clock }) => `Digest ${clock.join(' ') || 'empty'}`,
      operations: ({ operations }) => `Operations ${operations.map(describeOperation).join(', ')}`,
    }),
    messageBytes,
  },
};

const EMPTY_DURABLE: CrdtDurable = { clock: NO_CLOCK, payloads: [], pending: [], log: [], clients: [] };

// Requests

function onRequest(state: CrdtState, request: Request, clockMs: Milliseconds): CrdtStep {
  const { client, number, command } = request;
  const { dataType } = state.config;
  const key = command.key ?? 0;
  if (command.kind === 'read') return replyWith(state, request, { status: 'ok', value: valueAt(state, key) });
  if (!UPDATES[dataType].includes(command.kind))
    return rejectRequest(
      state,
      request,
      `a ${dataType} supports read, ${UPDATES[dataType].join(', ')}, not ${command.kind}`,
    );
  const last = state.clients.find((each) => each.client === client)?.number ?? 0;
  const outputs = [respond(request, { status: 'ok' })];
  if (last >= number) return { state, outputs: last === number ? outputs : NO_OUTPUTS };
  return update(state, request, key, clockMs, outputs);
}

/** Persists the update before responding or broadcasting it. */
function update(
  state: CrdtState,
  { client, number, command }: Request,
  key: number,
  clockMs: Milliseconds,
  responses: CrdtOutput[],
): CrdtStep {
  const { self, config, clock } = state;
  const clients = [...state.clients.filter((each) => each.client !== client), { client, number }];
  const effect = prepare(payloadAt(state, key), command, clockMs);
  if (effect === undefined) {
    const next = { ...state, clients };
    return { state: next, outputs: [persist(next), ...responses] };
  }
  const operation: Operation = { node: self, count: (clock[self] ?? 0) + 1, context: clock, key, effect };
  const next = withOperation({ ...state, clients }, operation);
  const outputs: CrdtOutput[] = [persist(next), ...responses];
  if (config.replication === 'operation_based')
    for (let to = 0; to < config.nodes; to++)
      if (to !== self) outputs.push(send(to, { kind: 'operations', operations: [operation] }));
  return { state: next, outputs };
}

/** Delivers an operation: updates the payload, the clock and, in operation-based mode, the log. */
function withOperation(state: CrdtState, operation: Operation): CrdtState {
  const { node, count } = operation;
  const log = state.config.replication === 'operation_based' ? [...state.log, operation] : state.log;
  return { ...withEffect(state, operation), clock: withEntry(state.clock, node, count), log };
}

function withEffect(state: CrdtState, operation: Operation): CrdtState {
  const { key } = operation;
  const payload = applyOperation(payloadAt(state, key), operation);
  return { ...state, payloads: withItem(state.payloads, key, payload, emptyPayload(state.config.dataType)) };
}

// Gossip

/** `chosen` is an index into the other nodes, in order. */
function onPeer(state: CrdtState, chosen: number): CrdtStep {
  const { config, self, clock, payloads } = state;
  const to = chosen < self ? chosen : chosen + 1;
  const message: CrdtMessage =
    config.replication === 'state_based' ? { kind: 'state', clock, payloads } : { kind: 'digest', clock };
  return { state, outputs: [send(to, message), gossipTimer(config)] };
}

function onState(state: CrdtState, theirClock: Clock, theirs: readonly Payload[]): CrdtStep {
  const { config } = state;
  const clock = joinClocks(state.clock, theirClock);
  const length = Math.max(state.payloads.length, theirs.length);
  const payloads = Array.from({ length }, (_, key) => {
    const mine = payloadAt(state, key);
    const other = theirs[key] ?? emptyPayload(config.dataType);
    return config.mergesByAdding ? addPayloads(mine, other) : mergePayloads(mine, other, state.clock, theirClock);
  });
  const hasChanged = payloads.some((payload, key) => payload !== state.payloads[key]);
  if (!hasChanged && clock === state.clock) return unchanged(state);
  const next = { ...state, clock, payloads };
  return { state: next, outputs: [persist(next)] };
}

/** Seeded bug: addition is not idempotent. The sum is capped because it doubles with every gossip round. */
function addPayloads(mine: Payload, theirs: Payload): Payload {
  if (mine.kind !== 'counter' || theirs.kind !== 'counter') return mine;
  const add = (one: Clock, other: Clock): Clock =>
    Array.from({ length: Math.max(one.length, other.length) }, (_, node) =>
      Math.min((one[node] ?? 0) + (other[node] ?? 0), 1_000_000_000),
    );
  return { kind: 'counter', up: add(mine.up, theirs.up), down: add(mine.down, theirs.down) };
}

/** Sends the operations that the peer lacks, and prunes operations that every peer has. */
function onDigest(state: CrdtState, from: NodeIndex, theirs: Clock): CrdtStep {
  const missing = state.log.filter(({ node, count }) => count > (theirs[node] ?? 0));
  const next = withSeen(state, from, theirs);
  const outputs: CrdtOutput[] = next.log === state.log ? [] : [persist(next)];
  if (missing.length > 0) outputs.push(send(from, { kind: 'operations', operations: missing }));
  return { state: next, outputs };
}

function withSeen(state: CrdtState, from: NodeIndex, theirs: Clock): CrdtState {
  const { config, self } = state;
  const before = state.seen[from] ?? NO_CLOCK;
  const clock = joinClocks(before, theirs);
  if (clock === before) return state;
  const seen = Array.from({ length: config.nodes }, (_, node) =>
    node === from ? clock : (state.seen[node] ?? NO_CLOCK),
  );
  const isStillNeeded = ({ node, count }: Operation): boolean =>
    seen.some((peerClock, peer) => peer !== self && (peerClock[node] ?? 0) < count);
  const log = state.log.filter(isStillNeeded);
  return { ...state, seen, log: log.length === state.log.length ? state.log : log };
}

function onOperations(state: CrdtState, operations: readonly Operation[]): CrdtStep {
  let next = state;
  for (const operation of operations) next = receive(next, operation);
  return next === state ? unchanged(state) : { state: next, outputs: [persist(next)] };
}

/** Delivers each operation exactly once, in causal order. */
function receive(state: CrdtState, operation: Operation): CrdtState {
  const { config, clock, pending } = state;
  const { node, count } = operation;
  if (count <= (clock[node] ?? 0)) return config.appliesDuplicates ? withEffect(state, operation) : state;
  if (pending.some((each) => each.node === node && each.count === count)) return state;
  const arrived = config.appliesOnArrival ? withEffect(state, operation) : state;
  return deliverReady({ ...arrived, pending: [...pending, operation] });
}

function deliverReady(state: CrdtState): CrdtState {
  const { config, clock, pending } = state;
  const ready = pending.find(
    ({ node, count, context }) =>
      count === (clock[node] ?? 0) + 1 && (config.appliesOnArrival || dominates(clock, context)),
  );
  if (ready === undefined) return state;
  const rest = { ...state, pending: pending.filter((each) => each !== ready) };
  const delivered = withOperation(rest, ready);
  return deliverReady(config.appliesOnArrival ? { ...delivered, payloads: state.payloads } : delivered);
}

function persist({ clock, payloads, pending, log, clients }: CrdtState): CrdtOutput {
  return { kind: 'persist', durable: { clock, payloads, pending, log, clients } };
}

function gossipTimer({ gossipMs }: CrdtConfig): CrdtOutput {
  return setTimer(GOSSIP, gossipMs * 0.9, gossipMs * 1.1);
}

// Descriptions

function describeState(state: CrdtState): string {
  const values = state.payloads.map((_, key) => `key ${key}: ${describeValue(valueAt(state, key))}`);
  const waiting = state.pending.map(({ node, count }) => `n${node + 1}:${count}`);
  const clock = Array.from({ length: state.config.nodes }, (_, node) => state.clock[node] ?? 0).join(' ');
  return [...values, `clock ${clock}`, ...(waiting.length === 0 ? [] : [`waiting: ${waiting.join(' ')}`])].join('; ');
}

function describeOperation({ node, count, key, effect }: Operation): string {
  const name = `n${node + 1}:${count} key ${key}`;
  switch (effect.kind) {
    case 'count':
      return `${name} ${effect.up - effect.down > 0 ? '+' : ''}${effect.up - effect.down}`;
    case 'or_set':
    case 'two_phase_set':
      return `${name} ${effect.isAdded ? 'add' : 'remove'} ${effect.element}`;
    case 'assign':
      return `${name} = ${effect.value} at ${effect.stampMs}`;
  }
}

/** Estimates 8 bytes per clock entry, and 24 per register, set addition or operation header. */
function messageBytes(message: CrdtMessage): number {
  switch (message.kind) {
    case 'digest':
      return 16 + 8 * message.clock.length;
    case 'state':
      return message.payloads.reduce((sum, payload) => sum + payloadBytes(payload), 16 + 8 * message.clock.length);
    case 'operations':
      return message.operations.reduce((sum, { context }) => sum + 40 + 8 * context.length, 16);
  }
}

function payloadBytes(payload: Payload): number {
  switch (payload.kind) {
    case 'counter':
      return 8 * (payload.up.length + payload.down.length);
    case 'or_set':
      return 24 * payload.additions.length;
    case 'two_phase_set':
      return 8 * (payload.added.length + payload.removed.length);
    case 'register':
      return 24;
  }
}
