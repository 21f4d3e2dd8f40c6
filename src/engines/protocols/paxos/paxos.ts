/**
 * Single-decree Paxos: nodes agree on one value (Lamport, Paxos Made Simple, SIGACT News 2001, section 2).
 *
 * In phase 1, a proposer asks the acceptors to promise to ignore lower ballots. In phase 2, it proposes the reported
 * value with the highest ballot, or its own value if none was reported. A value is chosen once a phase-2 quorum has
 * accepted it in one ballot. Two proposers can preempt each other indefinitely (the FLP result), which randomized
 * exponential backoff prevents in practice. A node that has not learned the outcome keeps polling its peers.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { byKind } from '../kit/messages.ts';
import { rejectRequest, replyWith } from '../kit/responses.ts';
import { cancelTimer, createStep, respond, send, sendToOthers, setTimer, unchanged } from '../kit/steps.ts';
import type { Protocol, Request } from '../protocol.ts';
import { ballotAbove, formatBallot, roundOf } from './ballot.ts';
import { paxosProperties } from './paxos-properties.ts';
import type { PaxosConfig, PaxosDurable, PaxosMessage, PaxosOutput, PaxosState, PaxosStep } from './paxos-state.ts';
import { isQuorum } from './phase-quorums.ts';

const RETRY = 'retry';
const BACKOFF_DOUBLINGS_MAX = 4;

type MessageOf<Kind extends PaxosMessage['kind']> = PaxosMessage & { readonly kind: Kind };

export const paxos: Protocol<PaxosConfig, PaxosState, PaxosMessage, PaxosDurable> = {
  timers: [RETRY],
  initial: (config, self, durable) => {
    const state: PaxosState = {
      config,
      self,
      promised: durable?.promised ?? 0,
      acceptedBallot: durable?.acceptedBallot ?? 0,
      accepted: durable?.accepted ?? null,
      seen: durable?.promised ?? 0,
      phase: 'idle',
      ballot: 0,
      heard: 0,
      reportedBallot: 0,
      value: null,
      proposal: null,
      learned: null,
      waiting: [],
      attempts: 0,
    };
    return { state, outputs: [armRetry(state)] };
  },
  step: createStep<PaxosState, PaxosMessage, PaxosStep>({
    messages: {
      prepare: onPrepare,
      promise: onPromise,
      accept: onAccept,
      accepted: onAccepted,
      rejected: onRejected,
      ask: (state, from) => (state.learned === null ? unchanged(state) : sendOutcome(state, from, state.learned)),
      learn: (state, _from, { value }) => (state.learned === null ? learn(state, value) : unchanged(state)),
    },
    timers: { [RETRY]: onRetry },
    request: onRequest,
  }),
  properties: paxosProperties,
  describe: {
    role: ({ learned, phase }) => (learned !== null ? 'learned' : phase === 'idle' ? 'acceptor' : 'proposer'),
    term: ({ promised }) => promised,
    round: ({ promised }) => roundOf(promised),
    state: describeState,
    message: byKind({
      prepare: ({ ballot }) => `Prepare ${formatBallot(ballot)}`,
      promise: ({ ballot, acceptedBallot, accepted }) => {
        const report =
          accepted === null ? 'nothing accepted' : `accepted ${accepted} in ${formatBallot(acceptedBallot)}`;
        return `Promise ${formatBallot(ballot)}: ${report}`;
      },
      accept: ({ ballot, value }) => `Accept ${formatBallot(ballot)}: ${value}`,
      accepted: ({ ballot }) => `Accepted ${formatBallot(ballot)}`,
      rejected: ({ ballot, promised }) => `Rejected ${formatBallot(ballot)}: promised ${formatBallot(promised)}`,
      ask: () => 'Ask',
      learn: ({ value }) => `Learn ${value}`,
    }),
  },
};

// The proposer

function onRequest(state: PaxosState, request: Request): PaxosStep {
  const { client, number, command } = request;
  if (command.kind !== 'propose' || command.value === undefined)
    return rejectRequest(state, request, 'not a proposal of a value');
  if (state.learned !== null) return replyWith(state, request, { status: 'ok', value: state.learned });
  const others = state.waiting.filter((each) => each.client !== client);
  const next: PaxosState = {
    ...state,
    proposal: state.proposal ?? command.value,
    waiting: [...others, { client, number }],
  };
  return next.phase === 'idle' && state.proposal === null ? prepare(next) : unchanged(next);
}

function onRetry(state: PaxosState): PaxosStep {
  if (state.learned !== null) return unchanged(state);
  if (state.proposal !== null || state.accepted !== null) return prepare(state);
  const outputs: PaxosOutput[] = [];
  sendToOthers(state, { kind: 'ask' }, outputs);
  outputs.push(armRetry(state));
  return { state, outputs };
}

/** Phase 1a. The node persists its own promise before sending any prepare, so that a ballot is never reused. */
function prepare(state: PaxosState): PaxosStep {
  const ballot = ballotAbove(Math.max(state.seen, state.promised), state.self);
  const next: PaxosState = {
    ...state,
    promised: ballot,
    seen: ballot,
    phase: 'prepare',
    ballot,
    heard: 1 << state.self,
    reportedBallot: state.acceptedBallot,
    value: state.accepted,
    attempts: state.attempts + 1,
  };
  const outputs: PaxosOutput[] = [persist(next)];
  sendToOthers(next, { kind: 'prepare', ballot }, outputs);
  outputs.push(armRetry(next));
  return proposeIfQuorum(next, outputs);
}

