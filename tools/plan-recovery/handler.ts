/**
 * Handles `plan_recovery`: returns the runbook for a scenario with its commands filled in, its sources, and any missing
 * information that the commands depend on.
 */

import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import type { NodeSpec, Topology } from '../../src/engines/recovery/cluster.ts';
import { fillTemplate } from '../../src/engines/recovery/fill-template.ts';
import {
  type PlannedStep,
  type PlanRequest,
  planRecovery,
  type RecoveryPlan,
} from '../../src/engines/recovery/plan-recovery.ts';
import { ALL_SCENARIOS, OUTAGES, type Scenario } from '../../src/engines/recovery/scenarios.ts';
import { wrapCommand } from '../../src/engines/recovery/wrap-command.ts';
import { defined } from '../../src/kernel/defined.ts';
import { type Fact, fact, withRelease } from '../../src/kernel/fact.ts';
import { attempt, fail } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import { describeExecution, runbookAnswer, withAssumedScenario } from './answer.ts';
import { ambiguousQuorumReport, unresolvedReport } from './fixed-outlines.ts';
import { lacksSingleNodeRunbook, outlineReport, rebuildsEveryNode } from './outline.ts';
import { readScenario } from './read-scenario.ts';
import type { AnsweredRecoveryReport, RecoveryReport, RecoveryRequest } from './schema.ts';
import { runbookScopeOf, scenarioPreconditions } from './scope.ts';

export function handlePlanRecovery({ topology, ...given }: RecoveryRequest): AnsweredRecoveryReport {
  const request = { ...given, topology: topology && topologyOf(topology) };
  const reading = readScenario(request);
  if (reading.scenario === undefined) return unresolvedReport(request, reading);
  const planRequest = { ...request, scenario: reading.scenario };
  const { coordinator } = runbookScopeOf(request.system);
  // Lost nodes show that the caller does not mean the coordinator.
  const namesLostNodes = (topology?.affected.length ?? 0) > 0;
  if (coordinator !== undefined && reading.scenario === 'quorum-lost' && !namesLostNodes)
    return ambiguousQuorumReport(request, coordinator);
  const { basis } = reading;
  const planned = attempt(() => outlineReport(planRequest) ?? runbookReport(planRequest, topology));
  const unconfirmed = (candidates: readonly Scenario[]): AnsweredRecoveryReport =>
    unresolvedReport(request, { reason: 'unconfirmed', candidates: [...new Set(candidates)] });
  if (!planned.ok) {
    // A topology that contradicts a guess is not the caller's error.
    const isWrongGuess = basis !== 'name' && basis !== 'topology' && planned.failure.path === 'topology.affected';
    if (!isWrongGuess) return fail(planned.failure.code, planned.failure);
    return unconfirmed([reading.scenario, ...OUTAGES]);
  }
  const report = planned.value;
  const scenario = report.scenario as Scenario;
  if (basis === 'keywords' && report.steps.some(isDestructive)) return unconfirmed([scenario]);
  if (basis === 'statement' && !checksFirst(report.steps)) return unconfirmed([scenario]);
  // The condition of a scenario that rebuilds from a peer would contradict the outline for a cluster without one.
  const lacksPeer = lacksSingleNodeRunbook(planRequest) || rebuildsEveryNode(planRequest);
  if (basis === 'name' || lacksPeer) return report;
  return {
    ...report,
    answer: withAssumedScenario(report, scenario),
    preconditions: [otherScenariosNote(scenario), ...report.preconditions],
  };
}

function isDestructive({ loses, purpose }: RecoveryReport['steps'][number]): boolean {
  return loses !== undefined || purpose === 'rebuild';
}

/** True if no step is destructive before a step has checked the state of the cluster. */
function checksFirst(steps: RecoveryReport['steps']): boolean {
  const first = steps.find((step) => isDestructive(step) || ['precondition', 'compare'].includes(step.purpose));
  return first === undefined || !isDestructive(first);
}

function otherScenariosNote(scenario: Scenario): string {
  const others = ALL_SCENARIOS.filter((each) => each !== scenario);
  return `Assumed scenario: ${scenario}. If it is ${formatList(others, 'or')}, set scenario.`;
}

