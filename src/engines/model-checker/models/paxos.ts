/**
 * A register implemented with single-decree Paxos (L. Lamport, Paxos Made Simple, 2001, section 2). Follows
 * Stateright's model (`examples/paxos.rs`) and has the same state counts.
 *
 * A server that receives a put becomes a proposer: it picks a higher round and requests promises (Prepare, Prepared).
 * With a majority, it proposes the value of the highest accepted ballot, or its own value if there is none (Accept,
 * Accepted). With a second majority the value is decided; the proposer notifies all servers and responds to the client
 * that put the value. A server ignores gets until the value is decided, and puts while it is proposing. Messages to
 * itself are handled within the step.
 *
 * Not modeled: retries, learner queries and restarts. A losing put never gets a response, which is safe.
 */
import { capitalize } from '../../../kernel/format.ts';
import { invariant } from '../../../kernel/invariant.ts';
import type { ActorIndex } from '../actors/actor-model.ts';
import { actorSystem } from '../actors/actor-system.ts';
import { clientsSetting, networkSetting, serversSetting } from './actor-settings.ts';
import { defineModel } from './model-definition.ts';
import type { RegisterActors, RegisterMessage, RegisterScope, RegisterServer, ServerStep } from './register-clients.ts';
import { isMajority, registerActors, toPeers } from './register-clients.ts';

export const paxosModel = defineModel({
  name: 'paxos',
  title: 'Single-decree Paxos',
  description:
    'Servers that agree on the value of one put and return it for every get (Lamport, Paxos Made Simple, 2001; Stateright, examples/paxos.rs).',
  settings: { clients: clientsSetting(2), servers: serversSetting(3, 2), network: networkSetting },
  build: (settings) => actorSystem(paxos(settings)),
});

export interface Ballot {
  readonly round: number;
  readonly server: ActorIndex;
}

export interface Proposal {
  readonly request: number;
  readonly client: ActorIndex;
  readonly value: string;
}

export interface Accepted {
  readonly ballot: Ballot;
  readonly proposal: Proposal;
}

export type PaxosMessage =
  | { readonly kind: 'prepare'; readonly ballot: Ballot }
  | { readonly kind: 'prepared'; readonly ballot: Ballot; readonly accepted: Accepted | null }
  | { readonly kind: 'accept'; readonly ballot: Ballot; readonly proposal: Proposal }
  | { readonly kind: 'accepted'; readonly ballot: Ballot }
  | { readonly kind: 'decided'; readonly ballot: Ballot; readonly proposal: Proposal };

export interface PaxosServerState {
  readonly ballot: Ballot;
  /** Proposer state: the proposal, and each server's promise and acceptance. */
  readonly proposal: Proposal | null;
  readonly promises: readonly (AcceptorPromise | null)[];
  readonly accepts: readonly boolean[];
  /** Acceptor state. */
  readonly accepted: Accepted | null;
  readonly isDecided: boolean;
}

/** A promise, with the proposal that the acceptor had accepted at that time. */
interface AcceptorPromise {
  readonly accepted: Accepted | null;
}

type MessageOf<Kind extends PaxosMessage['kind']> = PaxosMessage & { readonly kind: Kind };
type Step = ServerStep<PaxosServerState, PaxosMessage>;

export function paxos(setup: RegisterScope): RegisterActors<PaxosServerState, PaxosMessage> {
  return registerActors({ ...setup, putCount: 1, server: paxosServer(setup.servers) });
}

function paxosServer(servers: number): RegisterServer<PaxosServerState, PaxosMessage> {
  return {
    initial: () => ({
      ballot: { round: 0, server: 0 },
      proposal: null,
      promises: Array.from({ length: servers }, () => null),
      accepts: Array.from({ length: servers }, () => false),
      accepted: null,
      isDecided: false,
    }),
    receive,
    describe: (state) => state,
    message: describeMessage,
  };
}

function receive(
  self: ActorIndex,
  state: PaxosServerState,
  from: ActorIndex,
  message: RegisterMessage | PaxosMessage,
): Step | undefined {
  if (state.isDecided) return message.kind === 'get' ? onGet(state, from, message.request) : undefined;
  switch (message.kind) {
    case 'put':
      return onPut(self, state, { request: message.request, client: from, value: message.value });
    case 'prepare':
      return onPrepare(state, from, message);
    case 'prepared':
      return onPrepared(self, state, from, message);
    case 'accept':
      return onAccept(state, from, message);
    case 'accepted':
      return onAccepted(self, state, from, message);
    case 'decided':
      return { state: { ...state, ballot: message.ballot, accepted: acceptedOf(message), isDecided: true }, sends: [] };
    default:
      return undefined;
  }
}

