/**
 * What can be wrong with a node, which promise that breaks, and under which faults it can. The words are those of the
 * question.
 */
export const SERVICES = ['register', 'broadcast', 'counter', 'ids'] as const;
export type Service = (typeof SERVICES)[number];

export const FAULTS = ['loss', 'duplicate', 'delay', 'restart'] as const;
export type Fault = (typeof FAULTS)[number];

interface Mistake {
  readonly service: Service;
  /** Each of them is enough. */
  readonly faults: readonly Fault[];
}

export const MISTAKES = {
  /** Two answers of one node count as two nodes. */
  'answers-counted': { service: 'register', faults: ['duplicate', 'delay'] },
  /** A copy is acknowledged before it is on disk. */
  'register-saved-later': { service: 'register', faults: ['restart'] },
  /** What was sent counts as received. */
  'no-second-try': { service: 'broadcast', faults: ['loss', 'restart'] },
  /** Acknowledgements say how many messages came, not up to which one, so two of them count twice. */
  'acknowledged-by-number': { service: 'broadcast', faults: ['duplicate', 'delay'] },
  /** A neighbour's messages are acknowledged before they are on disk. */
  'broadcast-saved-later': { service: 'broadcast', faults: ['restart'] },
  /** Only the last transfer is recognised when it comes again, not those before it. */
  'older-transfers-again': { service: 'counter', faults: ['duplicate', 'delay'] },
  /** A restarted node numbers its transfers from 1 again, and the others take them for old ones. */
  'numbers-begin-again': { service: 'counter', faults: ['restart'] },
  /** The next transfer goes out although nobody acknowledged the last one. */
  'no-acknowledgement': { service: 'counter', faults: ['loss', 'delay', 'restart'] },
  /** A restarted node takes the last block of identifiers for unused. */
  'block-used-again': { service: 'ids', faults: ['restart'] },
} as const satisfies Readonly<Record<string, Mistake>>;

export type MistakeName = keyof typeof MISTAKES;