function runbookReport(planRequest: PlanRequest, topology: TopologyInput | undefined): AnsweredRecoveryReport {
  const plan = planRecovery(planRequest, RUNBOOK_LIBRARY);
  const { system, scenario, runbook, cluster } = plan;
  const [survivor] = cluster.groups.survivor;
  const fill = (text: string): string =>
    survivor === undefined ? text : fillTemplate(text, survivor, system, cluster);
  return {
    answer: runbookAnswer(planRequest, plan, unknownStates(topology)),
    scenario,
    deployment: plan.deployed.name,
    preconditions: [
      ...assumedPreconditions(plan),
      ...scenarioPreconditions(system.id, scenario),
      ...runbook.preconditions,
    ].map(fill),
    never: runbook.never.map(fill),
    data_loss: fill(runbook.dataLoss),
    steps: plan.steps.map(stepRow),
    premises: withRelease(premisesOf(plan), plan.isGeneric ? [] : system.versions),
    evidence: [
      {
        kind: 'reference',
        claim: `This is the recovery procedure for ${system.title}.`,
        method: describeExecution(plan),
        result: plan.sources.map(({ url }) => url).join(', '),
      },
    ],
    references: plan.sources.map(({ id, title, publisher, year, url }) => {
      return { id, title, authors: publisher, year, venue: 'documentation', url };
    }),
  };
}

function premisesOf({ runbook, sources, execution }: RecoveryPlan): Fact[] {
  return sources.slice(0, 1).map(({ url }) => ({
    ...fact(url, runbook.summary),
    ...(execution && { versions: execution.servers, verified: 'executed' }),
  }));
}

type TopologyInput = NonNullable<RecoveryRequest['topology']>;

function topologyOf({ nodes, affected, leader, replacement, settings }: TopologyInput): Topology {
  return {
    nodes: nodes.map((node) => (typeof node === 'string' ? { name: node, settings: {} } : nodeOf(node))),
    affected: [...new Set(affected)],
    leader,
    replacement: replacement && nodeOf(replacement),
    settings,
  };
}

function nodeOf({ name, host, ...rest }: NonNullable<TopologyInput['replacement']>): NodeSpec {
  return {
    name,
    host,
    settings: Object.fromEntries(Object.entries(rest).filter(([key]) => !STATE_KEYS.includes(key))),
  };
}

/** `normalizeTopology` leaves these keys on a node only if their values are unrecognized. */
const STATE_KEYS = ['role', 'status', 'state'];

function unknownStates(topology: TopologyInput | undefined): readonly string[] {
  const nodes = [...(topology?.nodes ?? []), topology?.replacement].filter((node) => typeof node === 'object');
  return nodes.flatMap((node) => STATE_KEYS.filter((key) => key in node).map((key) => `the ${key} of ${node.name}`));
}

/** Lists the assumptions that the commands depend on, so that the operator reads them before the first step. */
function assumedPreconditions({ deployed, needsLeaderName, cluster, templates }: RecoveryPlan): string[] {
  const { name, isGuessed, system, deployment } = deployed;
  const others = Object.keys(system.deployments).filter((each) => each !== name);
  const [survivor] = cluster.groups.survivor;
  return [
    ...(isGuessed
      ? [
          `${system.title} runs under ${name}. If it is ${formatList(others, 'or')}, set deployment. These commands would be wrong.`,
        ]
      : []),
    ...(needsLeaderName && deployment.runsAt !== 'kubectl'
      ? [`${survivor?.name} is the most up-to-date surviving node. Otherwise set topology.leader.`]
      : []),
    ...deployment.preconditions,
    ...(templates.some(({ purpose }) => purpose === 'lossless-recovery') && deployment.runsAt === undefined
      ? [
          'Skip the steps on a machine that is unreachable. Any other failed check stops the runbook, unless the step says to continue.',
        ]
      : []),
  ];
}

function stepRow(step: PlannedStep, index: number): RecoveryReport['steps'][number] {
  const { on, action, purpose, loses, skipIf, command, check, expect, sets, endsHere, mayFail, versions } = step;
  return {
    number: index + 1,
    action,
    purpose,
    on: [...on],
    ...defined({ loses, skip_if: skipIf && wrapCommand(skipIf) }),
    // The command repeats the guard, so that it is safe for a reader who overlooks `skip_if`.
    command: wrapCommand(skipIf === undefined ? command : `if ${skipIf}; then echo skipped; else ${command}; fi`),
    verify: {
      ...defined({ command: check && wrapCommand(check) }),
      expect,
      ...defined({ wait_seconds: step.waitSeconds }),
    },
    ...defined({
      sets: sets && [...sets],
      stop_if_verified: endsHere || undefined,
      continue_if_unverified: mayFail || undefined,
    }),
    danger: dangerOf(step),
    ...defined({ versions }),
  };
}

function dangerOf({ danger, loses, purpose }: PlannedStep): string {
  if (danger !== undefined) return danger;
  if (loses !== undefined) return 'Only a backup can undo this step.';
  return purpose === 'backup' ? 'none: only creates a backup' : 'none: read-only';
}
