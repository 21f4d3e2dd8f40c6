/** The brief form of a solution: the required fields, the configuration, and the scenarios that show its limits. */
import type { BriefFields, BriefSource } from '../../../src/runtime/registry/define-tool.ts';
import type { SolutionConfiguration, SolutionResult } from '../../../src/runtime/schemas/solution.ts';
import { lossScenario, sideScenario } from './scenarios.ts';

export function briefSolution(solution: BriefSource<SolutionResult>): BriefFields<SolutionResult> {
  const { protocol, correctness_proof, performance_characteristics } = solution;
  const scenarios = solution.failure_scenarios.map(({ outcome: _outcome, ...scenario }) => scenario);
  const required = { protocol, correctness_proof, failure_scenarios: scenarios, performance_characteristics };
  if (solution.configuration === undefined) return { ...required, references: [] };
  const { retry: _retry, ...sizes } = solution.configuration;
  // The figures of the write path take the room of the second scenario.
  const limits = limitsOf(sizes).slice(0, solution.write_path === undefined ? undefined : 1);
  // Only a product has premises. Its retries and its few scenarios are all kept.
  const isProduct = solution.premises !== undefined;
  const configuration = isProduct ? solution.configuration : sizes;
  return {
    protocol,
    configuration,
    correctness_proof,
    failure_scenarios: isProduct ? scenarios : scenarios.filter(({ scenario }) => limits.includes(scenario)),
    performance_characteristics,
    references: [],
  };
}

/**
 * The smallest node loss that causes an outage, and the minority side of a partition. The summary already states the
 * fault tolerance.
 */
function limitsOf({ nodes, replicas = nodes, ...sizes }: SolutionConfiguration): string[] {
  const { failure_tolerance: failures, quorum_size: quorum } = sizes;
  return [lossScenario(replicas - quorum + 1, nodes, replicas), sideScenario(failures, nodes, replicas)];
}
