import type { ActionEntry } from '../models/model.ts';
import type { Automaton } from './automaton.ts';

/** The operations of one partition as typed arrays, indexed in invocation order. */
export interface IndexedOperations {
  readonly actions: readonly ActionEntry[];
  readonly automaton: Automaton;
  readonly kinds: Int32Array;
  readonly isRead: Uint8Array;
  /** 1 for an open operation, which need not take effect. */
  readonly isOpen: Uint8Array;
  /** The events in order: an operation's index for its invocation, and the complement (~index) for its completion. */
  readonly events: Int32Array;
  /** Index of each operation's invocation in `events`. */
  readonly invokedAt: Int32Array;
  /** Index of each completion in `events`. Open operations get indexes past the end, in invocation order. */
  readonly completedAt: Int32Array;
}
