/** The result of a detector: a failure mode, a score and the supporting lines. */

import type { CitedLine } from '../../model/event.ts';
import type { FailureMode } from '../../model/failure-modes.ts';
import { hullOf, type Span } from '../../model/time-index.ts';
import type { Incident, IncidentEvent } from '../../table/timeline/incident.ts';
import type { LeadershipPeriod } from '../analysis/leadership.ts';
import type { NodeFault } from '../analysis/node-faults.ts';
import type { RankedBurst } from '../rank-bursts.ts';

/**
 * The basis of a finding: an explicit log line, a comparison of several logs, or circumstantial evidence.
 */
export type Basis = 'line' | 'logs' | 'hint';

export interface Finding {
  readonly mode: FailureMode;
  readonly basis: Basis;
  /** From 0 to 1: how well the evidence fits, not a probability. */
  readonly score: number;
  /** One sentence that describes the failure and names the affected nodes. */
  readonly cause: string;
  /** A clause with the explanations between which the logs cannot decide. */
  readonly possibleCauses?: string;
  readonly nodes: readonly number[];
  readonly fromMs: number;
  readonly untilMs: number;
  /** Most relevant first. */
  readonly evidence: readonly CitedLine[];
  /** The line of the evidence that states the cause, if it is not the first. */
  readonly decisiveLine?: CitedLine;
  /** The log or metric that would confirm an uncertain finding. */
  readonly confirmWith?: string;
  /** Set by the refutation step if the logs contradict the finding, with the contradicting lines. */
  readonly isDoubted?: true;
  readonly against?: readonly CitedLine[];
  /** `cause` only restates the cited lines, so it is true even if the failure mode is uncertain. */
  readonly isRestated?: true;
  /** A test injected the failure, so no other finding can be its cause. */
  readonly isInjected?: true;
}

/** The input of every detector. */
export interface Situation extends Incident {
  /** Most relevant first. */
  readonly bursts: readonly RankedBurst[];
  readonly faults: readonly NodeFault[];
  readonly leaderships: readonly LeadershipPeriod[];
}

/** Returns the time span from the earliest line to the last repeat of any. */
export function spanOf(lines: readonly (CitedLine & { readonly repeatedForMs?: number })[]): Span {
  return hullOf(lines.map(({ timeMs, repeatedForMs = 0 }) => ({ fromMs: timeMs, untilMs: timeMs + repeatedForMs })));
}

/** Also cites the line with the reason: `Cannot open channel to 2` means little without `UnknownHostException`. */
export function withReason(event: IncidentEvent): readonly IncidentEvent[] {
  const { reasonLine: line } = event;
  return line === undefined ? [event] : [event, { ...event, line }];
}

export type Detector = (situation: Situation) => readonly Finding[];
