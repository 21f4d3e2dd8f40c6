/** Outlines for requests that no runbook fits. */

import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import type { RunbookScope } from '../../src/catalog/products/runbook-scope.ts';
import type { PlanRequest } from '../../src/engines/recovery/plan-recovery.ts';
import { escalateIfAllDown } from '../../src/engines/recovery/plan-recovery.ts';
import { SCENARIO_CONDITIONS } from '../../src/engines/recovery/scenarios.ts';
import { arg, call, spellText, text } from '../../src/kernel/text.ts';
import type { Refusal } from './answer.ts';
import type { UnresolvedScenario } from './read-scenario.ts';
import { isSingleNode, READ_ONLY_CAUSES } from './read-scenario.ts';
import { scenarioChoices } from './scenario-choices.ts';
import type { AnsweredRecoveryReport, RecoveryReport } from './schema.ts';
import { manualSentence, scenarioPreconditions } from './scope.ts';

/** A rebuild of every node would discard every copy. */
export function noHealthyCopyReport(request: PlanRequest): AnsweredRecoveryReport {
  const isSplit = request.scenario === 'split-brain';
  const choice = isSplit
    ? 'Choose the side to keep (the one with a quorum, or else the one with the writes that matter)'
    : 'Find out if any node still has intact data';
  const remedy = text`${choice}. Then call ${call('plan_recovery')} with a kept node as ${arg('topology.leader')}, and only the nodes to rebuild in ${arg('topology.affected')}.`;
  const restore = isSplit ? [] : ['If no copy is intact, restore a backup into a new cluster.'];
  return reportOf(request, {
    refusal: {
      reason: 'every node is listed as affected and none is left to rebuild the others from, so wipe nothing',
      remedy,
      conditions: restore,
    },
    scenario: request.scenario,
    never: ['Do not wipe or repair any node before the data of all nodes is copied.'],
    data_loss: `Writes that only the rebuilt nodes have${isSplit ? '' : ', or after a restore every write since the backup'}.`,
    outline: [
      'Stop the writes of clients, and back up the data of every node.',
      spellText(remedy),
      ...restore.map((line) => `${line} LOSES DATA: writes since the backup.`),
    ],
  });
}

type Request = Pick<PlanRequest, 'system' | 'deployment' | 'topology'>;

const NEVER = [
  'Do not remove, wipe or repair a node before the cause is known and its data is copied.',
  'Do not stop a node that still serves requests: its data or keys may be only in memory.',
  'Do not start a replaced primary, or reconnect diverged nodes, before both sides are backed up.',
];
const NOT_ASSESSED = 'Not assessed, because no runbook was selected.';

export function noRunbookReport(request: PlanRequest, refusal: Refusal): AnsweredRecoveryReport {
  const scenario = escalateIfAllDown(request.scenario, request.topology);
  const manual = manualSentence(request.system, scenario);
  // The safety rules of a scenario also apply to the manual's procedure, but they assume a cluster.
  const isCluster = !isSingleNode(request);
  const generic = RUNBOOK_LIBRARY.generic.runbooks.find((each) => isCluster && each.scenario === scenario);
  return reportOf(request, {
    refusal: refusal.remedy === undefined ? { ...refusal, remedy: manual } : { ...refusal, facts: [manual] },
    scenario,
    preconditions: isCluster
      ? [...scenarioPreconditions(request.system, scenario), ...(generic?.preconditions ?? [])]
      : [],
    never: [...(generic?.never ?? []), ...NEVER],
    data_loss: NOT_ASSESSED,
    outline: [
      'Find out which copy is newest, and back up the data of the affected nodes.',
      'Follow the manual of your release and deployment. Try its lossless procedure before any that forces a quorum or restores a backup.',
    ],
  });
}

const USE_PROVIDER = 'Use the failover and restore functions of the provider.';
const MANAGED = {
  refusal: { reason: 'the runbooks do not apply to a managed service', remedy: USE_PROVIDER },
  outline: [USE_PROVIDER],
};

export function unresolvedReport(request: Request, unresolved: UnresolvedScenario): AnsweredRecoveryReport {
  const { reason } = unresolved;
  if (reason === 'read-only') return readOnlyReport(request);
  return reportOf(request, {
    ...(reason === 'managed-service' ? MANAGED : scenarioChoices(request, unresolved)),
    scenario: 'other',
    never: NEVER,
    data_loss: NOT_ASSESSED,
  });
}

export function ambiguousQuorumReport(
  request: Request,
  { name, example }: NonNullable<RunbookScope['coordinator']>,
): AnsweredRecoveryReport {
  const ofCoordinator = text`If the ${name} has lost its quorum, change no node, and recover the ${name}, e.g. with ${call('plan_recovery', { system: example, scenario: 'quorum-lost' })}`;
  const ofNodes = text`If the ${name} works and nodes are lost, call ${call('plan_recovery', { system: request.system, scenario: 'member-lost' })}`;
  return reportOf(request, {
    refusal: {
      reason: `the quorum is that of the ${name}, so a lost quorum has two meanings with different procedures`,
      remedy: ofCoordinator,
      conditions: [ofNodes],
    },
    scenario: 'quorum-lost',
    never: [`Do not force a failover while the ${name} is unavailable.`, ...NEVER],
    data_loss: NOT_ASSESSED,
    outline: [ofCoordinator, ofNodes].map((each) => spellText(each)),
  });
}

function readOnlyReport(request: Request): AnsweredRecoveryReport {
  return reportOf(request, {
    refusal: {
      reason: 'read-only is a symptom, and the runbook for the wrong cause can lose data',
      remedy:
        'Check for a full disk, a client connected to a replica, a lost quorum, and an unreachable coordination service or lost metadata in it.',
      conditions: [
        text`Then call ${call('plan_recovery')} with the cause, or pass the logs to ${call('interpret_logs')}.`,
      ],
    },
    scenario: 'read-only',
    never: ['Do not force a node to accept writes, or rebuild one, before the cause is known.'],
    data_loss: NOT_ASSESSED,
    outline: READ_ONLY_CAUSES.map((scenario) => `${scenario}: ${SCENARIO_CONDITIONS[scenario]}.`),
  });
}

type Content = Pick<RecoveryReport, 'scenario' | 'never' | 'data_loss'> & {
  readonly refusal: Refusal;
  readonly outline: readonly string[];
  readonly preconditions?: string[];
};

function reportOf(
  { deployment = 'unknown' }: Request,
  { refusal: { reason, ...additions }, outline, preconditions = [], ...content }: Content,
): AnsweredRecoveryReport {
  return {
    answer: { ...additions, outcome: text`No commands: ${reason}.` },
    ...content,
    deployment,
    preconditions,
    steps: [],
    outline: outline.map((line, index) => `${index + 1}. ${line}`),
    evidence: [],
    references: [],
  };
}
