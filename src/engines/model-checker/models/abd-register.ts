/**
 * ABD, a linearizable register without consensus (H. Attiya, A. Bar-Noy, D. Dolev, JACM 42(1), 1995; multi-writer
 * version: N. Lynch, A. Shvartsman, FTCS 1997). Follows Stateright's model (`examples/linearizable-register.rs`) and
 * has the same state counts.
 *
 * The server that receives a put or a get runs two phases. It reads the highest timestamp from a majority (Query,
 * AckQuery), then writes the value to a majority (Record, AckRecord), with a higher timestamp for a put and the same
 * timestamp for a get. A busy server ignores further requests. Messages to itself are handled within the step.
 *
 * Not modeled: retries, restarts and request deduplication. On a duplicating network a redelivered put is executed
 * again, which violates linearizability.
 */
import type { ActorIndex } from '../actors/actor-model.ts';
import { actorSystem } from '../actors/actor-system.ts';
import { clientsSetting, networkSetting, serversSetting } from './actor-settings.ts';
import { defineModel } from './model-definition.ts';
import type { RegisterActors, RegisterMessage, RegisterScope, RegisterServer, ServerStep } from './register-clients.ts';
import { isMajority, registerActors, toPeers } from './register-clients.ts';

export const abdRegisterModel = defineModel({
  name: 'abd_register',
  title: 'ABD register',
  description:
    'A linearizable register that uses two majority quorum phases and no consensus (Attiya, Bar-Noy, Dolev, JACM 1995; Stateright, examples/linearizable-register.rs).',
  settings: { clients: clientsSetting(2), servers: serversSetting(2, 2), network: networkSetting },
  build: (settings) => actorSystem(abdRegister(settings)),
});

/** A logical timestamp. Timestamps are totally ordered and unique per write. */
export interface Timestamp {
  readonly clock: number;
  readonly server: ActorIndex;
}

export interface VersionedValue {
  readonly stamp: Timestamp;
  readonly value: string | null;
}

export type AbdMessage =
  | { readonly kind: 'query'; readonly request: number }
  | { readonly kind: 'ack_query'; readonly request: number; readonly copy: VersionedValue }
  | { readonly kind: 'record'; readonly request: number; readonly copy: VersionedValue }
  | { readonly kind: 'ack_record'; readonly request: number };

export type AbdPhase =
  | {
      readonly kind: 'query';
      readonly request: number;
      readonly client: ActorIndex;
      /** The value of a put; null for a get. */
      readonly write: string | null;
      /** Each server's reply, or null until it arrives. */
      readonly answers: readonly (VersionedValue | null)[];
    }
  | {
      readonly kind: 'record';
      readonly request: number;
      readonly client: ActorIndex;
      readonly isPut: boolean;
      /** The result of a get; null for a put. */
      readonly read: string | null;
      readonly acks: readonly boolean[];
    };

export interface AbdServerState {
  readonly copy: VersionedValue;
  readonly phase: AbdPhase | null;
}

type MessageOf<Kind extends AbdMessage['kind']> = AbdMessage & { readonly kind: Kind };
type QueryPhase = AbdPhase & { readonly kind: 'query' };
type Step = ServerStep<AbdServerState, AbdMessage>;

export function abdRegister(setup: RegisterScope): RegisterActors<AbdServerState, AbdMessage> {
  return registerActors({ ...setup, putCount: 1, server: abdServer(setup) });
}

function abdServer({ servers, clients }: RegisterScope): RegisterServer<AbdServerState, AbdMessage> {
  return {
    initial: (self) => ({ copy: { stamp: { clock: 0, server: self }, value: null }, phase: null }),
    receive: (self, state, from, message) => receive(servers, self, state, from, message),
    // Each put adds one to the clock, so only redelivered puts exceed this bound. Without it the state space is
    // infinite.
    isWithinBoundary: ({ copy }) => copy.stamp.clock <= clients,
    describe: (state) => state,
    message: describeMessage,
  };
}

