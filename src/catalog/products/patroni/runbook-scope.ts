import { STALE_STANDBY } from '../postgresql/runbook-scope.ts';
import { corruptNode, type RunbookScope, SQL_DEADLOCK } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    SQL_DEADLOCK,
    { keywords: ['wraparound', 'valid-checkpoint', 'invalid checkpoint-record', 'pg-resetwal'] },
    {
      keywords: ['dcs', 'etcd-down', 'etcd-is-down', 'etcd quorum', 'etcd wipe', 'etcd data'],
      failureMode: 'dcs-unavailable',
    },
    STALE_STANDBY,
    corruptNode('replica-diverged'),
    { keywords: ['rewind fail'], scenario: 'replica-diverged' },
    { keywords: ['no-leader', 'no-primary', 'no-master', 'leaderless', 'healthiest'] },
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'all-down', 'member-lost'],
      servers: 'three PostgreSQL 15 nodes under Patroni 3.0.2',
    },
  ],
  coordinator: { name: 'DCS', example: 'etcd' },
  excludes: /crunchy|\bpgo\b|percona.*operator|stackgres/,
  impliedBy: { from: 'postgresql', pattern: /patroni/ },
  preconditions: {
    'transaction-blocked':
      'pg_prepared_xacts is empty; otherwise end those transactions as their coordinator decided, without a restart.',
    'replica-diverged': 'Neither archived WAL nor pg_rewind can repair the standby.',
    'quorum-lost': 'The DCS is accessible; otherwise recover it instead.',
    'member-lost': 'A failover is forced only if the lost node is the leader.',
    'split-brain': 'All nodes use the same DCS and scope before the rebuilt node starts.',
    'cluster-id-mismatch': 'patronictl list shows a leader; otherwise rebuild nothing.',
  },
};
