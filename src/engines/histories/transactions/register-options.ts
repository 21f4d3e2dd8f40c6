import type { Value } from '../history.ts';

export interface RegisterOptions {
  /** The value of an unwritten key, in addition to null. */
  readonly initial?: Value;
  /** Within a transaction, a write to a key follows the version that was read. */
  readonly writesFollowReads?: boolean;
  /** Each key is individually sequentially consistent. */
  readonly sequentialKeys?: boolean;
  /** Each key is individually linearizable. */
  readonly linearizableKeys?: boolean;
  /** False if events are not ordered across processes. Default true. */
  readonly hasRealTime?: boolean;
}
