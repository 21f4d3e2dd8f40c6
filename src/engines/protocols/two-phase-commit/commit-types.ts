/**
 * Atomic commit: settings, messages, the state of the coordinator and the participants, and transaction lookup.
 *
 * A client numbers its transactions from 1. A node keeps undecided transactions and each client's latest one, and
 * discards older decided ones when the client's next transaction arrives. A message about an unknown transaction older
 * than the client's latest is therefore stale, so an ended transaction cannot start again.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import { send } from '../kit/steps.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, decimal, flag, integer, MINUTE_MS } from '../settings.ts';

export const SETTINGS = {
  kind: choice('protocol', ['two_phase', 'three_phase', 'non_blocking'])(
    'is two_phase (may block), or three_phase (Skeen) or non_blocking (Babaoglu, Toueg), which do not block but can violate atomicity under partitions or lost or late messages',
  ),
  presumes: choice(
    'presumed',
    ['abort', 'nothing'],
    'nothing',
  )('selects what the coordinator logs: begin, commit and abort records (nothing), or only commit records (abort)'),
  acks: flag('acks', true)('makes participants acknowledge the decision, so that the coordinator can discard it'),
  cooperative: flag(
    'cooperative_termination',
    true,
  )('lets uncertain participants query each other as well as the coordinator'),
  retryMs: integer('retry_ms', 300, [1, MINUTE_MS])('is how long a node waits before it resends a message'),
  voteRounds: integer(
    'vote_rounds',
    2,
    [1, 100],
  )('is the number of full retry intervals after which a missing vote counts as no'),
  noVoteFraction: decimal(
    'no_vote_fraction',
    0.3,
    [0, 1],
  )('is the fraction of the transactions with reads (read_fraction of all) whose validation fails at one participant'),
};

export interface CommitConfig extends DeclaredValues<typeof SETTINGS> {
  readonly participants: number;
  readonly logsDecision: boolean;
  readonly forwardsFirst: boolean;
  readonly silenceIsYes: boolean;
  readonly coordinatorRecovers: boolean;
}

export interface TransactionId {
  readonly client: number;
  readonly number: number;
  /** The coordinator's incarnation. A request that is restarted after a crash is a new transaction. */
  readonly epoch: number;
}

export type ParticipantPhase =
  /** Voted yes, and is uncertain until it receives the decision. */
  | 'prepared'
  /** Has learned that all participants voted yes (three-phase commit only). */
  | 'pre_committed'
  /** Aborting unilaterally; the no vote is sent once the abort is on disk. */
  | 'refusing'
  | 'committed'
  | 'aborted';

export interface ParticipantTransaction {
  readonly id: TransactionId;
  /** The 1-based participant that votes no, or 0 for none. */
  readonly noVoter: number;
  readonly phase: ParticipantPhase;
  /** Retry intervals since the vote. */
  readonly rounds: number;
  /** Whether the transaction was undecided when the node crashed, so its state may be stale. */
  readonly isRecovering: boolean;
  /** Whether the pre-commit was announced to the peers or, with a seeded bug, the decision is yet to be forwarded. */
  readonly isAnnounced: boolean;
  /** The latest report from each participant; empty until they are queried. */
  readonly reports: readonly (Report | null)[];
}

interface Report {
  readonly phase: 'prepared' | 'pre_committed';
  readonly isRecovering: boolean;
}

type CoordinatorPhase =
  | 'collecting'
  | 'pre_committing'
  /** Decided, and waiting for the log write. */
  | 'committing'
  | 'aborting'
  /** Restarted, and querying the participants for the decision. */
  | 'asking'
  | 'committed'
  | 'aborted';

export interface CoordinatorTransaction {
  readonly id: TransactionId;
  readonly noVoter: number;
  readonly phase: CoordinatorPhase;
  readonly rounds: number;
  /** For each participant, whether it has replied in this phase. */
  readonly answered: readonly boolean[];
  /** Whether no participant still needs the decision. */
  readonly isEnded: boolean;
}

