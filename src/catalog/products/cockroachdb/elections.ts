import type { ElectionSettings, FailoverWindow } from '../../../engines/elections/election-system.ts';
import { raftElection } from '../raft/elections.ts';

const cockroachLease = (setting: string, roundTrips: readonly { part: string; count: number }[]): FailoverWindow => ({
  until: setting,
  parts: [
    { part: 'since the last renewal', of: 'COCKROACH_RANGE_LEASE_DURATION', times: [-0.5, 0] },
    { part: 'expiration', of: 'COCKROACH_RANGE_LEASE_DURATION', times: [1, 1] },
    ...roundTrips.map(({ part, count }) => ({ part, of: 'round_trip', times: [count, count] as const })),
  ],
});

export const elections: ElectionSettings = {
  settings: [
    { name: 'COCKROACH_RAFT_TICK_INTERVAL', defaultValue: 500, scalesWithLatency: true },
    {
      name: 'COCKROACH_RAFT_HEARTBEAT_INTERVAL_TICKS',
      defaultValue: 2,
      unit: 'COCKROACH_RAFT_TICK_INTERVAL',
      scalesWithLatency: false,
    },
    {
      name: 'COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS',
      defaultValue: 4,
      unit: 'COCKROACH_RAFT_TICK_INTERVAL',
      scalesWithLatency: false,
    },
    { name: 'COCKROACH_RANGE_LEASE_DURATION', defaultValue: 6000, scalesWithLatency: true },
    { name: 'COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL', defaultValue: 1000, scalesWithLatency: true },
    { name: 'COCKROACH_STORE_LIVENESS_SUPPORT_DURATION', defaultValue: 3000, scalesWithLatency: true },
  ],
  heartbeat: { COCKROACH_RAFT_HEARTBEAT_INTERVAL_TICKS: 1 },
  timeout: { COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS: 1 },
  timeoutMax: { COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS: 2 },
  windows: [
    {
      until: 'a leader lease is acquired',
      parts: [
        { part: 'since the last heartbeat', of: 'COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL', times: [-1, 0] },
        { part: 'support expires', of: 'COCKROACH_STORE_LIVENESS_SUPPORT_DURATION', times: [1, 1] },
        { part: 'support withdrawn', of: 'ms', times: [0, 100] },
        { part: 'random part of the timeout', of: 'COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS', times: [0, 1] },
        { part: 'pre-vote, vote, first entry', of: 'round_trip', times: [3, 3] },
        { part: 'lease acquired', of: 'round_trip', times: [1, 1] },
      ],
    },
    cockroachLease('an epoch lease is acquired', [
      { part: "old holder's epoch incremented", count: 2 },
      { part: 'lease acquired', count: 1 },
    ]),
    cockroachLease('an expiration lease is acquired', [{ part: 'lease acquired', count: 1 }]),
    raftElection('COCKROACH_RAFT_HEARTBEAT_INTERVAL_TICKS', 'COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS'),
  ],
  rules: [],
  config: {
    file: 'cockroach.env',
    text:
      'COCKROACH_RAFT_TICK_INTERVAL={COCKROACH_RAFT_TICK_INTERVAL}ms\n' +
      'COCKROACH_RANGE_LEASE_DURATION={COCKROACH_RANGE_LEASE_DURATION}ms\n' +
      'COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL={COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL}ms\n' +
      'COCKROACH_STORE_LIVENESS_SUPPORT_DURATION={COCKROACH_STORE_LIVENESS_SUPPORT_DURATION}ms\n',
  },
  detector: 'fixed',
  source: 'https://github.com/cockroachdb/cockroach/blob/master/pkg/base/config.go',
};
