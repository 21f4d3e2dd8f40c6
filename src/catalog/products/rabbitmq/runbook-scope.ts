import type { RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    { keywords: ['inconsistent-cluster', 'clustered disagrees'] },
    { keywords: ['waiting-for tables'], scenario: 'all-down' },
    { keywords: ['partitioned-network', 'partition-detected'], scenario: 'split-brain' },
    { keywords: ['alarm', 'memory watermark'], failureMode: 'resource-alarm' },
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'member-lost'],
      servers: 'three RabbitMQ 4.2.4 nodes with Khepri and a quorum queue',
    },
  ],
  preconditions: {
    'leader-corrupted': 'The classic queues of the node are mirrored, or may be erased.',
    'replica-diverged': 'The classic queues of the node are mirrored, or may be erased.',
    'split-brain': 'rabbitmqctl cluster_status lists the same Disk Nodes on both sides.',
    'addresses-changed': 'Each node keeps its node name.',
    'quorum-lost': 'Most nodes are down, not only the members of some quorum queues.',
  },
};
