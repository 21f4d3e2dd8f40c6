/**
 * Five conflict-free replicated data types (Shapiro, Preguiça, Baquero, Zawirski: SSS 2011, and the specifications in
 * INRIA RR-7506). Each has an operation-based form, in which concurrent operations commute, and a state-based form, in
 * which states are a join semilattice.
 *
 * - g_counter, pn_counter (Specifications 6 and 7): per-replica totals of increments and decrements. The
 * operation-based form needs only one number, but keeps per-replica totals too, to show whose increments are missing or
 * counted twice.
 * - or_set (Specification 15): an element is present while at least one of its additions has not been observed by a
 * removal, so additions win. The state-based form needs no tombstones (Bieniusa et al., RR-8083, 2012): if a peer's
 * clock covers an addition that the peer does not store, the addition was removed.
 * - two_phase_set (Specification 12): a removed element can never be added again.
 * - lww_register (Specification 9): the largest timestamp wins, and ties go to the higher replica index.
 *
 * Merging is linear in the payload size, except for or_set, which is quadratic in the number of additions. That number
 * stays small because an addition replaces the additions that it has observed.
 */
import type { Milliseconds, NodeIndex } from '../../../kernel/units.ts';
import type { Command, ResponseValue } from '../protocol.ts';
import { type Clock, joinClocks, NO_CLOCK, withEntry } from '../vector-clock.ts';

export const DATA_TYPES = ['g_counter', 'pn_counter', 'or_set', 'two_phase_set', 'lww_register'] as const;
export type DataType = (typeof DATA_TYPES)[number];

/** An addition, identified by the operation that made it. */
interface Addition {
  readonly element: number;
  readonly node: NodeIndex;
  readonly count: number;
}

export type Payload =
  | { readonly kind: 'counter'; readonly up: Clock; readonly down: Clock }
  | { readonly kind: 'or_set'; readonly additions: readonly Addition[] }
  | { readonly kind: 'two_phase_set'; readonly added: readonly number[]; readonly removed: readonly number[] }
  | {
      readonly kind: 'register';
      readonly value: number | null;
      readonly stampMs: Milliseconds;
      readonly node: NodeIndex;
    };

/** The effect of an operation on each replica. */
export type Effect =
  | { readonly kind: 'count'; readonly up: number; readonly down: number }
  /** `seen` lists the observed additions of the element, which this operation removes. */
  | {
      readonly kind: 'or_set';
      readonly element: number;
      readonly isAdded: boolean;
      readonly seen: readonly Addition[];
    }
  | { readonly kind: 'two_phase_set'; readonly element: number; readonly isAdded: boolean }
  | { readonly kind: 'assign'; readonly value: number; readonly stampMs: Milliseconds };

/** The `count`-th update from `node`. `context` is the node's clock at the time of the update. */
export interface Operation {
  readonly node: NodeIndex;
  readonly count: number;
  readonly context: Clock;
  readonly key: number;
  readonly effect: Effect;
}

const EMPTY: Readonly<Record<DataType, Payload>> = {
  g_counter: { kind: 'counter', up: NO_CLOCK, down: NO_CLOCK },
  pn_counter: { kind: 'counter', up: NO_CLOCK, down: NO_CLOCK },
  or_set: { kind: 'or_set', additions: [] },
  two_phase_set: { kind: 'two_phase_set', added: [], removed: [] },
  lww_register: { kind: 'register', value: null, stampMs: 0, node: 0 },
};

export function emptyPayload(dataType: DataType): Payload {
  return EMPTY[dataType];
}

/** The update commands of each data type. */
export const UPDATES: Readonly<Record<DataType, readonly string[]>> = {
  g_counter: ['increment'],
  pn_counter: ['increment', 'decrement'],
  or_set: ['add', 'remove'],
  two_phase_set: ['add', 'remove'],
  lww_register: ['write'],
};

/** Computes a command's effect at the origin replica. Returns undefined for a no-op. */
export function prepare(payload: Payload, command: Command, clockMs: Milliseconds): Effect | undefined {
  const { kind, value = 1 } = command;
  switch (payload.kind) {
    case 'counter':
      return kind === 'increment' ? { kind: 'count', up: value, down: 0 } : { kind: 'count', up: 0, down: value };
    case 'or_set': {
      const seen = payload.additions.filter(({ element }) => element === value);
      const isAdded = kind === 'add';
      return isAdded || seen.length > 0 ? { kind: 'or_set', element: value, isAdded, seen } : undefined;
    }
    case 'two_phase_set': {
      const isAdded = kind === 'add';
      const existing = isAdded ? payload.added : payload.removed;
      const hasEffect = !existing.includes(value) && (isAdded || payload.added.includes(value));
      return hasEffect ? { kind: 'two_phase_set', element: value, isAdded } : undefined;
    }
    case 'register':
      return { kind: 'assign', value, stampMs: Math.max(clockMs, payload.stampMs + 1) };
  }
}

