/** The cluster diagram of a solution. Like the answer, it describes the named product, or else the design. */
import { acknowledgedCopies, placedGroup } from '../../../src/catalog/products/placement.ts';
import type { ProductRules } from '../../../src/catalog/products/replication.ts';
import { plainMembers } from '../../../src/catalog/products/voting.ts';
import {
  clusterDiagram,
  type DiagramOrReason,
  quorumDiagram,
} from '../../../src/deployment/picture/cluster-diagram.ts';
import { modelOf } from '../../../src/deployment/survival/build-model.ts';
import { describeStructure } from '../../../src/deployment/survival/describe-structure.ts';
import type { NodeState } from '../../../src/engines/audit/cluster.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { plural } from '../../../src/kernel/format.ts';
import { type Problem, requestOf } from '../problem.ts';
import type { Plan } from './plan.ts';
import type { ReplicaGroup } from './replica-group.ts';

const STRUCTURE_STEPS = 2_000_000;

export function designDiagram(problem: Problem, { protocol, group }: Plan): DiagramOrReason {
  const { nodes, replicas } = group;
  const request = requestOf({ ...problem, nodes });
  const model = modelOf(request);
  if (problem.product !== undefined) {
    const structure = describeStructure(model, 1, stepBudget(STRUCTURE_STEPS));
    return quorumDiagram(request, { model, structure });
  }
  const product = { members: plainMembers(nodes), rulesWith: (states: readonly NodeState[]) => rulesOf(group, states) };
  const design = { system: model.system, product, isPlaced: replicas < nodes, coversWriteLoss: false };
  return clusterDiagram(`${protocol}, ${plural(nodes, 'node')}: ${describeQuorums(group)}`, design, request);
}

/** The design does not place replicas by site, so a group may be on any of the nodes. */
function rulesOf(group: ReplicaGroup, states: readonly NodeState[]): ProductRules {
  const { nodes, replicas, readQuorum, writeQuorum } = group;
  const spread = { name: 'any', kind: 'key', members: plainMembers(nodes), replicas, isZoneAware: false };
  const needs = [
    { effects: ['stops_reads'], needed: readQuorum },
    { effects: ['stops_writes'], needed: writeQuorum },
    acknowledgedCopies(writeQuorum, replicas),
  ] as const;
  const up = nodes - states.filter((state) => state === 'down').length;
  const isPartial = replicas < nodes && up >= readQuorum;
  return {
    groups: [placedGroup(spread, needs)],
    formula: describeQuorums(group),
    isWorstCase: isPartial,
    // With too few nodes for any quorum, the outage affects all keys.
    extent: up < readQuorum ? '' : undefined,
  };
}

function describeQuorums({ nodes, replicas, readQuorum, writeQuorum }: ReplicaGroup): string {
  const quorums =
    readQuorum === writeQuorum ? `quorums of ${writeQuorum}` : `a read needs ${readQuorum}, a write ${writeQuorum}`;
  return replicas === nodes ? quorums : `${plural(replicas, 'replica')} per key, ${quorums}`;
}
