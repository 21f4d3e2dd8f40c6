import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { fact } from '../../../kernel/fact.ts';

const SOURCE = 'https://www.rabbitmq.com/docs/nettick';

export const elections: ElectionSettings = {
  heartbeatsBypassDisk: true,
  detectsClosedConnections: true,
  mainSetting: 'net_ticktime',
  hasOwnQuorumRule: true,
  settings: [{ name: 'net_ticktime', defaultValue: 60, unit: 1000, min: 1, scalesWithLatency: true }],
  heartbeat: { net_ticktime: 0.25 },
  timeout: { net_ticktime: 0.75 },
  windows: [
    {
      until: 'a silent node counts as down',
      parts: [{ part: 'four ticks, starting partway through the first', of: 'net_ticktime', times: [0.75, 1.25] }],
    },
  ],
  rules: [],
  config: { file: 'rabbitmq.conf', text: 'net_ticktime = {net_ticktime}\n' },
  detector: 'fixed',
  facts: [fact(SOURCE, 'net_ticktime applies only between nodes, and must be the same on all of them.')],
  source: SOURCE,
};
