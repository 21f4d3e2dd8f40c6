/**
 * What goes wrong during a trial, when, and whom it meets.
 *
 * Faults that strike anywhere find little: a wrong program passes by luck. So they are aimed at the leader, or where there
 * is none at the node that last acknowledged a change, and a cut lasts longer than an election takes.
 */
import type { Prng } from '../../kernel/prng.ts';
import type { Disturbance } from './network.ts';
import { type Stage, Succession } from './succession.ts';

export const FAULT_KINDS = [
  'cut',
  'one-way',
  'bridge',
  'succession',
  'loss',
  'delay',
  'duplicate',
  'pause',
  'kill',
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

/** From one node to another, by their numbers. */
export type Link = readonly [from: number, to: number];

export interface PlannedFault {
  readonly kind: FaultKind;
  /** Since the first success. */
  readonly afterMs: number;
  readonly forMs: number;
  /** Given when a fault is repeated; otherwise drawn when it strikes. */
  readonly target?: Target;
}

export interface Target {
  /** The leader, at the time. A repeated fault follows whoever leads then. */
  readonly aimedAt: number;
  /** Of faults of the network. */
  readonly links: readonly Link[];
  /** Of faults that strike processes. */
  readonly processes: readonly number[];
}

const HOLDS_MS: Readonly<Record<FaultKind, number>> = {
  cut: 3_500,
  'one-way': 3_500,
  bridge: 3_500,
  succession: 14_000,
  loss: 2_500,
  delay: 2_500,
  duplicate: 2_500,
  pause: 1_750,
  kill: 1_000,
};
/** Of the first fault, however little time there is. */
const HOLDS_MIN_MS = 1_750;
const QUIET_BEFORE_MS = 500;
/** Enough for a leader that was cut off to notice, and to do something wrong about it. */
const QUIET_AFTER_MS = 800;

/** A succession that must leave time for other requested kinds still gets this long. */
const SUCCESSION_MIN_MS = HOLDS_MS.succession / 2;

export const NODES_MIN: Readonly<Record<FaultKind, number>> = {
  cut: 2,
  'one-way': 2,
  bridge: 3,
  succession: 2,
  loss: 2,
  delay: 2,
  duplicate: 2,
  pause: 1,
  kill: 1,
};

/** With fewer nodes, the fault would do nothing. */
export function canStrike(kind: FaultKind, nodes: number): boolean {
  return nodes >= NODES_MIN[kind];
}

export function isNetworkFault(kind: FaultKind): boolean {
  return kind !== 'pause' && kind !== 'kill';
}

/**
 * Schedules the kinds in rotation, with a quiet period between faults, until the time is used up. With `isEveryKindNeeded`,
 * a succession is shortened to leave time for the kinds after it.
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
    const kind = kinds[index % kinds.length] ?? 'cut';
    const leftMs = durationMs - QUIET_AFTER_MS - atMs;
    if (leftMs < HOLDS_MS[kind] / 2 && faults.length > 0) return faults;
    const unreservedMs = Math.max(SUCCESSION_MIN_MS, leftMs - timeFor(needed.slice(index + 1), true));
    const forMs = Math.min(HOLDS_MS[kind], unreservedMs, Math.max(HOLDS_MIN_MS, leftMs));
    faults.push({ kind, afterMs: atMs, forMs });
    atMs += forMs + QUIET_AFTER_MS;
  }
  return faults;
}

/** A duration in which `planFaults` schedules every kind. */
export function durationToFit(kinds: readonly FaultKind[], isEveryKindNeeded: boolean): number {
  return QUIET_BEFORE_MS + timeFor(firstRotation(kinds), isEveryKindNeeded);
}

/** Includes the quiet period after the last fault. */
export function durationOf(faults: readonly PlannedFault[]): number {
  return Math.max(0, ...faults.map(({ afterMs, forMs }) => afterMs + forMs + QUIET_AFTER_MS));
}

/** The shortest prefix that contains every kind. */
function firstRotation(kinds: readonly FaultKind[]): readonly FaultKind[] {
  return kinds.slice(0, Math.max(...FAULT_KINDS.map((kind) => kinds.indexOf(kind))) + 1);
}

function timeFor(kinds: readonly FaultKind[], isShortened: boolean): number {
  const lengthOf = (kind: FaultKind): number =>
    kind === 'succession' && isShortened ? SUCCESSION_MIN_MS : HOLDS_MS[kind];
  return kinds.reduce((sum, kind) => sum + lengthOf(kind) + QUIET_AFTER_MS, 0);
}

/** Replaces default faults of which none took effect. */
export function fallbackPause(afterMs: number): PlannedFault {
  return { kind: 'pause', afterMs, forMs: HOLDS_MS.pause };
}

export interface Aim {
  readonly nodes: number;
  /** The leader. */
  readonly at: number;
  /** How many faults of any kind came before. */
  readonly before: number;
  readonly random: Prng;
}

export function chooseTarget(kind: FaultKind, aim: Aim): Target {
  const others = shuffled(
    Array.from({ length: aim.nodes }, (_, node) => node).filter((node) => node !== aim.at),
    aim.random,
  );
  if (kind === 'pause') return { aimedAt: aim.at, links: [], processes: [aim.at] };
  // Alternates between all nodes at once and the target alone.
  const killed = aim.before % 2 === 0 ? [aim.at, ...others] : [aim.at];
  if (kind === 'kill') return { aimedAt: aim.at, links: [], processes: killed };
  return { aimedAt: aim.at, links: allLinks(aim.nodes).filter(linkChooser(kind, aim, others)), processes: [] };
}

function linkChooser(kind: FaultKind, { nodes, at, before }: Aim, others: readonly number[]): (link: Link) => boolean {
  const isTurned = before % 2 === 1;
  if (kind === 'cut') {
    // In turns the largest minority, which can fool a wrong quorum, and the node alone.
    const size = isTurned ? 1 : Math.max(1, Math.floor((nodes - 1) / 2));
    const side = new Set([at, ...others.slice(0, size - 1)]);
    return ([from, to]) => side.has(from) !== side.has(to);
  }
  if (kind === 'one-way') return ([from, to]) => (isTurned ? from : to) === at;
  if (kind === 'bridge') {
    // The leader is in one of the halves: as the one that both can talk to, it would lose no follower.
    const [middle, ...rest] = others;
    const side = new Set([at, ...rest.slice(0, Math.floor((rest.length - 1) / 2))]);
    return ([from, to]) => from !== middle && to !== middle && side.has(from) !== side.has(to);
  }
  return () => true;
}

function allLinks(nodes: number): Link[] {
  const numbers = Array.from({ length: nodes }, (_, node) => node);
  return numbers.flatMap((from) => numbers.flatMap((to): Link[] => (from === to ? [] : [[from, to]])));
}

function shuffled(numbers: readonly number[], random: Prng): number[] {
  const result = [...numbers];
  for (let last = result.length - 1; last > 0; last--) {
    const other = random.nextInt(last + 1);
    [result[last], result[other]] = [result[other] ?? 0, result[last] ?? 0];
  }
  return result;
}

/** A repeated fault meets whoever plays the part now: the two nodes change places. */
export function aimAgain({ aimedAt, links, processes }: Target, at: number): Target {
  const swapped = (node: number): number => (node === aimedAt ? at : node === at ? aimedAt : node);
  return {
    aimedAt: at,
    links: links.map(([from, to]) => [swapped(from), swapped(to)]),
    processes: processes.map(swapped),
  };
}

const LOSS_PROBABILITY = 0.3;
const DUPLICATE_PROBABILITY = 0.3;
const DELAY_MS = 200;

export interface Strike {
  readonly disturbance: Disturbance;
  /** Faults that change while they last: what changes, and when next. */
  readonly change?: () => number;
}

/** What the fault does to messages; undefined for those that strike a process. */
export function strikeLinks(kind: FaultKind, { links }: Target, random: Prng, stage: Stage): Strike | undefined {
  if (!isNetworkFault(kind)) return undefined;
  if (kind === 'succession') {
    const nodes = [...new Set(links.flat())];
    const succession = new Succession(shuffled(nodes, random), stage);
    return { disturbance: succession.disturbance, change: () => succession.change() };
  }
  const isPartial = kind === 'loss' || kind === 'delay' || kind === 'duplicate';
  const concerned = new Set(links.map(([from, to]) => `${from} ${to}`));
  return {
    disturbance: {
      concerns: (from, to) => concerned.has(`${from} ${to}`),
      lossProbability: isPartial ? (kind === 'loss' ? LOSS_PROBABILITY : 0) : 1,
      duplicateProbability: kind === 'duplicate' ? DUPLICATE_PROBABILITY : 0,
      delayMs: kind === 'delay' ? DELAY_MS : 0,
      struck: 0,
    },
  };
}
