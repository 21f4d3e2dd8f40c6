import type { ElectionSettings } from '../../../engines/elections/election-system.ts';

export const elections: ElectionSettings = {
  heartbeatsBypassDisk: true,
  hasOwnQuorumRule: true,
  settings: [
    {
      name: 'phi_convict_threshold',
      defaultValue: 8,
      // Intervals are modeled as exponential, so each unit of phi is ln 10 intervals. Gossip runs once per second.
      unit: 1000 * Math.LN10,
      min: 5,
      max: 16,
      // https://docs.datastax.com/en/cassandra/3.0/cassandra/architecture/archDataDistributeFailDetect.html
      advisedMax: 12,
      scalesWithLatency: true,
    },
  ],
  heartbeat: { ms: 1000 },
  timeout: { phi_convict_threshold: 1 },
  windows: [
    {
      until: 'a dead node is convicted',
      parts: [
        { part: 'since the last gossip', of: 'ms', times: [-1000, 0] },
        { part: 'phi reaches the threshold', of: 'phi_convict_threshold', times: [1, 1] },
        { part: 'until the next gossip round checks phi', of: 'ms', times: [0, 1000] },
      ],
    },
  ],
  rules: [],
  config: { file: 'cassandra.yaml', text: 'phi_convict_threshold: {phi_convict_threshold}\n' },
  detector: 'phi_accrual',
  source: 'https://cassandra.apache.org/doc/latest/cassandra/managing/configuration/cass_yaml_file.html',
};
