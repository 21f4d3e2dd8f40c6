import type { RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  impliedBy: { from: 'tikv', pattern: /^(?!.*(?:tikv-.*tikv|store|region)).*\bpd\b/ },
  preconditions: {
    'addresses-changed':
      'The stored peer addresses can be updated, which needs a quorum; otherwise restore the old addresses, or use scenario quorum-lost.',
  },
};
