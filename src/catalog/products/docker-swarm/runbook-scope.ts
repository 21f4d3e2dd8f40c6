import type { RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  preconditions: {
    'member-lost': 'The lost node is a manager, and is demoted before it is removed.',
    'addresses-changed':
      'The stored peer addresses can be updated, which needs a quorum; otherwise restore the old addresses, or use scenario quorum-lost.',
  },
};
