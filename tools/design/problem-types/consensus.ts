/**
 * Consensus: all nodes agree on one log, which is linearizable even if the problem asks for less.
 */
import { alternativesTo } from '../solution/candidates.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import type { Plan, SolveContext } from '../solution/plan.ts';
import { replicaGroup } from '../solution/replica-group.ts';
import type { Requirements } from '../solution/requirements.ts';

export function planConsensus(requirements: Requirements, { budget }: SolveContext): Plan {
  const choice = chooseGroup(requirements);
  const group = replicaGroup(choice.chosen, requirements, budget);
  return {
    protocol: group.card.name,
    group,
    alternatives: [...alternativesTo(choice), ...withoutConsensus(requirements)],
  };
}

function withoutConsensus({ consistency, faultModel }: Requirements): Plan['alternatives'] {
  if (consistency === 'linearizable' || faultModel === 'byzantine') return [];
  return [
    {
      protocol: 'Replication without consensus',
      why_not: `Gives ${consistency} consistency at a lower cost, but does not provide agreement; request it with "problem_type":"replication".`,
    },
  ];
}
