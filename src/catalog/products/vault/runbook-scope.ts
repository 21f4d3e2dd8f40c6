import { corruptNode, type RunbookScope, STALE_PEER } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    STALE_PEER,
    corruptNode('leader-corrupted'),
    { keywords: ['lost unseal-key', 'lost recovery-key', 'kms-key delet', 'root-token', 'sealed'] },
  ],
  withoutPeers: ['disk-full', 'quorum-lost'],
  excludes: /openbao/,
  preconditions: {
    'quorum-lost': 'Vault uses integrated storage, and the lost servers are not merely sealed.',
    'member-lost': 'Vault uses integrated storage.',
    'all-down': 'You can unseal each server after it starts.',
    'addresses-changed':
      'The stored peer addresses can be updated, which needs a quorum; otherwise restore the old addresses, or use scenario quorum-lost.',
  },
};
