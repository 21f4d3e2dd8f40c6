import { corruptNode, type RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    { keywords: ['does-not-include-us', 'invalidreplicasetconfig'] },
    { keywords: ['too-stale'], scenario: 'member-lost' },
    { keywords: ['stale-member', 'stale-secondary', 'stuck recovering'] },
    corruptNode('leader-corrupted'),
    { keywords: ['rollback', 'config-server', 'configsvr'] },
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'member-lost'],
      servers: 'three MongoDB 8.3.7 members',
    },
  ],
  withoutPeers: ['disk-full', 'addresses-changed'],
  preconditions: {
    'quorum-lost': 'There is no primary; otherwise use scenario member-lost.',
    'split-brain': 'The sides were reconfigured or initiated separately.',
    'addresses-changed': 'There is no primary; otherwise reconfigure there, without force.',
    'replica-diverged': 'The member cannot complete a rollback by itself.',
  },
};
