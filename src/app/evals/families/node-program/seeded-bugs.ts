/**
 * The bugs that can be seeded in a node, with the service whose guarantee each violates and the faults that trigger it.
 * Service and fault names match the question text.
 */
export const SERVICES = ['register', 'broadcast', 'counter', 'ids'] as const;
export type Service = (typeof SERVICES)[number];

export const FAULTS = ['loss', 'duplicate', 'delay', 'restart'] as const;
export type Fault = (typeof FAULTS)[number];

interface SeededBug {
  readonly service: Service;
  /** Any one of these faults triggers the bug. */
  readonly faults: readonly Fault[];
}

export const SEEDED_BUGS = {
  /** Two responses from the same node count as two votes. */
  'answers-counted': { service: 'register', faults: ['duplicate', 'delay'] },
  /** A write is acknowledged before it is persisted. */
  'register-saved-later': { service: 'register', faults: ['restart'] },
  /** Messages are never retransmitted. */
  'no-second-try': { service: 'broadcast', faults: ['loss', 'restart'] },
  /** Acknowledgments carry a count instead of an offset, so a duplicate is counted twice. */
  'acknowledged-by-number': { service: 'broadcast', faults: ['duplicate', 'delay'] },
  /** A neighbor's messages are acknowledged before they are persisted. */
  'broadcast-saved-later': { service: 'broadcast', faults: ['restart'] },
  /** Only duplicates of the latest transfer are detected, not those of earlier transfers. */
  'older-transfers-again': { service: 'counter', faults: ['duplicate', 'delay'] },
  /** A restarted node restarts its sequence numbers, so peers discard its transfers as duplicates. */
  'numbers-begin-again': { service: 'counter', faults: ['restart'] },
  /** The next transfer is sent without waiting for the acknowledgment of the previous transfer. */
  'no-acknowledgement': { service: 'counter', faults: ['loss', 'delay', 'restart'] },
  /** A restarted node reuses its last block of IDs. */
  'block-used-again': { service: 'ids', faults: ['restart'] },
} as const satisfies Readonly<Record<string, SeededBug>>;

export type SeededBugName = keyof typeof SEEDED_BUGS;
