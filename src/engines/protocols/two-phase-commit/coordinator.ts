/**
 * The coordinator of an atomic commit: collects votes, decides, logs the decision and resends it until it is
 * acknowledged.
 *
 * The commit record is forced before any `decide` is sent. Under presumed nothing, so are the begin and abort records.
 * An inquiry about an unknown transaction is answered with abort. In the non-blocking protocols, a restarted
 * coordinator queries the participants instead of deciding, because they may have decided without it.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { rejectRequest } from '../kit/responses.ts';
import { createStep, respond, send, setTimer, unchanged } from '../kit/steps.ts';
import { NO_OUTPUTS, type Request } from '../protocol.ts';
import {
  type CommitConfig,
  type CommitDurable,
  type CommitMessage,
  type CommitOutput,
  type CommitStep,
  type CoordinatorState,
  type CoordinatorTransaction,
  find,
  isSame,
  isSuperseded,
  type MessageOf,
  replace,
  sendAll,
  type TransactionId,
} from './commit-types.ts';

export const stepCoordinator = createStep<CoordinatorState, CommitMessage, CommitStep>({
  messages: {
    vote: onVote,
    pre_ack: replyHandlerFor('pre_committing'),
    ack: replyHandlerFor('committed', 'aborted'),
    inquire: onInquire,
    decide: (state, _from, { id, isCommit }) => {
      const transaction = find(state.transactions, id);
      return transaction?.phase === 'asking' ? decide(state, transaction, isCommit) : unchanged(state);
    },
    logged: (state, _from, { id }) => {
      const transaction = find(state.transactions, id);
      return transaction === undefined ? unchanged(state) : onLogged(state, transaction);
    },
  },
  timers: coordinatorTimer,
  request: coordinatorRequest,
});

export function startCoordinator(
  config: CommitConfig,
  self: NodeIndex,
  durable: CommitDurable | undefined,
  epoch: number,
): CommitStep {
  const logged = durable?.role === 'coordinator' ? durable : { transactions: [], ledger: [] };
  const isGone = epoch > 0 && !config.coordinatorRecovers;
  const transactions = logged.transactions.map((each) => recovered(each, config));
  const state: CoordinatorState = {
    config,
    self,
    role: 'coordinator',
    epoch,
    isTicking: false,
    isGone,
    transactions,
    ledger: logged.ledger,
  };
  if (isGone || transactions.length === 0) return unchanged(state);
  const undecided = transactions.filter(({ phase }) => phase === 'aborting');
  const record = undecided.length === 0 ? [] : [persist(state)];
  const outputs: CommitOutput[] = [
    ...record,
    ...undecided.map(({ id }) => send<CommitMessage>(self, { kind: 'logged', id })),
  ];
  return { state: { ...state, isTicking: true }, outputs: [...outputs, ...retransmissions(state), retryTimer(config)] };
}

/** Aborts an undecided transaction under two-phase commit. In the other protocols, the participants must be queried. */
function recovered(transaction: CoordinatorTransaction, config: CommitConfig): CoordinatorTransaction {
  if (transaction.phase === 'committed' || transaction.phase === 'aborted') return transaction;
  return {
    ...transaction,
    phase: config.kind === 'two_phase' ? 'aborting' : 'asking',
    rounds: 0,
    answered: noReplies(config),
    isEnded: false,
  };
}

/** A retry gets its response once the transaction is decided. A client's next transaction is ignored until then. */
function coordinatorRequest(state: CoordinatorState, request: Request): CommitStep {
  const { config, epoch } = state;
  const { client, number, command } = request;
  if (command.kind !== 'transaction')
    return rejectRequest(state, request, 'the coordinator supports only the transaction command');
  const id: TransactionId = { client, number, epoch };
  const existing = state.transactions.find((each) => each.id.client === client && each.id.number === number);
  if (existing !== undefined) return { state, outputs: isDecided(existing) ? [responseOf(existing)] : NO_OUTPUTS };
  if (isSuperseded(state.transactions, id) || isBusy(state, client)) return unchanged(state);
  const noVoter = command.value ?? 0;
  const started: CoordinatorTransaction = {
    id,
    noVoter,
    phase: 'collecting',
    rounds: 0,
    answered: noReplies(config),
    isEnded: false,
  };
  const kept = state.transactions.filter((each) => each.id.client !== client || !each.isEnded);
  const ledger = config.acks ? state.ledger : [...state.ledger, ...endedCommits(state, client)];
  const next = { ...state, isTicking: true, transactions: [...kept, started], ledger };
  const record = config.presumes === 'nothing' ? [persist(next)] : [];
  const timer = state.isTicking ? [] : [retryTimer(config)];
  return { state: next, outputs: [...timer, ...record, ...sendAll(config, { kind: 'prepare', id, noVoter })] };
}

