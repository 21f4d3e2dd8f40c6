/**
 * Interval tree clocks (Almeida, Baquero, Fonte 2008), for dynamic sets of nodes. A stamp has an id, which is a part of
 * the interval [0, 1), and an event tree, which represents a counting function over that interval: a number, or a base
 * plus two subtrees. One version precedes another if its function is pointwise less or equal (section 5.2). Linear in
 * the size of the trees. Ids do not affect the comparison.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { type ClockKind, isCount, relationOf } from './clock-kind.ts';

type EventTree = number | readonly [base: number, left: EventTree, right: EventTree];

export const intervalTreeClocks: ClockKind = {
  title: 'interval tree clocks',
  paper: 'almeida2008',
  example: '"((1, 0), (1, 2, 0))"',
  matches: (clock) => eventsOf(clock) !== undefined,
  order: (versions) => {
    const trees = versions.map(({ clock }) => eventsOf(clock) ?? 0);
    return (one, other) => {
      const first = trees[one] ?? 0;
      const second = trees[other] ?? 0;
      return relationOf(isLessOrEqual(first, second, 0, 0), isLessOrEqual(second, first, 0, 0));
    };
  },
};

/** `offset` and `otherOffset` are the sums of the ancestors' bases. A number is a tree with two zero subtrees. */
function isLessOrEqual(one: EventTree, other: EventTree, offset: number, otherOffset: number): boolean {
  if (typeof one === 'number' && typeof other === 'number') return offset + one <= otherOffset + other;
  const [base, left, right] = typeof one === 'number' ? [one, 0, 0] : one;
  const [otherBase, otherLeft, otherRight] = typeof other === 'number' ? [other, 0, 0] : other;
  const low = offset + base;
  const high = otherOffset + otherBase;
  return isLessOrEqual(left, otherLeft, low, high) && isLessOrEqual(right, otherRight, low, high);
}

/**
 * Parses a stamp `(id, events)` in the paper's notation or as nested lists. A flat list of numbers is a vector clock.
 */
function eventsOf(clock: Json): EventTree | undefined {
  const stamp = typeof clock === 'string' ? parsedTuple(clock) : clock;
  if (!Array.isArray(stamp) || stamp.length !== 2 || !(typeof clock === 'string' || stamp.some(Array.isArray)))
    return undefined;
  return isIdentity(stamp[0]) && isEventTree(stamp[1]) ? stamp[1] : undefined;
}

function parsedTuple(text: string): Json | undefined {
  if (!/^\([\d\s,()]*\)$/.test(text)) return undefined;
  try {
    return JSON.parse(text.replaceAll('(', '[').replaceAll(')', ']')) as Json;
  } catch {
    return undefined;
  }
}

function isIdentity(value: Json | undefined): boolean {
  if (Array.isArray(value)) return value.length === 2 && value.every(isIdentity);
  return value === 0 || value === 1;
}

function isEventTree(value: unknown): value is EventTree {
  if (!Array.isArray(value)) return isCount(value);
  return value.length === 3 && isCount(value[0]) && isEventTree(value[1]) && isEventTree(value[2]);
}
