/**
 * Points on a ring of 2^32 positions, or of 2^64, and the first at or after a given one, in O(1) expected time: the
 * upper bits of a position lead through a table to where the search begins.
 */
import { fail } from '../../kernel/failure.ts';

export interface RingPoint {
  readonly position: number;
  /** The lower 32 bits, on a ring of 2^64 positions. */
  readonly fraction?: number;
  /** Index of the node. */
  readonly owner: number;
}

export interface Ring {
  /** Ascending. */
  readonly positions: Uint32Array;
  readonly fractions: Uint32Array;
  readonly owners: Uint32Array;
  /** For each value of the upper bits the first point that is not below them. */
  readonly starts: Uint32Array;
  /** By how much a position is shifted to leave only the upper bits. */
  readonly shift: number;
}

const BITS_MAX = 20;
/** A second or two, and 200 MB. */
const POINTS_MAX = 2_000_000;

/** To be asked before points are made. */
export function checkPointCount(points: number): void {
  if (points <= POINTS_MAX) return;
  fail('input/too_large', {
    message: 'the ring would have too many points',
    path: 'virtual_nodes',
    received: `${points} points`,
    expected: `at most ${POINTS_MAX} on the whole ring`,
    nextStep: 'Call it again with virtual_nodes=100: more would hardly even out the load further.',
  });
}

/** Of points at the same position the first one has it. */
export function createRing(points: readonly RingPoint[]): Ring {
  const sorted = [...points].sort((a, b) => a.position - b.position || (a.fraction ?? 0) - (b.fraction ?? 0));
  const positions = Uint32Array.from(sorted, ({ position }) => position);
  const bits = Math.min(BITS_MAX, Math.ceil(Math.log2(2 * points.length + 2)));
  const starts = new Uint32Array(2 ** bits);
  let point = 0;
  for (let upper = 0; upper < starts.length; upper++) {
    while (point < positions.length && (positions[point] as number) < upper * 2 ** (32 - bits)) point += 1;
    starts[upper] = point;
  }
  return {
    positions,
    fractions: Uint32Array.from(sorted, ({ fraction }) => fraction ?? 0),
    owners: Uint32Array.from(sorted, ({ owner }) => owner),
    starts,
    shift: 32 - bits,
  };
}

/** Index of the first point at or after `position`; after the last comes the first. */
export function firstAt({ positions, fractions, starts, shift }: Ring, position: number, fraction = 0): number {
  let point = starts[position >>> shift] as number;
  while (point < positions.length) {
    const at = positions[point] as number;
    if (at > position || (at === position && (fractions[point] as number) >= fraction)) return point;
    point += 1;
  }
  return 0;
}

/** The first `count` nodes that are met from a point on. */
export function distinctOwners({ owners }: Ring, point: number, count: number): readonly number[] {
  const found = new Set<number>();
  for (let step = 0; step < owners.length && found.size < count; step++) {
    found.add(owners[(point + step) % owners.length] as number);
  }
  return [...found];
}