function onGet(state: PaxosServerState, from: ActorIndex, request: number): Step {
  invariant(state.accepted !== null, 'a decided server must have an accepted proposal');
  const { value } = state.accepted.proposal;
  return { state, sends: [{ to: from, message: { kind: 'get_ok', request, value } }] };
}

function onPut(self: ActorIndex, state: PaxosServerState, proposal: Proposal): Step | undefined {
  if (state.proposal !== null) return undefined;
  const ballot = { round: state.ballot.round + 1, server: self };
  const promises = state.promises.map((_, server) => (server === self ? { accepted: state.accepted } : null));
  const accepts = state.accepts.map(() => false);
  return {
    state: { ...state, ballot, proposal, promises, accepts },
    sends: toPeers(self, state.promises.length, { kind: 'prepare', ballot }),
  };
}

function onPrepare(state: PaxosServerState, from: ActorIndex, { ballot }: MessageOf<'prepare'>): Step | undefined {
  if (compareBallots(ballot, state.ballot) <= 0) return undefined;
  return {
    state: { ...state, ballot },
    sends: [{ to: from, message: { kind: 'prepared', ballot, accepted: state.accepted } }],
  };
}

function onPrepared(
  self: ActorIndex,
  state: PaxosServerState,
  from: ActorIndex,
  { ballot, accepted }: MessageOf<'prepared'>,
): Step | undefined {
  if (compareBallots(ballot, state.ballot) !== 0) return undefined;
  const promises = state.promises.with(from, { accepted });
  const received = promises.filter((promise) => promise !== null);
  // Propose on exactly a majority, so that later promises cannot change the proposal.
  if (!isMajority(received.length, promises.length)) return { state: { ...state, promises }, sends: [] };
  const proposal = highestAccepted(received)?.proposal ?? state.proposal;
  invariant(proposal !== null, 'a proposer has a proposal');
  return {
    state: { ...state, proposal, promises, accepts: state.accepts.with(self, true), accepted: { ballot, proposal } },
    sends: toPeers(self, promises.length, { kind: 'accept', ballot, proposal }),
  };
}

/** The core of Paxos: if a value is already chosen, the highest accepted ballot in any majority carries it. */
function highestAccepted(promises: readonly AcceptorPromise[]): Accepted | null {
  return promises.reduce<Accepted | null>(
    (highest, { accepted }) =>
      accepted !== null && (highest === null || compareBallots(accepted.ballot, highest.ballot) > 0)
        ? accepted
        : highest,
    null,
  );
}

function onAccept(state: PaxosServerState, from: ActorIndex, message: MessageOf<'accept'>): Step | undefined {
  const { ballot } = message;
  if (compareBallots(ballot, state.ballot) < 0) return undefined;
  return {
    state: { ...state, ballot, accepted: acceptedOf(message) },
    sends: [{ to: from, message: { kind: 'accepted', ballot } }],
  };
}

function onAccepted(
  self: ActorIndex,
  state: PaxosServerState,
  from: ActorIndex,
  { ballot }: MessageOf<'accepted'>,
): Step | undefined {
  if (compareBallots(ballot, state.ballot) !== 0) return undefined;
  const accepts = state.accepts.with(from, true);
  if (!isMajority(accepts.filter(Boolean).length, accepts.length)) return { state: { ...state, accepts }, sends: [] };
  const { proposal } = state;
  invariant(proposal !== null, 'a proposer has a proposal');
  return {
    state: { ...state, accepts, isDecided: true },
    sends: [
      ...toPeers<PaxosMessage>(self, accepts.length, { kind: 'decided', ballot, proposal }),
      { to: proposal.client, message: { kind: 'put_ok', request: proposal.request } },
    ],
  };
}

/** Fixes the field order, so that equal states serialize identically. */
function acceptedOf({ ballot, proposal }: MessageOf<'accept' | 'decided'>): Accepted {
  return { ballot, proposal };
}

function compareBallots(a: Ballot, b: Ballot): number {
  return a.round - b.round || a.server - b.server;
}

function describeMessage(message: PaxosMessage): string {
  const { ballot } = message;
  const head = `${capitalize(message.kind)} ${ballotText(ballot)}`;
  if (message.kind === 'accept' || message.kind === 'decided') return `${head} ${message.proposal.value}`;
  if (message.kind !== 'prepared') return head;
  const { accepted } = message;
  return accepted === null ? head : `${head}, accepted ${accepted.proposal.value} in ${ballotText(accepted.ballot)}`;
}

/** Round and server: `1.s2`. */
function ballotText({ round, server }: Ballot): string {
  return `${round}.s${server + 1}`;
}
