/**
 * Answers `plan_recovery`: the runbook for what happened, with the commands filled in, what it rests on, and what to
 * ask for when the right commands depend on something that was not said.
 */

import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import type { GivenNode, Topology } from '../../src/engines/recovery/cluster.ts';
import { fillTemplate } from '../../src/engines/recovery/fill-template.ts';
import { type PlannedStep, planRecovery, type RecoveryPlan } from '../../src/engines/recovery/plan-recovery.ts';
import { SCENARIOS } from '../../src/engines/recovery/scenarios.ts';
import { defined } from '../../src/kernel/defined.ts';
import { listed } from '../../src/kernel/format.ts';
import type { RecoveryReport, RecoveryRequest } from './schema.ts';
import { unusedArgumentNotes } from './unused-arguments.ts';

export function answerRecovery({ topology, ...request }: RecoveryRequest): RecoveryReport {
  const question = { ...request, topology: topology && topologyOf(topology) };
  const plan = planRecovery(question, RUNBOOK_LIBRARY);
  const { system, scenario, runbook, cluster } = plan;
  const [survivor] = cluster.groups.survivor;
  const filled = (text: string): string =>
    survivor === undefined ? text : fillTemplate(text, survivor, system, cluster);
  return {
    summary: [summaryOf(plan), ...unusedArgumentNotes(question, plan), ...unknownStateNotes(topology)].join(' '),
    scenario,
    deployment: plan.deployed.name,
    preconditions: [...guessesOf(plan), ...runbook.preconditions.map(filled)],
    never: runbook.never.map(filled),
    data_loss: filled(runbook.dataLoss),
    steps: plan.steps.map(stepRow),
    evidence: [
      {
        kind: 'reference',
        claim: `This is how ${system.title} is brought back.`,
        method: [plan.deployed.deployment.proof, runbook.proof].filter(Boolean).join(' '),
        result: plan.sources.map(({ url }) => url).join(', '),
      },
    ],
    assumptions: assumptionsOf(plan),
    references: plan.sources.map(({ id, title, publisher, year, url }) => {
      return { id, title, authors: publisher, year, venue: 'documentation', url };
    }),
    next_steps: nextSteps(plan),
  };
}

type GivenTopology = NonNullable<RecoveryRequest['topology']>;

function topologyOf({ nodes, affected, leader, replacement, settings }: GivenTopology): Topology {
  return {
    nodes: nodes.map((node) => (typeof node === 'string' ? { name: node, settings: {} } : nodeOf(node))),
    affected,
    leader,
    replacement: replacement && nodeOf(replacement),
    settings,
  };
}

function nodeOf({ name, host, ...rest }: NonNullable<GivenTopology['replacement']>): GivenNode {
  return {
    name,
    host,
    settings: Object.fromEntries(Object.entries(rest).filter(([key]) => !STATE_KEYS.includes(key))),
  };
}

/** `naturalTopology` leaves these on a node only if it did not understand their values. */
const STATE_KEYS = ['role', 'status', 'state'];

function unknownStateNotes(topology: GivenTopology | undefined): readonly string[] {
  const nodes = [...(topology?.nodes ?? []), topology?.replacement].filter((node) => typeof node === 'object');
  const unknown = nodes.flatMap((node) =>
    STATE_KEYS.filter((key) => key in node).map((key) => `the ${key} of ${node.name}`),
  );
  if (unknown.length === 0) return [];
  return [`No effect: ${listed(unknown)}; name lost nodes in topology.affected and the leader in topology.leader.`];
}

function summaryOf({ system, runbook, asksForVersion, isGeneral }: RecoveryPlan): string {
  const question = asksForVersion ? `Which version of ${system.title}? Steps that differ say for which they are. ` : '';
  const origin =
    isGeneral && system.id !== 'generic'
      ? ` This holds for any replicated system, with the commands of ${system.title}.`
      : '';
  return `${question}${runbook.summary}${origin}`;
}

/** What would make the commands wrong if it were not so; it is read before the first of them. */
function guessesOf({ deployed, asksForLeader, cluster, scenario, isScenarioGuessed }: RecoveryPlan): string[] {
  const { name, isGuessed, system, deployment } = deployed;
  const others = Object.keys(system.deployments).filter((each) => each !== name);
  const [survivor] = cluster.groups.survivor;
  const otherScenarios = Object.keys(SCENARIOS).filter((each) => each !== scenario);
  return [
    ...(isScenarioGuessed
      ? [`What happened is ${scenario}. If it is ${listed(otherScenarios, 'or')}, give that as scenario.`]
      : []),
    ...(isGuessed
      ? [
          `${system.title} runs under ${name}. If it is ${listed(others, 'or')}, say so by deployment; these commands would be wrong.`,
        ]
      : []),
    ...(asksForLeader && deployment.runsAt !== 'kubectl'
      ? [`${survivor?.name} is the most up to date of those left; else name the one that is, as topology.leader.`]
      : []),
    ...deployment.preconditions,
  ];
}

function stepRow(step: PlannedStep): RecoveryReport['steps'][number] {
  const { on, action, kind, command, check, expect, endsHere, mayFail, waitSeconds, danger, versions } = step;
  return {
    on: [...on],
    action,
    command,
    verify: { ...defined({ command: check }), expect, ...defined({ wait_seconds: waitSeconds }) },
    ...defined({ stop_if_verified: endsHere, continue_if_unverified: mayFail }),
    danger: danger ?? (kind === 'backup' ? 'none: it only adds a copy' : 'none: it only looks'),
    ...defined({ versions }),
  };
}

function assumptionsOf({ system, cluster, isNewerThanKnown }: RecoveryPlan): string[] {
  return [
    ...cluster.assumptions,
    ...(isNewerThanKnown
      ? [`nothing changed since ${system.title} ${system.versions.at(-1)}, the newest that was compared`]
      : []),
    'the commands are run by root, in bash',
  ];
}

function nextSteps({ system, scenario, cluster, asksForVersion }: RecoveryPlan): string[] {
  const names = cluster.groups.members.map(({ name }) => name);
  return [
    ...(asksForVersion
      ? [`Ask for the version, and call it again with it: ${system.versions.join(', ')} are known.`]
      : []),
    ...cluster.later.map((name) => `When this is done, call it again for ${name}: one member at a time.`),
    ...(cluster.assumptions.length === 0
      ? []
      : [
          `Call it again with the real nodes, e.g. topology={"nodes":${JSON.stringify(names)},"affected":${JSON.stringify(names.slice(-1))}}.`,
        ]),
    `Rehearse ${scenario} on a copy of the cluster before it is needed.`,
  ];
}
