import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { fact } from '../../../kernel/fact.ts';

const SOURCE = 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/';

export const elections: ElectionSettings = {
  hasOwnQuorumRule: true,
  settings: [
    { name: 'down-after-milliseconds', defaultValue: 30_000, min: 1, scalesWithLatency: true },
    { name: 'failover-timeout', defaultValue: 180_000, min: 1, scalesWithLatency: false },
  ],
  heartbeat: { ms: 1000 },
  pings: true,
  timeout: { 'down-after-milliseconds': 1 },
  windows: [
    {
      until: 'a replica is promoted',
      parts: [
        // The timer starts at the last reply if the connection closes, or at the next ping if the host is unresponsive.
        { part: 'last reply or next ping', of: 'heartbeat', times: [-1, 1] },
        { part: 'down-after-milliseconds', of: 'down-after-milliseconds', times: [1, 1] },
        { part: 'steps of the failover, on a timer of about 100 ms', of: 'ms', times: [200, 400] },
        { part: 'until the next INFO confirms the promotion', of: 'ms', times: [800, 1000] },
        { part: 'agreement, vote, promotion', of: 'round_trip', times: [3, 3] },
      ],
    },
  ],
  rules: [],
  config: {
    file: 'sentinel.conf',
    text:
      'sentinel down-after-milliseconds mymaster {down-after-milliseconds}\n' +
      'sentinel failover-timeout mymaster {failover-timeout}\n',
  },
  detector: 'fixed',
  facts: [fact(SOURCE, 'A failover that fails is retried only after twice failover-timeout.')],
  source: SOURCE,
};
