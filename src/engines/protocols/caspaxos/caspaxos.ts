/**
 * CASPaxos: majority-replicated registers without a leader or a log (D. Rystsov, CASPaxos: Replicated State Machines
 * without logs, arXiv:1802.07000, 2018).
 *
 * Each key is a long-lived Paxos instance. The node that receives a request prepares a ballot, takes the state with the
 * highest ballot reported by a majority, applies the change, and has a majority accept the result. A read is an
 * identity change. Requests for the key that arrive in the meantime are batched into the next change. The state
 * includes the client table, which deduplicates requests. Concurrent proposers may preempt each other; randomized
 * exponential backoff resolves this.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { withItem } from '../kit/lists.ts';
import { cachedResponse, mutableCopy } from '../kit/register-store.ts';
import { rejectRequest } from '../kit/responses.ts';
import { createStep, send, sendToOthers, setTimer, unchanged } from '../kit/steps.ts';
import { type Ballot, ballotAbove, formatBallot, NO_BALLOT, roundOf } from '../paxos/ballot.ts';
import { countBits } from '../paxos/phase-quorums.ts';
import type { Protocol, Request } from '../protocol.ts';
import { caspaxosProperties } from './caspaxos-properties.ts';
import type {
  CasConfig,
  CasDurable,
  CasMessage,
  CasOutput,
  CasState,
  CasStep,
  Change,
  Register,
} from './caspaxos-state.ts';

const RETRY = 'retry';
const BACKOFF_DOUBLINGS_MAX = 4;

type MessageOf<Kind extends CasMessage['kind']> = CasMessage & { readonly kind: Kind };

const NEW_REGISTER: Register = { promised: NO_BALLOT, accepted: NO_BALLOT, cell: { store: [], sessions: [] } };

export const caspaxos: Protocol<CasConfig, CasState, CasMessage, CasDurable> = {
  timers: [RETRY],
  initial: (config, self, durable) => {
    const { registers } = durable ?? { registers: [] };
    return unchanged({ config, self, registers, changes: [], waiting: [], attempts: 0 });
  },
  step: createStep<CasState, CasMessage, CasStep>({
    messages: {
      prepare: onPrepare,
      promise: onPromise,
      accept: onAccept,
      accepted: onAccepted,
      rejected: onRejected,
    },
    timers: { [RETRY]: onRetry },
    request: onRequest,
  }),
  properties: caspaxosProperties,
  describe: {
    role: ({ changes }) => (changes.length > 0 ? 'proposer' : 'acceptor'),
    term: ({ registers }) => Math.max(0, ...registers.map((register) => register?.promised ?? 0)),
    round: ({ registers }) => Math.max(0, ...registers.map((register) => roundOf(register?.promised ?? 0))),
    state: ({ registers }) =>
      registers.map((register, key) => `key ${key}: ${describeRegister(register ?? NEW_REGISTER)}`).join(', ') ||
      'empty',
    message: ({ kind, key, ballot }) => `${kind} key ${key} ${formatBallot(ballot)}`,
    messageBytes: (message, payloadBytes) => ('cell' in message ? 32 + payloadBytes : 32),
  },
};

function describeRegister({ promised, accepted, cell }: Register): string {
  return `${cell.store[0] ?? 'nothing'} accepted in ${formatBallot(accepted)}, promised ${formatBallot(promised)}`;
}

// The proposer

function onRequest(state: CasState, request: Request): CasStep {
  const { client, command } = request;
  if (command.kind !== 'read' && command.kind !== 'write') return rejectRequest(state, request, 'not a read or write');
  const others = state.waiting.filter((each) => each.client !== client);
  return startChange({ ...state, waiting: [...others, request] }, command.key ?? 0, []);
}

/** Starts phase 1 for a key that has waiting requests, unless a change is already in progress. */
function startChange(state: CasState, key: number, priorOutputs: readonly CasOutput[]): CasStep {
  const hasWaiting = state.waiting.some(({ command }) => command.key === key);
  if (!hasWaiting || state.changes.some((change) => change.key === key)) return { state, outputs: priorOutputs };
  const register = state.registers[key] ?? NEW_REGISTER;
  const ballot = ballotAbove(register.promised, state.self);
  // Persist this node's promise before sending any prepare, so that a ballot is never reused.
  const next = withRegister(state, key, { ...register, promised: ballot });
  const change: Change = {
    key,
    ballot,
    heard: 1 << state.self,
    best: register.accepted,
    cell: register.cell,
    requests: [],
  };
  const outputs: CasOutput[] = [...priorOutputs, persist(next)];
  sendToOthers(next, { kind: 'prepare', key, ballot }, outputs);
  outputs.push(armRetry(next));
  return propose({ ...next, changes: [...state.changes, change] }, change, outputs);
}

