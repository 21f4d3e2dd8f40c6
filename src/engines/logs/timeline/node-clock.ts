/** Tracks one writer's timestamps: their range and order, silent periods, and backward jumps. */

import { nearestYear } from '../../../kernel/calendar.ts';
import { inNearestYear, type Timestamp } from '../lines/timestamp.ts';
import { SILENCE_MIN_MS } from '../thresholds.ts';

export interface NodeClock {
  /** The most recent timestamp; undefined before the first. */
  nowMs: number | undefined;
  firstMs: number | undefined;
  /** Counts of forward and backward steps between timestamps. A newest-first log has more backward steps. */
  forward: number;
  backward: number;
  /** Whether any timestamp has a year. Timestamps without one use the nearest year. */
  hasYear: boolean;
  hasZone: boolean;
  /** Timestamp precision: 1000 for whole seconds. */
  resolutionMs: number;
  /** Gaps between lines, as flat start and end pairs (see {@link spansIn}). */
  silences: number[];
  /** Backward jumps, in the same encoding. */
  steps: number[];
  yearsAdded: number;
  /** UTC offset of the most recent time zone. */
  zoneMs: number;
}

/** The interval between the timestamps of two consecutive lines. */
export interface Silence {
  readonly fromMs: number;
  readonly untilMs: number;
}

const STEPS_MAX = 1000;
/** The silence before a restart determines its time, so a long log needs a high limit. */
const SILENCES_MAX = 50_000;
const HALF_YEAR_MS = 183 * 86_400_000;
const YEAR_MS = 366 * 86_400_000;

/** Decodes flat start and end pairs. They take a quarter of the memory of objects, and a server log has thousands. */
export function spansIn(times: readonly number[]): readonly Silence[] {
  return Array.from({ length: times.length / 2 }, (_, index) => ({
    fromMs: times[2 * index] as number,
    untilMs: times[2 * index + 1] as number,
  }));
}

/** Returns a copy of the clock with all times shifted by `byMs`. */
export function shiftClock(clock: NodeClock, byMs: number): NodeClock {
  const move = (ms: number): number => ms + byMs;
  const { firstMs, nowMs, silences, steps } = clock;
  return {
    ...clock,
    firstMs: firstMs === undefined ? undefined : move(firstMs),
    nowMs: nowMs === undefined ? undefined : move(nowMs),
    silences: silences.map(move),
    steps: steps.map(move),
  };
}

export function newNodeClock(): NodeClock {
  return {
    nowMs: undefined,
    firstMs: undefined,
    forward: 0,
    backward: 0,
    hasYear: false,
    hasZone: true,
    resolutionMs: 1,
    silences: [],
    steps: [],
    yearsAdded: 0,
    zoneMs: 0,
  };
}

/**
 * Records a timestamp. If it is the first with a year, earlier times are shifted to match and the shift is returned.
 */
export function tick(clock: NodeClock, timestamp: Timestamp): number {
  const shiftMs = timestamp.hasYear && !clock.hasYear && clock.nowMs !== undefined ? applyYear(clock, timestamp.ms) : 0;
  advance(clock, timestamp);
  return shiftMs;
}

function applyYear(clock: NodeClock, referenceMs: number): number {
  const { nowMs = 0 } = clock;
  const shiftMs = nearestYear(nowMs, referenceMs) - nowMs;
  Object.assign(clock, shiftClock(clock, shiftMs));
  return shiftMs;
}

function advance(clock: NodeClock, timestamp: Timestamp): void {
  let { ms } = timestamp;
  clock.hasZone &&= timestamp.hasZone;
  if (timestamp.resolutionMs > clock.resolutionMs) clock.resolutionMs = timestamp.resolutionMs;
  if (timestamp.hasYear) {
    clock.hasYear = true;
  } else if (clock.hasYear) {
    ms = inNearestYear(ms, clock.nowMs ?? ms);
  } else {
    ms += clock.yearsAdded * YEAR_MS;
    // December is followed by January of the next year.
    if (clock.nowMs !== undefined && clock.nowMs - ms > HALF_YEAR_MS) {
      clock.yearsAdded++;
      ms += YEAR_MS;
    }
  }
  if (timestamp.hasZone) clock.zoneMs = timestamp.zoneMs;
  // Two programs on one machine may share a log, and only one of them may write the time zone.
  else if (clock.zoneMs !== 0 && isNearer(ms - clock.zoneMs, ms, clock.nowMs)) ms -= clock.zoneMs;
  const before = clock.nowMs;
  if (ms === before) return;
  clock.nowMs = ms;
  clock.firstMs ??= ms;
  if (before === undefined) return;
  if (ms > before) {
    clock.forward++;
    if (ms - before >= SILENCE_MIN_MS && clock.silences.length < 2 * SILENCES_MAX) clock.silences.push(before, ms);
  } else {
    clock.backward++;
    if (clock.steps.length < 2 * STEPS_MAX) clock.steps.push(before, ms);
  }
}

/** Merges the clocks of one node's concurrent logs. The node is silent only when all its logs are. */
export function joinClocks(clocks: readonly NodeClock[]): NodeClock {
  const [first, ...others] = clocks as [NodeClock];
  const sum = (count: (clock: NodeClock) => number): number => clocks.reduce((all, clock) => all + count(clock), 0);
  const definedTimes = (time: (clock: NodeClock) => number | undefined): number[] =>
    clocks.map(time).filter((each) => each !== undefined);
  return {
    nowMs: Math.max(...definedTimes(({ nowMs }) => nowMs)),
    firstMs: Math.min(...definedTimes(({ firstMs }) => firstMs)),
    forward: sum(({ forward }) => forward),
    backward: sum(({ backward }) => backward),
    hasYear: clocks.some(({ hasYear }) => hasYear),
    hasZone: clocks.every(({ hasZone }) => hasZone),
    resolutionMs: Math.max(...clocks.map(({ resolutionMs }) => resolutionMs)),
    silences: others
      .reduce((common, clock) => commonSilences(common, allSilences(clock)), allSilences(first))
      .filter(({ fromMs, untilMs }) => Number.isFinite(fromMs) && Number.isFinite(untilMs))
      .flatMap(({ fromMs, untilMs }) => [fromMs, untilMs]),
    steps: clocks.flatMap(({ steps }) => steps),
    yearsAdded: 0,
    zoneMs: 0,
  };
}

function isNearer(ms: number, otherMs: number, nowMs = 0): boolean {
  return Math.abs(ms - nowMs) < Math.abs(otherMs - nowMs);
}

/** Returns the silences, including the time before the first line and after the last. */
function allSilences({ silences, firstMs = Infinity, nowMs = firstMs }: NodeClock): Silence[] {
  return [
    { fromMs: Number.NEGATIVE_INFINITY, untilMs: firstMs },
    ...spansIn(silences),
    { fromMs: nowMs, untilMs: Infinity },
  ];
}

function commonSilences(silences: readonly Silence[], others: readonly Silence[]): Silence[] {
  const common: Silence[] = [];
  let next = 0;
  for (const one of silences) {
    while (next < others.length && (others[next] as Silence).untilMs <= one.fromMs) next++;
    for (let at = next; at < others.length && (others[at] as Silence).fromMs < one.untilMs; at++) {
      const other = others[at] as Silence;
      const silence = {
        fromMs: Math.max(one.fromMs, other.fromMs),
        untilMs: Math.min(one.untilMs, other.untilMs),
      };
      if (silence.untilMs - silence.fromMs >= SILENCE_MIN_MS) common.push(silence);
    }
  }
  return common;
}
