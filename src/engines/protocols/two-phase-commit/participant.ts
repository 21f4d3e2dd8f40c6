/**
 * A participant in an atomic commit: votes, then waits for the decision.
 *
 * A yes vote gives up the right to decide unilaterally, so it is persisted before it is sent. A participant that has
 * not voted may still abort, and does so when another node inquires about the decision, to unblock that node. The
 * termination section below handles a decision that never arrives.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect } from '../kit/responses.ts';
import { createStep, send, setTimer, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS } from '../protocol.ts';
import {
  type CommitConfig,
  type CommitDurable,
  type CommitMessage,
  type CommitOutput,
  type CommitStep,
  coordinatorOf,
  find,
  isSuperseded,
  type MessageOf,
  nameOf,
  type ParticipantPhase,
  type ParticipantState,
  type ParticipantTransaction,
  replace,
  sendAll,
  type TransactionId,
  terminationRounds,
} from './commit-types.ts';

export const stepParticipant = createStep<ParticipantState, CommitMessage, CommitStep>({
  messages: {
    prepare: onPrepare,
    pre_commit: onPreCommit,
    decide: onDecide,
    inquire: onInquire,
    report: onReport,
    logged: onAbortLogged,
  },
  timers: participantTimer,
  request: (state, request) => redirect(state, request, coordinatorOf(state.config)),
});

export function startParticipant(
  config: CommitConfig,
  self: NodeIndex,
  durable: CommitDurable | undefined,
): CommitStep {
  const logged = durable?.role === 'participant' ? durable.transactions : [];
  const transactions = logged.map((each) => ({ ...each, isRecovering: isUncertain(each), rounds: 1, reports: [] }));
  const isTicking = transactions.some(isWaiting);
  const state: ParticipantState = { config, self, role: 'participant', isTicking, transactions };
  return { state, outputs: isTicking ? [inquiryTimer(config)] : NO_OUTPUTS };
}

function onPrepare(state: ParticipantState, _from: NodeIndex, { id, noVoter }: MessageOf<'prepare'>): CommitStep {
  const existing = find(state.transactions, id);
  if (existing !== undefined) return { state, outputs: resendVote(state, existing) };
  // The prepare is stale: the client's next transaction has already arrived, so the vote is no.
  if (isSuperseded(state.transactions, id)) return { state, outputs: [vote(state.config, id, false)] };
  if (noVoter === state.self + 1) return abortUnilaterally(state, id, noVoter);
  const next = begin(state, newTransaction(id, noVoter, 'prepared'));
  const timer = state.isTicking ? [] : [inquiryTimer(state.config)];
  return { state: { ...next, isTicking: true }, outputs: [...timer, persist(next), vote(state.config, id, true)] };
}

function resendVote({ config }: ParticipantState, { phase, id }: ParticipantTransaction): readonly CommitOutput[] {
  if (phase === 'prepared') return [vote(config, id, true)];
  return phase === 'aborted' ? [vote(config, id, false)] : NO_OUTPUTS;
}

/** Aborts unilaterally. The abort is persisted first, or a crash could let the participant vote yes later. */
function abortUnilaterally(state: ParticipantState, id: TransactionId, noVoter: number): CommitStep {
  const next = begin(state, newTransaction(id, noVoter, 'refusing'));
  return { state: next, outputs: [persist(next), send(state.self, { kind: 'logged', id })] };
}

function onAbortLogged(state: ParticipantState, _from: NodeIndex, { id }: MessageOf<'logged'>): CommitStep {
  const transaction = find(state.transactions, id);
  if (transaction?.phase !== 'refusing') return unchanged(state);
  return {
    state: withTransaction(state, { ...transaction, phase: 'aborted' }),
    outputs: [vote(state.config, id, false)],
  };
}

function onPreCommit(state: ParticipantState, from: NodeIndex, { id }: MessageOf<'pre_commit'>): CommitStep {
  const transaction = find(state.transactions, id);
  if (transaction === undefined) return unchanged(state);
  const { phase } = transaction;
  if (isOver(transaction)) return { state, outputs: [send(from, decision(transaction))] };
  if (phase === 'pre_committed') return { state, outputs: [send(from, { kind: 'pre_ack', id })] };
  if (phase === 'refusing') return unchanged(state);
  const next = withTransaction(state, { ...transaction, phase: 'pre_committed' });
  return { state: next, outputs: [persist(next), send(from, { kind: 'pre_ack', id })] };
}

function onDecide(state: ParticipantState, from: NodeIndex, { id, isCommit }: MessageOf<'decide'>): CommitStep {
  const transaction = find(state.transactions, id);
  const { config } = state;
  const isFromCoordinator = from === coordinatorOf(config);
  const isAcked = isFromCoordinator && config.acks && (isCommit || config.presumes === 'nothing');
  const ack: CommitOutput[] = isAcked ? [send(from, { kind: 'ack', id })] : [];
  if (transaction === undefined || !isUncertain(transaction)) return { state, outputs: ack };
  return adoptDecision(state, transaction, isCommit, ack);
}

