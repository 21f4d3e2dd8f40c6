import type { ElectionSettings } from '../../../engines/elections/election-system.ts';

export const elections: ElectionSettings = {
  settings: [{ name: 'cluster-node-timeout', defaultValue: 15_000, min: 1, scalesWithLatency: true }],
  heartbeat: { 'cluster-node-timeout': 0.5 },
  pings: true,
  timeout: { 'cluster-node-timeout': 1 },
  windows: [
    {
      until: 'a replica is promoted',
      parts: [
        { part: 'until a ping is not answered', of: 'cluster-node-timeout', times: [0, 0.5] },
        { part: 'cluster-node-timeout', of: 'cluster-node-timeout', times: [1, 1] },
        { part: 'a majority of the masters agrees, by gossip', of: 'ms', times: [0, 1000] },
        { part: 'delay before the election, partly random', of: 'ms', times: [500, 1000] },
        { part: 'votes of the masters', of: 'round_trip', times: [1, 1] },
      ],
    },
  ],
  rules: [],
  config: { file: 'redis.conf', text: 'cluster-node-timeout {cluster-node-timeout}\n' },
  detector: 'fixed',
  source: 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/',
};
