/**
 * Compares logged JSON with TLA+ values. JSON has no sets, model values or integer keys, so the TLA+ value decides how
 * the JSON is read: an array is a sequence or a set, a string is a string or a model value, an object is a function.
 */
import { isFunction } from '../values/functions.ts';
import { argumentAt, partAt } from '../values/order.ts';
import { areFieldNames, renderValue } from '../values/render-value.ts';
import { KIND, NO_VALUE, type ValueStore } from '../values/value-store.ts';
import { isObject, type Logged, type LoggedFields } from './events.ts';
import { normalizeKey } from './key-text.ts';

/** A logged value of a variable or argument, or of a path in one. */
export interface Observation {
  /** As written in the log, e.g. "log[n1][2].term". */
  readonly field: string;
  /** The variable or argument; undefined for a positional argument. */
  readonly name?: string;
  /** The position of the variable or argument. */
  readonly index: number;
  readonly path: readonly string[];
  readonly logged: Logged;
}

const NULL_NAME = /^(?:nil|null|none)$/i;

/** The position of a logged argument among the parameters of one action, or -1. */
export function argumentIndex({ name, index }: Observation, parameters: readonly string[]): number {
  if (name !== undefined) return parameters.indexOf(name);
  return index < parameters.length ? index : -1;
}

export function isObserved(store: ValueStore, { path, logged }: Observation, root: number): boolean {
  const value = valueAtPath(store, root, path);
  return value !== NO_VALUE && matches(store, logged, value);
}

/** NO_VALUE if a key is outside the domain. */
export function valueAtPath(store: ValueStore, root: number, path: readonly string[]): number {
  let value = root;
  for (const key of path) {
    if (!isFunction(store, value)) return NO_VALUE;
    const size = store.sizeOf(value);
    let index = store.isKind(value, KIND.tuple) && /^[1-9]\d*$/.test(key) ? Number(key) - 1 : 0;
    while (index < size && keyOf(store, argumentAt(store, value, index)) !== key) index += 1;
    if (index >= size) index = indexOfCompoundKey(store, value, key);
    if (index < 0) return NO_VALUE;
    value = partAt(store, value, index);
  }
  return value;
}

/** Finds a tuple, set or function in the domain by any of its spellings. Returns -1 if there is none. */
function indexOfCompoundKey(store: ValueStore, value: number, key: string): number {
  const wanted = normalizeKey(key);
  for (let index = 0; index < store.sizeOf(value); index++)
    if (compoundKeyOf(store, argumentAt(store, value, index)) === wanted) return index;
  return -1;
}

function compoundKeyOf(store: ValueStore, key: number): string | undefined {
  return isFunction(store, key) || store.isKind(key, KIND.set) ? normalizeKey(renderValue(store, key)) : undefined;
}

/** The fields of a record from which the path selects a `.field` that is not among the specification's `names`. */
export function fieldsBesideUnknown(
  store: ValueStore,
  { field, path }: Observation,
  root: number,
  names: readonly string[],
): readonly string[] | undefined {
  const position = path.findIndex((_, index) => valueAtPath(store, root, path.slice(0, index + 1)) === NO_VALUE);
  const key = path[position];
  if (key === undefined || names.includes(key) || !field.includes(`.${key}`)) return undefined;
  const record = valueAtPath(store, root, path.slice(0, position));
  if (!store.isKind(record, KIND.function) || !areFieldNames(store, store.item(record, 0))) return undefined;
  return Array.from({ length: store.sizeOf(record) }, (_, index) => keyOf(store, argumentAt(store, record, index)));
}

export function keyOf(store: ValueStore, key: number): string {
  return store.isKind(key, KIND.string) ? store.nameOf(key) : renderValue(store, key);
}

export function matches(store: ValueStore, logged: Logged, value: number): boolean {
  if (store.isInteger(value)) return logged === store.integerOf(value);
  switch (store.kindOf(value)) {
    case KIND.boolean:
      return logged === (value === store.TRUE);
    case KIND.string:
    case KIND.model:
      return logged === null ? NULL_NAME.test(store.nameOf(value)) : logged === store.nameOf(value);
    case KIND.set:
      return Array.isArray(logged) && matchesSet(store, logged, value);
    case KIND.tuple:
    case KIND.function:
      if (isObject(logged)) return matchesFunction(store, logged, value);
      return Array.isArray(logged) && matchesSequence(store, logged, value);
    default:
      return false;
  }
}

/** An array is a sequence, or a function on 0..n-1. */
function matchesSequence(store: ValueStore, items: readonly Logged[], value: number): boolean {
  const isTuple = store.isKind(value, KIND.tuple);
  return (
    items.length === store.sizeOf(value) &&
    items.every(
      (item, index) =>
        (isTuple || argumentAt(store, value, index) === index) && matches(store, item, partAt(store, value, index)),
    )
  );
}

function matchesFunction(store: ValueStore, fields: LoggedFields, value: number): boolean {
  const size = store.sizeOf(value);
  if (Object.keys(fields).length !== size) return false;
  let normalized: Map<string | undefined, Logged> | undefined;
  for (let index = 0; index < size; index++) {
    const argument = argumentAt(store, value, index);
    const key = keyOf(store, argument);
    let logged = Object.hasOwn(fields, key) ? fields[key] : undefined;
    if (logged === undefined) {
      normalized ??= new Map(Object.entries(fields).map(([name, each]) => [normalizeKey(name), each]));
      logged = normalized.get(compoundKeyOf(store, argument));
    }
    if (logged === undefined || !matches(store, logged, partAt(store, value, index))) return false;
  }
  return true;
}

/** Each search starts after the previous match, so an array in the order of the set takes linear time. */
function matchesSet(store: ValueStore, items: readonly Logged[], set: number): boolean {
  const size = store.sizeOf(set);
  if (items.length < size) return false;
  const matched = new Set<number>();
  let index = 0;
  for (const item of items) {
    let tried = 0;
    for (; tried < size && !matches(store, item, store.item(set, index % size)); tried++) index += 1;
    if (tried === size) return false;
    matched.add(index % size);
    index += 1;
  }
  return matched.size === size;
}

/**
 * Whether the JSON has a type that cannot represent the value, such as "3" for 3, which is an error in the log. A model
 * value may stand in for any type, so `names` lists the strings that could be one.
 */
export function hasWrongType(store: ValueStore, logged: Logged, value: number, names: readonly string[]): boolean {
  if (logged === null || store.isKind(value, KIND.model)) return false;
  if (typeof logged === 'string') return !store.isKind(value, KIND.string) && !names.includes(logged);
  if (typeof logged === 'number') return !store.isInteger(value) || !Number.isInteger(logged);
  if (typeof logged === 'boolean') return !store.isKind(value, KIND.boolean);
  return !isFunction(store, value) && !(Array.isArray(logged) && store.isKind(value, KIND.set));
}