function onPromise(state: PaxosState, from: NodeIndex, message: MessageOf<'promise'>): PaxosStep {
  const isCurrent = message.ballot === state.ballot || state.config.countsStalePromises;
  const heard = state.heard | (1 << from);
  if (state.phase !== 'prepare' || !isCurrent || heard === state.heard) return unchanged(state);
  const { acceptedBallot, accepted } = message;
  const isAdopted = accepted !== null && (acceptedBallot > state.reportedBallot || state.config.takesAnyReported);
  const next: PaxosState = isAdopted
    ? { ...state, heard, reportedBallot: acceptedBallot, value: accepted }
    : { ...state, heard };
  return proposeIfQuorum(next, []);
}

/** Phase 2a: proposes the reported value with the highest ballot, or else this node's own value. */
function proposeIfQuorum(state: PaxosState, outputs: PaxosOutput[]): PaxosStep {
  const { config, self, ballot, heard } = state;
  const value = state.value ?? state.proposal;
  if (value === null || !isQuorum(config.quorums.phase1, heard)) return { state, outputs };
  const next: PaxosState = { ...state, phase: 'accept', heard: 0, value };
  const message: PaxosMessage = { kind: 'accept', ballot, value };
  sendToOthers(next, message, outputs);
  outputs.push(send(self, message));
  return { state: next, outputs };
}

function onAccepted(state: PaxosState, from: NodeIndex, message: MessageOf<'accepted'>): PaxosStep {
  const heard = state.heard | (1 << from);
  if (state.phase !== 'accept' || message.ballot !== state.ballot || heard === state.heard || state.value === null)
    return unchanged(state);
  const next: PaxosState = { ...state, heard };
  if (!isQuorum(state.config.quorums.phase2, heard)) return unchanged(next);
  const learned = learn(next, state.value);
  const outputs = [...learned.outputs];
  sendToOthers(next, { kind: 'learn', value: state.value }, outputs);
  return { state: learned.state, outputs };
}

function onRejected(state: PaxosState, _from: NodeIndex, { ballot, promised }: MessageOf<'rejected'>): PaxosStep {
  const seen = Math.max(state.seen, promised);
  if (state.phase === 'idle' || ballot !== state.ballot)
    return unchanged(seen === state.seen ? state : { ...state, seen });
  const next: PaxosState = { ...state, seen, phase: 'idle' };
  return state.config.retriesAtOnce ? prepare(next) : unchanged(next);
}

function learn(state: PaxosState, value: number): PaxosStep {
  const outputs: PaxosOutput[] = state.waiting.map((each) => respond(each, { status: 'ok', value }));
  outputs.push(cancelTimer(RETRY));
  return { state: { ...state, phase: 'idle', learned: value, waiting: [], attempts: 0 }, outputs };
}

// The acceptor

function onPrepare(state: PaxosState, from: NodeIndex, { ballot }: MessageOf<'prepare'>): PaxosStep {
  if (state.learned !== null) return sendOutcome(state, from, state.learned);
  if (ballot < state.promised) return reject(state, from, ballot);
  const next = ballot === state.promised ? state : { ...state, promised: ballot, seen: Math.max(ballot, state.seen) };
  const { acceptedBallot, accepted } = next;
  const outputs: PaxosOutput[] = next === state ? [] : [persist(next)];
  outputs.push(send(from, { kind: 'promise', ballot, acceptedBallot, accepted }));
  return { state: next, outputs };
}

function onAccept(state: PaxosState, from: NodeIndex, { ballot, value }: MessageOf<'accept'>): PaxosStep {
  if (ballot < state.promised) return reject(state, from, ballot);
  const reply: PaxosMessage = { kind: 'accepted', ballot };
  if (ballot === state.acceptedBallot) return { state, outputs: [send(from, reply)] };
  const next: PaxosState = {
    ...state,
    // An acceptance implies a promise: lower ballots must be rejected from now on.
    promised: state.config.acceptKeepsPromise ? state.promised : ballot,
    acceptedBallot: ballot,
    accepted: value,
    seen: Math.max(ballot, state.seen),
  };
  return { state: next, outputs: [persist(next), send(from, reply)] };
}

function reject(state: PaxosState, to: NodeIndex, ballot: number): PaxosStep {
  const message: PaxosMessage = { kind: 'rejected', ballot, promised: state.promised };
  return { state, outputs: [send(to, message)] };
}

function sendOutcome(state: PaxosState, to: NodeIndex, value: number): PaxosStep {
  return { state, outputs: [send(to, { kind: 'learn', value })] };
}

function persist({ promised, acceptedBallot, accepted }: PaxosState): PaxosOutput {
  return { kind: 'persist', durable: { promised, acceptedBallot, accepted } };
}

function armRetry({ config, attempts }: PaxosState): PaxosOutput {
  const factor = 2 ** Math.min(Math.max(0, attempts - 1), BACKOFF_DOUBLINGS_MAX);
  return setTimer(RETRY, config.retryMinMs * factor, config.retryMaxMs * factor);
}

// Descriptions

function describeState({ promised, acceptedBallot, accepted, phase, ballot, value, learned }: PaxosState): string {
  const acceptance = accepted === null ? 'accepted nothing' : `accepted ${accepted} in ${formatBallot(acceptedBallot)}`;
  const activity =
    phase === 'idle' ? '' : `, ${phase} ${formatBallot(ballot)}${value === null ? '' : ` with ${value}`}`;
  return `promised ${formatBallot(promised)}, ${acceptance}${activity}${learned === null ? '' : `, learned ${learned}`}`;
}