function receive(
  servers: number,
  self: ActorIndex,
  state: AbdServerState,
  from: ActorIndex,
  message: RegisterMessage | AbdMessage,
): Step | undefined {
  const { copy } = state;
  switch (message.kind) {
    case 'put':
      return beginQuery(servers, self, state, { request: message.request, client: from, write: message.value });
    case 'get':
      return beginQuery(servers, self, state, { request: message.request, client: from, write: null });
    case 'query':
      return { state, sends: [{ to: from, message: { kind: 'ack_query', request: message.request, copy } }] };
    case 'ack_query':
      return onAckQuery(self, state, from, message);
    case 'record':
      return {
        state: { copy: newer(copy, message.copy), phase: state.phase },
        sends: [{ to: from, message: { kind: 'ack_record', request: message.request } }],
      };
    case 'ack_record':
      return onAckRecord(state, from, message);
    default:
      return undefined;
  }
}

function beginQuery(
  servers: number,
  self: ActorIndex,
  { copy, phase }: AbdServerState,
  { request, client, write }: Pick<QueryPhase, 'request' | 'client' | 'write'>,
): Step | undefined {
  if (phase !== null) return undefined;
  const answers = Array.from({ length: servers }, (_, server) => (server === self ? copy : null));
  return {
    state: { copy, phase: { kind: 'query', request, client, write, answers } },
    sends: toPeers(self, servers, { kind: 'query', request }),
  };
}

function onAckQuery(
  self: ActorIndex,
  state: AbdServerState,
  from: ActorIndex,
  message: MessageOf<'ack_query'>,
): Step | undefined {
  const { copy, phase } = state;
  if (phase?.kind !== 'query' || phase.request !== message.request) return undefined;
  const answers = phase.answers.with(from, message.copy);
  const replies = answers.filter((response) => response !== null);
  if (!isMajority(replies.length, answers.length)) return { state: { copy, phase: { ...phase, answers } }, sends: [] };
  return beginRecord(self, copy, phase, replies.reduce(newer));
}

/** A get also writes back; otherwise a later get could return an older value. */
function beginRecord(self: ActorIndex, copy: VersionedValue, phase: QueryPhase, highest: VersionedValue): Step {
  const { request, client, write, answers } = phase;
  const recorded = write === null ? highest : { stamp: { clock: highest.stamp.clock + 1, server: self }, value: write };
  return {
    state: {
      copy: newer(copy, recorded),
      phase: {
        kind: 'record',
        request,
        client,
        isPut: write !== null,
        read: write === null ? recorded.value : null,
        acks: answers.map((_, server) => server === self),
      },
    },
    sends: toPeers(self, answers.length, { kind: 'record', request, copy: recorded }),
  };
}

function onAckRecord(
  { copy, phase }: AbdServerState,
  from: ActorIndex,
  { request }: MessageOf<'ack_record'>,
): Step | undefined {
  if (phase?.kind !== 'record' || phase.request !== request || phase.acks[from] === true) return undefined;
  const acks = phase.acks.with(from, true);
  if (!isMajority(acks.filter(Boolean).length, acks.length))
    return { state: { copy, phase: { ...phase, acks } }, sends: [] };
  const response: RegisterMessage = phase.isPut
    ? { kind: 'put_ok', request }
    : { kind: 'get_ok', request, value: phase.read };
  return { state: { copy, phase: null }, sends: [{ to: phase.client, message: response }] };
}

/** The value with the higher timestamp, or `a` on a tie. */
function newer(a: VersionedValue, b: VersionedValue): VersionedValue {
  const isNewer = (b.stamp.clock - a.stamp.clock || b.stamp.server - a.stamp.server) > 0;
  return isNewer ? b : a;
}

function describeMessage(message: AbdMessage): string {
  const request = `(request ${message.request})`;
  switch (message.kind) {
    case 'query':
      return `Query ${request}`;
    case 'ack_query':
      return `AckQuery ${describeValue(message.copy)} ${request}`;
    case 'record':
      return `Record ${describeValue(message.copy)} ${request}`;
    case 'ack_record':
      return `AckRecord ${request}`;
  }
}

/** `B at 1.s2`: value, clock and server. */
function describeValue({ stamp, value }: VersionedValue): string {
  return `${value} at ${stamp.clock}.s${stamp.server + 1}`;
}
