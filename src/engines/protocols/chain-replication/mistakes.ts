/**
 * Known mistakes in chain replication.
 */
import type { Mistake } from '../kit/mistake.ts';
import { crash } from '../kit/trouble.ts';
import type { ChainConfig } from './chain-state.ts';

export const chainReplicationMistakes: readonly Mistake<ChainConfig>[] = [
  {
    name: 'chain-middle-failure-drops-inflight',
    statement: 'A server forgets an update once it has forwarded it, so it has nothing to send to a new successor.',
    breaks: 'update propagation',
    source: 'van Renesse and Schneider, OSDI 2004, section 3: Sent lists',
    changes: () => ({ keepsSent: false }),
    search: {
      nodes: 3,
      settings: { lease_ms: '100', heartbeat_ms: '20', retry_ms: '50' },
      scenario: 'none',
      faults: [crash(200, 600, 1)],
      durationMs: 800,
    },
    check: 'too large: not found among 2 million states; the simulator finds it',
  },
];
