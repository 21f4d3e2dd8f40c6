import { corruptNode, type RunbookScope, STALE_PEER } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [STALE_PEER, corruptNode('leader-corrupted', 'member|server|follower')],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'member-lost'],
      servers: 'three or five Nomad 1.6.3 servers',
    },
  ],
  withoutPeers: ['disk-full', 'quorum-lost'],
  preconditions: {
    'member-lost': 'The lost node is a server, not a client.',
    'addresses-changed':
      'The stored peer addresses can be updated, which needs a quorum; otherwise restore the old addresses, or use scenario quorum-lost.',
  },
};
