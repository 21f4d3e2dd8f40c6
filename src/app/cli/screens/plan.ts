/** The steps of a plan as numbered rows. Each command is listed once, below them. */
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import type { PlanReport } from '../../../runtime/schemas/plan.ts';

export function planOverview(plan: PlanReport | undefined): ToolResult {
  if (plan === undefined) return {};
  const rowsOf = (steps: PlanReport['steps'] | undefined) =>
    steps?.map(({ step, outcome, exposed_to: exposedTo }, at) => ({
      number: at + 1,
      step,
      risk: outcome ?? (exposedTo && `exposed to ${exposedTo.join(', ')}`) ?? '',
    }));
  const commands = (plan.better_order ?? plan.steps).flatMap(({ step, command }) =>
    command === undefined ? [] : `${step.split(' ')[0]}: ${command}`,
  );
  return {
    steps: rowsOf(plan.steps),
    better_order: rowsOf(plan.better_order),
    commands: commands.length === 0 ? undefined : [...new Set(commands)],
  };
}
