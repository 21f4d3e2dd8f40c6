import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { raftElection } from '../raft/elections.ts';

export const elections: ElectionSettings = {
  settings: [
    { name: 'raft-base-tick-interval', defaultValue: 1000, scalesWithLatency: true },
    { name: 'raft-heartbeat-ticks', defaultValue: 2, unit: 'raft-base-tick-interval', scalesWithLatency: false },
    {
      name: 'raft-election-timeout-ticks',
      defaultValue: 10,
      unit: 'raft-base-tick-interval',
      scalesWithLatency: false,
    },
    {
      name: 'raft-store-max-leader-lease',
      defaultValue: 9000,
      scalesWithLatency: true,
      atMost: { 'raft-election-timeout-ticks': 1, 'raft-base-tick-interval': -1 },
    },
  ],
  heartbeat: { 'raft-heartbeat-ticks': 1 },
  timeout: { 'raft-election-timeout-ticks': 1 },
  timeoutMax: { 'raft-election-timeout-ticks': 2 },
  lease: { 'raft-store-max-leader-lease': 1 },
  election: 'raft-with-pre-vote',
  windows: [raftElection('raft-heartbeat-ticks', 'raft-election-timeout-ticks')],
  rules: [
    {
      setting: 'raft-election-timeout-ticks',
      atLeast: { 'raft-store-max-leader-lease': 1, 'raft-base-tick-interval': 1 },
      source: 'https://github.com/tikv/tikv/blob/master/components/raftstore/src/store/config.rs',
    },
  ],
  config: {
    file: 'tikv.toml',
    text:
      '[raftstore]\nraft-base-tick-interval = "{raft-base-tick-interval}ms"\nraft-heartbeat-ticks = {raft-heartbeat-ticks}\n' +
      'raft-election-timeout-ticks = {raft-election-timeout-ticks}\n' +
      'raft-store-max-leader-lease = "{raft-store-max-leader-lease}ms"\n',
  },
  detector: 'fixed',
  source: 'https://docs.pingcap.com/tidb/stable/tikv-configuration-file',
};
