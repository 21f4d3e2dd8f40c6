/**
 * What a detector finds: a mode of failure, how sure it is, and the lines that show it.
 */

import type { Disturbance } from '../analysis/disturbances.ts';
import type { Reign } from '../analysis/leadership.ts';
import type { KindOfLine } from '../key-lines.ts';
import type { Incident, IncidentEvent } from '../timeline/incident.ts';

/** What can have gone wrong, each with what it means. Modes are public: they are added, never renamed. */
export const FAILURE_MODES = {
  node_crash_leader_failover: 'the leader died and another took over',
  node_crash: 'a node died or was killed',
  quorum_loss: 'too few members were left to decide anything',
  process_pause: 'a process paused: a long garbage collection, a frozen virtual machine, a stopped container',
  network_partition: 'running nodes could not reach each other',
  partial_partition: 'two nodes could not reach each other, although other nodes reached both',
  split_brain: 'two sides acted as primary, or took writes, at the same time',
  leader_flapping: 'leadership moved again and again',
  membership_flapping: 'members left and came back again and again',
  disk_stall: 'a disk was too slow for the write-ahead log',
  disk_error: 'a disk failed when it was read or written',
  election_failed: 'an election had no winner',
  election_livelock: 'elections followed each other without a winner',
  no_failover: 'the primary was gone and no node replaced it',
  stale_leader: 'a node acted as leader after it had been replaced',
  stale_read: 'old data was read',
  data_divergence: 'copies of the data differ',
  data_loss_risk: 'acknowledged data may be lost',
  dcs_unavailable: 'the coordination store (etcd, ZooKeeper, Consul) could not be reached',
  replication_lag: 'a replica fell behind',
  replica_lost: 'a replica dropped out of replication',
  replication_topology_error: 'replicas follow the wrong node or each other',
  state_transfer_failure: 'a node could not be brought up to date',
  membership_mistake: 'identities, addresses or the set of members are wrong',
  unsafe_bootstrap: 'a new cluster was bootstrapped beside an existing one',
  configuration_mistake: 'a setting keeps the cluster from working',
  clock_skew: 'clocks of the nodes differ',
  clock_jump: 'a clock jumped',
  timestamp_oracle_fallback: 'the source of timestamps was ahead of the clock',
  deadlock: 'transactions waited for each other, or aborted each other',
  overload: 'the cluster received more work than it could handle',
  resource_alarm: 'a node blocked its clients because a resource ran out',
  disk_full_quota: 'the disk or its quota is full',
  dns_failure: 'names did not resolve, or resolved to the wrong node',
  auth_failure: 'nodes could not authenticate to each other',
  leader_starvation_or_network: 'all followers lost the leader at once: it starved, or its network failed',
  leadership_transfer: 'leadership was handed over on purpose',
  planned_restart: 'nodes were restarted on purpose',
  healthy: 'these logs show no failure',
  insufficient_evidence: 'the logs do not say what happened',
} as const;

export type FailureMode = keyof typeof FAILURE_MODES;

/**
 * What a finding rests on: a line that says it, the comparison of several logs, general words of a line that no
 * format knows, or lines that merely fit.
 */
export type Basis = 'line' | 'logs' | 'words' | 'hint';

export interface Finding {
  readonly mode: FailureMode;
  readonly basis: Basis;
  /** From 0 to 1: how well the evidence fits, not a probability. */
  readonly score: number;
  /** What went wrong, with whom, in a sentence. */
  readonly cause: string;
  readonly nodes: readonly number[];
  readonly fromMs: number;
  readonly untilMs: number;
  /** The most telling first. */
  readonly evidence: readonly CitedLine[];
  /** The file or figure that would decide it, where it is not certain. */
  readonly wouldDecide?: string;
}

/** A line that shows something, whether a format knows it or not. */
export type CitedLine = Pick<IncidentEvent, 'source' | 'line' | 'node' | 'timeMs'>;

/** All that detectors read. */
export interface Situation extends Incident {
  /** One line of each kind, the most telling first. */
  readonly kinds: readonly KindOfLine[];
  readonly disturbances: readonly Disturbance[];
  readonly reigns: readonly Reign[];
}

/** From the first of these to the last. */
export function spanOf(lines: readonly Pick<CitedLine, 'timeMs'>[]): Pick<Finding, 'fromMs' | 'untilMs'> {
  let fromMs = Number.POSITIVE_INFINITY;
  let untilMs = Number.NEGATIVE_INFINITY;
  for (const { timeMs } of lines) {
    fromMs = Math.min(fromMs, timeMs);
    untilMs = Math.max(untilMs, timeMs);
  }
  return { fromMs, untilMs };
}

export type Detector = (situation: Situation) => readonly Finding[];
