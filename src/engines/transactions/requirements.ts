/** Requirements for a transaction. */

export interface Requirements {
  /**
   * How much of a running transaction others may see: everything (`none`), reservations (`reservation`), or nothing
   * (`strict`).
   */
  readonly isolation: 'none' | 'reservation' | 'strict';
  /** No participant waits for a crashed coordinator. */
  readonly isNonBlocking: boolean;
  /** Partitions happen. With `isNonBlocking`, a transaction has to end on every side during a partition. */
  readonly hasPartitions: boolean;
  /** Message delays have a known bound. */
  readonly isSynchronous: boolean;
  /** People or slow services take part, so it runs for minutes or more. */
  readonly isLong: boolean;
  readonly isChoreographed: boolean;
  /** Some step has an external effect that cannot be undone. */
  readonly hasOutsideEffects: boolean;
  /** Every effect happens once, however often a message is sent. */
  readonly isExactlyOnce: boolean;
  /** The longest that a client may wait. */
  readonly latencyMs?: number;
  /** Between the participants. */
  readonly roundTripMs?: number;
}

export const NO_REQUIREMENTS: Requirements = {
  isolation: 'none',
  isNonBlocking: false,
  hasPartitions: false,
  isSynchronous: false,
  isLong: false,
  isChoreographed: false,
  hasOutsideEffects: false,
  isExactlyOnce: false,
};
