/**
 * Computed evidence for a replica group: quorum intersection, fault tolerance, availability and client-visible
 * consistency.
 */
import { analyzeGuarantees } from '../../../src/engines/consistency/guarantees/analyze-guarantees.ts';
import { resolveConfig } from '../../../src/engines/consistency/guarantees/replication-config.ts';
import type { QuorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import { intersections } from '../../../src/engines/quorum/intersections/intersection.ts';
import { resilience } from '../../../src/engines/quorum/resilience.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { formatPercent, plural } from '../../../src/kernel/format.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { Evidence } from '../../../src/runtime/schemas/common-fields.ts';
import { type Plan, scopeOf } from './plan.ts';
import type { ReplicaGroup } from './replica-group.ts';
import type { Requirements } from './requirements.ts';

/** Each query takes one pass over a threshold system. The limit only guards against an infinite loop. */
const STEPS_PER_QUERY = 1_000_000;

export function groupEvidence(plan: Plan, { type }: Requirements): Evidence[] {
  const { group } = plan;
  const { availability, system, sizes, isSticky } = group;
  const quorum = `quorum${scopeOf(plan, 'of')}`;
  const { failures } = resilience(system.writes, { budget: stepBudget(STEPS_PER_QUERY) });
  invariant(failures !== undefined, 'the resilience of a threshold is decided in one pass');
  return [
    ...(sizes === undefined ? [] : [smallestOverlap(group, sizes)]),
    {
      kind: 'computation',
      claim: `a write ${quorum} remains with any ${plural(failures, 'replica')} down, but not with any ${failures + 1}`,
      method: 'smallest set of nodes that intersects every quorum, minus one',
      result: `resilience ${failures}`,
    },
    {
      kind: 'computation',
      claim: `a ${isSticky ? 'client’s replica' : quorum} is up with probability ${formatPercent(availability.write)}`,
      method: availability.method,
      result: String(Number(availability.write.toPrecision(12))),
    },
    // The consistency of the log says nothing about the isolation of transactions.
    ...(type === 'transaction' ? [] : consistencyEvidence(group)),
  ];
}

function smallestOverlap({ system }: ReplicaGroup, { byzantineFaults, formula }: QuorumSizes): Evidence {
  const common = intersections(system, { byzantineFaults, budget: stepBudget(STEPS_PER_QUERY) });
  const { smallest, required } = byzantineFaults > 0 ? common.byzantine : common.writeWrite;
  return {
    kind: 'certificate',
    claim: `any two quorums share at least ${plural(smallest ?? 0, 'node')} (${required} needed)`,
    method: `2q - n; ${formula}`,
    result: `smallest intersection ${smallest}`,
  };
}

/** Larger groups behave the same way, and the short example histories do not need more replicas. */
const CHECKED_REPLICAS_MAX = 100;

function consistencyEvidence({ candidate, replicas, readQuorum, writeQuorum }: ReplicaGroup): Evidence[] {
  if (replicas > CHECKED_REPLICAS_MAX) return [];
  const { replication } = candidate;
  if (replication === undefined) return [];
  const quorums = replication === 'leaderless' ? { readQuorum, writeQuorum } : {};
  const { guarantees, violates } = analyzeGuarantees(resolveConfig({ replication, replicas, ...quorums }));
  const [strongest = 'nothing beyond convergence'] = guarantees;
  const weakestViolated = violates.at(-1);
  return [
    {
      kind: 'computation',
      claim: `guaranteed to clients: ${strongest}`,
      method: 'histories that this setup allows, checked by analyze_consistency',
      result:
        weakestViolated === undefined
          ? 'no consistency model is violated'
          : `violates even ${weakestViolated.model}: ${weakestViolated.because}`,
    },
  ];
}
