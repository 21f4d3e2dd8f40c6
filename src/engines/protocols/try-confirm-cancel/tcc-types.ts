/**
 * Try-confirm-cancel: settings, messages, and the state of the coordinator and the branches.
 *
 * Each transaction takes one unit of an item at every branch. Try reserves the unit and places an external order, which
 * a local rollback cannot undo. Confirm consumes the unit. Cancel frees it and withdraws the order. The coordinator
 * runs one transaction per client at a time, so a branch only needs a row for each client's latest transaction.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { type DeclaredValues, decimal, integer, MINUTE_MS } from '../settings.ts';

export const SETTINGS = {
  retryMs: integer('retry_ms', 300, [1, MINUTE_MS])(
    'is how long the coordinator waits before it resends to unresponsive branches',
  ),
  tryRounds: integer(
    'try_rounds',
    2,
    [1, 1000],
  )('is the number of full retry intervals after which an unanswered Try counts as failed'),
  failureFraction: decimal(
    'failure_fraction',
    0.4,
    [0, 1],
  )('is the fraction of the transactions with reads (read_fraction of all) in which one Try fails'),
};

export interface TccConfig extends DeclaredValues<typeof SETTINGS> {
  readonly branches: number;
  /** Whether the fence row is written before Try begins, outside its local transaction. */
  readonly fencesFirst: boolean;
  /** Whether a Cancel that finds no row writes one, so that a late Try is rejected. */
  readonly suspends: boolean;
  readonly allowsEmptyRollback: boolean;
}

export const OPENING_STOCK = 100;

export interface TransactionRef {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  /** The 1-based branch whose Try fails after its external side effect, or 0 for none. */
  readonly failsAt: number;
}

export interface TccTransaction extends TransactionRef {
  readonly phase: 'trying' | 'confirming' | 'cancelling' | 'confirmed' | 'cancelled';
  readonly rounds: number;
  /** For each branch, whether it has replied in this phase. */
  readonly answered: readonly boolean[];
}

/** A row of the fence table, which holds the latest transaction of each client. */
export interface FenceRow extends TransactionRef {
  readonly status:
    | 'trying'
    | 'tried'
    /** Try failed: no stock is reserved, but the external order may exist. */
    | 'failed'
    | 'confirmed'
    | 'cancelled'
    /** Cancelled before it was tried. */
    | 'suspended';
}

export interface Stock {
  readonly free: number;
  readonly reserved: number;
  readonly used: number;
}

/** An external order, identified by its transaction. */
export interface ExternalOrder {
  readonly client: number;
  readonly number: number;
}

export interface CoordinatorState extends NodeState<TccConfig> {
  readonly role: 'coordinator';
  readonly isTicking: boolean;
  /** The latest transaction of each client. */
  readonly transactions: readonly TccTransaction[];
}

export interface BranchState extends NodeState<TccConfig> {
  readonly role: 'branch';
  /** Indexed by key. Keys past the end have the opening stock. */
  readonly stocks: readonly Stock[];
  readonly rows: readonly FenceRow[];
  readonly orders: readonly ExternalOrder[];
}

export type TccState = CoordinatorState | BranchState;

export type TccMessage = MessagesOf<{
  try: { transaction: TransactionRef };
  confirm: { transaction: TransactionRef };
  cancel: { transaction: TransactionRef };
  /** A self-message: the fence row is on disk. */
  fenced: { transaction: TransactionRef };
  tried: { client: number; number: number };
  failed: { client: number; number: number };
  confirmed: { client: number; number: number };
  cancelled: { client: number; number: number };
}>;

export type TccDurable =
  | { readonly role: 'coordinator'; readonly transactions: readonly TccTransaction[] }
  | {
      readonly role: 'branch';
      readonly stocks: readonly Stock[];
      readonly rows: readonly FenceRow[];
      readonly orders: readonly ExternalOrder[];
    };

export type TccOutput = Output<TccMessage, TccDurable>;
export type TccStep = Step<TccState, TccMessage, TccDurable>;

export function coordinatorOf({ branches }: TccConfig): NodeIndex {
  return branches;
}

export function isOver({ phase }: TccTransaction): boolean {
  return phase === 'confirmed' || phase === 'cancelled';
}

/** For example, `T2.7` is the seventh transaction of client 2. */
export function nameOf({ client, number }: ExternalOrder): string {
  return `T${client}.${number}`;
}
