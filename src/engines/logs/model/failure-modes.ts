/** Every failure mode with its description. Modes are public: add new ones, but never rename them. */
export const FAILURE_MODES = {
  node_crash_leader_failover: 'the leader died and another took over',
  node_crash: 'a node died or was killed',
  quorum_loss: 'too few members remained for a quorum',
  process_pause: 'a process paused: a long garbage collection, a frozen virtual machine, a stopped container',
  network_partition: 'running nodes could not reach each other',
  partial_partition: 'two nodes could not reach each other, although other nodes reached both',
  split_brain: 'two sides acted as primary, or accepted writes, at the same time',
  leader_flapping: 'the leader changed repeatedly',
  membership_flapping: 'members left and rejoined repeatedly',
  disk_stall: 'a disk was too slow for the write-ahead log',
  disk_error: 'a disk read or write failed',
  election_failed: 'an election had no winner',
  election_livelock: 'repeated elections had no winner',
  no_failover: 'the primary was gone and no node replaced it',
  stale_leader: 'a node acted as leader after it had been replaced',
  stale_read: 'stale data was read',
  data_divergence: 'replicas have diverged',
  data_loss_risk: 'acknowledged data may be lost',
  dcs_unavailable: 'the coordination store (etcd, ZooKeeper, Consul) could not be reached',
  replication_lag: 'a replica fell behind',
  replica_lost: 'a replica dropped out of replication',
  replication_topology_error: 'replicas follow the wrong node or each other',
  state_transfer_failure: 'a state transfer to a node failed',
  membership_mistake: 'identities, addresses or the set of members are wrong',
  unsafe_bootstrap: 'a new cluster was bootstrapped beside an existing one, or a node refused to bootstrap',
  configuration_mistake: 'a setting keeps the cluster from working',
  clock_skew: 'node clocks differ',
  clock_jump: 'a clock jumped',
  timestamp_oracle_fallback: 'the timestamp oracle was ahead of the clock',
  deadlock: 'transactions waited for each other, or aborted each other',
  overload: 'the cluster received more work than it could handle',
  requests_refused: 'a running node refused or failed the requests of its clients',
  resource_alarm: 'a node blocked its clients because a resource ran out',
  disk_full_quota: 'the disk or its quota is full',
  dns_failure: 'names did not resolve, or resolved to the wrong node',
  auth_failure: 'nodes could not authenticate to each other',
  leader_starvation_or_network: 'all followers lost the leader at once: it starved, or its network failed',
  leadership_transfer: 'leadership was transferred intentionally',
  planned_restart: 'nodes were restarted intentionally',
  healthy: 'these logs show no failure',
  symptom: 'a message without a known cause, which rules out `healthy` and is never reported as a finding',
} as const;

export type FailureMode = keyof typeof FAILURE_MODES;

/** From least to most harmful. */
export const SEVERITY = { routine: 0, degradation: 1, outage: 2, dataLoss: 3 } as const;

const SEVERITIES: Partial<Record<FailureMode, number>> = {
  healthy: SEVERITY.routine,
  symptom: SEVERITY.routine,
  planned_restart: SEVERITY.routine,
  leadership_transfer: SEVERITY.routine,
  process_pause: SEVERITY.degradation,
  disk_stall: SEVERITY.degradation,
  election_failed: SEVERITY.degradation,
  stale_leader: SEVERITY.degradation,
  replica_lost: SEVERITY.degradation,
  clock_skew: SEVERITY.degradation,
  clock_jump: SEVERITY.degradation,
  timestamp_oracle_fallback: SEVERITY.degradation,
  deadlock: SEVERITY.degradation,
  overload: SEVERITY.degradation,
  resource_alarm: SEVERITY.degradation,
  split_brain: SEVERITY.dataLoss,
  data_divergence: SEVERITY.dataLoss,
  data_loss_risk: SEVERITY.dataLoss,
};

export function severityOf(mode: FailureMode): number {
  return SEVERITIES[mode] ?? SEVERITY.outage;
}

/** Failure modes whose weak evidence also appears in healthy clusters. */
export const SYMPTOM_MODES: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'quorum_loss',
  'dcs_unavailable',
  'replica_lost',
  'election_failed',
  'stale_leader',
  'disk_stall',
  'overload',
  'deadlock',
]);
