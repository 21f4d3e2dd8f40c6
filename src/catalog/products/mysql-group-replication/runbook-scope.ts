import { ASYNCHRONOUS_REPLICA, type RunbookScope, SQL_DEADLOCK } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [ASYNCHRONOUS_REPLICA, SQL_DEADLOCK],
  withoutPeers: ['disk-full', 'all-down'],
  preconditions: {
    'all-down': 'No server is ONLINE; otherwise use scenario quorum-lost or member-lost.',
    'quorum-lost': 'A server is ONLINE; otherwise use scenario all-down.',
  },
};
