/**
 * Selects advice for a certain finding: the general steps of its failure mode, if they fit the product and the
 * message. If data may have diverged, the first step is to determine which side is
 * authoritative, because a node rejected for its identity may hold the only copy.
 */

import { failureMode } from '../../src/catalog/knowledge/failure-modes.ts';
import type { FailureModeId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import { findProduct, productById } from '../../src/catalog/products/catalog.ts';
import { LOG_FORMATS } from '../../src/catalog/products/log-formats.ts';
import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import { BENIGN } from '../../src/engines/logs/cluster/certainty.ts';
import type { Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import { hasHealed } from '../../src/engines/logs/cluster/detectors/split-brain.ts';
import { formatNodes } from '../../src/engines/logs/cluster/detectors/wording.ts';
import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import type { EventType } from '../../src/engines/logs/model/event.ts';
import type { FailureMode } from '../../src/engines/logs/model/failure-modes.ts';
import type { LogFormat } from '../../src/engines/logs/model/log-format.ts';
import { isEvent } from '../../src/engines/logs/table/timeline/incident.ts';
import { resolveDeployment } from '../../src/engines/recovery/deployments.ts';
import { namedScenario } from '../../src/engines/recovery/scenarios.ts';
import { selectRunbook } from '../../src/engines/recovery/select-runbook.ts';
import { attempt } from '../../src/kernel/failure.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';

export interface Advice {
  readonly resolution: readonly string[];
  readonly recovery: readonly string[];
}

const NONE: Advice = { resolution: [], recovery: [] };

/** For a message that the general steps do not fit. */
const PRECAUTION: Advice = {
  resolution: [],
  recovery: ['Back up the data before you delete, reset or repair anything.'],
};

const REJOINED: Advice = {
  resolution: ['Find why that member loses contact: its network, or restarts that outlast the election timeout.'],
  recovery: ['Check that the cluster has a stable leader, and that the member has caught up.'],
};

const BACK_UP_FIRST =
  'First determine which side has the authoritative data, and back up the data directories of both. Delete nothing before that.';

/** Steps for any product, keyed by event kind or else by failure mode. They replace those of the knowledge base. */
const COMMON_STEPS: Readonly<Record<string, readonly string[]>> = {
  cluster_id_mismatch: [
    'If the two clusters are meant to be separate, remove the address from the member or join list of the cluster that it does not belong to. Delete no data.',
    'If they are meant to be one, check whether a node lost its data and bootstrapped a new cluster. Back up both sides, and determine which has the authoritative data. Only then add the nodes of the other side as new members, with their data directories moved aside.',
  ],
  duplicate_id: [
    'Check whether two running nodes share the identity, or one node is configured with its own address as a peer.',
    'Give one of two such nodes a unique identity. If its data directory was copied, move the copy aside and let the node fetch its data from the cluster.',
  ],
  not_yet_valid: [
    'Compare the clock of this node with that of the machine that issued the certificate, and correct the wrong one.',
    "A new certificate helps only if the issuer's clock was wrong and has been corrected.",
  ],
  entries_missing: [
    'Keep the node stopped: under its old identity it could vote for a leader that also lacks committed entries.',
    'Verify that the other nodes form a majority and have a leader. If they cannot, as in a cluster of two, recover from the lost quorum instead: a membership change needs a majority.',
    'Then remove this member from the cluster, and add it again with its data directory moved aside so that it resyncs.',
  ],
  membership_mistake: [
    "Compare the node's configured id, address and data directory with the cluster's member list, and correct the configuration if it is wrong.",
    'Before you remove a member or reset its data, find out which nodes have the authoritative data, and back them up.',
  ],
  split_brain: [
    'Stop client writes to all sides but one.',
    BACK_UP_FIRST,
    'Save the writes that only the other sides accepted, then rejoin their nodes as replicas.',
  ],
  healed_split_brain: [
    'Back up every replica before anything else overwrites the writes of either side.',
    'Check that one leader remains, and that every node follows it.',
    'Compare the data with the writes that clients saw acknowledged, and reapply those that are missing.',
  ],
  data_divergence: [BACK_UP_FIRST, 'Save the writes that only the other replicas have, then rebuild those replicas.'],
  replication_lag: [
    'Find what limits the replica: its disk, CPU or network, or a long outage.',
    'Rebuild it only if the log that it needs is gone, and another node has all the data.',
  ],
  state_transfer_failure: [
    'Read the errors just before the failure on the sender and the receiver: common causes are a blocked port, credentials, a missing tool, a timeout and a full disk.',
    "Fix that error and restart the receiver. Leave the sender's data as it is.",
  ],
  auth_failure: [
    'Read the reason in the logs of both ends, and compare their credentials and security settings.',
    "For TLS, check the certificate's CA, names and validity dates, and both clocks.",
  ],
  clock_skew: [
    'Check that time synchronization runs on every node, with the same sources (`chronyc tracking`, `timedatectl`).',
    'Correct one node at a time. Stop its server before you step a clock backward.',
  ],
  leadership_transfer: ['Check that the transfer completed, and that the new leader is stable.'],
  deadlock: [
    'Check whether the server aborted one of the transactions, and retry that one.',
    'Make the transactions take their locks in the same order.',
  ],
  disk_error: [
    'Check whether the other replicas hold all acknowledged writes. Until then, change nothing on this disk.',
    'Check the kernel log for the device that failed. Network storage that was disconnected may only need to be mounted again.',
    'If the disk is faulty and holds the only copy, copy the readable data to another disk, and repair the copy, never the original.',
    'If other replicas have the data, give the node a new disk and let it resync. Keep the old disk until it finishes.',
  ],
};

/** Steps for a standalone server, or a product that elects no leader by consensus. */
const STEPS_WITHOUT_ELECTIONS: Partial<Record<FailureMode, readonly string[]>> = {
  disk_stall: [
    "Check the disk's latency (`iostat -x`), its IOPS limit, and the kernel log for errors.",
    'Move other load off that disk, or give the server a faster one.',
  ],
  node_crash: [
    'Find out why the process exited, from its last lines and the kernel log, and then start it with its data.',
  ],
  process_pause: ['Check garbage collection, swapping, and CPU steal or throttling on that host at that time.'],
};

/** Failure modes whose steps in the knowledge base could destroy the only copy of some data. */
const DATA_RISK_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>(['unsafe_bootstrap', 'data_loss_risk']);

/** Failure modes whose general advice presumes elections and a replicated log. */
const CONSENSUS_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'node_crash',
  'node_crash_leader_failover',
  'leader_flapping',
  'process_pause',
  'network_partition',
  'partial_partition',
  'disk_stall',
  'election_failed',
  'election_livelock',
]);