function onPromise(state: CasState, from: NodeIndex, { key, ballot, accepted, cell }: MessageOf<'promise'>): CasStep {
  const change = state.changes.find((each) => each.key === key && each.ballot === ballot);
  if (change === undefined || change.requests.length > 0) return unchanged(state);
  const heard = change.heard | (1 << from);
  const next = accepted > change.best ? { ...change, heard, best: accepted, cell } : { ...change, heard };
  return propose(withChange(state, next), next, []);
}

/** Once a majority has promised, applies all waiting requests to the latest state and proposes the result. */
function propose(state: CasState, change: Change, outputs: CasOutput[]): CasStep {
  if (!isMajority(state.config, change.heard)) return { state, outputs };
  const { key, ballot } = change;
  const requests = state.waiting.filter(({ command }) => command.key === key);
  const cell = mutableCopy(change.cell);
  // Each register stores its value under key 0.
  for (const request of requests) state.config.apply(cell, { ...request, command: { ...request.command, key: 0 } });
  const next = { ...change, heard: 0, cell, requests };
  const message: CasMessage = { kind: 'accept', key, ballot, cell };
  if (state.config.isDecided(requests)) return finish(withChange(state, next), next, outputs);
  sendToOthers(state, message, outputs);
  outputs.push(send(state.self, message));
  return { state: withChange(state, next), outputs };
}

function onAccepted(state: CasState, from: NodeIndex, { key, ballot }: MessageOf<'accepted'>): CasStep {
  const change = state.changes.find((each) => each.key === key && each.ballot === ballot);
  if (change === undefined || change.requests.length === 0) return unchanged(state);
  const next = { ...change, heard: change.heard | (1 << from) };
  return isMajority(state.config, next.heard) ? finish(state, next, []) : unchanged(withChange(state, next));
}

/** Responds to the completed requests, then starts a change for any that arrived in the meantime. */
function finish(state: CasState, { key, cell, requests }: Change, priorOutputs: readonly CasOutput[]): CasStep {
  const responses = requests.flatMap((request) => cachedResponse(cell.sessions, request));
  const next: CasState = {
    ...state,
    changes: state.changes.filter((change) => change.key !== key),
    waiting: state.waiting.filter((request) => !requests.includes(request)),
    attempts: 0,
  };
  return startChange(next, key, [...priorOutputs, ...responses]);
}

/** Records the higher promised ballot so that this node's next ballot exceeds it. */
function onRejected(state: CasState, _from: NodeIndex, { key, promised }: MessageOf<'rejected'>): CasStep {
  const register = state.registers[key] ?? NEW_REGISTER;
  return unchanged(promised > register.promised ? withRegister(state, key, { ...register, promised }) : state);
}

/** Restarts every incomplete change with a higher ballot. */
function onRetry(state: CasState): CasStep {
  let next: CasState = { ...state, changes: [], attempts: state.attempts + 1 };
  let outputs: readonly CasOutput[] = [];
  for (const { key } of state.changes) ({ state: next, outputs } = startChange(next, key, outputs));
  return { state: next, outputs };
}

// The acceptor

function onPrepare(state: CasState, from: NodeIndex, { key, ballot }: MessageOf<'prepare'>): CasStep {
  const register = state.registers[key] ?? NEW_REGISTER;
  if (ballot < register.promised) return reject(state, from, key, ballot, register);
  const { accepted, cell } = register;
  const next = withRegister(state, key, { ...register, promised: ballot });
  return { state: next, outputs: [persist(next), send(from, { kind: 'promise', key, ballot, accepted, cell })] };
}

function onAccept(state: CasState, from: NodeIndex, { key, ballot, cell }: MessageOf<'accept'>): CasStep {
  const register = state.registers[key] ?? NEW_REGISTER;
  if (ballot < register.promised) return reject(state, from, key, ballot, register);
  const next = withRegister(state, key, { promised: ballot, accepted: ballot, cell });
  return { state: next, outputs: [persist(next), send(from, { kind: 'accepted', key, ballot })] };
}

function reject(state: CasState, to: NodeIndex, key: number, ballot: Ballot, { promised }: Register): CasStep {
  return { state, outputs: [send(to, { kind: 'rejected', key, ballot, promised })] };
}

// Helpers

function isMajority({ nodes }: CasConfig, replied: number): boolean {
  return 2 * countBits(replied) > nodes;
}

function withRegister(state: CasState, key: number, register: Register): CasState {
  return { ...state, registers: withItem(state.registers, key, register, null) };
}

function withChange(state: CasState, change: Change): CasState {
  return { ...state, changes: state.changes.map((each) => (each.key === change.key ? change : each)) };
}

function persist({ registers }: CasState): CasOutput {
  return { kind: 'persist', durable: { registers } };
}

function armRetry({ config: { retryMs }, attempts }: CasState): CasOutput {
  const ms = retryMs * 2 ** Math.min(attempts, BACKOFF_DOUBLINGS_MAX);
  return setTimer(RETRY, ms, 2 * ms);
}
