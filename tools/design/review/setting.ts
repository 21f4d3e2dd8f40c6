/**
 * The facts against which claims are checked: the problem, the settings, and the kind of the proposed protocol.
 */

import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import { situationOf } from '../../analyze-quorum/situation.ts';
import { consistencyOf, nodesOf } from '../solution/requirements.ts';
import type { ReviewSetting } from './check.ts';
import { AGREEING, INDEPENDENT } from './protocol-names.ts';
import { claimedSettings } from './settings.ts';

export function reviewSetting(given: DistributedProblem, solution: ProposedSolution): ReviewSetting {
  const problem = { ...given, nodes: nodesOf(given) };
  const settings = claimedSettings(solution, problem.nodes);
  const all = settings.nodes?.value ?? problem.nodes;
  // Each partition is on some of the nodes; if the solution does not say how many, nothing can be derived.
  const isOpen = problem.problem_type === 'partitioning' && settings.quorum === undefined;
  const nodes = settings.replicas?.value ?? (isOpen ? undefined : all);
  return {
    problem,
    situation: all === undefined && problem.system === undefined ? undefined : situationOf({ ...problem, nodes: all }),
    settings,
    nodes,
    faultModel: problem.network_assumptions?.byzantine_tolerance === true ? 'byzantine' : 'crash',
    isIndependent: !AGREEING.test(solution.protocol) && (INDEPENDENT.test(solution.protocol) || !mustAgree(problem)),
    hasSeveralGroups: all !== undefined && nodes !== undefined && nodes < all,
  };
}

/** Whether replicas must agree before they answer. */
export function mustAgree(problem: DistributedProblem): boolean {
  return problem.problem_type === 'consensus' || consistencyOf(problem) === 'linearizable';
}
