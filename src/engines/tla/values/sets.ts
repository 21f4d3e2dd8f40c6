/** Operations on sets. Sets are sorted, so union, intersection and difference are merges. */
import { compareValues, describeKind, requireComparable } from './order.ts';
import { renderValue } from './render-value.ts';
import { ValueError } from './value-error.ts';
import { FIRST_REFERENCE, INFINITE, KIND, type ValueStore } from './value-store.ts';

/** Up to this size a set is searched from its start, since comparing references is cheap. */
const SHORT = 32;
/** Sets larger than this are not listed: the states made from them would never be explored. */
export const LISTED_MAX = 4_000_000;

/** Position of a value among the elements of a set, or -1. */
export function indexIn(store: ValueStore, set: number, value: number): number {
  const size = store.sizeOf(set);
  const { words } = store;
  const first = set - FIRST_REFERENCE + 1;
  if (size <= SHORT) {
    for (let index = 0; index < size; index++) if (words[first + index] === value) return index;
    return -1;
  }
  const guess = value - (words[first] as number);
  if (guess >= 0 && guess < size && words[first + guess] === value) return guess;
  let low = 0;
  let high = size - 1;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const order = compareValues(store, words[first + middle] as number, value);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}

export function isMember(store: ValueStore, value: number, set: number): boolean {
  if (!store.isKind(set, KIND.set)) return isInInfinite(store, value, set);
  if (indexIn(store, set, value) >= 0) return true;
  // {1} has no "a", but to ask is a slip.
  if (store.sizeOf(set) > 0) requireComparable(store, store.item(set, 0), value);
  return false;
}

function isInInfinite(store: ValueStore, value: number, set: number): boolean {
  if (!store.isKind(set, KIND.infinite)) failNoSet(store, set);
  const which = store.item(set, 0);
  switch (which) {
    case INFINITE.anything:
      return true;
    case INFINITE.strings:
      if (store.isKind(value, KIND.string)) return true;
      break;
    case INFINITE.sequences: {
      if (store.isKind(value, KIND.tuple)) return everyElement(store, value, store.item(set, 1));
      if (store.isKind(value, KIND.function)) return false;
      break;
    }
    default:
      if (store.isInteger(value)) return which !== INFINITE.naturals || store.integerOf(value) >= 0;
  }
  if (store.isKind(value, KIND.model)) return false;
  throw new ValueError(`${told(store, value)} cannot be in ${renderValue(store, set)}`);
}

function everyElement(store: ValueStore, tuple: number, set: number): boolean {
  for (let index = 0; index < store.sizeOf(tuple); index++)
    if (!isMember(store, store.item(tuple, index), set)) return false;
  return true;
}

/** A set whose elements can be listed. */
export function requireFinite(store: ValueStore, set: number): number {
  if (store.isKind(set, KIND.set)) return set;
  if (!store.isKind(set, KIND.infinite)) failNoSet(store, set);
  throw new ValueError(
    `the elements of ${renderValue(store, set)} cannot be listed: it has no end; bound it, e.g. Nat <- 0..3`,
  );
}

function failNoSet(store: ValueStore, value: number): never {
  const advice = store.isInteger(value)
    ? 'The whole numbers up to n are the set 1 .. n; a number alone, {n}.'
    : 'The set with nothing but x in it is written {x}.';
  throw new ValueError(`expected a set, found ${told(store, value)}`, undefined, advice);
}

/** `the integer 3`. */
export function told(store: ValueStore, value: number): string {
  return `${describeKind(store, value)} ${renderValue(store, value, 120)}`;
}

/** Which elements a merge keeps: those of the left set alone, of both, of the right set alone. */
const UNION = 0b111;
const INTERSECTION = 0b010;
const DIFFERENCE = 0b100;

export function union(store: ValueStore, a: number, b: number): number {
  if (a === b || b === store.EMPTY_SET) return requireFinite(store, a);
  if (a === store.EMPTY_SET) return requireFinite(store, b);
  return merge(store, a, b, UNION);
}

