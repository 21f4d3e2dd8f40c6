import type { ElectionSettings, FailoverWindow } from '../../../engines/elections/election-system.ts';
import { atLeast } from '../raft/elections.ts';

const HASHICORP_RAFT = 'https://github.com/hashicorp/raft/blob/main/config.go';

/**
 * hashicorp/raft restarts a random timer of one to two timeouts whenever the previous timer expires within one timeout
 * of a heartbeat.
 */
const hashicorpElection = (timeout: string): FailoverWindow => ({
  until: 'a leader is elected',
  parts: [
    { part: 'since the last heartbeat', of: timeout, times: [-0.2, 0] },
    { part: 'heartbeat timeout, checked by a random timer', of: timeout, times: [1, 3] },
    { part: 'pre-vote, vote, first entry', of: 'round_trip', times: [3, 3] },
  ],
});

/** Consul, Nomad and Vault multiply the timeouts of hashicorp/raft: 1000 ms, 1000 ms, and a lease of 500 ms. */
export const multiplierElections = (name: string, defaultValue: number, production?: number) =>
  ({
    heartbeatsBypassDisk: true,
    stepsDownAfter: { [name]: 0.5 },
    settings: [
      {
        name,
        defaultValue,
        ...(production === undefined ? {} : { production }),
        unit: 1000,
        min: 1,
        max: 10,
        scalesWithLatency: true,
      },
    ],
    heartbeat: { [name]: 0.2 },
    timeout: { [name]: 1 },
    timeoutMax: { [name]: 2 },
    lease: { [name]: 0.5 },
    election: 'raft-with-pre-vote',
    pollsLastContact: true,
    windows: [hashicorpElection(name)],
    rules: [],
    detector: 'fixed',
  }) as const satisfies Partial<ElectionSettings>;

export const elections: ElectionSettings = {
  heartbeatsBypassDisk: true,
  stepsDownAfter: { LeaderLeaseTimeout: 1 },
  // An idle leader sends AppendEntries after one to two CommitTimeouts of 50 ms (replication.go).
  contactIntervalMaxMs: 100,
  settings: [
    { name: 'HeartbeatTimeout', defaultValue: 1000, min: 5, scalesWithLatency: true },
    { name: 'ElectionTimeout', defaultValue: 1000, min: 5, scalesWithLatency: true },
    { name: 'LeaderLeaseTimeout', defaultValue: 500, min: 5, scalesWithLatency: true },
  ],
  heartbeat: { HeartbeatTimeout: 0.2 },
  timeout: { HeartbeatTimeout: 1 },
  timeoutMax: { HeartbeatTimeout: 2 },
  lease: { LeaderLeaseTimeout: 1 },
  election: 'raft-with-pre-vote',
  pollsLastContact: true,
  preVoteSince: 'v1.7',
  windows: [hashicorpElection('HeartbeatTimeout')],
  rules: [
    atLeast('ElectionTimeout', 1, 'HeartbeatTimeout', HASHICORP_RAFT),
    atLeast('HeartbeatTimeout', 1, 'LeaderLeaseTimeout', HASHICORP_RAFT),
  ],
  config: {
    file: 'raft.go',
    text:
      'config := raft.DefaultConfig()\nconfig.HeartbeatTimeout = {HeartbeatTimeout} * time.Millisecond\n' +
      'config.ElectionTimeout = {ElectionTimeout} * time.Millisecond\n' +
      'config.LeaderLeaseTimeout = {LeaderLeaseTimeout} * time.Millisecond\n',
  },
  detector: 'fixed',
  source: HASHICORP_RAFT,
};