function onInquire(state: ParticipantState, from: NodeIndex, { id }: MessageOf<'inquire'>): CommitStep {
  const transaction = find(state.transactions, id);
  if (transaction === undefined)
    return isSuperseded(state.transactions, id) ? unchanged(state) : abortUnilaterally(state, id, 0);
  if (isOver(transaction)) return { state, outputs: [send(from, decision(transaction))] };
  const { phase, isRecovering } = transaction;
  if (phase === 'refusing' || state.config.kind === 'two_phase') return unchanged(state);
  const report = { phase: phase === 'pre_committed' ? 'pre_committed' : 'prepared', isRecovering } as const;
  return { state, outputs: [send(from, { kind: 'report', id, report })] };
}

function onReport(state: ParticipantState, from: NodeIndex, { id, report }: MessageOf<'report'>): CommitStep {
  const transaction = find(state.transactions, id);
  if (transaction === undefined || !isUncertain(transaction) || transaction.reports.length === 0)
    return unchanged(state);
  const reports = transaction.reports.map((each, node) => (node === from ? report : each));
  return unchanged(withTransaction(state, { ...transaction, reports }));
}

/** Handles the retry timer: inquires about each uncertain transaction. */
function participantTimer(state: ParticipantState): CommitStep {
  let next = state;
  const outputs: CommitOutput[] = [];
  for (const transaction of state.transactions) {
    if (!isWaiting(transaction)) continue;
    const step = isOver(transaction) ? forwardLate(next, transaction) : onUncertain(next, transaction);
    next = step.state as ParticipantState;
    outputs.push(...step.outputs);
  }
  const isTicking = next.transactions.some(isWaiting);
  if (isTicking) outputs.push(inquiryTimer(state.config));
  return { state: { ...next, isTicking }, outputs };
}

/** Seeded bug: forwards the decision only after acting on it. */
function forwardLate(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  const next = withTransaction(state, { ...transaction, isAnnounced: false });
  return { state: next, outputs: [...sendAll(state.config, decision(transaction), state.self), persist(next)] };
}

function vote(config: CommitConfig, id: TransactionId, isYes: boolean): CommitOutput {
  return send(coordinatorOf(config), { kind: 'vote', id, isYes });
}

function inquiryTimer({ retryMs }: CommitConfig): CommitOutput {
  return setTimer('ask', retryMs);
}

// Termination: a participant has voted yes and does not receive the decision.
//
// In two-phase commit (Bernstein, Hadzilacos, Goodman 1987, section 7.4), it queries the coordinator and, with
// cooperative termination, the other participants. A node that has the decision sends it, and one that has not voted
// aborts. If all have voted yes, the participant blocks.
//
// Three-phase commit (D. Skeen, SIGMOD 1981) and non-blocking commit (Babaoglu, Toueg 1993) can decide without the
// coordinator, but only by assuming synchrony: a message arrives within the retry interval or never. Under a partition
// or a delayed message, two groups can decide differently. A node that crashed while undecided may have missed a
// decision, so it decides only when it receives one, or when every participant is back and none has decided.

/** One retry interval of `transaction` has passed without a decision. */
function onUncertain(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  const { config } = state;
  const waited = { ...transaction, rounds: transaction.rounds + 1 };
  // The first interval after the vote is only partial, so the decision may still be in flight.
  if (waited.rounds === 1) return unchanged(withTransaction(state, waited));
  if (config.kind === 'two_phase') return { state: withTransaction(state, waited), outputs: inquiries(state, waited) };
  const first = terminationRounds(config);
  if (!waited.isRecovering && waited.rounds < first)
    return {
      state: withTransaction(state, waited),
      outputs: [send(coordinatorOf(config), { kind: 'inquire', id: waited.id })],
    };
  if (waited.isRecovering)
    return waited.reports.includes(null) ? queryPeers(state, waited) : decideAfterRecovery(state, waited);
  if (config.kind === 'non_blocking') return decideAndAnnounce(state, waited, false);
  return waited.reports.length === 0 ? queryPeers(state, waited) : decideAmongOperational(state, waited);
}

function inquiries({ config, self }: ParticipantState, { id }: ParticipantTransaction): CommitOutput[] {
  const peers = config.cooperative ? sendAll(config, { kind: 'inquire', id }, self) : [];
  return [send(coordinatorOf(config), { kind: 'inquire', id }), ...peers];
}

/** Queries all nodes. A pre-committed participant first moves its peers to the pre-committed state. */
function queryPeers(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  const { config, self } = state;
  const { id, phase, isRecovering } = transaction;
  const own = { phase: phase === 'pre_committed' ? 'pre_committed' : 'prepared', isRecovering } as const;
  const reports = Array.from({ length: config.participants }, (_, node) => (node === self ? own : null));
  const isAnnouncing = phase === 'pre_committed' && !isRecovering;
  const next = withTransaction(state, { ...transaction, reports, isAnnounced: isAnnouncing });
  const requests = sendAll(config, { kind: isAnnouncing ? 'pre_commit' : 'inquire', id }, self);
  return { state: next, outputs: [...requests, send(coordinatorOf(config), { kind: 'inquire', id })] };
}

