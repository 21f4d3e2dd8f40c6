import { corruptNode, type RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    {
      keywords: ['master restart empty', 'master restart persistence', 'corrupt nodes-conf', 'corrupt cluster-config'],
    },
    { ...corruptNode('replica-diverged'), keywords: ['corrupt aof', 'corrupt rdb', 'bad-file-format'] },
    { keywords: ['clusterdown', 'not-covered'] },
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'all-down', 'member-lost'],
      servers: 'six Redis 7.0.15 nodes',
    },
  ],
  impliedBy: { from: 'redis-sentinel', pattern: /^(?!.*sentinel).*(?:clusterdown|\bslots?\b|nodes-conf)/ },
  preconditions: {
    partition:
      'No failover has replaced an isolated master; otherwise save its writes first, with scenario split-brain.',
    'disk-full': 'No running server is restarted before it has saved its data.',
    'member-lost': 'A failover is forced only if the lost node is a master.',
    'split-brain':
      'The sides list each other in CLUSTER NODES, and a replaced master is backed up before the partition heals.',
    'shards-unavailable': 'A master has failed; the slots are not merely unassigned.',
  },
  withoutPeers: [],
};
