/** Assembles the answer for a runbook: the procedure, what its commands assume, and its risks. */

import type { PlanRequest, RecoveryPlan } from '../../src/engines/recovery/plan-recovery.ts';
import { SCENARIO_CONDITIONS, type Scenario } from '../../src/engines/recovery/scenarios.ts';
import { type Additions, type Answer, mergeAdditions, minor } from '../../src/kernel/answer.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, listText, type Text, text } from '../../src/kernel/text.ts';
import type { AnsweredRecoveryReport } from './schema.ts';
import { manualSentence } from './scope.ts';
import { unusedArgumentNotes } from './unused-arguments.ts';

/** The answer to a request that gets no commands. */
export interface Refusal extends Additions {
  /** A clause that says why. */
  readonly reason: Text;
}

/** `unknownStates` names the roles and states of nodes that were not recognized. */
export function runbookAnswer(request: PlanRequest, plan: RecoveryPlan, unknownStates: readonly string[]): Answer {
  const { system, cluster, execution, isGeneric, isNewerThanKnown } = plan;
  const { assumedLost } = cluster;
  const own: Additions = {
    facts: [execution && describeExecution(plan)],
    conditions: [
      isGeneric && system.id !== 'generic'
        ? `${system.title} has no runbook of its own for this: these are generic steps with its commands.`
        : '',
      describeScope(plan),
      assumedLost.length === 0
        ? ''
        : text`${formatList(assumedLost)} ${assumedLost.length === 1 ? 'is' : 'are'} assumed to be lost. Otherwise set ${arg('topology.affected')}.`,
      describeRisks(plan),
      unknownStates.length === 0
        ? ''
        : text`No effect: ${formatList(unknownStates)}. Name lost nodes in ${arg('topology.affected')} and the leader in ${arg('topology.leader')}.`,
      isNewerThanKnown
        ? `The procedure is assumed to be unchanged since ${system.title} ${system.versions.at(-1)}, the newest release checked.`
        : '',
    ],
    details: ['The commands are run as root, in bash.'],
    nextSteps: nextSteps(plan).map(minor),
  };
  return { ...mergeAdditions(own, unusedArgumentNotes(request, plan)), outcome: plan.runbook.summary };
}

/** The assumption opens the answer, because the procedure for another scenario can lose data. */
export function withAssumedScenario({ answer, steps }: AnsweredRecoveryReport, scenario: Scenario): Answer {
  if (steps.length === 0) {
    const conditions = [`The assumed scenario is ${scenario}, in which ${SCENARIO_CONDITIONS[scenario]}.`];
    return { ...mergeAdditions({ conditions }, answer), outcome: answer.outcome };
  }
  return {
    ...answer,
    outcome: text`These steps apply only if ${SCENARIO_CONDITIONS[scenario]} (assumed scenario: ${scenario}). ${answer.outcome}`,
  };
}

export function describeExecution({ execution }: RecoveryPlan): string {
  return execution === undefined
    ? 'This runbook was not executed on real servers. Read each command before you run it.'
    : `This runbook was executed on ${execution.servers}.`;
}

function describeScope({ steps, cluster, needsVersion, deployed: { deployment, isGuessed } }: RecoveryPlan): Text {
  const subject = steps.length > 1 ? `The ${steps.length} steps are` : 'The commands are';
  const nodes = cluster.isExample ? ', with example nodes' : '';
  const versions = needsVersion ? ', and some apply only to the versions in their labels' : '';
  const open = Object.entries({ deployment: isGuessed, topology: cluster.isExample, version: needsVersion });
  const missing = open.flatMap(([name, isOpen]) => (isOpen ? [arg(name)] : []));
  const advice = missing.length === 0 ? '' : text`. Set ${listText(missing)} to match your cluster`;
  return text`${subject} for ${deployment.title}${nodes}${versions}${advice}.`;
}

function describeRisks(plan: RecoveryPlan): string {
  const numbers = plan.steps.flatMap(({ loses }, index) => (loses === undefined ? [] : [String(index + 1)]));
  if (numbers.length === 0) return plan.execution === undefined ? describeExecution(plan) : '';
  const [steps, them] = numbers.length === 1 ? ['Step', 'it'] : ['Steps', 'them'];
  const untested =
    plan.execution === undefined ? '. This runbook was not executed on real servers, so read each command first' : '';
  return `${steps} ${formatList(numbers)} can lose data, so decide before running ${them}${untested}.`;
}

function nextSteps({ system, scenario, cluster, needsVersion, isGeneric }: RecoveryPlan): Text[] {
  const nodes = cluster.groups.members.map(({ name }) => name);
  const example = arg('topology', { nodes, affected: nodes.slice(-1) });
  return [
    ...(needsVersion ? [`The known versions of ${system.title} are ${formatList(system.versions)}.`] : []),
    ...(cluster.isExample || cluster.assumedLost.length > 0
      ? [text`Call it again with the real nodes, e.g. ${example}.`]
      : []),
    ...(isGeneric && system.id !== 'generic' ? [manualSentence(system.id)] : []),
    `Rehearse ${scenario} on a copy of the cluster before it is needed.`,
  ];
}
