import type { RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    { keywords: ['corrupt index'] },
    { keywords: ['inconsistentclusterid', 'cluster-id'], scenario: 'cluster-id-mismatch' },
    { keywords: ['zookeeper-down', 'zookeeper-is-down', 'zookeeper-data', 'zookeeper-quorum', 'lost-zookeeper'] },
    {
      keywords: ['offline partition', 'no-leader partition', 'leader-none', 'unclean'],
      scenario: 'shards-unavailable',
    },
    { keywords: ['notenoughreplicas', 'not-enough-replicas', 'min-insync'] },
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'shards-unavailable', 'member-lost'],
      servers: 'three Kafka 4.1.2 nodes with KRaft',
    },
  ],
  withoutPeers: ['disk-full', 'cluster-id-mismatch'],
  excludes: /^(?!.*compose)(?:.*bitnami|.*confluent.*(?:kubernetes|operator)|.*\bcfk\b)/,
  preconditions: {
    'member-lost':
      'Every partition has a leader, so that an empty broker cannot erase its last copy; otherwise use scenario shards-unavailable.',
    'quorum-lost': 'The cluster uses KRaft; otherwise recover ZooKeeper first.',
    'all-down': 'ZooKeeper or the controllers start before the brokers.',
    'split-brain': 'The sides have different cluster ids.',
    'replica-diverged': 'The log files of the broker are unusable, and every partition on it may be erased.',
    'shards-unavailable': 'The partitions have no leader, and are not merely under-replicated.',
    'transaction-blocked': 'The blocked transaction is not a hanging Kafka transaction.',
    'cluster-id-mismatch': 'The volume and the ZooKeeper or controller addresses of the rejected broker are correct.',
  },
};
