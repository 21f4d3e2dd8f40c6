/** The overview of `solve_problem`: the protocol, its configuration, the outcome of each failure, and implementations. */
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';

interface FailureScenario {
  readonly scenario: string;
  readonly outcome?: string;
  readonly behavior: string;
}

export function solutionOverview(brief: ToolResult, result: ToolResult): ToolResult {
  const isDeclined = result.configuration === undefined;
  if (isDeclined) return { summary: brief.summary, verdict: brief.verdict, next_steps: result.next_steps };
  const scenarios = result.failure_scenarios as readonly FailureScenario[];
  return {
    summary: brief.summary,
    verdict: brief.verdict,
    protocol: brief.protocol,
    implementations: result.implementations,
    configuration: brief.configuration,
    failure_scenarios: scenarios.map(({ scenario, outcome, behavior }) => `${scenario} → ${outcome ?? behavior}`),
    assumptions: brief.assumptions,
    next_steps: result.next_steps,
  };
}
