/**
 * Known mistakes in lease locks.
 */
import type { Mistake } from '../kit/mistake.ts';
import { every, UNRULY } from '../kit/trouble.ts';
import type { LeaseLockConfig } from './lease-lock-state.ts';

export const leaseLockMistakes: readonly Mistake<LeaseLockConfig>[] = [
  {
    name: 'redlock-clock-jump-or-pause',
    statement: 'The resource ignores fencing tokens, so the lock is only as good as clocks and schedulers.',
    breaks: 'mutual exclusion at the resource',
    source: 'Kleppmann, How to do distributed locking, 2016; Sanfilippo, Is Redlock safe?, 2016',
    changes: () => ({ isFenced: false }),
    search: {
      nodes: 5,
      settings: { lease_ttl_ms: '200' },
      scenario: 'none',
      // What the holder sends stands still, as it would if the holder did, and its lease runs out meanwhile.
      faults: every(300, 2, (atMs) => ({ kind: 'slow', atMs, untilMs: atMs + 60, nodes: ['leader'], delayMs: 250 })),
      durationMs: 1000,
    },
    check: 'clocks: without any, a lease never protects, jump or not',
  },
  {
    name: 'unlocks-without-comparing',
    statement:
      'A release frees the lock whoever holds it (DEL instead of compare and delete), and there is no fencing.',
    breaks: 'at most one holder',
    source: 'Redis documentation, Distributed Locks with Redis: correct implementation with a single instance',
    changes: () => ({ isFenced: false, comparesOnRelease: false }),
    search: {
      nodes: 3,
      settings: { lease_ttl_ms: '200' },
      scenario: 'none',
      network: UNRULY,
      durationMs: 1000,
    },
  },
];
