/** The guarantees of try-confirm-cancel. */
import {
  type AlwaysProperty,
  type ClusterView,
  checkedOnChanges,
  firstViolation,
  type Property,
  type ViolationMessage,
} from '../property.ts';
import { stockOf } from './branch.ts';
import {
  type BranchState,
  type FenceRow,
  isOver,
  nameOf,
  OPENING_STOCK,
  type TccConfig,
  type TccState,
  type TccTransaction,
} from './tcc-types.ts';

export const ALL_OR_NONE = 'all branches confirm or all cancel';
export const SIDE_EFFECTS_CANCELLED = 'side effects of a failed Try are cancelled';
export const STOCK_ADDS_UP = 'stock adds up';
export const EVERY_TRANSACTION_ENDS = 'every transaction ends';

export function tccProperties(_config: TccConfig): readonly Property<TccState>[] {
  return [
    allOrNone,
    sideEffectsCancelled,
    stockAddsUp,
    reachesPhase('confirmed'),
    reachesPhase('cancelled'),
    everyTransactionEnds,
  ];
}

function transactionsIn({ states }: ClusterView<TccState>): readonly TccTransaction[] {
  const last = states.at(-1);
  return last?.role === 'coordinator' ? last.transactions : [];
}

const allOrNone = perTransaction(
  ALL_OR_NONE,
  'When a transaction has ended, either every branch has confirmed it or none keeps a reservation; branches never disagree.',
  checkAtomicity,
);

const sideEffectsCancelled = perTransaction(
  SIDE_EFFECTS_CANCELLED,
  'When a transaction is cancelled, no branch has an outstanding external order for it.',
  checkExternalOrders,
);

/** Builds a property that is checked per transaction. Its monitor checks only the transactions that a step changed. */
function perTransaction(
  name: string,
  statement: string,
  check: (transaction: TccTransaction, states: readonly TccState[]) => ViolationMessage,
): AlwaysProperty<TccState> {
  return {
    kind: 'always',
    name,
    statement,
    source: 'helland2007',
    holds: (view) => firstViolation(transactionsIn(view), (each) => check(each, view.states)),
    monitor: () => ({
      changed: (_node, before, after, view) =>
        firstViolation(transactionsIn(view), (each) =>
          isChangedByStep(each, before, after) ? check(each, view.states) : undefined,
        ),
    }),
  };
}

function isChangedByStep(transaction: TccTransaction, before: TccState | undefined, after: TccState): boolean {
  if (after.role === 'coordinator') return before?.role !== 'coordinator' || !before.transactions.includes(transaction);
  const { client } = transaction;
  return before?.role !== 'branch' || rowOf(before, client) !== rowOf(after, client) || before.orders !== after.orders;
}

function rowOf({ rows }: BranchState, client: number): FenceRow | undefined {
  return rows.find((each) => each.client === client);
}

/**
 * Skips branches that have moved on to the client's next transaction, because they no longer have a row for this one.
 */
function checkAtomicity(transaction: TccTransaction, states: readonly TccState[]): ViolationMessage {
  const name = nameOf(transaction);
  let confirmedAt: number | undefined;
  let cancelledAt: number | undefined;
  for (const state of states) {
    const row = state.role === 'branch' ? rowOf(state, transaction.client) : undefined;
    if (row?.number !== transaction.number) continue;
    if (row.status === 'confirmed') confirmedAt = state.self;
    if (row.status === 'cancelled') cancelledAt = state.self;
    if (isOver(transaction) && contradictsOutcome(row, transaction))
      return `${name} is ${transaction.phase}, but n${state.self + 1} has it marked as ${row.status}`;
  }
  if (confirmedAt === undefined || cancelledAt === undefined) return undefined;
  return `${name} is confirmed at n${confirmedAt + 1} and cancelled at n${cancelledAt + 1}`;
}

function contradictsOutcome({ status }: FenceRow, { phase }: TccTransaction): boolean {
  return phase === 'confirmed' ? status !== 'confirmed' : status === 'tried' || status === 'confirmed';
}

function checkExternalOrders(transaction: TccTransaction, states: readonly TccState[]): ViolationMessage {
  const { phase, client, number } = transaction;
  if (phase !== 'cancelled') return undefined;
  for (const state of states) {
    if (state.role !== 'branch') continue;
    if (state.orders.some((order) => order.client === client && order.number === number))
      return `${nameOf(transaction)} is cancelled, but n${state.self + 1} still has an external order for it`;
  }
  return undefined;
}

const stockAddsUp: AlwaysProperty<TccState> = {
  kind: 'always',
  name: STOCK_ADDS_UP,
  statement:
    'The free, reserved and used units of an item add up to the initial stock, and the reserved units equal the outstanding Tries.',
  ...checkedOnChanges(() => (_node, _before, after) => (after.role === 'branch' ? checkStock(after) : undefined)),
};

function checkStock(branch: BranchState): ViolationMessage {
  for (let key = 0; key < branch.stocks.length; key++) {
    const { free, reserved, used } = stockOf(branch, key);
    let outstanding = 0;
    for (const row of branch.rows) if (row.key === key && row.status === 'tried') outstanding += 1;
    if (free + reserved + used !== OPENING_STOCK || reserved !== outstanding)
      return `n${branch.self + 1} has ${free} free, ${reserved} reserved and ${used} used of item ${key}, with ${outstanding} outstanding Tries`;
  }
  return undefined;
}

function reachesPhase(phase: 'confirmed' | 'cancelled'): Property<TccState> {
  return {
    kind: 'sometimes',
    name: `a transaction is ${phase}`,
    statement: `A transaction is ${phase}.`,
    reached: (view) => transactionsIn(view).some((transaction) => transaction.phase === phase),
  };
}

const everyTransactionEnds: Property<TccState> = {
  kind: 'eventually',
  name: EVERY_TRANSACTION_ENDS,
  statement: 'Once failures are repaired, every transaction that began is confirmed or cancelled.',
  holds: (view) => {
    const open = transactionsIn(view).filter((transaction) => !isOver(transaction));
    if (open.length === 0) return undefined;
    return open.map((each) => `${nameOf(each)} is still ${each.phase} after ${each.rounds} rounds`).join('; ');
  },
};
