/** Chooses the replication protocol for a problem. */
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
  // A conflict problem implies that the data can be merged.
  const mergeable = candidates.filter(({ consistency }) => type !== 'conflict' || consistency !== 'eventual');
  const choice = chooseAmong(mergeable, needed);
  checkFeasible(choice.chosen, requirements);
  return choice;
}

/**
 * Log order and transaction outcomes need consensus, however weak the reads are. Causal dependencies cross partitions:
 * causal consistency does not compose across groups, but linearizability does (Herlihy and Wing 1990).
 */
function mustAgree({ type, consistency, nodes = Infinity, failures }: Requirements): boolean {
  if (type === 'consensus' || type === 'transaction') return true;
  return type === 'partitioning' && consistency === 'causal' && nodes > 2 * failures;
}
