/**
 * The brief form of a solution: the fixed fields and the settings, with the failures that mark its limits.
 */
import type { BriefAnswer } from '../../../src/kernel/brief-answer.ts';
import type { SolutionAnswer } from '../../../src/runtime/schemas/solution.ts';
import { lossScenario, sideScenario } from './scenarios.ts';

export function briefSolution(solution: SolutionAnswer): BriefAnswer<SolutionAnswer> {
  const { protocol, correctness_proof, failure_scenarios: scenarios, performance_characteristics } = solution;
  const { retry: _, ...configuration } = solution.configuration;
  const limits = limitsOf(configuration);
  return {
    protocol,
    configuration,
    correctness_proof,
    failure_scenarios: scenarios.filter(({ scenario }) => limits.includes(scenario)),
    performance_characteristics,
    // What was assumed for arguments that were left out comes first.
    assumptions: solution.assumptions.slice(0, 1),
    references: [],
    next_steps: [],
  };
}

/** The fewest nodes down that stop it, and the smaller side of a partition. The summary says what it survives. */
function limitsOf({ nodes, replicas = nodes, ...sizes }: Omit<SolutionAnswer['configuration'], 'retry'>): string[] {
  const { failure_tolerance: failures, quorum_size: quorum } = sizes;
  const tooMany = replicas === nodes ? nodes - quorum + 1 : failures + 1;
  return [lossScenario(tooMany, nodes), sideScenario(failures, replicas)];
}
