/**
 * What a detector finds: a mode of failure, how sure it is, and the lines that show it.
 */

import type { Disturbance } from '../analysis/disturbances.ts';
import type { Reign } from '../analysis/leadership.ts';
import type { FailureMode } from '../failure-modes.ts';
import type { CitedLine, KindOfLine } from '../key-lines.ts';
import type { Incident } from '../timeline/incident.ts';

/**
 * What a finding rests on: a line that says it, the comparison of several logs, general words of a line that no
 * format knows, or lines that merely fit.
 */
export type Basis = 'line' | 'logs' | 'words' | 'hint';

export interface Finding {
  readonly mode: FailureMode;
  readonly basis: Basis;
  /** From 0 to 1: how well the evidence fits, not a probability. */
  readonly score: number;
  /** What went wrong, with whom, in a sentence. */
  readonly cause: string;
  readonly nodes: readonly number[];
  readonly fromMs: number;
  readonly untilMs: number;
  /** The most telling first. */
  readonly evidence: readonly CitedLine[];
  /** The file or figure that would decide it, where it is not certain. */
  readonly wouldDecide?: string;
}

/** All that detectors read. */
export interface Situation extends Incident {
  /** One line of each kind, the most telling first. */
  readonly kinds: readonly KindOfLine[];
  readonly disturbances: readonly Disturbance[];
  readonly reigns: readonly Reign[];
}

/** From the first of these to the last. */
export function spanOf(lines: readonly Pick<CitedLine, 'timeMs'>[]): Pick<Finding, 'fromMs' | 'untilMs'> {
  let fromMs = Number.POSITIVE_INFINITY;
  let untilMs = Number.NEGATIVE_INFINITY;
  for (const { timeMs } of lines) {
    fromMs = Math.min(fromMs, timeMs);
    untilMs = Math.max(untilMs, timeMs);
  }
  return { fromMs, untilMs };
}

export type Detector = (situation: Situation) => readonly Finding[];
