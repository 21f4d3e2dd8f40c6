/**
 * What is computed about a replica group: that its quorums intersect, what it survives, how often it is up, and what
 * its clients may see.
 */
import { judgeSetUp } from '../../../src/engines/consistency/guarantees/judge-set-up.ts';
import { completeSetUp } from '../../../src/engines/consistency/guarantees/set-up.ts';
import type { QuorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import { intersections } from '../../../src/engines/quorum/intersections/intersection.ts';
import { resilience } from '../../../src/engines/quorum/resilience.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { formatPercent, plural } from '../../../src/kernel/format.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { Evidence } from '../../../src/runtime/schemas/answer.ts';
import type { ReplicaGroup } from './replica-group.ts';

/** One pass over a threshold decides each question; the limit only stops a bug from looping forever. */
const STEPS_PER_QUESTION = 1_000_000;

export function groupEvidence(group: ReplicaGroup): Evidence[] {
  const { availability, system, sizes } = group;
  const { failures } = resilience(system.writes, { budget: stepBudget(STEPS_PER_QUESTION) });
  invariant(failures !== undefined, 'the resilience of a threshold is decided in one pass');
  return [
    ...(sizes === undefined ? [] : [smallestOverlap(group, sizes)]),
    {
      kind: 'computation',
      claim: `a write quorum remains with any ${plural(failures, 'node')} down, but not with any ${failures + 1}`,
      method: 'smallest set of nodes that meets every quorum, minus one',
      result: `resilience ${failures}`,
    },
    {
      kind: 'computation',
      claim: `a quorum is up with probability ${formatPercent(availability.write)}`,
      method: availability.method,
      result: String(Number(availability.write.toPrecision(12))),
    },
    ...clientsView(group),
  ];
}

function smallestOverlap({ system }: ReplicaGroup, { byzantineFaults, formula }: QuorumSizes): Evidence {
  const common = intersections(system, { byzantineFaults, budget: stepBudget(STEPS_PER_QUESTION) });
  const { smallest, required } = byzantineFaults > 0 ? common.byzantine : common.writeWrite;
  return {
    kind: 'certificate',
    claim: `any two quorums share at least ${plural(smallest ?? 0, 'node')} (${required} needed)`,
    method: `2q - n; ${formula}`,
    result: `smallest intersection ${smallest}`,
  };
}

/** Larger groups behave in the same way, and the short histories need no more. */
const JUDGED_REPLICAS_MAX = 100;

function clientsView({ candidate, replicas, readQuorum, writeQuorum }: ReplicaGroup): Evidence[] {
  if (replicas > JUDGED_REPLICAS_MAX) return [];
  const { replication } = candidate;
  if (replication === undefined) return [];
  const quorums = replication === 'leaderless' ? { readQuorum, writeQuorum } : {};
  const { guarantees, violates } = judgeSetUp(completeSetUp({ replication, replicas, ...quorums }));
  const [strongest = 'nothing beyond convergence'] = guarantees;
  const broken = violates.at(-1);
  return [
    {
      kind: 'computation',
      claim: `guaranteed to clients: ${strongest}`,
      method: 'histories that this set-up allows, checked by analyze_consistency',
      result:
        broken === undefined ? 'no consistency model is violated' : `violates even ${broken.model}: ${broken.because}`,
    },
  ];
}
