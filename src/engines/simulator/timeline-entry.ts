import type { NodeIndex } from '../../kernel/units.ts';

export interface TimelineEntry {
  readonly atUs: number;
  /** For what lasts or repeats. */
  readonly untilUs?: number;
  readonly kind: 'violation' | 'leader' | 'fault' | 'fault-end' | 'restart' | 'gap' | 'role' | 'progress' | 'loss';
  readonly node?: NodeIndex;
  readonly text: string;
}
