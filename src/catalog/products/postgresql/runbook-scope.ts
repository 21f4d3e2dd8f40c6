import { corruptNode, NO_SPACE, type RunbookScope, SQL_DEADLOCK, type Symptom } from '../runbook-scope.ts';

export const STALE_STANDBY: Symptom = {
  keywords: [
    'requested timeline',
    'miss wal-segment',
    ...['replica-', 'replicas-', 'standby'].flatMap((node) => [`${node} wal remov`, `${node} wal recycl`]),
  ],
  conclusive: /already-been-removed|requested-timeline.*-not-a-child/,
  scenario: 'replica-diverged',
};

export const runbookScope: RunbookScope = {
  symptoms: [
    NO_SPACE,
    SQL_DEADLOCK,
    {
      keywords: [
        'wraparound',
        'valid-checkpoint',
        'invalid checkpoint-record',
        'pg-resetwal',
        'synchronous-standby',
        'sync-standby',
        'old-primary',
        'old-master',
        'pg-rewind',
        'failback',
      ],
    },
    STALE_STANDBY,
    corruptNode('replica-diverged'),
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['member-lost', 'all-down', 'replica-diverged', 'disk-full'],
      servers: 'one or two PostgreSQL 15 servers',
    },
  ],
  withoutPeers: ['disk-full', 'all-down'],
  preconditions: {
    'transaction-blocked':
      'pg_prepared_xacts is empty; otherwise end those transactions as their coordinator decided, without a restart.',
    'replica-diverged': 'Neither archived WAL nor pg_rewind can repair the standby.',
    'member-lost': 'A standby is promoted only if the lost server is the primary.',
    'quorum-lost': 'An operator manages the failover; otherwise use scenario member-lost to promote a standby.',
  },
};
