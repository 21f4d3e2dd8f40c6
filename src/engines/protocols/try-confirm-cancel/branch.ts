/**
 * A branch handles Try, Confirm and Cancel. A fence table guards against lost, duplicate and reordered requests.
 *
 * - A request that was already executed only gets its reply again (idempotence).
 * - A Cancel that finds no row has nothing to undo and succeeds (empty rollback). It leaves a row, so that a later Try
 * is rejected (suspension).
 * - The row is persisted before Try begins. If it were part of Try's local transaction, a failed Try would roll it
 * back, and Cancel would treat the transaction as an empty rollback and miss the external side effect.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { withItem } from '../kit/lists.ts';
import { send, unchanged } from '../kit/steps.ts';
import {
  type BranchState,
  coordinatorOf,
  type ExternalOrder,
  type FenceRow,
  OPENING_STOCK,
  type Stock,
  type TccConfig,
  type TccDurable,
  type TccMessage,
  type TccOutput,
  type TccStep,
  type TransactionRef,
} from './tcc-types.ts';

export const INITIAL_STOCK: Stock = { free: OPENING_STOCK, reserved: 0, used: 0 };

export function startBranch(config: TccConfig, self: NodeIndex, durable: TccDurable | undefined): TccStep {
  const { stocks, rows, orders } = durable?.role === 'branch' ? durable : { stocks: [], rows: [], orders: [] };
  return unchanged({ config, self, role: 'branch', stocks, rows, orders });
}

export function branchMessage(state: BranchState, message: TccMessage): TccStep {
  if (!('transaction' in message)) return unchanged(state);
  const { kind, transaction } = message;
  const newest = state.rows.find(({ client }) => client === transaction.client);
  // The message is for a transaction that ended before the client's latest one began.
  if (newest !== undefined && newest.number > transaction.number) return unchanged(state);
  const row = newest?.number === transaction.number ? newest : undefined;
  switch (kind) {
    case 'try':
      return onTry(state, transaction, row);
    case 'fenced':
      return row?.status === 'trying' ? executeTry(state, transaction) : unchanged(state);
    case 'confirm':
      return onConfirm(state, transaction, row);
    case 'cancel':
      return onCancel(state, transaction, row);
  }
}

function onTry(state: BranchState, transaction: TransactionRef, row: FenceRow | undefined): TccStep {
  const { config, self } = state;
  if (row?.status === 'tried' || row?.status === 'confirmed')
    return { state, outputs: [reply(config, transaction, 'tried')] };
  if (row !== undefined && row.status !== 'trying') return { state, outputs: [reply(config, transaction, 'failed')] };
  if (!config.fencesFirst) return executeTry(state, transaction);
  const next = withRow(state, transaction, 'trying');
  return {
    state: next,
    outputs: [persist(next), send(self, { kind: 'fenced', transaction })],
  };
}

/** Places the external order, then either reserves stock in a local transaction or fails and rolls that back. */
function executeTry(state: BranchState, transaction: TransactionRef): TccStep {
  const { config, self } = state;
  const ordered = withOrder(state, transaction);
  if (transaction.failsAt === self + 1) {
    const failed = config.fencesFirst ? withRow(ordered, transaction, 'failed') : ordered;
    return { state: failed, outputs: [persist(failed), reply(config, transaction, 'failed')] };
  }
  const { free, reserved, used } = stockOf(state, transaction.key);
  const moved = withStock(ordered, transaction.key, { free: free - 1, reserved: reserved + 1, used });
  const tried = withRow(moved, transaction, 'tried');
  return { state: tried, outputs: [persist(tried), reply(config, transaction, 'tried')] };
}

function onConfirm(state: BranchState, transaction: TransactionRef, row: FenceRow | undefined): TccStep {
  const { config } = state;
  if (row?.status === 'confirmed') return { state, outputs: [reply(config, transaction, 'confirmed')] };
  if (row?.status !== 'tried') return unchanged(state);
  const { free, reserved, used } = stockOf(state, transaction.key);
  const moved = withStock(state, transaction.key, { free, reserved: reserved - 1, used: used + 1 });
  const next = withRow(moved, transaction, 'confirmed');
  return { state: next, outputs: [persist(next), reply(config, transaction, 'confirmed')] };
}

function onCancel(state: BranchState, transaction: TransactionRef, row: FenceRow | undefined): TccStep {
  const { config } = state;
  if (row === undefined) return emptyRollback(state, transaction);
  if (row.status === 'cancelled' || row.status === 'suspended')
    return { state, outputs: [reply(config, transaction, 'cancelled')] };
  if (row.status === 'confirmed') return unchanged(state);
  const { free, reserved, used } = stockOf(state, transaction.key);
  const isReserved = row.status === 'tried';
  const freed = isReserved
    ? withStock(state, transaction.key, { free: free + 1, reserved: reserved - 1, used })
    : state;
  const next = withRow(withoutOrder(freed, transaction), transaction, 'cancelled');
  return { state: next, outputs: [persist(next), reply(config, transaction, 'cancelled')] };
}

function emptyRollback(state: BranchState, transaction: TransactionRef): TccStep {
  const { config } = state;
  if (!config.allowsEmptyRollback) return unchanged(state);
  if (!config.suspends) return { state, outputs: [reply(config, transaction, 'cancelled')] };
  const next = withRow(state, transaction, 'suspended');
  return { state: next, outputs: [persist(next), reply(config, transaction, 'cancelled')] };
}

export function stockOf({ stocks }: BranchState, key: number): Stock {
  return stocks[key] ?? INITIAL_STOCK;
}

function withStock(state: BranchState, key: number, stock: Stock): BranchState {
  return { ...state, stocks: withItem(state.stocks, key, stock, INITIAL_STOCK) };
}

function withRow(
  state: BranchState,
  { client, number, key, failsAt }: TransactionRef,
  status: FenceRow['status'],
): BranchState {
  const rows = state.rows.filter((each) => each.client !== client);
  // The external order of a confirmed transaction counts as fulfilled once the client's next transaction arrives.
  const orders = state.orders.filter((each) => each.client !== client || each.number >= number || isOpen(state, each));
  return { ...state, rows: [...rows, { client, number, key, failsAt, status }], orders };
}

/** Whether the external order belongs to an unconfirmed transaction. */
function isOpen({ rows }: BranchState, { client, number }: ExternalOrder): boolean {
  return !rows.some((row) => row.client === client && row.number === number && row.status === 'confirmed');
}

function withOrder(state: BranchState, transaction: TransactionRef): BranchState {
  const { client, number } = transaction;
  return { ...state, orders: [...withoutOrder(state, transaction).orders, { client, number }] };
}

function withoutOrder(state: BranchState, { client, number }: TransactionRef): BranchState {
  return { ...state, orders: state.orders.filter((each) => each.client !== client || each.number !== number) };
}

function reply(
  config: TccConfig,
  { client, number }: TransactionRef,
  kind: 'tried' | 'failed' | 'confirmed' | 'cancelled',
): TccOutput {
  return send(coordinatorOf(config), { kind, client, number });
}

function persist({ stocks, rows, orders }: BranchState): TccOutput {
  return { kind: 'persist', durable: { role: 'branch', stocks, rows, orders } };
}
