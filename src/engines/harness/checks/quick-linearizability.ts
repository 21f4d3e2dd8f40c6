/** Checks a lin-kv history without explaining it, for searches that check thousands of histories. */

import type { Budget } from '../../../kernel/budget.ts';
import type { VerdictStatus } from '../../../kernel/verdict.ts';
import { checkLinearizability } from '../../histories/linearizability/linearizability.ts';
import type { ClientOperation } from '../operation-log.ts';
import { toHistory } from './recorded-history.ts';

/**
 * Omits what failed compare-and-sets observed if the history is not linearizable even without that. Such a violation is
 * easier to read, and is explained without a search.
 */
export function withDecisiveMismatches(
  recorded: readonly ClientOperation[],
  budget: Budget,
): readonly ClientOperation[] {
  if (!recorded.some(({ isMismatch }) => isMismatch)) return recorded;
  const plain = withoutMismatches(recorded);
  return verdictOf(plain, budget) === 'violated' ? plain : recorded;
}

export function withoutMismatches(recorded: readonly ClientOperation[]): ClientOperation[] {
  return recorded.map((operation) => (operation.isMismatch ? { ...operation, isMismatch: false } : operation));
}

/** Whether the history is linearizable and a read in it saw a write. If not, the full checker says why. */
export function isClearlyLinearizable(recorded: readonly ClientOperation[], budget: Budget): boolean {
  if (!recorded.some(({ f, output = null }) => f === 'read' && output !== null)) return false;
  return verdictOf(recorded, budget) === 'holds';
}

function verdictOf(recorded: readonly ClientOperation[], budget: Budget): VerdictStatus {
  return checkLinearizability(toHistory(recorded, 0), { name: 'kv' }, { explain: false }, budget).verdict;
}
