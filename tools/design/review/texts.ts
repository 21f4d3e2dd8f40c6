/** Lists every string in a solution that may contain claims, with its path. */
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';

export interface ClaimedText {
  readonly path: string;
  readonly text: string;
}

export function textsOf(solution: ProposedSolution): ClaimedText[] {
  const { failure_scenarios: scenarios, performance_characteristics: performance } = solution;
  const { formal_proof: steps = [], assumptions = [], checklist = [], alternatives = [] } = solution;
  return [
    { path: 'summary', text: solution.summary ?? '' },
    { path: 'correctness_proof', text: solution.correctness_proof },
    ...steps.map((text, index) => ({ path: `formal_proof[${index}]`, text })),
    ...scenarios.flatMap(({ outcome = '', behavior, recovery }, index) =>
      textsIn(`failure_scenarios[${index}]`, { outcome, behavior, recovery }),
    ),
    ...textsIn('performance_characteristics', performance),
    ...checklist.map(({ answer }, index) => ({ path: `checklist[${index}].answer`, text: answer })),
    ...assumptions.map((text, index) => ({ path: `assumptions[${index}]`, text })),
    ...alternatives.map(({ why_not: text }, index) => ({ path: `alternatives[${index}].why_not`, text })),
  ];
}

function textsIn(path: string, texts: Readonly<Record<string, string>>): ClaimedText[] {
  return Object.entries(texts).map(([key, text]) => ({ path: `${path}.${key}`, text }));
}
