import type { RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [{ keywords: ['unavailable range', 'replica-unavailable'], scenario: 'quorum-lost' }],
  preconditions: {
    'member-lost': 'All data still has a majority of its replicas; otherwise use scenario quorum-lost.',
  },
};
