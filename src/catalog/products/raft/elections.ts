/** Election settings from the Raft paper, and helpers for products that implement Raft. */
import type { ElectionSettings, FailoverWindow, Rule } from '../../../engines/elections/election-system.ts';

/** A follower waits one to two timeouts, runs a pre-vote and a vote, and appends its first entry. */
export const raftElection = (heartbeat: string, timeout: string): FailoverWindow => ({
  until: 'a leader is elected',
  parts: [
    { part: 'since the last heartbeat', of: heartbeat, times: [-1, 0] },
    { part: 'randomized election timeout', of: timeout, times: [1, 2] },
    { part: 'pre-vote, vote, first entry', of: 'round_trip', times: [3, 3] },
  ],
});

/** Requires `setting` to be at least `times` times `other`. */
export const atLeast = (setting: string, times: number, other: string, source: string): Rule => ({
  setting,
  atLeast: { [other]: times },
  source,
});

export const elections: ElectionSettings = {
  settings: [
    { name: 'heartbeat_ms', defaultValue: 50, scalesWithLatency: true },
    { name: 'election_timeout_min_ms', defaultValue: 150, scalesWithLatency: true },
    { name: 'election_timeout_max_ms', defaultValue: 300, scalesWithLatency: true },
    { name: 'leader_lease_ms', defaultValue: 135, scalesWithLatency: true },
  ],
  heartbeat: { heartbeat_ms: 1 },
  timeout: { election_timeout_min_ms: 1 },
  timeoutMax: { election_timeout_max_ms: 1 },
  lease: { leader_lease_ms: 1 },
  election: 'raft',
  windows: [
    {
      until: 'a leader is elected',
      parts: [
        { part: 'since the last heartbeat', of: 'heartbeat_ms', times: [-1, 0] },
        {
          part: 'randomized election timeout',
          of: 'election_timeout_min_ms',
          upTo: 'election_timeout_max_ms',
          times: [1, 1],
        },
        { part: 'vote, first heartbeat', of: 'round_trip', times: [1.5, 1.5] },
      ],
    },
  ],
  rules: [atLeast('election_timeout_min_ms', 2, 'heartbeat_ms', 'https://raft.github.io/raft.pdf')],
  config: {
    file: 'raft.yaml',
    text:
      'heartbeat_ms: {heartbeat_ms}\nelection_timeout_min_ms: {election_timeout_min_ms}\n' +
      'election_timeout_max_ms: {election_timeout_max_ms}\nleader_lease_ms: {leader_lease_ms}\n',
  },
  detector: 'fixed',
  source: 'https://raft.github.io/raft.pdf',
};
