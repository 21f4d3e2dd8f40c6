import { corruptNode, type RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  // Kubernetes 1.17 is the first release with etcd 3.4.
  hostVersions: { title: 'Kubernetes', major: 1, minorMin: 17 },
  symptoms: [
    { keywords: ['quota exceeded'], conclusive: /space-exceeded|\bnospace|^quota-exceeded$/, scenario: 'disk-full' },
    { keywords: ['permanently-removed'], scenario: 'member-lost' },
    { keywords: ['already-been-bootstrapped', 'tocommit'], scenario: 'member-lost' },
    {
      keywords: [
        'restore snapshot',
        'restore backup',
        'point-in-time',
        'pitr',
        'add second-member',
        'add second-node',
        'after member-add',
      ],
    },
    {
      keywords: ['crc-mismatch', 'snapshot-file-doesn', 'failed-to-find-database-snapshot', 'freepages'],
      scenario: 'leader-corrupted',
    },
    corruptNode('leader-corrupted'),
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'all-down', 'member-lost'],
      servers: 'three or five etcd 3.4.23 members',
    },
    {
      deployment: 'systemd',
      scenarios: ['disk-full', 'leader-corrupted'],
      servers: 'three etcd 3.4.23 members',
    },
  ],
  withoutPeers: ['disk-full', 'all-down'],
  excludes:
    /openshift|talos|\b(?:okd|k0s|microk8s|kops)\b|\brke1?\b(?!-2)|^(?!.*compose).*(?:helm|chart|bitnami|operator|statefulset)/,
  preconditions: {
    'split-brain': 'etcdctl member list differs between the sides; otherwise use scenario partition.',
    'addresses-changed':
      'The stored peer addresses can be updated, which needs a quorum; otherwise restore the old addresses, or use scenario quorum-lost.',
  },
};