/**
 * Skeen's termination rule for operational participants: if any is pre-committed, all voted yes, and if none is, no
 * participant can have committed.
 */
function decideAmongOperational(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  if (transaction.phase === 'pre_committed')
    return transaction.isAnnounced ? decideAndAnnounce(state, transaction, true) : queryPeers(state, transaction);
  const isAhead = transaction.reports.some((each) => each?.phase === 'pre_committed' && !each.isRecovering);
  if (!isAhead) return decideAndAnnounce(state, transaction, false);
  const step = queryPeers(state, { ...transaction, phase: 'pre_committed' });
  return { state: step.state, outputs: [persist(step.state as ParticipantState), ...step.outputs] };
}

/** Every participant has reported and none has decided, so no decision can have been missed. */
function decideAfterRecovery(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  if (transaction.reports.length === 0) return queryPeers(state, transaction);
  return decideAndAnnounce(
    state,
    transaction,
    transaction.reports.some((each) => each?.phase === 'pre_committed'),
  );
}

function decideAndAnnounce(
  state: ParticipantState,
  transaction: ParticipantTransaction,
  isCommit: boolean,
): CommitStep {
  const { config, self } = state;
  const step = adoptDecision(state, transaction, isCommit, NO_OUTPUTS);
  const phase = isCommit ? 'committed' : 'aborted';
  // With uniform broadcast, `adoptDecision` has already forwarded the decision.
  const announcements =
    config.kind === 'non_blocking' ? [] : sendAll(config, decision({ ...transaction, phase }), self);
  return { state: step.state, outputs: [...step.outputs, ...announcements] };
}

// Transaction records

/**
 * Adopts a decision. Uniform broadcast forwards it before acting on it, so if any node acts on it, every live node
 * receives it.
 */
function adoptDecision(
  state: ParticipantState,
  transaction: ParticipantTransaction,
  isCommit: boolean,
  extraOutputs: readonly CommitOutput[],
): CommitStep {
  const { config, self } = state;
  const isBroadcast = config.kind === 'non_blocking';
  const decided: ParticipantTransaction = {
    ...transaction,
    phase: isCommit ? 'committed' : 'aborted',
    isAnnounced: isBroadcast && !config.forwardsFirst,
    reports: [],
  };
  const next = withTransaction(state, decided);
  const forwarded = isBroadcast && config.forwardsFirst ? sendAll(config, decision(decided), self) : [];
  return { state: next, outputs: [...forwarded, persist(next), ...extraOutputs] };
}

function isUncertain({ phase }: ParticipantTransaction): boolean {
  return phase === 'prepared' || phase === 'pre_committed';
}

function isOver({ phase }: ParticipantTransaction): boolean {
  return phase === 'committed' || phase === 'aborted';
}

function isWaiting(transaction: ParticipantTransaction): boolean {
  return isUncertain(transaction) || (isOver(transaction) && transaction.isAnnounced);
}

function decision({ id, phase }: ParticipantTransaction): CommitMessage {
  return { kind: 'decide', id, isCommit: phase === 'committed' };
}

function newTransaction(id: TransactionId, noVoter: number, phase: ParticipantPhase): ParticipantTransaction {
  return { id, noVoter, phase, rounds: 0, isRecovering: false, isAnnounced: false, reports: [] };
}

/** Adds a transaction and discards the client's older decided ones. */
function begin(state: ParticipantState, transaction: ParticipantTransaction): ParticipantState {
  const { client } = transaction.id;
  const kept = state.transactions.filter((each) => each.id.client !== client || !isOver(each) || each.isAnnounced);
  return { ...state, transactions: [...kept, transaction] };
}

function withTransaction(state: ParticipantState, transaction: ParticipantTransaction): ParticipantState {
  return { ...state, transactions: replace(state.transactions, transaction) };
}

/** The `refusing` phase is persisted as an abort. */
function persist({ transactions }: ParticipantState): CommitOutput {
  const logged = transactions.map((each) =>
    each.phase === 'refusing' ? { ...each, phase: 'aborted' as const } : each,
  );
  return { kind: 'persist', durable: { role: 'participant', transactions: logged } };
}

/** Formats a transaction, e.g. `T1.1 prepared for 3 rounds`. */
export function describeTransaction({ id, phase, rounds, isRecovering }: ParticipantTransaction): string {
  const isOpen = phase === 'prepared' || phase === 'pre_committed';
  const since = isOpen && rounds > 0 ? ` for ${rounds} ${rounds === 1 ? 'round' : 'rounds'}` : '';
  return `${nameOf(id)} ${phase}${since}${isOpen && isRecovering ? ', recovering' : ''}`;
}