export function adviceFor(finding: Diagnosis, situation: Situation): Advice {
  const { mode, certainty, isInjected } = finding;
  if (certainty === 'possible' || isInjected === true || mode === 'healthy' || mode === 'requests_refused') return NONE;
  if (isExplained(finding)) return PRECAUTION;
  // A minority of a consensus group commits nothing, so the steps for a partition do not apply.
  if (finding.outage?.trigger === 'rejoin' && finding.outage.loss === undefined) return REJOINED;
  const card = failureMode(mode.replaceAll('_', '-') as FailureModeId);
  const formats = formatsOf(finding, situation);
  const fits =
    !CONSENSUS_MODES.has(mode) || (formats.length > 0 && formats[0]?.lacksConsensus !== true && isCluster(situation));
  const resolution = fits ? card.resolutions : [];
  if (CRASH_MODES.has(mode) && haveRestarted(finding, situation)) {
    const check = `${formatNodes(finding.nodes, situation.names)} restarted: check that every node has rejoined and caught up before another is taken down.`;
    return { resolution, recovery: [check] };
  }
  const keys = [...(hasHealed(finding) ? ['healed_split_brain'] : []), ...statedKinds(finding), mode];
  const isOwn = (key: string): boolean => formats.some(({ needsOwnProcedure }) => needsOwnProcedure?.includes(key));
  const key = keys.find((each) => isOwn(each) || Object.hasOwn(COMMON_STEPS, each));
  if (key !== undefined && isOwn(key)) return PRECAUTION;
  const specific = key === undefined ? undefined : COMMON_STEPS[key];
  if (specific !== undefined)
    return { resolution: specific === COMMON_STEPS[mode] ? resolution : [], recovery: specific };
  const general = DATA_RISK_MODES.has(mode) ? [BACK_UP_FIRST, ...card.recovery] : card.recovery;
  return { resolution, recovery: fits ? general : (STEPS_WITHOUT_ELECTIONS[mode] ?? []) };
}

