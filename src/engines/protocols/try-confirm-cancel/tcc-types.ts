/**
 * What the coordinator and the branches of try-confirm-cancel know and say.
 *
 * Each transaction takes one unit of an article at every branch. Try moves it from the free to the reserved ones and
 * orders it outside, which no local rollback takes back; confirm uses it up; cancel frees it again and takes the order
 * back. The coordinator runs one transaction of a client at a time, so a branch need remember only the newest of each
 * client.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { type DeclaredValues, decimal, integer, MINUTE_MS } from '../settings.ts';

export const SETTINGS = {
  retryMs: integer('retry_ms', 300, [1, MINUTE_MS])(
    'is how long the coordinator waits before it asks the silent branches again',
  ),
  tryRounds: integer(
    'try_rounds',
    2,
    [1, 1000],
  )('is the number of whole retry intervals after which a Try that was not answered counts as failed'),
  failureFraction: decimal(
    'failure_fraction',
    0.4,
    [0, 1],
  )('is the fraction of the transactions with reads (read_fraction of all) in which one Try fails'),
};

export interface TccConfig extends DeclaredValues<typeof SETTINGS> {
  readonly branches: number;
  /** The fence row is written before Try begins, and not within its local transaction. */
  readonly fencesFirst: boolean;
  /** A cancel that finds no row writes one, so that a late Try is refused. */
  readonly suspends: boolean;
  readonly allowsEmptyRollback: boolean;
}

export const OPENING_STOCK = 100;

export interface TransactionRef {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  /** 1-based branch whose Try fails after its outside effect; 0 for none. */
  readonly failsAt: number;
}

export interface TccTransaction extends TransactionRef {
  readonly phase: 'trying' | 'confirming' | 'cancelling' | 'confirmed' | 'cancelled';
  readonly rounds: number;
  /** Who answered in this phase, by branch. */
  readonly answered: readonly boolean[];
}

/** The row of the fence table, one for the newest transaction of each client. */
export interface FenceRow extends TransactionRef {
  readonly status:
    | 'trying'
    | 'tried'
    /** Try failed: nothing is reserved, but the outside may know of it. */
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

/** An order placed outside, by transaction. */
export interface OutsideOrder {
  readonly client: number;
  readonly number: number;
}

export interface CoordinatorState extends NodeState<TccConfig> {
  readonly role: 'coordinator';
  readonly isTicking: boolean;
  /** The newest of each client. */
  readonly transactions: readonly TccTransaction[];
}

export interface BranchState extends NodeState<TccConfig> {
  readonly role: 'branch';
  /** By key; those beyond the end are untouched. */
  readonly stocks: readonly Stock[];
  readonly rows: readonly FenceRow[];
  readonly orders: readonly OutsideOrder[];
}

export type TccState = CoordinatorState | BranchState;

export type TccMessage = MessagesOf<{
  try: { transaction: TransactionRef };
  confirm: { transaction: TransactionRef };
  cancel: { transaction: TransactionRef };
  /** To itself: the fence row is on disk. */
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
      readonly orders: readonly OutsideOrder[];
    };

export type TccOutput = Output<TccMessage, TccDurable>;
export type TccStep = Step<TccState, TccMessage, TccDurable>;

export function coordinatorOf({ branches }: TccConfig): NodeIndex {
  return branches;
}

export function isOver({ phase }: TccTransaction): boolean {
  return phase === 'confirmed' || phase === 'cancelled';
}

/** `T2.7`: the seventh of client 2. */
export function nameOf({ client, number }: OutsideOrder): string {
  return `T${client}.${number}`;
}
