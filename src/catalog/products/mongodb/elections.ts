import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { silentTakeoverMs } from '../../../engines/protocols/raft/mongodb-takeover.ts';

export const elections: ElectionSettings = {
  settings: [
    { name: 'heartbeatIntervalMillis', defaultValue: 2000, min: 1, scalesWithLatency: true },
    { name: 'electionTimeoutMillis', defaultValue: 10_000, min: 1, scalesWithLatency: true },
  ],
  heartbeat: { heartbeatIntervalMillis: 1 },
  // A secondary's request for the oplog returns after half the election timeout, even without writes.
  heartbeatMax: { electionTimeoutMillis: 0.5 },
  timeout: { electionTimeoutMillis: 1 },
  timeoutMax: { electionTimeoutMillis: 1.15 },
  election: 'raft-with-pre-vote',
  windows: [
    {
      until: 'a primary is elected',
      parts: [
        { part: 'since the last heartbeat', of: 'heartbeat', times: [-1, 0] },
        { part: 'election timeout, with up to 15% added', of: 'electionTimeoutMillis', times: [1, 1.15] },
        { part: 'dry run, vote, first entry', of: 'round_trip', times: [3, 3] },
      ],
    },
  ],
  silentOutageMs: silentTakeoverMs,
  rules: [],
  config: {
    file: 'mongosh',
    text:
      'cfg = rs.conf()\ncfg.settings.heartbeatIntervalMillis = {heartbeatIntervalMillis}\n' +
      'cfg.settings.electionTimeoutMillis = {electionTimeoutMillis}\nrs.reconfig(cfg)\n',
  },
  detector: 'fixed',
  source: 'https://www.mongodb.com/docs/manual/reference/replica-configuration/',
};