export interface CoordinatorState extends NodeState<CommitConfig> {
  readonly role: 'coordinator';
  readonly epoch: number;
  readonly isTicking: boolean;
  /** Seeded bug: the coordinator never recovers from its crash. */
  readonly isGone: boolean;
  readonly transactions: readonly CoordinatorTransaction[];
  /** Commits that can never be discarded because acks are disabled. Excludes each client's latest transaction. */
  readonly ledger: readonly TransactionId[];
}

export interface ParticipantState extends NodeState<CommitConfig> {
  readonly role: 'participant';
  readonly isTicking: boolean;
  readonly transactions: readonly ParticipantTransaction[];
}

export type CommitState = CoordinatorState | ParticipantState;

export type CommitMessage = MessagesOf<{
  prepare: { id: TransactionId; noVoter: number };
  vote: { id: TransactionId; isYes: boolean };
  pre_commit: { id: TransactionId };
  pre_ack: { id: TransactionId };
  decide: { id: TransactionId; isCommit: boolean };
  ack: { id: TransactionId };
  /** Requests the decision. A participant that has not voted yet must not vote yes afterwards. */
  inquire: { id: TransactionId };
  report: { id: TransactionId; report: Report };
  /** A self-message: the decision is on disk. */
  logged: { id: TransactionId };
}>;

export type CommitDurable =
  | {
      readonly role: 'coordinator';
      readonly transactions: readonly CoordinatorTransaction[];
      readonly ledger: readonly TransactionId[];
    }
  | { readonly role: 'participant'; readonly transactions: readonly ParticipantTransaction[] };

export type MessageOf<Kind extends CommitMessage['kind']> = CommitMessage & { readonly kind: Kind };
export type CommitOutput = Output<CommitMessage, CommitDurable>;
export type CommitStep = Step<CommitState, CommitMessage, CommitDurable>;

interface HasId {
  readonly id: TransactionId;
}

/** Searches from the newest transaction, because most messages are about recent ones. */
export function find<T extends HasId>(transactions: readonly T[], id: TransactionId): T | undefined {
  for (let index = transactions.length - 1; index >= 0; index--) {
    const transaction = transactions[index];
    if (transaction !== undefined && isSame(transaction.id, id)) return transaction;
  }
  return undefined;
}

export function isSame(a: TransactionId, b: TransactionId): boolean {
  return a.number === b.number && a.client === b.client && a.epoch === b.epoch;
}

/** Whether `transactions` includes a newer transaction from the same client. */
export function isSuperseded(transactions: readonly HasId[], id: TransactionId): boolean {
  return transactions.some(({ id: { client, number, epoch } }) => {
    return client === id.client && (number > id.number || (number === id.number && epoch > id.epoch));
  });
}

export function replace<T extends HasId>(transactions: readonly T[], next: T): readonly T[] {
  return transactions.map((each) => (isSame(each.id, next.id) ? next : each));
}

/**
 * For example, `T2.7` is the seventh transaction of client 2, and `T2.7'1` is its retry after one coordinator restart.
 */
export function nameOf({ client, number, epoch }: TransactionId): string {
  return `T${client}.${number}${epoch === 0 ? '' : `'${epoch}`}`;
}

/** Sends to every participant other than `except`. */
export function sendAll(config: CommitConfig, message: CommitMessage, except = -1): CommitOutput[] {
  const outputs: CommitOutput[] = [];
  for (let to = 0; to < config.participants; to++) if (to !== except) outputs.push(send(to, message));
  return outputs;
}

/** The coordinator's index follows those of the participants. */
export function coordinatorOf({ participants }: CommitConfig): NodeIndex {
  return participants;
}

/**
 * Retry intervals after which an uncertain participant presumes the coordinator dead, because a live coordinator would
 * have completed both of its phases by then.
 */
export function terminationRounds({ voteRounds }: CommitConfig): number {
  return 2 * voteRounds + 3;
}
