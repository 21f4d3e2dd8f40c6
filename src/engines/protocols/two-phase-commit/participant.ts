/**
 * A participant of an atomic commit: votes, and then waits to be told.
 *
 * Whoever votes yes gives up the right to decide alone, so the vote is on disk before it leaves. A participant that has
 * not voted may still abort on its own; it does when somebody asks for the decision, for then somebody waits. What it
 * does when the decision does not come stands below, under termination.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { redirect } from '../kit/answers.ts';
import { send, setTimer, stepBy, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS } from '../protocol.ts';
import {
  type CommitConfig,
  type CommitDurable,
  type CommitMessage,
  type CommitOutput,
  type CommitStep,
  coordinatorOf,
  find,
  isLate,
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

export const stepParticipant = stepBy<ParticipantState, CommitMessage, CommitStep>({
  messages: {
    prepare: onPrepare,
    pre_commit: onPreCommit,
    decide: onDecide,
    inquire: onInquire,
    report: onReport,
    logged: onRefused,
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
  return { state, outputs: isTicking ? [tick(config)] : NO_OUTPUTS };
}

function onPrepare(state: ParticipantState, _from: NodeIndex, { id, noVoter }: MessageOf<'prepare'>): CommitStep {
  const known = find(state.transactions, id);
  if (known !== undefined) return { state, outputs: voteAgain(state, known) };
  // Late: this client's next transaction is here, so whatever became of this one, it was not yes.
  if (isLate(state.transactions, id)) return { state, outputs: [vote(state.config, id, false)] };
  if (noVoter === state.self + 1) return refuse(state, id, noVoter);
  const next = begin(state, fresh(id, noVoter, 'prepared'));
  const timer = state.isTicking ? [] : [tick(state.config)];
  return { state: { ...next, isTicking: true }, outputs: [...timer, persisted(next), vote(state.config, id, true)] };
}

function voteAgain({ config }: ParticipantState, { phase, id }: ParticipantTransaction): readonly CommitOutput[] {
  if (phase === 'prepared') return [vote(config, id, true)];
  return phase === 'aborted' ? [vote(config, id, false)] : NO_OUTPUTS;
}

/** Aborts alone; nobody is told before that is on disk, or a crash would let it vote yes after all. */
function refuse(state: ParticipantState, id: TransactionId, noVoter: number): CommitStep {
  const next = begin(state, fresh(id, noVoter, 'refusing'));
  return { state: next, outputs: [persisted(next), send(state.self, { kind: 'logged', id })] };
}

function onRefused(state: ParticipantState, _from: NodeIndex, { id }: MessageOf<'logged'>): CommitStep {
  const transaction = find(state.transactions, id);
  if (transaction?.phase !== 'refusing') return unchanged(state);
  return { state: put(state, { ...transaction, phase: 'aborted' }), outputs: [vote(state.config, id, false)] };
}

function onPreCommit(state: ParticipantState, from: NodeIndex, { id }: MessageOf<'pre_commit'>): CommitStep {
  const transaction = find(state.transactions, id);
  if (transaction === undefined) return unchanged(state);
  const { phase } = transaction;
  if (isOver(transaction)) return { state, outputs: [send(from, decision(transaction))] };
  if (phase === 'pre_committed') return { state, outputs: [send(from, { kind: 'pre_ack', id })] };
  if (phase === 'refusing') return unchanged(state);
  const next = put(state, { ...transaction, phase: 'pre_committed' });
  return { state: next, outputs: [persisted(next), send(from, { kind: 'pre_ack', id })] };
}

function onDecide(state: ParticipantState, from: NodeIndex, { id, isCommit }: MessageOf<'decide'>): CommitStep {
  const transaction = find(state.transactions, id);
  const { config } = state;
  const isFromCoordinator = from === coordinatorOf(config);
  const isAcked = isFromCoordinator && config.acks && (isCommit || config.presumes === 'nothing');
  const ack: CommitOutput[] = isAcked ? [send(from, { kind: 'ack', id })] : [];
  if (transaction === undefined || !isUncertain(transaction)) return { state, outputs: ack };
  return settle(state, transaction, isCommit, ack);
}

