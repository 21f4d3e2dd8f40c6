/** Operations on functions, including tuples, sequences and records. */
import { areEqual, partAt } from './order.ts';
import { describeValue, indexIn, union } from './sets.ts';
import { ValueError } from './value-error.ts';
import { FIRST_REFERENCE, KIND, NO_VALUE, type ValueStore } from './value-store.ts';

/** Below the limit of V8, which would throw a RangeError. */
const STRING_LENGTH_MAX = 2 ** 28;

export function isFunction(store: ValueStore, value: number): boolean {
  if (value < FIRST_REFERENCE) return false;
  const kind = store.kindOf(value);
  return kind === KIND.tuple || kind === KIND.function;
}

export function requireFunction(store: ValueStore, value: number): void {
  if (!isFunction(store, value)) throw new ValueError(`expected a function, found ${describeValue(store, value)}`);
}

export function requireSequence(store: ValueStore, value: number): void {
  if (!store.isKind(value, KIND.tuple))
    throw new ValueError(`expected a sequence, found ${describeValue(store, value)}`);
}

/** Position of an argument in the order of the domain, or -1. */
export function positionOfArgument(store: ValueStore, value: number, argument: number): number {
  if (store.isKind(value, KIND.tuple)) return argument >= 1 && argument <= store.sizeOf(value) ? argument - 1 : -1;
  return indexIn(store, store.item(value, 0), argument);
}

/** f[a], or NO_VALUE where `a` is outside the domain. */
export function valueAt(store: ValueStore, value: number, argument: number): number {
  requireFunction(store, value);
  const position = positionOfArgument(store, value, argument);
  return position < 0 ? NO_VALUE : partAt(store, value, position);
}

export function apply(store: ValueStore, value: number, argument: number): number {
  const found = valueAt(store, value, argument);
  if (found === NO_VALUE) failOutsideDomain(store, value, argument);
  return found;
}

export function failOutsideDomain(store: ValueStore, value: number, argument: number): never {
  const advice = argument === 0 && store.isKind(value, KIND.tuple) ? 'Sequence indexes start at 1.' : undefined;
  throw new ValueError(
    `${describeValue(store, argument)} is not in the domain of ${describeValue(store, value)}`,
    undefined,
    advice,
  );
}

export function domainOf(store: ValueStore, value: number): number {
  requireFunction(store, value);
  return store.kindOf(value) === KIND.tuple ? store.interval(1, store.sizeOf(value)) : store.item(value, 0);
}

/** f @@ g: f takes precedence where the domains overlap. */
export function mergeFunctions(store: ValueStore, f: number, g: number): number {
  const left = domainOf(store, f);
  const right = domainOf(store, g);
  const domain = union(store, left, right);
  const size = store.sizeOf(domain);
  const [sizeLeft, sizeRight] = [store.sizeOf(left), store.sizeOf(right)];
  // All three domains are sorted, so one pass finds the source of each value.
  for (let index = 0, atLeft = 0, atRight = 0; index < size; index++) {
    const argument = store.item(domain, index);
    const isLeft = atLeft < sizeLeft && store.item(left, atLeft) === argument;
    store.push(isLeft ? partAt(store, f, atLeft) : partAt(store, g, atRight));
    if (isLeft) atLeft += 1;
    if (atRight < sizeRight && store.item(right, atRight) === argument) atRight += 1;
  }
  return store.functionOn(domain, size);
}

export function concatenate(store: ValueStore, a: number, b: number): number {
  if (store.isKind(a, KIND.string) && store.isKind(b, KIND.string)) {
    const length = store.nameOf(a).length + store.nameOf(b).length;
    if (length > STRING_LENGTH_MAX) throw new ValueError(`a string of ${length} characters is too long`);
    return store.string(store.nameOf(a) + store.nameOf(b));
  }
  requireSequence(store, a);
  requireSequence(store, b);
  for (const each of [a, b]) store.pushItems(each, 0, store.sizeOf(each));
  return store.tuple(store.sizeOf(a) + store.sizeOf(b));
}

export function append(store: ValueStore, sequence: number, item: number): number {
  requireSequence(store, sequence);
  store.pushItems(sequence, 0, store.sizeOf(sequence));
  store.push(item);
  return store.tuple(store.sizeOf(sequence) + 1);
}

/** SubSeq(s, from, to), with 1-based indexes. */
export function subsequence(store: ValueStore, sequence: number, from: number, to: number): number {
  requireSequence(store, sequence);
  if (to < from) return store.EMPTY_TUPLE;
  const size = store.sizeOf(sequence);
  if (from < 1 || to > size)
    throw new ValueError(`SubSeq from ${from} to ${to} is out of bounds for ${describeValue(store, sequence)}`);
  store.pushItems(sequence, from - 1, to);
  return store.tuple(to - from + 1);
}

export function isPrefix(store: ValueStore, prefix: number, sequence: number): boolean {
  if (prefix < FIRST_REFERENCE || sequence < FIRST_REFERENCE) return isStringPrefix(store, prefix, sequence);
  // Reads the words directly, because log specifications call this in their innermost loops.
  const { words } = store;
  const left = prefix - FIRST_REFERENCE;
  const right = sequence - FIRST_REFERENCE;
  const leftHeader = words[left] as number;
  const rightHeader = words[right] as number;
  if ((leftHeader & 7) !== KIND.tuple || (rightHeader & 7) !== KIND.tuple)
    return isStringPrefix(store, prefix, sequence);
  const size = leftHeader >>> 3;
  if (size > rightHeader >>> 3) return false;
  store.meter.spend(size);
  for (let index = 1; index <= size; index++)
    if (!areEqual(store, words[left + index] as number, words[right + index] as number)) return false;
  return true;
}

function isStringPrefix(store: ValueStore, prefix: number, text: number): boolean {
  if (store.isKind(prefix, KIND.string) && store.isKind(text, KIND.string))
    return store.nameOf(text).startsWith(store.nameOf(prefix));
  throw new ValueError(
    `expected two sequences, found ${describeValue(store, prefix)} and ${describeValue(store, text)}`,
  );
}

export function head(store: ValueStore, sequence: number): number {
  requireNonempty(store, sequence, 'Head');
  return store.item(sequence, 0);
}

export function tail(store: ValueStore, sequence: number): number {
  requireNonempty(store, sequence, 'Tail');
  const size = store.sizeOf(sequence);
  store.pushItems(sequence, 1, size);
  return store.tuple(size - 1);
}

function requireNonempty(store: ValueStore, sequence: number, operator: string): void {
  requireSequence(store, sequence);
  if (store.sizeOf(sequence) === 0) throw new ValueError(`${operator} of the empty sequence`);
}
