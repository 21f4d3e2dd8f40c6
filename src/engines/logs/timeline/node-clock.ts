/**
 * What one writer's time stamps tell: when it wrote, in which order, when it was silent, and when its clock jumped
 * back.
 */
import { nearestYear } from '../../../kernel/calendar.ts';
import { inNearestYear, type TimeStamp } from '../lines/time-stamp.ts';
import { SILENCE_MIN_MS } from '../thresholds.ts';

export interface NodeClock {
  /** Of the last line with a stamp; undefined before the first. */
  nowMs: number | undefined;
  firstMs: number | undefined;
  /** Steps from one stamp to the next; a log whose newest lines come first has more that go back. */
  forward: number;
  backward: number;
  /** Whether any of its stamps has a year; the others are of the nearest. */
  hasYear: boolean;
  hasZone: boolean;
  /** Digits of the stamps: 1000 for whole seconds. */
  resolutionMs: number;
  /** Times without a line, as {@link spansIn} reads them. */
  silences: number[];
  /** Where time went back, in a log that otherwise goes forward; written the same way. */
  steps: number[];
  yearsAdded: number;
  /** The last zone that was written, ahead of UTC. */
  zoneMs: number;
}

/** From the stamp of one line to that of the next. */
export interface Silence {
  readonly fromMs: number;
  readonly untilMs: number;
}

const STEPS_MAX = 1000;
/** A restart is dated by the silence before it, so a long log needs many. */
const SILENCES_MAX = 50_000;
const HALF_YEAR_MS = 183 * 86_400_000;
const YEAR_MS = 366 * 86_400_000;

/** Numbers that follow each other take a quarter of the memory, and logs of servers have thousands. */
export function spansIn(times: readonly number[]): readonly Silence[] {
  return Array.from({ length: times.length / 2 }, (_, place) => ({
    fromMs: times[2 * place] as number,
    untilMs: times[2 * place + 1] as number,
  }));
}

/** The same clock, set forward. */
export function movedClock(clock: NodeClock, byMs: number): NodeClock {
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

/** Returns by how much the stamps so far were set forward: they had no year until this one told it. */
export function tick(clock: NodeClock, stamp: TimeStamp): number {
  const movedMs = stamp.hasYear && !clock.hasYear && clock.nowMs !== undefined ? datedBy(clock, stamp.ms) : 0;
  pass(clock, stamp);
  return movedMs;
}

function datedBy(clock: NodeClock, referenceMs: number): number {
  const { nowMs = 0 } = clock;
  const movedMs = nearestYear(nowMs, referenceMs) - nowMs;
  Object.assign(clock, movedClock(clock, movedMs));
  return movedMs;
}

function pass(clock: NodeClock, stamp: TimeStamp): void {
  let { ms } = stamp;
  clock.hasZone &&= stamp.hasZone;
  if (stamp.resolutionMs > clock.resolutionMs) clock.resolutionMs = stamp.resolutionMs;
  if (stamp.hasYear) {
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
  if (stamp.hasZone) clock.zoneMs = stamp.zoneMs;
  // One program writes its zone and another does not, on one machine.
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

/** The clock of a node that wrote several logs at once: it was silent when none of them was written. */
export function joinClocks(clocks: readonly NodeClock[]): NodeClock {
  const [first, ...others] = clocks as [NodeClock];
  const sum = (count: (clock: NodeClock) => number): number => clocks.reduce((all, clock) => all + count(clock), 0);
  const known = (time: (clock: NodeClock) => number | undefined): number[] =>
    clocks.map(time).filter((each) => each !== undefined);
  return {
    nowMs: Math.max(...known(({ nowMs }) => nowMs)),
    firstMs: Math.min(...known(({ firstMs }) => firstMs)),
    forward: sum(({ forward }) => forward),
    backward: sum(({ backward }) => backward),
    hasYear: clocks.some(({ hasYear }) => hasYear),
    hasZone: clocks.every(({ hasZone }) => hasZone),
    resolutionMs: Math.max(...clocks.map(({ resolutionMs }) => resolutionMs)),
    silences: others
      .reduce((common, clock) => commonSilences(common, quietTimes(clock)), quietTimes(first))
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

/** Also before the first line and after the last. */
function quietTimes({ silences, firstMs = Infinity, nowMs = firstMs }: NodeClock): Silence[] {
  return [
    { fromMs: Number.NEGATIVE_INFINITY, untilMs: firstMs },
    ...spansIn(silences),
    { fromMs: nowMs, untilMs: Infinity },
  ];
}

function commonSilences(some: readonly Silence[], others: readonly Silence[]): Silence[] {
  const common: Silence[] = [];
  let next = 0;
  for (const one of some) {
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