/**
 * Participants discard a client's decided transactions when its next one arrives, so the coordinator must learn any
 * decision that they made without it before starting that next transaction.
 */
function isBusy({ transactions }: CoordinatorState, client: number): boolean {
  return transactions.some((each) => each.id.client === client && !isDecided(each));
}

/** Without acks, commits must be kept forever. Aborts can be discarded because they are presumed. */
function endedCommits({ transactions }: CoordinatorState, client: number): TransactionId[] {
  const ended = transactions.filter((each) => each.isEnded && each.phase === 'committed' && each.id.client === client);
  return ended.map(({ id }) => id);
}

function onVote(state: CoordinatorState, from: NodeIndex, { id, isYes }: MessageOf<'vote'>): CommitStep {
  const transaction = find(state.transactions, id);
  if (transaction?.phase !== 'collecting') return unchanged(state);
  return isYes ? onReply(state, transaction, from) : decide(state, transaction, false);
}

/** Builds a handler that counts a reply only in the given phases. */
function replyHandlerFor(
  ...phases: readonly CoordinatorTransaction['phase'][]
): (state: CoordinatorState, from: NodeIndex, message: CommitMessage) => CommitStep {
  return (state, from, { id }) => {
    const transaction = find(state.transactions, id);
    const isAwaited = transaction !== undefined && phases.includes(transaction.phase);
    return isAwaited ? onReply(state, transaction, from) : unchanged(state);
  };
}

function onReply(state: CoordinatorState, transaction: CoordinatorTransaction, from: NodeIndex): CommitStep {
  if (transaction.answered[from] !== false) return unchanged(state);
  const answered = transaction.answered.map((each, node) => each || node === from);
  const next = { ...transaction, answered };
  return answered.includes(false) ? unchanged(withTransaction(state, next)) : onAllReplied(state, next);
}

function onAllReplied(state: CoordinatorState, transaction: CoordinatorTransaction): CommitStep {
  const { config } = state;
  if (isDecided(transaction)) return unchanged(withTransaction(state, { ...transaction, isEnded: true }));
  if (transaction.phase !== 'collecting' || config.kind !== 'three_phase') return decide(state, transaction, true);
  const { id } = transaction;
  const next = withTransaction(state, {
    ...transaction,
    phase: 'pre_committing',
    rounds: 0,
    answered: noReplies(config),
  });
  return { state: next, outputs: sendAll(config, { kind: 'pre_commit', id }) };
}

/** Forces the decision to the log if the protocol requires it, then continues in `onLogged`. */
function decide(state: CoordinatorState, transaction: CoordinatorTransaction, isCommit: boolean): CommitStep {
  const { config, self } = state;
  const { id } = transaction;
  const isForced = isCommit ? config.logsDecision && config.kind !== 'non_blocking' : config.presumes === 'nothing';
  const next = withTransaction(state, {
    ...transaction,
    phase: isCommit ? 'committing' : 'aborting',
    answered: noReplies(config),
  });
  if (isForced) return { state: next, outputs: [persist(next), send(self, { kind: 'logged', id })] };
  const decided = find(next.transactions, id);
  return decided === undefined ? unchanged(state) : onLogged(next, decided);
}

/** Sends the decision, which is now final. */
function onLogged(state: CoordinatorState, transaction: CoordinatorTransaction): CommitStep {
  const { phase, id, noVoter } = transaction;
  if (phase !== 'committing' && phase !== 'aborting') return unchanged(state);
  const isCommit = phase === 'committing';
  const next = asDecided(transaction, state.config);
  const after = withTransaction(state, next);
  // A forced record is already on disk. An unforced abort or a broadcast commit is persisted before the client
  // response.
  const recordsNow = isCommit ? state.config.kind === 'non_blocking' : state.config.presumes === 'abort';
  const decisions = sendAll(state.config, { kind: 'decide', id, isCommit }, isCommit ? -1 : noVoter - 1);
  return { state: after, outputs: [...decisions, ...(recordsNow ? [persist(after)] : []), responseOf(next)] };
}

/** A participant that voted no has already aborted, so it does not need the decision. */
function asDecided(transaction: CoordinatorTransaction, config: CommitConfig): CoordinatorTransaction {
  const isCommit = transaction.phase === 'committing';
  return {
    ...transaction,
    phase: isCommit ? 'committed' : 'aborted',
    rounds: 0,
    answered: transaction.answered.map((_, node) => !isCommit && node === transaction.noVoter - 1),
    isEnded: !isAcked(config, isCommit),
  };
}

