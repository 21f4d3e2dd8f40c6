import type { NodeIndex } from '../../kernel/units.ts';

export interface TimelineEntry {
  readonly atUs: number;
  /** The end time of an entry that spans an interval or repeats. */
  readonly untilUs?: number;
  readonly kind: 'violation' | 'leader' | 'fault' | 'fault-end' | 'restart' | 'gap' | 'role' | 'progress' | 'loss';
  readonly node?: NodeIndex;
  readonly text: string;
}
