/** The overview of `solve_problem`: the protocol, its configuration, the outcome of each failure, and implementations. */
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';

interface FailureScenario {
  readonly scenario: string;
  readonly outcome?: string;
  readonly behavior: string;
}

export function solutionOverview(brief: ToolResult, result: ToolResult): ToolResult {
  const scenarios = result.failure_scenarios as readonly FailureScenario[];
  const overview = withoutGenericFields({
    summary: brief.summary,
    protocol: brief.protocol,
    implementations: result.implementations,
    configuration: brief.configuration,
    failure_scenarios: scenarios.map(({ scenario, outcome, behavior }) => `${scenario} → ${outcome ?? behavior}`),
    assumptions: brief.assumptions,
    next_steps: result.next_steps,
    generic_fields: result.generic_fields,
  });
  const isDeclined = overview.configuration === undefined;
  return isDeclined ? { summary: brief.summary, next_steps: result.next_steps } : overview;
}

/** Omits the fields that do not describe the named product, except for a requested specification. */
export function withoutGenericFields({ generic_fields: paths = [], ...solution }: ToolResult): ToolResult {
  const hidden = new Set((paths as readonly string[]).filter((path) => path !== 'specification'));
  const visible = (fields: object, prefix: string): ToolResult =>
    Object.fromEntries(Object.entries(fields).filter(([name]) => !hidden.has(prefix + name)));
  return visible({ ...solution, configuration: visible(solution.configuration as object, 'configuration.') }, '');
}
