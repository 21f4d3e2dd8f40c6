import type { ElectionSettings } from '../../../engines/elections/election-system.ts';

export const elections: ElectionSettings = {
  detectsClosedConnections: true,
  // syncLimit counts in ticks.
  usualTimeout: 'zookeeper-session',
  settings: [
    { name: 'tickTime', defaultValue: 2000, min: 1, scalesWithLatency: true },
    { name: 'initLimit', defaultValue: 10, unit: 'tickTime', scalesWithLatency: false },
    { name: 'syncLimit', defaultValue: 5, unit: 'tickTime', scalesWithLatency: false },
  ],
  heartbeat: { tickTime: 0.5 },
  timeout: { syncLimit: 1 },
  windows: [
    {
      until: 'a leader is elected',
      parts: [
        { part: 'since the last ping', of: 'tickTime', times: [-0.5, 0] },
        { part: 'syncLimit', of: 'syncLimit', times: [1, 1] },
        { part: 'wait for better candidates', of: 'ms', times: [200, 200] },
        { part: 'notifications, epoch, first synchronization', of: 'round_trip', times: [3, 3] },
      ],
    },
  ],
  rules: [],
  config: { file: 'zoo.cfg', text: 'tickTime={tickTime}\ninitLimit={initLimit}\nsyncLimit={syncLimit}\n' },
  detector: 'fixed',
  source: 'https://zookeeper.apache.org/doc/current/zookeeperAdmin.html',
};
