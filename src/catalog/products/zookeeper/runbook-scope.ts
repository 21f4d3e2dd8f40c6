import { corruptNode, NO_SPACE, type RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    NO_SPACE,
    { keywords: ['unreasonable-length', 'jute-maxbuffer', 'no-snapshot-found'] },
    {
      keywords: ['empty transaction-log'],
      conclusive: /unable-to-load-database|last-transaction-was-partial|crc-check-failed|older-than-the-last-zxid/,
      scenario: 'replica-diverged',
    },
    corruptNode('leader-corrupted'),
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'member-lost', 'leader-corrupted', 'disk-full'],
      servers: 'three ZooKeeper 3.8.0 servers',
    },
  ],
  preconditions: {
    'split-brain': 'Every server has the same server list.',
    'replica-diverged': 'The cause is neither a full disk nor a record above jute.maxbuffer.',
  },
};
