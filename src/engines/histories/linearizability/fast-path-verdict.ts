import type { ActionEntry } from '../models/model.ts';

export type FastPathAlgorithm = 'zones' | 'growing_order' | 'queue_order' | 'stack_order';

export interface FastPathVerdict {
  readonly algorithm: FastPathAlgorithm;
  /** A small non-linearizable subset. Undefined if the partition is linearizable. */
  readonly conflict: readonly ActionEntry[] | undefined;
}
