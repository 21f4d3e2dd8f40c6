import type { RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    { keywords: ['all-master lost', 'all-master delet'] },
    { keywords: ['read-only-allow-delete', 'flood-stage'], scenario: 'disk-full' },
    { keywords: ['red-'], scenario: 'shards-unavailable' },
    { keywords: ['yellow', 'corruptindex', 'corrupt shard', 'corrupt index', 'corrupt translog', 'translogcorrupt'] },
  ],
  withoutPeers: ['disk-full', 'shards-unavailable'],
  excludes: /^(?!.*(?:compose|\beck\b|opensearch)).*(?:bitnami|helm|chart)/,
  preconditions: {
    'leader-corrupted': 'The whole data directory is unusable; for a corrupt shard, use scenario shards-unavailable.',
    'replica-diverged': 'The whole data directory is unusable; for a corrupt shard, use scenario shards-unavailable.',
    'quorum-lost': 'The cluster has formed before, and the disks of its nodes are mounted.',
    'shards-unavailable': 'The cluster health is red, not yellow.',
    'cluster-id-mismatch':
      'The master nodes did not start empty; otherwise restore their disks, and wipe no data node.',
  },
};
