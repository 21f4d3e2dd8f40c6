/**
 * Clocks that are one point on a line: Lamport clocks (1978) and hybrid logical clocks (Kulkarni, Demirbas, Madappa,
 * Avva, Leone 2014), which keep close to physical time. Whatever knows a version has a later clock; the reverse does
 * not follow. So two versions with the same clock are concurrent, and of two others it is certain only that the later
 * one is not before. Versions of one node are ordered, since a node has its writes in turn.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { epochUnitOf } from '../../../kernel/epoch-unit.ts';
import { type ClockKind, isCount, isRecord, type Relation } from './clock-kind.ts';

/** Nanoseconds of a whole one are apart, for a double cannot count them all. */
export type Reading = readonly [time: number, nanoseconds: number, logical: number];

export const lamportClocks: ClockKind = {
  title: 'Lamport clocks',
  paper: 'lamport1978',
  example: '7',
  blindSpot: 'A smaller Lamport clock means earlier or concurrent: only vector clocks tell which.',
  ...scalarOrder((clock) =>
    isCount(clock)
      ? [clock, 0, 0]
      : typeof clock === 'string' && /^\d+$/.test(clock)
        ? [Number(clock), 0, 0]
        : undefined,
  ),
};

export const hybridLogicalClocks: ClockKind = {
  title: 'hybrid logical clocks',
  paper: 'kulkarni2014',
  example: '{"physical": 1700000000000, "logical": 2}',
  blindSpot: 'A smaller hybrid logical clock means earlier or concurrent: only vector clocks tell which.',
  ...scalarOrder(hybridReading),
};

const PHYSICAL = ['physical', 'physical_ms', 'wall', 'wall_time', 'walltime', 'pt', 'l'];
const LOGICAL = ['logical', 'counter', 'c'];

/**
 * Both members and no other; also `1700000000000.2`, with a point, comma or colon before the logical part. The physical
 * part is in any unit since 1970: CockroachDB has nanoseconds, YugabyteDB microseconds.
 */
export function hybridReading(clock: Json): Reading | undefined {
  if (typeof clock === 'string') {
    const [, time, logical] = /^(\d+)[.,:](\d+)$/.exec(clock) ?? [];
    return time === undefined ? undefined : [...physicalTime(time), Number(logical)];
  }
  if (!isRecord(clock) || Object.keys(clock).length !== 2) return undefined;
  const [time, logical] = [PHYSICAL, LOGICAL].map((names) => names.map((name) => clock[name]).find(isWhole));
  return time === undefined || logical === undefined ? undefined : [...physicalTime(String(time)), Number(logical)];
}

/** Nanoseconds have too many digits for a number. */
function isWhole(value: Json | undefined): value is number | string {
  return isCount(value) || (typeof value === 'string' && /^\d{1,20}$/.test(value));
}

/** Milliseconds, and the nanoseconds beyond them. */
function physicalTime(digits: string): readonly [number, number] {
  const unit = epochUnitOf(Number(digits));
  if (unit === 'seconds') return [Number(digits) * 1000, 0];
  if (unit === 'microseconds') return [Number(digits.slice(0, -3)), Number(digits.slice(-3)) * 1000];
  if (unit === 'nanoseconds') return [Number(digits.slice(0, -6)), Number(digits.slice(-6))];
  return [Number(digits), 0];
}

/** Below 0 if the first is earlier. */
export function compareReadings(one: Reading, other: Reading): number {
  return one[0] - other[0] || one[1] - other[1] || one[2] - other[2];
}

const NO_READING: Reading = [0, 0, 0];

function scalarOrder(read: (clock: Json) => Reading | undefined): Pick<ClockKind, 'fits' | 'order'> {
  return {
    fits: (clock) => read(clock) !== undefined,
    order: (versions) => {
      const readings = versions.map(({ clock }) => read(clock) ?? NO_READING);
      return (one, other): Relation => {
        const difference = compareReadings(readings[one] ?? NO_READING, readings[other] ?? NO_READING);
        const node = versions[one]?.node;
        const isSameNode = node !== undefined && node === versions[other]?.node;
        if (difference === 0) return one === other || isSameNode ? 'equal' : 'concurrent';
        if (isSameNode) return difference < 0 ? 'before' : 'after';
        return difference < 0 ? 'before_or_concurrent' : 'after_or_concurrent';
      };
    },
  };
}
