/**
 * Totally ordered clocks: Lamport clocks (1978) and hybrid logical clocks (Kulkarni, Demirbas, Madappa, Avva, Leone
 * 2014), which stay close to physical time. Causal precedence implies a smaller clock, but not conversely. Equal clocks
 * are therefore concurrent, and for unequal clocks it is only certain that the larger does not precede the smaller. The
 * versions of one node are ordered, since a node writes sequentially.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { epochUnitOf } from '../../../kernel/epoch-unit.ts';
import { type ClockKind, isCount, isRecord, type Relation } from './clock-kind.ts';

/** Sub-millisecond nanoseconds are stored separately, because a double cannot hold nanoseconds since 1970 exactly. */
export type Reading = readonly [time: number, nanoseconds: number, logical: number];

export const lamportClocks: ClockKind = {
  title: 'Lamport clocks',
  paper: 'lamport1978',
  example: '7',
  limitation: 'A smaller Lamport clock means earlier or concurrent. Only vector clocks distinguish the two.',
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
  limitation: 'A smaller hybrid logical clock means earlier or concurrent. Only vector clocks distinguish the two.',
  ...scalarOrder(hybridReading),
};

const PHYSICAL = ['physical', 'physical_ms', 'wall', 'wall_time', 'walltime', 'pt', 'l'];
const LOGICAL = ['logical', 'counter', 'c'];

/**
 * Parses an object with exactly a physical and a logical field, or a string such as `1700000000000.2` with a period,
 * comma or colon as separator. The physical part is an epoch time in any unit: CockroachDB uses nanoseconds and
 * YugabyteDB microseconds.
 */
export function hybridReading(clock: Json): Reading | undefined {
  if (typeof clock === 'string') {
    const [, time, logical] = /^(\d+)[.,:](\d+)$/.exec(clock) ?? [];
    return time === undefined ? undefined : [...physicalTime(time), Number(logical)];
  }
  if (!isRecord(clock) || Object.keys(clock).length !== 2) return undefined;
  const [time, logical] = [PHYSICAL, LOGICAL].map((names) => names.map((name) => clock[name]).find(isInteger));
  return time === undefined || logical === undefined ? undefined : [...physicalTime(String(time)), Number(logical)];
}

/** Digit strings are accepted because epoch nanoseconds exceed the safe integer range. */
function isInteger(value: Json | undefined): value is number | string {
  return isCount(value) || (typeof value === 'string' && /^\d{1,20}$/.test(value));
}

/** Splits an epoch time into milliseconds and the remaining nanoseconds. */
function physicalTime(digits: string): readonly [number, number] {
  const unit = epochUnitOf(Number(digits));
  if (unit === 'seconds') return [Number(digits) * 1000, 0];
  if (unit === 'microseconds') return [Number(digits.slice(0, -3)), Number(digits.slice(-3)) * 1000];
  if (unit === 'nanoseconds') return [Number(digits.slice(0, -6)), Number(digits.slice(-6))];
  return [Number(digits), 0];
}

/** Negative if the first reading is earlier. */
export function compareReadings(one: Reading, other: Reading): number {
  return one[0] - other[0] || one[1] - other[1] || one[2] - other[2];
}

const NO_READING: Reading = [0, 0, 0];

function scalarOrder(read: (clock: Json) => Reading | undefined): Pick<ClockKind, 'matches' | 'order'> {
  return {
    matches: (clock) => read(clock) !== undefined,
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
