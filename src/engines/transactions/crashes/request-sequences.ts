/**
 * Unusual sequences in which the network may deliver requests to a try-confirm-cancel branch: duplicates, or a cancel
 * before the try. Each sequence is run against the protocol's branch, with and without a fence table.
 */
import { configFrom } from '../../protocols/config-from.ts';
import { createScriptedCluster } from '../../protocols/scripted-cluster.ts';
import { INITIAL_STOCK } from '../../protocols/try-confirm-cancel/branch.ts';
import { OPENING_STOCK, type Stock } from '../../protocols/try-confirm-cancel/tcc-types.ts';
import { tryConfirmCancelDefinition } from '../../protocols/try-confirm-cancel/try-confirm-cancel-definition.ts';
import { partlyFenced } from './unfenced-branch.ts';

export type BranchRequest = 'try' | 'confirm' | 'cancel';

/** Double cancel, hanging, double confirm, and empty rollback repeated before a late try. */
export const REQUEST_SEQUENCES: readonly (readonly BranchRequest[])[] = [
  ['try', 'cancel', 'cancel'],
  ['cancel', 'try'],
  ['try', 'confirm', 'confirm'],
  ['cancel', 'cancel', 'try'],
];

export interface BranchRun {
  readonly requests: readonly BranchRequest[];
  readonly stock: Stock;
  /** Whether exactly the confirmed amount is used, and nothing is left reserved. */
  readonly isCorrect: boolean;
}

const BRANCH = 0;
const COORDINATOR = 1;

export function runSequence(requests: readonly BranchRequest[], hasFence: boolean): BranchRun {
  const protocol = partlyFenced([hasFence]);
  const config = configFrom(tryConfirmCancelDefinition, { nodes: 1 });
  const cluster = createScriptedCluster({ protocol, config, nodeCount: 2 });
  const transaction = { client: 1, number: 1, key: 0, failsAt: 0 };
  for (const kind of requests) cluster.inject(COORDINATOR, BRANCH, { kind, transaction });
  const branch = cluster.states[BRANCH];
  const stock = (branch?.role === 'branch' && branch.stocks[0]) || INITIAL_STOCK;
  const used = requests.includes('confirm') ? 1 : 0;
  return {
    requests,
    stock,
    isCorrect: stock.used === used && stock.reserved === 0 && stock.free === OPENING_STOCK - used,
  };
}
