/**
 * Single-decree Paxos: nodes agree on one value (Lamport, Paxos Made Simple, SIGACT News 2001, section 2).
 *
 * Phase 1: a proposer asks acceptors to promise that they ignore lower ballots; phase 2: it has the value of the
 * highest ballot reported accepted, or its own where none was. A value is chosen when a phase-2 quorum has accepted it
 * in one ballot. Nothing bounds the time that two proposers may outbid each other (the FLP result); random, growing
 * pauses end it in practice. A node that has not learned the outcome keeps asking.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { refuse, tell } from '../kit/answers.ts';
import { byKind } from '../kit/messages.ts';
import { cancelTimer, respond, send, sendToOthers, setTimer, stepBy, unchanged } from '../kit/steps.ts';
import type { Protocol, Request } from '../protocol.ts';
import { ballotAbove, ballotText, roundOf } from './ballot.ts';
import { paxosProperties } from './paxos-properties.ts';
import type { PaxosConfig, PaxosDurable, PaxosMessage, PaxosOutput, PaxosState, PaxosStep } from './paxos-state.ts';
import { isQuorum } from './phase-quorums.ts';

const RETRY = 'retry';
const BACKOFF_DOUBLINGS_MAX = 4;

type Of<Kind extends PaxosMessage['kind']> = PaxosMessage & { readonly kind: Kind };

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
  step: stepBy<PaxosState, PaxosMessage, PaxosStep>({
    messages: {
      prepare: onPrepare,
      promise: onPromise,
      accept: onAccept,
      accepted: onAccepted,
      rejected: onRejected,
      ask: (state, from) => (state.learned === null ? unchanged(state) : tellOutcome(state, from, state.learned)),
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
      prepare: ({ ballot }) => `Prepare ${ballotText(ballot)}`,
      promise: ({ ballot, acceptedBallot, accepted }) => {
        const report = accepted === null ? 'nothing accepted' : `accepted ${accepted} in ${ballotText(acceptedBallot)}`;
        return `Promise ${ballotText(ballot)}: ${report}`;
      },
      accept: ({ ballot, value }) => `Accept ${ballotText(ballot)}: ${value}`,
      accepted: ({ ballot }) => `Accepted ${ballotText(ballot)}`,
      rejected: ({ ballot, promised }) => `Rejected ${ballotText(ballot)}: promised ${ballotText(promised)}`,
      ask: () => 'Ask',
      learn: ({ value }) => `Learn ${value}`,
    }),
  },
};

// The proposer

function onRequest(state: PaxosState, request: Request): PaxosStep {
  const { client, number, command } = request;
  if (command.kind !== 'propose' || command.value === undefined)
    return refuse(state, request, 'not a proposal of a value');
  if (state.learned !== null) return tell(state, request, { status: 'ok', value: state.learned });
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

/** Phase 1a. The own promise is durable before the first prepare leaves, so that a ballot is never used twice. */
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
  return acceptWhenPromised(next, outputs);
}

function onPromise(state: PaxosState, from: NodeIndex, message: Of<'promise'>): PaxosStep {
  const isCurrent = message.ballot === state.ballot || state.config.countsStalePromises;
  const heard = state.heard | (1 << from);
  if (state.phase !== 'prepare' || !isCurrent || heard === state.heard) return unchanged(state);
  const { acceptedBallot, accepted } = message;
  const isTaken = accepted !== null && (acceptedBallot > state.reportedBallot || state.config.takesAnyReported);
  const next: PaxosState = isTaken
    ? { ...state, heard, reportedBallot: acceptedBallot, value: accepted }
    : { ...state, heard };
  return acceptWhenPromised(next, []);
}

/** Phase 2a: the value of the highest ballot reported, or else its own. */
function acceptWhenPromised(state: PaxosState, outputs: PaxosOutput[]): PaxosStep {
  const { config, self, ballot, heard } = state;
  const value = state.value ?? state.proposal;
  if (value === null || !isQuorum(config.quorums.phase1, heard)) return { state, outputs };
  const next: PaxosState = { ...state, phase: 'accept', heard: 0, value };
  const message: PaxosMessage = { kind: 'accept', ballot, value };
  sendToOthers(next, message, outputs);
  outputs.push(send(self, message));
  return { state: next, outputs };
}

function onAccepted(state: PaxosState, from: NodeIndex, message: Of<'accepted'>): PaxosStep {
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

function onRejected(state: PaxosState, _from: NodeIndex, { ballot, promised }: Of<'rejected'>): PaxosStep {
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

function onPrepare(state: PaxosState, from: NodeIndex, { ballot }: Of<'prepare'>): PaxosStep {
  if (state.learned !== null) return tellOutcome(state, from, state.learned);
  if (ballot < state.promised) return reject(state, from, ballot);
  const next = ballot === state.promised ? state : { ...state, promised: ballot, seen: Math.max(ballot, state.seen) };
  const { acceptedBallot, accepted } = next;
  const outputs: PaxosOutput[] = next === state ? [] : [persist(next)];
  outputs.push(send(from, { kind: 'promise', ballot, acceptedBallot, accepted }));
  return { state: next, outputs };
}

function onAccept(state: PaxosState, from: NodeIndex, { ballot, value }: Of<'accept'>): PaxosStep {
  if (ballot < state.promised) return reject(state, from, ballot);
  const answerMessage: PaxosMessage = { kind: 'accepted', ballot };
  if (ballot === state.acceptedBallot) return { state, outputs: [send(from, answerMessage)] };
  const next: PaxosState = {
    ...state,
    // Accepting is promising: an older proposer must not be heeded afterwards.
    promised: state.config.acceptKeepsPromise ? state.promised : ballot,
    acceptedBallot: ballot,
    accepted: value,
    seen: Math.max(ballot, state.seen),
  };
  return { state: next, outputs: [persist(next), send(from, answerMessage)] };
}

function reject(state: PaxosState, to: NodeIndex, ballot: number): PaxosStep {
  const message: PaxosMessage = { kind: 'rejected', ballot, promised: state.promised };
  return { state, outputs: [send(to, message)] };
}

function tellOutcome(state: PaxosState, to: NodeIndex, value: number): PaxosStep {
  return { state, outputs: [send(to, { kind: 'learn', value })] };
}

function persist({ promised, acceptedBallot, accepted }: PaxosState): PaxosOutput {
  return { kind: 'persist', durable: { promised, acceptedBallot, accepted } };
}

function armRetry({ config, attempts }: PaxosState): PaxosOutput {
  const factor = 2 ** Math.min(Math.max(0, attempts - 1), BACKOFF_DOUBLINGS_MAX);
  return setTimer(RETRY, config.retryMinMs * factor, config.retryMaxMs * factor);
}

// In words

function describeState({ promised, acceptedBallot, accepted, phase, ballot, value, learned }: PaxosState): string {
  const has = accepted === null ? 'accepted nothing' : `accepted ${accepted} in ${ballotText(acceptedBallot)}`;
  const does = phase === 'idle' ? '' : `, ${phase} ${ballotText(ballot)}${value === null ? '' : ` with ${value}`}`;
  return `promised ${ballotText(promised)}, ${has}${does}${learned === null ? '' : `, learned ${learned}`}`;
}
