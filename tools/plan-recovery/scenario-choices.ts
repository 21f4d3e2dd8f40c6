/** Lists a product's scenarios when a description selects no runbook, so that the next call can name one. */

import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import { resolveDeployment } from '../../src/engines/recovery/deployments.ts';
import type { PlanRequest } from '../../src/engines/recovery/plan-recovery.ts';
import { ALL_SCENARIOS, REBUILDS, SCENARIO_CONDITIONS, type Scenario } from '../../src/engines/recovery/scenarios.ts';
import { type SelectedRunbook, selectRunbook } from '../../src/engines/recovery/select-runbook.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, call, text } from '../../src/kernel/text.ts';
import type { Refusal } from './answer.ts';
import { isSingleNode, type UnresolvedScenario } from './read-scenario.ts';
import { hasSingleNodeRunbook, isExcluded, manualSentence } from './scope.ts';

type Request = Pick<PlanRequest, 'system' | 'deployment' | 'topology'>;

interface Choice {
  readonly scenario: Scenario;
  /** Undefined if the scenario has no commands for this product and deployment. */
  readonly selected: SelectedRunbook | undefined;
}

const SUMMARIZED_CANDIDATES_MAX = 4;
const REBUILD_WARNING = 'Unless another node has a healthy copy, wipe nothing.';

export function scenarioChoices(
  request: Request,
  { reason, candidates }: UnresolvedScenario,
): { readonly refusal: Refusal; readonly outline: readonly string[] } {
  const { system } = request;
  const choiceOf = (scenario: Scenario): Choice => ({
    scenario,
    selected:
      !isExcluded(request) && (!isSingleNode(request) || hasSingleNodeRunbook(system, scenario))
        ? runbookOf(request, scenario)
        : undefined,
  });
  const suggested = candidates.map(choiceOf);
  const others = ALL_SCENARIOS.filter((scenario) => !candidates.includes(scenario));
  // The summaries of runbooks assume a cluster.
  const procedureOf = ({ selected }: Choice) => (isSingleNode(request) ? [] : [selected?.runbook.summary]);
  const refusal: Refusal =
    reason === 'known-problem'
      ? { reason: 'this problem has no runbook of its own', remedy: manualSentence(system) }
      : refusalOf(candidates);
  const warning = candidates.some((each) => REBUILDS.includes(each)) ? REBUILD_WARNING : undefined;
  const isUnmatched = reason !== 'known-problem' && candidates.length === 0;
  // Numbered lines for unrelated scenarios would read as the steps of the advice.
  const otherLines = isUnmatched
    ? others
        .map(choiceOf)
        .toSorted((a, b) => coverageOf(a) - coverageOf(b))
        .map(lineOf)
    : [`For another problem, set scenario to ${formatList(others, 'or')}.`];
  return {
    refusal: { ...refusal, conditions: [warning] },
    outline: [...suggested.map((choice) => joinSentences([lineOf(choice), ...procedureOf(choice)])), ...otherLines],
  };
}

function runbookOf({ system, deployment }: Request, scenario: Scenario): SelectedRunbook | undefined {
  const selected = attempt(() =>
    selectRunbook(resolveDeployment(RUNBOOK_LIBRARY, system, deployment), RUNBOOK_LIBRARY.generic, scenario),
  );
  return selected.ok ? selected.value : undefined;
}

const COVERAGE_LABELS = ['', ' (generic runbook)', ' (no runbook)'];

function coverageOf({ selected }: Choice): number {
  return selected === undefined ? 2 : Number(selected.isGeneric);
}

function lineOf(choice: Choice): string {
  return `${choice.scenario}${COVERAGE_LABELS[coverageOf(choice)]}: ${SCENARIO_CONDITIONS[choice.scenario]}.`;
}

function refusalOf(candidates: readonly Scenario[]): Refusal {
  const [first] = candidates;
  if (first === undefined)
    return {
      reason: 'no runbook matches this description',
      remedy: text`Set ${arg('scenario')} to a name from the outline, or pass the logs to ${call('interpret_logs')}.`,
    };
  if (candidates.length === 1)
    return {
      reason: `the description suggests ${first}, whose runbook can lose data`,
      remedy: text`If ${SCENARIO_CONDITIONS[first]}, set ${arg('scenario', first)} for the commands. Otherwise choose from the outline.`,
    };
  const choices =
    candidates.length > SUMMARIZED_CANDIDATES_MAX
      ? 'a name from the outline, which lists the candidates first'
      : candidates.map((scenario) => `${scenario} if ${SCENARIO_CONDITIONS[scenario]}`).join('. Set it to ');
  return {
    reason: 'the description suggests several runbooks, and the wrong one can lose data',
    remedy: text`Set ${arg('scenario')} to ${choices}. If none applies, no runbook covers this problem.`,
  };
}

function joinSentences(sentences: readonly (string | undefined)[]): string {
  return sentences.filter((sentence) => sentence !== undefined).join(' ');
}