export function applyOperation(payload: Payload, { node, count, effect }: Operation): Payload {
  if (effect.kind === 'count' && payload.kind === 'counter') {
    const { up, down } = payload;
    return {
      kind: 'counter',
      up: effect.up === 0 ? up : withEntry(up, node, (up[node] ?? 0) + effect.up),
      down: effect.down === 0 ? down : withEntry(down, node, (down[node] ?? 0) + effect.down),
    };
  }
  if (effect.kind === 'or_set' && payload.kind === 'or_set') {
    const { element, isAdded, seen } = effect;
    const remaining = payload.additions.filter((each) => !contains(seen, each));
    return { kind: 'or_set', additions: isAdded ? sorted([...remaining, { element, node, count }]) : remaining };
  }
  if (effect.kind === 'two_phase_set' && payload.kind === 'two_phase_set') {
    const { added, removed } = payload;
    if (effect.isAdded) return { kind: 'two_phase_set', added: union(added, [effect.element]), removed };
    return { kind: 'two_phase_set', added, removed: union(removed, [effect.element]) };
  }
  if (effect.kind === 'assign' && payload.kind === 'register')
    return later(payload, { kind: 'register', value: effect.value, stampMs: effect.stampMs, node });
  return payload;
}

/** Joins two payloads, given the clock of each replica. Returns `mine` itself if nothing changes. */
export function mergePayloads(mine: Payload, theirs: Payload, myClock: Clock, theirClock: Clock): Payload {
  if (mine === theirs) return mine;
  if (mine.kind === 'counter' && theirs.kind === 'counter') {
    const up = joinClocks(mine.up, theirs.up);
    const down = joinClocks(mine.down, theirs.down);
    return up === mine.up && down === mine.down ? mine : { kind: 'counter', up, down };
  }
  if (mine.kind === 'or_set' && theirs.kind === 'or_set') {
    const kept = mine.additions.filter((each) => !isCovered(each, theirClock) || contains(theirs.additions, each));
    const unseen = theirs.additions.filter((each) => !isCovered(each, myClock));
    if (unseen.length === 0 && kept.length === mine.additions.length) return mine;
    return { kind: 'or_set', additions: sorted([...kept, ...unseen]) };
  }
  if (mine.kind === 'two_phase_set' && theirs.kind === 'two_phase_set') {
    const added = union(mine.added, theirs.added);
    const removed = union(mine.removed, theirs.removed);
    return added === mine.added && removed === mine.removed ? mine : { kind: 'two_phase_set', added, removed };
  }
  return mine.kind === 'register' && theirs.kind === 'register' ? later(mine, theirs) : mine;
}

type Register = Extract<Payload, { kind: 'register' }>;

function later(mine: Register, theirs: Register): Register {
  return (theirs.stampMs - mine.stampMs || theirs.node - mine.node) > 0 ? theirs : mine;
}

/** The value that a read returns. */
export function readPayload(payload: Payload): ResponseValue {
  switch (payload.kind) {
    case 'counter':
      return sumOf(payload.up) - sumOf(payload.down);
    case 'or_set':
      return payload.additions
        .map(({ element }) => element)
        .filter((element, index, all) => all.indexOf(element) === index);
    case 'two_phase_set':
      return payload.added.filter((element) => !payload.removed.includes(element));
    case 'register':
      return payload.value;
  }
}

export function areSameValues(a: ResponseValue, b: ResponseValue): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  return a.length === b.length && a.every((element, index) => element === b[index]);
}

function isCovered({ node, count }: Addition, clock: Clock): boolean {
  return (clock[node] ?? 0) >= count;
}

function contains(additions: readonly Addition[], { node, count }: Addition): boolean {
  return additions.some((each) => each.node === node && each.count === count);
}

function sorted(additions: readonly Addition[]): Addition[] {
  return additions.toSorted((a, b) => a.element - b.element || a.node - b.node || a.count - b.count);
}

/** Returns the sorted union, or `mine` itself if it already contains `theirs`. */
function union(mine: readonly number[], theirs: readonly number[]): readonly number[] {
  const unseen = theirs.filter((element) => !mine.includes(element));
  return unseen.length === 0 ? mine : [...mine, ...unseen].sort((a, b) => a - b);
}

function sumOf(clock: Clock): number {
  return clock.reduce((sum, count) => sum + count, 0);
}
