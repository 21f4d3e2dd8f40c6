import type { ElectionSettings } from '../../../engines/elections/election-system.ts';
import { fact } from '../../../kernel/fact.ts';

const PATRONI = 'https://patroni.readthedocs.io/en/latest/dynamic_configuration.html';

export const elections: ElectionSettings = {
  hasExternalCoordinator: true,
  settings: [
    {
      name: 'ttl',
      defaultValue: 30,
      unit: 1000,
      min: 20,
      scalesWithLatency: true,
    },
    { name: 'loop_wait', defaultValue: 10, unit: 1000, min: 1, scalesWithLatency: true },
    { name: 'retry_timeout', defaultValue: 10, unit: 1000, min: 3, scalesWithLatency: true },
  ],
  heartbeat: { loop_wait: 1 },
  timeout: { ttl: 1 },
  stepsDownAfter: { loop_wait: 1, retry_timeout: 1 },
  windows: [
    {
      until: 'a standby holds the leader key',
      parts: [
        { part: 'since the last renewal of the leader key', of: 'loop_wait', times: [-1, 0] },
        { part: 'ttl of the leader key', of: 'ttl', times: [1, 1] },
        { part: 'positions compared, key acquired', of: 'round_trip', times: [3, 3] },
      ],
    },
  ],
  rules: [{ setting: 'ttl', atLeast: { loop_wait: 1, retry_timeout: 2 }, source: PATRONI }],
  config: {
    file: 'patronictl edit-config',
    text: 'ttl: {ttl}\nloop_wait: {loop_wait}\nretry_timeout: {retry_timeout}\n',
  },
  detector: 'fixed',
  facts: [
    fact(
      PATRONI,
      'If only PostgreSQL crashes, Patroni first tries to restart it for up to primary_start_timeout (300 s).',
    ),
  ],
  source: PATRONI,
};
