import type { PlacedAction } from '../models/model.ts';
import type { Automaton } from './automaton.ts';

/** The operations of one partition as typed arrays, indexed in invocation order. */
export interface IndexedOperations {
  readonly actions: readonly PlacedAction[];
  readonly automaton: Automaton;
  readonly kinds: Int32Array;
  readonly isRead: Uint8Array;
  /** 1 where the operation stayed open: it need not take effect. */
  readonly isOpen: Uint8Array;
  /** In order: an operation's number when it is invoked, its complement (~number) when it completes. */
  readonly events: Int32Array;
  /** Place of the invocation among the events. */
  readonly invokedAt: Int32Array;
  /**
   * Place of the completion among the events; beyond the last event for operations that stayed open, in the order of
   * invocation.
   */
  readonly completedAt: Int32Array;
}
