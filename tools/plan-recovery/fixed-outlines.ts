/** Outlines for requests that no runbook fits. */

import type { PlanRequest } from '../../src/engines/recovery/plan-recovery.ts';
import { escalateIfAllDown } from '../../src/engines/recovery/plan-recovery.ts';
import type { UnresolvedScenario } from './read-scenario.ts';
import { scenarioChoices } from './scenario-choices.ts';
import type { RecoveryReport } from './schema.ts';
import { manualSentence } from './scope.ts';

/** A rebuild of every node would discard every copy. */
export function noHealthyCopyReport(request: PlanRequest): RecoveryReport {
  const isSplit = request.scenario === 'split-brain';
  const choice = isSplit
    ? 'Choose the side to keep: the one with a quorum, or else the one with the writes that matter.'
    : 'Find out if any node still has intact data.';
  const nextCall =
    'Then call plan_recovery with a kept node as topology.leader, and only the nodes to rebuild in topology.affected.';
  const restore = isSplit ? [] : ['If no copy is intact, restore a backup into a new cluster.'];
  return reportOf(request, {
    summary: [
      'Every node is listed as affected, so none is left to rebuild the others from: wipe nothing.',
      choice,
      nextCall,
      ...restore,
    ].join(' '),
    scenario: request.scenario,
    never: ['Do not wipe or repair any node before the data of all nodes is copied.'],
    data_loss: `Writes that only the rebuilt nodes have${isSplit ? '' : ', or after a restore every write since the backup'}.`,
    outline: [
      'Stop the writes of clients, and back up the data of every node.',
      `${choice} ${nextCall}`,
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

export function noRunbookReport(request: PlanRequest, reason: string): RecoveryReport {
  const scenario = escalateIfAllDown(request.scenario, request.topology);
  return reportOf(request, {
    summary: `${reason} ${manualSentence(request.system, scenario)}`,
    scenario,
    never: NEVER,
    data_loss: NOT_ASSESSED,
    outline: [
      'Find out which copy is newest, and back up the data of the affected nodes.',
      'Follow the manual of your release and deployment. Try its lossless procedure before any that forces a quorum or restores a backup.',
    ],
  });
}

const MANAGED =
  'The runbooks do not apply to a managed service: use the failover and restore functions of its provider.';

export function unresolvedReport(request: Request, unresolved: UnresolvedScenario): RecoveryReport {
  const { reason } = unresolved;
  if (reason === 'read-only') return readOnlyReport(request);
  return reportOf(request, {
    ...(reason === 'managed-service' ? { summary: MANAGED, outline: [MANAGED] } : scenarioChoices(request, unresolved)),
    scenario: 'other',
    never: NEVER,
    data_loss: NOT_ASSESSED,
  });
}

function readOnlyReport(request: Request): RecoveryReport {
  return reportOf(request, {
    summary:
      'Read-only is a symptom, and the runbook for the wrong cause can lose data. Check for a full disk, a client connected to a replica, a lost quorum, and an unreachable coordination service or lost metadata in it. Then call plan_recovery with the cause, or pass the logs to interpret_logs.',
    scenario: 'read-only',
    never: ['Do not force a node to accept writes, or rebuild one, before the cause is known.'],
    data_loss: 'None; these checks change nothing.',
    outline: [
      'Check free disk space, quotas and alarms on every node. If one is exhausted, use scenario disk-full.',
      'Check whether another node accepts writes. If so, the client is connected to a replica, as after a failover: reconnect it to the primary.',
      'If the product uses a coordination service (ZooKeeper, ClickHouse Keeper, etcd, Consul), check that the service has a leader and that the nodes reach it. If it has no leader, call plan_recovery for that service.',
      'If that service is healthy, check that it still has the metadata of this cluster.',
      'If the nodes vote among themselves, count those that are up. Without a majority, use scenario quorum-lost.',
    ],
  });
}

type Content = Pick<RecoveryReport, 'summary' | 'scenario' | 'never' | 'data_loss'> & {
  readonly outline: readonly string[];
};

function reportOf({ deployment = 'unknown' }: Request, { summary, outline, ...content }: Content): RecoveryReport {
  return {
    summary: `No commands. ${summary}`,
    ...content,
    deployment,
    preconditions: [],
    steps: [],
    outline: outline.map((line, index) => `${index + 1}. ${line}`),
    evidence: [],
    assumptions: [],
    references: [],
    next_steps: [],
  };
}