function isAcked({ acks, presumes }: CommitConfig, isCommit: boolean): boolean {
  return acks && (isCommit || presumes === 'nothing');
}

function onInquire(state: CoordinatorState, from: NodeIndex, { id }: MessageOf<'inquire'>): CommitStep {
  const transaction = find(state.transactions, id);
  const isForgotten = transaction === undefined;
  const isCommit = isForgotten ? state.ledger.some((each) => isSame(each, id)) : transaction.phase === 'committed';
  // If participants can decide without the coordinator, abort cannot be presumed for an unknown transaction.
  const isKnown = isForgotten ? isCommit || state.config.kind === 'two_phase' : isDecided(transaction);
  return isKnown ? { state, outputs: [send(from, { kind: 'decide', id, isCommit })] } : unchanged(state);
}

/** Handles the retry timer: decides transactions that have timed out, and resends to unresponsive participants. */
function coordinatorTimer(state: CoordinatorState): CommitStep {
  const { config } = state;
  const waiting = state.transactions.filter(({ phase }) => phase === 'collecting' || phase === 'pre_committing');
  let next: CoordinatorState = { ...state, transactions: state.transactions.map(incrementRounds) };
  const outputs: CommitOutput[] = [];
  for (const { id, rounds, phase } of waiting) {
    const transaction = find(next.transactions, id);
    if (transaction === undefined || rounds < config.voteRounds) continue;
    // A participant that does not acknowledge a pre-commit is presumed dead. All voted yes, so the transaction commits.
    const step = decide(next, transaction, phase === 'pre_committing' || config.silenceIsYes);
    next = step.state as CoordinatorState;
    outputs.push(...step.outputs);
  }
  outputs.push(...retransmissions(next, 2));
  const isTicking = next.transactions.some(({ isEnded }) => !isEnded);
  return {
    state: { ...next, isTicking },
    outputs: isTicking ? [...outputs, retryTimer(config)] : outputs,
  };
}

/** The first round of a phase is only a partial interval. */
function incrementRounds(transaction: CoordinatorTransaction): CoordinatorTransaction {
  return transaction.isEnded ? transaction : { ...transaction, rounds: transaction.rounds + 1 };
}

/** The messages to resend to unresponsive participants, for transactions that have waited at least `rounds`. */
function retransmissions({ config, transactions }: CoordinatorState, rounds = 0): CommitOutput[] {
  return transactions.flatMap((transaction) => {
    const message = transaction.isEnded || transaction.rounds < rounds ? undefined : messageOf(transaction);
    if (message === undefined) return [];
    return sendAll(config, message).filter((_, node) => transaction.answered[node] !== true);
  });
}

function messageOf({ id, noVoter, phase }: CoordinatorTransaction): CommitMessage | undefined {
  switch (phase) {
    case 'collecting':
      return { kind: 'prepare', id, noVoter };
    case 'pre_committing':
      return { kind: 'pre_commit', id };
    case 'asking':
      return { kind: 'inquire', id };
    case 'committed':
    case 'aborted':
      return { kind: 'decide', id, isCommit: phase === 'committed' };
    case 'committing':
    case 'aborting':
      return undefined;
  }
}

function isDecided({ phase }: CoordinatorTransaction): boolean {
  return phase === 'committed' || phase === 'aborted';
}

function responseOf({ id: { client, number }, phase }: CoordinatorTransaction): CommitOutput {
  const response =
    phase === 'committed'
      ? ({ status: 'ok' } as const)
      : ({ status: 'failed', reason: 'the transaction was aborted' } as const);
  return respond({ client, number }, response);
}

/** Builds the log. Presumed abort omits begin records, and a seeded bug omits commit records. */
function persist({ config, transactions, ledger }: CoordinatorState): CommitOutput {
  const logged = transactions.flatMap((each) => {
    const { phase } = each;
    if (phase === 'committing' || phase === 'aborting') return [asDecided(each, config)];
    if (phase === 'committed' && !config.logsDecision)
      return config.presumes === 'nothing' ? [{ ...each, phase: 'collecting' as const }] : [];
    return isDecided(each) || config.presumes === 'nothing' ? [each] : [];
  });
  return {
    kind: 'persist',
    durable: { role: 'coordinator', transactions: logged, ledger: config.logsDecision ? ledger : [] },
  };
}

function withTransaction(state: CoordinatorState, transaction: CoordinatorTransaction): CoordinatorState {
  return { ...state, transactions: replace(state.transactions, transaction) };
}

function noReplies({ participants }: CommitConfig): boolean[] {
  return Array<boolean>(participants).fill(false);
}

function retryTimer({ retryMs }: CommitConfig): CommitOutput {
  return setTimer('retry', retryMs);
}
