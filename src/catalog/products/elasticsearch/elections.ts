import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { fact } from '../../../kernel/fact.ts';

const CHECK = 'cluster.fault_detection.leader_check';

const SOURCE =
  'https://www.elastic.co/docs/reference/elasticsearch/configuration-reference/discovery-cluster-formation-settings';

export const elections: ElectionSettings = {
  heartbeatsBypassDisk: true,
  detectsClosedConnections: true,
  mainSetting: `${CHECK}.timeout`,
  settings: [
    { name: `${CHECK}.interval`, defaultValue: 1000, min: 100, scalesWithLatency: true },
    { name: `${CHECK}.timeout`, defaultValue: 10_000, min: 1, scalesWithLatency: true },
    { name: `${CHECK}.retry_count`, defaultValue: 3, unit: `${CHECK}.timeout`, min: 1, scalesWithLatency: false },
  ],
  heartbeat: { [`${CHECK}.interval`]: 1 },
  pings: true,
  timeout: { [`${CHECK}.retry_count`]: 1, [`${CHECK}.interval`]: 2 },
  windows: [
    {
      until: 'another master is elected',
      parts: [
        { part: 'until the next check', of: `${CHECK}.interval`, times: [0, 1] },
        { part: 'checks that time out', of: `${CHECK}.retry_count`, times: [1, 1] },
        { part: 'between the checks', of: `${CHECK}.interval`, times: [2, 2] },
        { part: 'random delay before the election', of: 'ms', times: [0, 200] },
        { part: 'pre-vote, vote, first state', of: 'round_trip', times: [4, 4] },
      ],
    },
  ],
  rules: [],
  config: {
    file: 'elasticsearch.yml',
    text:
      `${CHECK}.interval: {${CHECK}.interval}ms\n${CHECK}.timeout: {${CHECK}.timeout}ms\n` +
      `${CHECK}.retry_count: {${CHECK}.retry_count}\n`,
  },
  detector: 'fixed',
  facts: [fact(SOURCE, 'Elastic advises against changing the fault detection settings.')],
  source: SOURCE,
};
