import type { RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  preconditions: {
    'member-lost': 'All data still has a majority of its replicas; otherwise use scenario quorum-lost.',
    'cluster-id-mismatch': 'Other stores accept this PD; otherwise keep all data, and recover PD.',
  },
};
