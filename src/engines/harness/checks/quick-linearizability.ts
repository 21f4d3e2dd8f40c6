/** Checks a lin-kv history without explaining it, for searches that check thousands of histories. */

import type { Budget } from '../../../kernel/budget.ts';
import { checkLinearizability } from '../../histories/linearizability/linearizability.ts';
import type { ClientOperation } from '../operation-log.ts';
import { toHistory } from './recorded-history.ts';

/** Whether the history is linearizable and a read in it saw a write. If not, the full checker says why. */
export function isClearlyLinearizable(recorded: readonly ClientOperation[], budget: Budget): boolean {
  if (!recorded.some(({ f, output = null }) => f === 'read' && output !== null)) return false;
  return checkLinearizability(toHistory(recorded, 0), { name: 'kv' }, { explain: false }, budget).verdict === 'holds';
}
