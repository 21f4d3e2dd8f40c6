/** Withholds `holds` for an informal scenario, unless every scenario that the name can mean holds too. */

import { mergeAdditions, underAssumption } from '../../src/kernel/answer.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { unknown } from '../../src/kernel/verdict.ts';
import { handleRunSimulation, type SimulationContext } from './handler.ts';
import type { SimulationDecline, SimulationReport, SimulationToolRequest } from './schema.ts';

export async function simulateEachReading(
  request: SimulationToolRequest,
  context: SimulationContext,
): Promise<SimulationReport | SimulationDecline> {
  const report = await handleRunSimulation(request, context);
  if (report.verdict !== 'holds') return report;
  for (const scenario of request.otherScenarios ?? []) {
    // Progress must not start again at zero.
    const { verdict } = await handleRunSimulation({ ...request, scenario }, { ...context, progress: () => {} });
    if (verdict === 'holds') continue;
    const { answer, basis, exercised } = report;
    const outcome = `The verdict depends on the meaning of the scenario: it is ${verdict} for ${scenario}.`;
    const notes = mergeAdditions(
      {
        remedy: text`Pass ${arg('scenario', request.scenario)} or ${arg('scenario', scenario)}.`,
        conditions: [underAssumption(`the scenario is ${request.scenario}`, answer.outcome)],
        details: answer.facts,
      },
      { ...answer, facts: [] },
    );
    return { ...report, ...unknown({ basis, exercised, ...notes, outcome }) };
  }
  return report;
}
