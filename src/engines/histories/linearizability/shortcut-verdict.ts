import type { PlacedAction } from '../models/model.ts';

export type ShortcutAlgorithm = 'zones' | 'growing_order' | 'queue_order' | 'stack_order';

export interface ShortcutVerdict {
  readonly algorithm: ShortcutAlgorithm;
  /** Few operations that by themselves have no order; undefined when the part has one. */
  readonly conflict: readonly PlacedAction[] | undefined;
}