function onInquire(state: ParticipantState, from: NodeIndex, { id }: MessageOf<'inquire'>): CommitStep {
  const transaction = find(state.transactions, id);
  if (transaction === undefined) return isLate(state.transactions, id) ? unchanged(state) : refuse(state, id, 0);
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
  return unchanged(put(state, { ...transaction, reports }));
}

/** The retry timer: whoever is uncertain asks. */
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
  if (isTicking) outputs.push(tick(state.config));
  return { state: { ...next, isTicking }, outputs };
}

/** Variant: the decision was acted on first, and is passed on only now. */
function forwardLate(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  const next = put(state, { ...transaction, isAnnounced: false });
  return { state: next, outputs: [...sendAll(state.config, decision(transaction), state.self), persisted(next)] };
}

function vote(config: CommitConfig, id: TransactionId, isYes: boolean): CommitOutput {
  return send(coordinatorOf(config), { kind: 'vote', id, isYes });
}

function tick({ retryMs }: CommitConfig): CommitOutput {
  return setTimer('ask', retryMs);
}

// Termination: what a participant does that voted yes and does not hear the decision.
//
// Two phases (Bernstein, Hadzilacos, Goodman 1987, section 7.4): it asks the coordinator, and cooperatively the other
// participants. One that knows tells; one that has not voted aborts. When all have voted yes it blocks.
//
// Three phases (D. Skeen, SIGMOD 1981) and non-blocking (Babaoglu, Toueg 1993) may decide without the coordinator, but
// only because time tells them that it is dead: messages arrive within the retry interval or not at all. Under a
// partition, or when a message is merely late, two sides decide differently. A node that crashed while undecided may
// have missed the others' decision, so it decides only when told, or when every participant is back and none has
// decided.

/** One retry interval of `transaction` has passed without a decision. */
function onUncertain(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  const { config } = state;
  const waited = { ...transaction, rounds: transaction.rounds + 1 };
  // The interval in which it voted is not whole: the decision may be on its way.
  if (waited.rounds === 1) return unchanged(put(state, waited));
  if (config.kind === 'two_phase') return { state: put(state, waited), outputs: inquiries(state, waited) };
  const first = terminationRounds(config);
  if (!waited.isRecovering && waited.rounds < first)
    return { state: put(state, waited), outputs: [send(coordinatorOf(config), { kind: 'inquire', id: waited.id })] };
  if (waited.isRecovering) return waited.reports.includes(null) ? ask(state, waited) : judgeTogether(state, waited);
  if (config.kind === 'non_blocking') return tell(state, waited, false);
  return waited.reports.length === 0 ? ask(state, waited) : judgeAmongTheLiving(state, waited);
}

function inquiries({ config, self }: ParticipantState, { id }: ParticipantTransaction): CommitOutput[] {
  const peers = config.cooperative ? sendAll(config, { kind: 'inquire', id }, self) : [];
  return [send(coordinatorOf(config), { kind: 'inquire', id }), ...peers];
}

/** Asks all; whoever is pre-committed first brings the others to where it is. */
function ask(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  const { config, self } = state;
  const { id, phase, isRecovering } = transaction;
  const own = { phase: phase === 'pre_committed' ? 'pre_committed' : 'prepared', isRecovering } as const;
  const reports = Array.from({ length: config.participants }, (_, node) => (node === self ? own : null));
  const brings = phase === 'pre_committed' && !isRecovering;
  const next = put(state, { ...transaction, reports, isAnnounced: brings });
  const question = sendAll(config, { kind: brings ? 'pre_commit' : 'inquire', id }, self);
  return { state: next, outputs: [...question, send(coordinatorOf(config), { kind: 'inquire', id })] };
}

