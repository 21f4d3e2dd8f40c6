import { fact } from '../../../kernel/fact.ts';
import type { TimeoutGuide, TimeoutVariant } from '../timeout-guide.ts';

const PING = 'discovery.zen.fd.ping';

const ZEN_DISCOVERY: TimeoutVariant = {
  id: 'elasticsearch',
  title: 'Elasticsearch before 7',
  heartbeatsBypassDisk: true,
  detectsClosedConnections: true,
  mainSetting: `${PING}_timeout`,
  settings: [
    { name: `${PING}_timeout`, defaultValue: 30_000, scalesWithLatency: true },
    { name: `${PING}_retries`, defaultValue: 3, unit: `${PING}_timeout`, scalesWithLatency: false },
  ],
  heartbeat: { ms: 1000 },
  pings: true,
  timeout: { [`${PING}_retries`]: 1 },
  windows: [
    {
      until: 'a master election starts',
      parts: [
        { part: 'until the next ping', of: 'ms', times: [0, 1000] },
        { part: 'pings that time out', of: `${PING}_retries`, times: [1, 1] },
      ],
    },
  ],
  rules: [],
  config: {
    file: 'elasticsearch.yml',
    text: `${PING}_timeout: {${PING}_timeout}ms\n${PING}_retries: {${PING}_retries}\n`,
  },
  detector: 'fixed',
};

export const timeoutGuides: readonly TimeoutGuide[] = [
  {
    before: '7',
    fact: fact(
      'https://www.elastic.co/guide/en/elasticsearch/reference/6.8/modules-discovery-zen.html',
      'Before version 7, Elasticsearch drops an unresponsive node after discovery.zen.fd.ping_retries (3) pings of discovery.zen.fd.ping_timeout (30 s) each.',
    ),
    model: ZEN_DISCOVERY,
  },
];
