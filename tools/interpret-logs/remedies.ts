/** Selects the first action for an established fault, in one sentence. A check or a backup precedes any step that can lose data. */

import type { Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import { hasHealed } from '../../src/engines/logs/cluster/detectors/split-brain.ts';
import type { LoggedOutage } from '../../src/engines/logs/cluster/outages/outage.ts';
import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import { isFatal } from '../../src/engines/logs/model/event.ts';
import type { FailureMode } from '../../src/engines/logs/model/failure-modes.ts';
import { type IncidentEvent, isEvent } from '../../src/engines/logs/table/timeline/incident.ts';
import type { OutageTrigger } from '../../src/kernel/outage.ts';
import { formatsOf } from './advice.ts';

/** Imperative sentences without a final period. */
interface Remedy {
  readonly action: string;
  /** The action against the trigger, if lost writes must be handled first. */
  readonly afterward?: string;
}

/** Prefers the remedy of the message, then that of its product, then that of its event kind or failure mode. */
export function remedyFor(finding: Diagnosis, situation: Situation): Remedy | undefined {
  const { mode, basis, evidence, isInjected, outage } = finding;
  const [line] = evidence;
  if (isInjected) return { action: 'Check that the cluster recovered after the test removed this fault' };
  if (hasHealed(finding)) return { action: BY_MODE.data_loss_risk };
  if (outage?.trigger !== undefined) return outageRemedy(outage, outage.trigger, situation);
  if (outage?.isReplicaStall)
    return { action: "Check that replica's disk and CPU, and its network path to the leader" };
  if (outage?.basis === 'failover' && outage.opening?.isAboutPeer !== false && mode !== 'quorum_loss')
    return { action: BY_MODE.leader_starvation_or_network };
  const event = line !== undefined && isEvent(line) && basis !== 'logs' ? line : undefined;
  const { explanation } = event?.details ?? {};
  if (explanation?.mode === mode || explanation?.preventsStartup) {
    if (explanation.safetyCheck !== undefined) return { action: `Check ${explanation.safetyCheck}` };
    if (explanation.remedy !== undefined) return { action: explanation.remedy };
  }
  const action = generalAction(finding, event, situation);
  return action === undefined ? undefined : { action };
}

function generalAction(finding: Diagnosis, event: IncidentEvent | undefined, situation: Situation): string | undefined {
  const { mode } = finding;
  const own = formatsOf(finding, situation).flatMap(({ remedies = {} }) => Object.entries(remedies));
  const remedies = new Map([...Object.entries(BY_EVENT), ...own]);
  const specific = remedies.get(event?.details.kind ?? '') ?? remedies.get(event?.type ?? '') ?? remedies.get(mode);
  if (specific !== undefined) return specific;
  if (mode === 'node_crash' && event !== undefined && isFatal(event))
    return 'Fix the error in that line, and then start the server with its data';
  const byMode: Partial<Record<FailureMode, string>> = BY_MODE;
  return byMode[mode === 'node_crash' && event?.type === 'member_unreachable' ? 'network_partition' : mode];
}

function outageRemedy({ system, loss }: LoggedOutage, trigger: OutageTrigger, { formats }: Situation): Remedy {
  const { remedies = {} } = formats.find(({ id }) => id === system) ?? {};
  const remedy = remedies[trigger] ?? BY_TRIGGER[trigger];
  if (loss === undefined || trigger === 'empty_restart') return { action: remedy };
  return { action: remedies.lost_writes ?? BY_MODE.data_loss_risk, afterward: remedy };
}

/** Keyed by event kind or type. */
const BY_EVENT: Readonly<Record<string, string>> = {
  already_registered: 'Restart the node after its old session has expired, and check that no other node has its id',
  bootstrap_refused: 'Check that no node is running, and bootstrap only the node with the most recent data',
  cluster_id_mismatch:
    'Check for a wrong peer address or a node that bootstrapped again. Back up both sides before you rejoin one',
  conflict_abort: 'Retry the aborted transactions, and reduce concurrent writes to the same rows',
  duplicate_id: 'Give each node a unique identity, and check for a copied data directory',
  entries_missing:
    'Keep the node stopped. If the others have a quorum, remove it and add it again with its data moved aside',
  lock_wait: 'Find the session that holds the lock, and shorten its transaction',
  out_of_memory: "Lower the server's memory settings, or raise the memory limit of its host or container",
  refused: 'Check that the peer is running and listens at that address, and read its log',
  response: 'Check why that member lost contact and campaigned. Use pre-vote, so that its return deposes no leader',
  rollback: 'Save the rolled-back writes and reapply those that you need. Require a majority to acknowledge writes',
  unnamed_client: 'Check both addresses in that line: unknown ones indicate an intrusion through an exposed port',
  wal_segment_missing: 'Resync the replica from a node with all the data, and retain more of the replication log',
};

const FIND_EXIT_REASON = "Check the failed node's last lines, supervisor and kernel log, and that it has rejoined";
const CHECK_CLOCKS = 'Check that every node synchronizes its clock with the same time sources';

const BY_MODE = {
  node_crash_leader_failover: FIND_EXIT_REASON,
  node_crash: FIND_EXIT_REASON,
  quorum_loss:
    'Check that this node reaches a majority of the members at their configured addresses, and start any that are down',
  process_pause: 'Check garbage collection, swapping, and CPU steal or throttling on that host',
  network_partition: 'Check that both sides are running, and the addresses, firewall and network path between them',
  partial_partition: 'Check the firewall and the network path between those nodes, in both directions',
  split_brain: 'Send writes to one side only, and back up both sides before you rejoin the other',
  leader_flapping: 'Check disk latency, pauses and packet loss on the leaders before you raise the election timeout',
  membership_flapping: 'Check those members for CPU starvation, pauses and packet loss',
  disk_stall: "Check the disk's latency and IOPS limit, and move other load off it or use a faster disk",
  disk_error: 'Check the device, mount and permissions of that path, and back up the data before any repair',
  election_failed: 'Check whether a later election succeeded, and why the voters refused or did not answer',
  election_livelock: 'Check that the election timeout is well above the network and disk latency',
  no_failover: 'Check why no replica was eligible, and which has the most recent data, before you promote one',
  stale_leader: 'Check which node is the current leader, and whether the old one can reach it',
  stale_read: 'Send reads that must be current to the leader or a quorum',
  data_divergence: 'Back up every replica, find the one with the authoritative data, and rebuild the others from it',
  data_loss_risk: 'Back up every replica now, and compare the data with the writes that clients saw acknowledged',
  dcs_unavailable: 'Check the quorum and disk latency of the coordination store, and the network path to it',
  replication_lag: "Check the replica's disk, CPU and network, and rebuild it only if the log that it needs is gone",
  replica_lost: 'Check that the replica and its source are running and can reach each other',
  replication_topology_error: 'Find the node with the most recent data, and check that every replica follows it',
  state_transfer_failure: 'Fix the first error of the transfer on the sender or receiver, and restart the receiver',
  membership_mistake:
    "Compare the node's id, address and data directory with the member list, before you reset any data",
  unsafe_bootstrap: 'Back up each cluster, and join the other nodes to the one with the authoritative data',
  configuration_mistake: 'Check the setting that the line names',
  clock_skew: CHECK_CLOCKS,
  clock_jump: CHECK_CLOCKS,
  timestamp_oracle_fallback: CHECK_CLOCKS,
  deadlock: 'Retry the aborted transaction, and make the transactions take their locks in the same order',
  overload: 'Check the load, CPU and disk latency of that node, and any limit that the line names',
  resource_alarm: 'Free the resource that the line names, or raise its limit',
  disk_full_quota: "Add space or raise the quota, and do not delete the server's data or write-ahead log by hand",
  dns_failure: 'Check that the name resolves from this node, and that the node with that name is running',
  auth_failure: 'Compare the credentials, certificates and security settings of both ends',
  leader_starvation_or_network: "Check the leader's CPU, disk latency and network at that time",
} satisfies Partial<Record<FailureMode, string>>;

const BY_TRIGGER: Readonly<Record<OutageTrigger, string>> = {
  crash: FIND_EXIT_REASON,
  pause: BY_MODE.process_pause,
  partition: 'Check the network interface, firewall and routes of the partitioned node',
  cut_link: BY_MODE.partial_partition,
  rejoin: 'Check the network of the rejoining node for the time before it returned',
  restart_all:
    'Check what the nodes share, such as power, a host or a rollout, and restart them one at a time in future',
  empty_restart: BY_MODE.data_loss_risk,
  coordinator_lost: BY_MODE.dcs_unavailable,
};
