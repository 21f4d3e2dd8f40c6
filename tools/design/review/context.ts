/** Builds the context in which claims are checked: the problem, the configuration and the class of the protocol. */

import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import { type Problem, situationOf } from '../problem.ts';
import { consistencyOf, nodesOf } from '../solution/requirements.ts';
import type { ReviewContext } from './check.ts';
import { COORDINATED, INDEPENDENT } from './protocol-names.ts';
import { claimedSettings } from './settings.ts';

export function reviewContext(input: Problem, solution: ProposedSolution): ReviewContext {
  const problem = { ...input, nodes: nodesOf(input) };
  const settings = claimedSettings(solution, problem.nodes);
  const clusterSize = settings.nodes?.value ?? problem.nodes;
  // Each partition is on a subset of the nodes. If the solution does not give its size, nothing can be derived.
  const isGroupSizeUnknown = problem.problem_type === 'partitioning' && settings.quorum === undefined;
  const nodes = settings.replicas?.value ?? (isGroupSizeUnknown ? undefined : clusterSize);
  return {
    problem,
    situation:
      clusterSize === undefined && problem.product === undefined
        ? undefined
        : situationOf({ ...problem, nodes: clusterSize }),
    settings,
    nodes,
    faultModel: problem.network_assumptions?.byzantine_tolerance === true ? 'byzantine' : 'crash',
    isIndependent: !COORDINATED.test(solution.protocol) && (INDEPENDENT.test(solution.protocol) || !mustAgree(problem)),
    hasSeveralGroups: clusterSize !== undefined && nodes !== undefined && nodes < clusterSize,
  };
}

/** Whether replicas must coordinate before they respond. */
export function mustAgree(problem: Problem): boolean {
  return problem.problem_type === 'consensus' || consistencyOf(problem) === 'linearizable';
}
