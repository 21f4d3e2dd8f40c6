/**
 * Unusual orders in which the network may deliver requests to a branch of try-confirm-cancel: repeated, or the cancel
 * before the try. Each sequence is run on the branch of the protocol, with and without its fence table.
 */
import { configFrom } from '../../protocols/config-from.ts';
import { createScriptedCluster } from '../../protocols/scripted-cluster.ts';
import { UNTOUCHED } from '../../protocols/try-confirm-cancel/branch.ts';
import { OPENING_STOCK, type Stock } from '../../protocols/try-confirm-cancel/tcc-types.ts';
import { tryConfirmCancelDefinition } from '../../protocols/try-confirm-cancel/try-confirm-cancel-definition.ts';
import { partlyFenced } from './unfenced-branch.ts';

export type Order = 'try' | 'confirm' | 'cancel';

/** Double cancel, hanging, double confirm, and empty rollback repeated before a late try. */
export const ORDERS: readonly (readonly Order[])[] = [
  ['try', 'cancel', 'cancel'],
  ['cancel', 'try'],
  ['try', 'confirm', 'confirm'],
  ['cancel', 'cancel', 'try'],
];

export interface BranchRun {
  readonly orders: readonly Order[];
  readonly stock: Stock;
  /** Whether exactly the confirmed amount is used, and nothing is left reserved. */
  readonly isRight: boolean;
}

const BRANCH = 0;
const COORDINATOR = 1;

export function runOrders(orders: readonly Order[], hasFence: boolean): BranchRun {
  const protocol = partlyFenced([hasFence]);
  const config = configFrom(tryConfirmCancelDefinition, { nodes: 1 });
  const cluster = createScriptedCluster({ protocol, config, nodeCount: 2 });
  const transaction = { client: 1, number: 1, key: 0, failsAt: 0 };
  for (const kind of orders) cluster.hand(COORDINATOR, BRANCH, { kind, transaction });
  const branch = cluster.states[BRANCH];
  const stock = (branch?.role === 'branch' && branch.stocks[0]) || UNTOUCHED;
  const used = orders.includes('confirm') ? 1 : 0;
  return { orders, stock, isRight: stock.used === used && stock.reserved === 0 && stock.free === OPENING_STOCK - used };
}