export function intersection(store: ValueStore, a: number, b: number): number {
  return store.isKind(b, KIND.infinite) ? filtered(store, a, b, true) : merge(store, a, b, INTERSECTION);
}

export function difference(store: ValueStore, a: number, b: number): number {
  return store.isKind(b, KIND.infinite) ? filtered(store, a, b, false) : merge(store, a, b, DIFFERENCE);
}

function filtered(store: ValueStore, a: number, b: number, isKept: boolean): number {
  requireFinite(store, a);
  const from = store.depth;
  for (let index = 0; index < store.sizeOf(a); index++) {
    const value = store.item(a, index);
    if (isMember(store, value, b) === isKept) store.push(value);
  }
  return store.sortedSet(store.depth - from);
}

function merge(store: ValueStore, a: number, b: number, keeps: number): number {
  const sizeA = store.sizeOf(requireFinite(store, a));
  const sizeB = store.sizeOf(requireFinite(store, b));
  const from = store.depth;
  let atA = 0;
  let atB = 0;
  while (atA < sizeA && atB < sizeB) {
    const left = store.item(a, atA);
    const right = store.item(b, atB);
    const order = left === right ? 0 : compareValues(store, left, right);
    if (order <= 0) atA += 1;
    if (order >= 0) atB += 1;
    if (order === 0 ? (keeps & INTERSECTION) !== 0 : order < 0 ? (keeps & DIFFERENCE) !== 0 : keeps === UNION)
      store.push(order <= 0 ? left : right);
  }
  if ((keeps & DIFFERENCE) !== 0) store.pushItems(a, atA, sizeA);
  if (keeps === UNION) store.pushItems(b, atB, sizeB);
  return store.sortedSet(store.depth - from);
}

/** UNION S. */
export function unionOfAll(store: ValueStore, sets: number): number {
  requireFinite(store, sets);
  const from = store.depth;
  for (let index = 0; index < store.sizeOf(sets); index++) {
    const set = requireFinite(store, store.item(sets, index));
    store.pushItems(set, 0, store.sizeOf(set));
  }
  return store.set(store.depth - from);
}

/** SUBSET S, by size and then element by element, which is its order as a set. */
export function subsetsOf(store: ValueStore, set: number): number {
  const size = store.sizeOf(requireFinite(store, set));
  requireListable(2 ** size, () => `SUBSET of a set of ${size} elements`);
  const from = store.depth;
  const chosen: number[] = [];
  const extend = (next: number, missing: number): void => {
    if (missing === 0) {
      for (const index of chosen) store.push(store.item(set, index));
      store.push(store.sortedSet(chosen.length));
      return;
    }
    for (let index = next; index <= size - missing; index++) {
      chosen.push(index);
      extend(index + 1, missing - 1);
      chosen.pop();
    }
  };
  for (let length = 0; length <= size; length++) extend(0, length);
  return store.sortedSet(store.depth - from);
}

/** Every choice of one element from each set, in order; `build` takes them from the stack. */
export function choicesFrom(store: ValueStore, sets: readonly number[], build: (length: number) => number): number {
  const sizes = sets.map((set) => store.sizeOf(requireFinite(store, set)));
  const count = sizes.reduce((product, size) => product * size, 1);
  if (count === 0) return store.EMPTY_SET;
  requireListable(count, () => `a set of ${count} functions, records or tuples`);
  const from = store.depth;
  const indices = sets.map(() => 0);
  for (let made = 0; made < count; made++) {
    for (let place = 0; place < sets.length; place++)
      store.push(store.item(sets[place] as number, indices[place] as number));
    store.push(build(sets.length));
    for (let place = sets.length - 1; place >= 0; place--) {
      indices[place] = (indices[place] as number) + 1;
      if ((indices[place] as number) < (sizes[place] as number)) break;
      indices[place] = 0;
    }
  }
  return store.sortedSet(store.depth - from);
}

function requireListable(count: number, what: () => string): void {
  if (count > LISTED_MAX) throw new ValueError(`${what()} is too large to list`);
}
