/**
 * Interval tree clocks (Almeida, Baquero, Fonte 2008), for nodes that come and go: a stamp is an identity, which is a
 * part of the interval [0, 1), and a function that counts events over it, as a tree: a number, or a number to which two
 * halves add. One version is before another if its function is nowhere above (section 5.2). Linear in the trees.
 * Identities do not take part in the comparison.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { type ClockKind, isCount, relationOf } from './clock-kind.ts';

type EventTree = number | readonly [base: number, left: EventTree, right: EventTree];

export const intervalTreeClocks: ClockKind = {
  title: 'interval tree clocks',
  paper: 'almeida2008',
  example: '"((1, 0), (1, 2, 0))"',
  fits: (clock) => eventsOf(clock) !== undefined,
  order: (versions) => {
    const trees = versions.map(({ clock }) => eventsOf(clock) ?? 0);
    return (one, other) => {
      const [first = 0, second = 0] = [trees[one], trees[other]];
      return relationOf(isNowhereAbove(first, second, 0, 0), isNowhereAbove(second, first, 0, 0));
    };
  },
};

/** `below` and `above` are what the trees' ancestors add. A number is a tree whose halves add nothing. */
function isNowhereAbove(one: EventTree, other: EventTree, below: number, above: number): boolean {
  if (typeof one === 'number' && typeof other === 'number') return below + one <= above + other;
  const [base, left, right] = typeof one === 'number' ? [one, 0, 0] : one;
  const [otherBase, otherLeft, otherRight] = typeof other === 'number' ? [other, 0, 0] : other;
  const low = below + base;
  const high = above + otherBase;
  return isNowhereAbove(left, otherLeft, low, high) && isNowhereAbove(right, otherRight, low, high);
}

/**
 * A stamp `(identity, events)`, as the paper writes it or as nested lists. A flat list of numbers is a vector clock.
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
