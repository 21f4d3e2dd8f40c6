/** Builds the context in which claims are checked: the problem, the configuration and the class of the protocol. */

import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import { arg, text } from '../../../src/kernel/text.ts';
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
    leaderSite: leaderSiteOf(problem, solution),
    nodes,
    faultModel: problem.network_assumptions?.byzantine_tolerance === true ? 'byzantine' : 'crash',
    isIndependent: !COORDINATED.test(solution.protocol) && (INDEPENDENT.test(solution.protocol) || !mustAgree(problem)),
    hasSeveralGroups: clusterSize !== undefined && nodes !== undefined && nodes < clusterSize,
  };
}

function leaderSiteOf({ sites = {} }: Problem, { configuration }: ProposedSolution): string | undefined {
  const given = configuration?.leader_site;
  const names = Object.keys(sites);
  if (given === undefined) return undefined;
  return (
    names.find((name) => name === given) ??
    fail('input/invalid', {
      message: 'the leader must be at a site of the cluster',
      path: 'solution.configuration.leader_site',
      received: renderReceived(given),
      expected: names.length === 0 ? 'a key of problem.sites, which is missing' : `one of ${names.join(', ')}`,
      nextStep:
        names[0] === undefined
          ? text`Add e.g. ${arg('problem.sites', { paris: 2, rome: 1 })}, or omit leader_site.`
          : text`Write e.g. ${arg('solution.configuration.leader_site', names[0])}.`,
    })
  );
}

/** Whether replicas must coordinate before they respond. */
export function mustAgree(problem: Problem): boolean {
  return problem.problem_type === 'consensus' || consistencyOf(problem) === 'linearizable';
}
