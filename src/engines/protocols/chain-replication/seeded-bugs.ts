/** Seeded bugs for chain replication. */

import { crash } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import type { ChainConfig } from './chain-state.ts';

export const chainReplicationBugs: readonly SeededBug<ChainConfig>[] = [
  {
    name: 'chain-middle-failure-drops-inflight',
    statement:
      'A server does not keep forwarded updates in its Sent list, so it cannot resend them to a new successor.',
    violates: 'update propagation',
    source: 'van Renesse and Schneider, OSDI 2004, section 3: Sent lists',
    overrides: () => ({ keepsSent: false }),
    search: {
      nodes: 3,
      settings: { lease_ms: '100', heartbeat_ms: '20', retry_ms: '50' },
      scenario: 'none',
      faults: [crash(200, 600, 1)],
      durationMs: 800,
    },
    check: 'the state space is too large: not found in 2 million states, but the simulator finds it',
  },
];
