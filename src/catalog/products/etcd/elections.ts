import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { fact } from '../../../kernel/fact.ts';
import { atLeast, raftElection } from '../raft/elections.ts';

const SOURCE = 'https://etcd.io/docs/v3.6/tuning/';

export const elections: ElectionSettings = {
  // https://etcd.io/docs/v3.6/faq/
  writeP99MaxMs: 10,
  settings: [
    { name: 'heartbeat-interval', defaultValue: 100, min: 1, scalesWithLatency: true },
    { name: 'election-timeout', defaultValue: 1000, max: 50_000, scalesWithLatency: true },
  ],
  heartbeat: { 'heartbeat-interval': 1 },
  timeout: { 'election-timeout': 1 },
  timeoutMax: { 'election-timeout': 2 },
  election: 'raft-with-pre-vote',
  windows: [raftElection('heartbeat-interval', 'election-timeout')],
  rules: [
    atLeast(
      'election-timeout',
      5,
      'heartbeat-interval',
      'https://github.com/etcd-io/etcd/blob/main/server/embed/config.go',
    ),
  ],
  config: {
    file: 'etcd.conf.yml',
    text: 'heartbeat-interval: {heartbeat-interval}\nelection-timeout: {election-timeout}\n',
  },
  detector: 'fixed',
  facts: [fact(SOURCE, 'Every member must have the same heartbeat interval and election timeout.')],
  source: SOURCE,
};
