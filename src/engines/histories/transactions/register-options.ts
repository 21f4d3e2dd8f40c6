import type { Value } from '../history.ts';

export interface RegisterOptions {
  /** What a key reads as, beside null, where nobody wrote that value. */
  readonly initial?: Value;
  /** Within a transaction, what is written to a key follows what was read of it. */
  readonly writesFollowReads?: boolean;
  /** Each key by itself is sequentially consistent. */
  readonly sequentialKeys?: boolean;
  /** Each key by itself is linearizable. */
  readonly linearizableKeys?: boolean;
  /** False when the events of different processes have no order. Default true. */
  readonly hasRealTime?: boolean;
}
