/** Seeded bugs for lease locks. */

import { every, UNRELIABLE_NETWORK } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import type { LeaseLockConfig } from './lease-lock-state.ts';

export const leaseLockBugs: readonly SeededBug<LeaseLockConfig>[] = [
  {
    name: 'redlock-clock-jump-or-pause',
    statement: 'The resource ignores fencing tokens, so a clock jump or a process pause can violate mutual exclusion.',
    violates: 'mutual exclusion at the resource',
    source: 'Kleppmann, How to do distributed locking, 2016; Sanfilippo, Is Redlock safe?, 2016',
    overrides: () => ({ isFenced: false }),
    search: {
      nodes: 5,
      settings: { lease_ttl_ms: '200' },
      scenario: 'none',
      // Delaying the holder's messages simulates a process pause, during which its lease expires.
      faults: every(300, 2, (atMs) => ({ kind: 'slow', atMs, untilMs: atMs + 60, nodes: ['leader'], delayMs: 250 })),
      durationMs: 1000,
    },
    check: 'the bug depends on clocks: without them, a lease gives no protection even if there is no clock jump',
  },
  {
    name: 'unlocks-without-comparing',
    statement:
      'A release frees the lock regardless of its holder (DEL instead of compare-and-delete), and there is no fencing.',
    violates: 'at most one holder',
    source: 'Redis documentation, Distributed Locks with Redis: correct implementation with a single instance',
    overrides: () => ({ isFenced: false, comparesOnRelease: false }),
    search: {
      nodes: 3,
      settings: { lease_ttl_ms: '200' },
      scenario: 'none',
      network: UNRELIABLE_NETWORK,
      durationMs: 1000,
    },
  },
];