function isExplained({ mode, basis, evidence: [line] }: Diagnosis): boolean {
  return basis === 'line' && line !== undefined && isEvent(line) && line.details.explanation?.mode === mode;
}

/** A standalone server names no peer and holds no election. */
function isCluster({ names, writers, leaderships, events }: Situation): boolean {
  const nodes = writers.length + names.names.length - names.writers;
  return nodes > 1 || leaderships.length > 0 || events.some(({ type }) => CLUSTER_EVENTS.has(type));
}

const CLUSTER_EVENTS: ReadonlySet<EventType> = new Set<EventType>([
  'election_started',
  'became_follower',
  'leader_lost',
  'leader_stepped_down',
  'heartbeat_late',
]);

/** The timeouts that a comparison of logs cites are symptoms, so their settings would mislead. */
export function settingOf({ mode, basis, evidence }: Diagnosis, { events }: Situation): string | undefined {
  if (basis === 'logs' || mode === 'healthy' || BENIGN.has(mode)) return undefined;
  const cited = evidence.map((each) =>
    isEvent(each) ? each : events.find(({ source, line }) => source === each.source && line === each.line),
  );
  return cited.find((event) => event?.details.setting !== undefined)?.details.setting;
}

/** Refers to `plan_recovery` only if it has commands for each product that may have written the logs. */
export function runbookCalls(finding: Diagnosis, situation: Situation, named: string | undefined): NextCall[] {
  const { mode, certainty, isInjected } = finding;
  if (mode === 'healthy' || BENIGN.has(mode) || certainty === 'possible' || isInjected === true) return [];
  // A refused bootstrap means that the whole cluster was down.
  const name = statedKinds(finding).includes('bootstrap_refused') ? 'all-down' : mode;
  const scenario = namedScenario(name, RUNBOOK_LIBRARY.failureModeScenarios);
  const candidates = named === undefined ? formatsOf(finding, situation).flatMap(productsOfFormat) : [named];
  const systems = [...new Set(candidates)].filter((system) => findProduct(system, 'recovery') !== undefined);
  if (scenario === undefined || systems.length === 0) return [];
  const hasRunbook = (system: string): boolean =>
    attempt(() =>
      selectRunbook(resolveDeployment(RUNBOOK_LIBRARY, system, undefined), RUNBOOK_LIBRARY.generic, scenario),
    ).ok;
  if (!systems.every(hasRunbook)) return [];
  return systems.map((system) => ({
    purpose: 'Get the recovery commands',
    tool: 'plan_recovery',
    arguments: { system, scenario: name },
  }));
}

/** The format of a library, such as hashicorp/raft, stands for the products that embed it. */
function productsOfFormat({ id }: LogFormat): readonly string[] {
  if (id === 'plain') return ['generic'];
  return findProduct(id, 'recovery') === undefined ? (productById(id).alsoFor?.log ?? []) : [id];
}

/** Returns the event kinds of the lines that state the failure. A comparison of logs has no such lines. */
function statedKinds({ basis, evidence }: Diagnosis): readonly string[] {
  if (basis !== 'line') return [];
  return evidence.filter(isEvent).flatMap(({ details: { kind } }) => kind ?? []);
}

/** Returns the formats of the affected and cited nodes' logs, most lines first. The host is not a product. */
export function formatsOf({ nodes, evidence }: Diagnosis, { writers }: Situation): readonly LogFormat[] {
  const systems = [...new Set([...nodes, ...evidence.map(({ node }) => node)])].flatMap((node) => [
    ...(writers[node]?.writer.systems ?? []),
  ]);
  return systems
    .sort(([, a], [, b]) => b - a)
    .flatMap(([system]) => LOG_FORMATS.filter(({ id }) => id === system && id !== 'host'));
}

/** Failure modes whose general advice is to start the nodes. */
const CRASH_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'node_crash',
  'node_crash_leader_failover',
  'quorum_loss',
]);

/** Whether each node logged a start after its last crash. */
function haveRestarted({ nodes }: Diagnosis, { faults }: Situation): boolean {
  const lastCrashes = new Map(faults.filter(({ kind }) => kind === 'crash').map((crash) => [crash.node, crash]));
  return nodes.every((node) => lastCrashes.get(node)?.evidence.some(({ type }) => type === 'process_started'));
}
