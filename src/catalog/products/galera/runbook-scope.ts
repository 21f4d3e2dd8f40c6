import { ASYNCHRONOUS_REPLICA, corruptNode, type RunbookScope, SQL_DEADLOCK } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    { keywords: ['safe-to-bootstrap', 'grastate'], scenario: 'all-down' },
    { keywords: ['non-primary', 'not-yet-prepared'], scenario: 'quorum-lost' },
    { keywords: ['sst fail', 'state-transfer fail'] },
    ASYNCHRONOUS_REPLICA,
    SQL_DEADLOCK,
    corruptNode('replica-diverged'),
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'all-down', 'member-lost'],
      servers: 'three MariaDB 10.11.19 nodes',
    },
  ],
  withoutPeers: ['disk-full', 'all-down'],
  excludes: /percona|pxc|xtradb|^(?!.*bitnami).*operator/,
  ignoredInName: /mariadb\s+(?=galera)/i,
  impliedBy: { from: 'mysql-group-replication', pattern: /galera|wsrep|grastate/ },
  preconditions: {
    'all-down':
      'No node reports wsrep_cluster_status Primary; otherwise do not bootstrap, and use scenario member-lost.',
    'split-brain': 'Both sides report wsrep_cluster_status Primary; otherwise use scenario partition or quorum-lost.',
  },
};