/**
 * Skeen's rule for those that are up: somebody pre-committed means that all voted yes; nobody did means that nobody can
 * have committed.
 */
function judgeAmongTheLiving(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  if (transaction.phase === 'pre_committed')
    return transaction.isAnnounced ? tell(state, transaction, true) : ask(state, transaction);
  const isAhead = transaction.reports.some((each) => each?.phase === 'pre_committed' && !each.isRecovering);
  if (!isAhead) return tell(state, transaction, false);
  const step = ask(state, { ...transaction, phase: 'pre_committed' });
  return { state: step.state, outputs: [persisted(step.state as ParticipantState), ...step.outputs] };
}

/** All have reported and none has decided, so nothing can have been missed. */
function judgeTogether(state: ParticipantState, transaction: ParticipantTransaction): CommitStep {
  if (transaction.reports.length === 0) return ask(state, transaction);
  return tell(
    state,
    transaction,
    transaction.reports.some((each) => each?.phase === 'pre_committed'),
  );
}

function tell(state: ParticipantState, transaction: ParticipantTransaction, isCommit: boolean): CommitStep {
  const { config, self } = state;
  const step = settle(state, transaction, isCommit, NO_OUTPUTS);
  const phase = isCommit ? 'committed' : 'aborted';
  // Uniform broadcast has told them already.
  const told = config.kind === 'non_blocking' ? [] : sendAll(config, decision({ ...transaction, phase }), self);
  return { state: step.state, outputs: [...step.outputs, ...told] };
}

// What a participant of an atomic commit does with its record of a transaction: begin, decide, put on disk, forget.

/**
 * Takes the decision over. Uniform broadcast passes it on before acting on it: if anybody acts on it, all that live
 * will hear it.
 */
function settle(
  state: ParticipantState,
  transaction: ParticipantTransaction,
  isCommit: boolean,
  further: readonly CommitOutput[],
): CommitStep {
  const { config, self } = state;
  const isBroadcast = config.kind === 'non_blocking';
  const decided: ParticipantTransaction = {
    ...transaction,
    phase: isCommit ? 'committed' : 'aborted',
    isAnnounced: isBroadcast && !config.forwardsFirst,
    reports: [],
  };
  const next = put(state, decided);
  const forwarded = isBroadcast && config.forwardsFirst ? sendAll(config, decision(decided), self) : [];
  return { state: next, outputs: [...forwarded, persisted(next), ...further] };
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

function fresh(id: TransactionId, noVoter: number, phase: ParticipantPhase): ParticipantTransaction {
  return { id, noVoter, phase, rounds: 0, isRecovering: false, isAnnounced: false, reports: [] };
}

/** The client's older transactions, where decided, are forgotten. */
function begin(state: ParticipantState, transaction: ParticipantTransaction): ParticipantState {
  const { client } = transaction.id;
  const kept = state.transactions.filter((each) => each.id.client !== client || !isOver(each) || each.isAnnounced);
  return { ...state, transactions: [...kept, transaction] };
}

function put(state: ParticipantState, transaction: ParticipantTransaction): ParticipantState {
  return { ...state, transactions: replace(state.transactions, transaction) };
}

/** What is being refused is an abort on disk. */
function persisted({ transactions }: ParticipantState): CommitOutput {
  const logged = transactions.map((each) =>
    each.phase === 'refusing' ? { ...each, phase: 'aborted' as const } : each,
  );
  return { kind: 'persist', durable: { role: 'participant', transactions: logged } };
}

/** `T1.1 prepared for 3 rounds`. */
export function describeTransaction({ id, phase, rounds, isRecovering }: ParticipantTransaction): string {
  const isOpen = phase === 'prepared' || phase === 'pre_committed';
  const since = isOpen && rounds > 0 ? ` for ${rounds} ${rounds === 1 ? 'round' : 'rounds'}` : '';
  return `${nameOf(id)} ${phase}${since}${isOpen && isRecovering ? ', recovering' : ''}`;
}
