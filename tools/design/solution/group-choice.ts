/**
 * Chooses how the data of a problem are replicated.
 */
import { type Choice, candidatesFor, chooseAmong } from './candidates.ts';
import { checkFeasible } from './feasibility.ts';
import type { Requirements } from './requirements.ts';

/** Fails with `solution/infeasible` if no candidate works with these nodes. */
export function chooseGroup(requirements: Requirements): Choice {
  const { type } = requirements;
  const needed: Requirements = mustAgree(requirements)
    ? { ...requirements, consistency: 'linearizable' }
    : requirements;
  const candidates = candidatesFor(type === 'consensus' || type === 'transaction' ? 'decisions' : 'copies');
  // Questions about resolving conflicts are about data that can be merged somehow.
  const mergeable = candidates.filter(({ gives }) => type !== 'conflict' || gives !== 'eventual');
  const choice = chooseAmong(mergeable, needed);
  checkFeasible(choice.chosen, requirements);
  return choice;
}

/**
 * The order of entries and the outcome of a transaction are decided for good, however weak the reads may be. And causal
 * dependencies cross partitions: causal groups do not make a causal whole, but linearizable ones make a linearizable
 * whole (Herlihy and Wing 1990).
 */
function mustAgree({ type, consistency, nodes = Infinity, failures }: Requirements): boolean {
  if (type === 'consensus' || type === 'transaction') return true;
  return type === 'partitioning' && consistency === 'causal' && nodes > 2 * failures;
}
