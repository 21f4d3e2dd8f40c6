/** The timetable of the faults in a run with real nodes. A partition lasts longer than an election. */

import { itemAt } from '../../../kernel/invariant.ts';
import type { FaultKind } from './kinds.ts';
import { FAULTS } from './kinds.ts';
import type { Target } from './target.ts';

export interface PlannedFault {
  readonly kind: FaultKind;
  /** The start time, relative to the first successful request. */
  readonly afterMs: number;
  readonly forMs: number;
  /** Set in a replay; otherwise chosen when the fault is injected. */
  readonly target?: Target;
}

/** Minimum duration of the first fault, even in a very short run. */
const DURATION_MIN_MS = 1_750;
export const QUIET_BEFORE_MS = 500;
/** Long enough for a formerly isolated leader to notice the healed network and expose a bug. */
export const QUIET_AFTER_MS = 800;

/** Minimum duration of leader churn when it must leave time for other requested kinds. */
const LEADER_CHURN_MIN_MS = FAULTS.succession.durationMs / 2;

/**
 * Schedules the kinds in rotation, with a quiet period between faults, until the time is used up. With
 * `isEveryKindNeeded`, leader churn is shortened to leave time for the kinds after it.
 */
export function planFaults(
  kinds: readonly FaultKind[],
  durationMs: number,
  isEveryKindNeeded: boolean,
): PlannedFault[] {
  const faults: PlannedFault[] = [];
  const needed = isEveryKindNeeded ? firstRotation(kinds) : [];
  let atMs = QUIET_BEFORE_MS;
  for (let index = 0; kinds.length > 0; index++) {
    const kind = itemAt(kinds, index % kinds.length);
    const leftMs = durationMs - QUIET_AFTER_MS - atMs;
    if (leftMs < FAULTS[kind].durationMs / 2 && faults.length > 0) return faults;
    const unreservedMs = Math.max(LEADER_CHURN_MIN_MS, leftMs - totalDurationMs(needed.slice(index + 1), true));
    const forMs = Math.min(FAULTS[kind].durationMs, unreservedMs, Math.max(DURATION_MIN_MS, leftMs));
    faults.push({ kind, afterMs: atMs, forMs });
    atMs += forMs + QUIET_AFTER_MS;
  }
  return faults;
}

/** A duration in which `planFaults` schedules every kind. */
export function durationToFit(kinds: readonly FaultKind[], isEveryKindNeeded: boolean): number {
  return QUIET_BEFORE_MS + totalDurationMs(firstRotation(kinds), isEveryKindNeeded);
}

/** Includes the quiet period after the last fault. */
export function durationOf(faults: readonly PlannedFault[]): number {
  return Math.max(0, ...faults.map(({ afterMs, forMs }) => afterMs + forMs + QUIET_AFTER_MS));
}

/** The shortest prefix that contains every kind, and every `start` and `upgrade`, each of which changes one node. */
function firstRotation(kinds: readonly FaultKind[]): readonly FaultKind[] {
  const isNeeded = (kind: FaultKind, index: number): boolean =>
    kind === 'start' || kind === 'upgrade' || kinds.indexOf(kind) === index;
  return kinds.slice(0, kinds.findLastIndex(isNeeded) + 1);
}

function totalDurationMs(kinds: readonly FaultKind[], isShortened: boolean): number {
  const lengthOf = (kind: FaultKind): number =>
    kind === 'succession' && isShortened ? LEADER_CHURN_MIN_MS : FAULTS[kind].durationMs;
  return kinds.reduce((sum, kind) => sum + lengthOf(kind) + QUIET_AFTER_MS, 0);
}

/** The fallback when none of the default faults took effect. */
export function fallbackPause(afterMs: number): PlannedFault {
  return { kind: 'pause', afterMs, forMs: FAULTS.pause.durationMs };
}
