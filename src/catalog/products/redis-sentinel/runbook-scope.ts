import { corruptNode, type RunbookScope } from '../runbook-scope.ts';

export const runbookScope: RunbookScope = {
  symptoms: [
    { keywords: ['master restart empty', 'master restart persistence'] },
    { ...corruptNode('replica-diverged'), keywords: ['corrupt aof', 'corrupt rdb', 'bad-file-format'] },
    { keywords: ['no-good-slave', 'misconf-'] },
  ],
  executions: [
    {
      deployment: 'systemd',
      scenarios: ['quorum-lost', 'member-lost'],
      servers: 'three Redis 7.0.15 nodes with a Sentinel each',
    },
  ],
  preconditions: {
    partition:
      'No failover has replaced an isolated master; otherwise save its writes first, with scenario split-brain.',
    'disk-full': 'No running server is restarted before it has saved its data.',
    'member-lost': 'A failover is forced only if the lost node is a master.',
    'quorum-lost': 'The master is down; otherwise only start the Sentinels.',
    'split-brain': 'The Sentinels of both sides know each other.',
  },
  withoutPeers: [],
};
