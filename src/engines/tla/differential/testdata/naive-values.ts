/** TLA+ values as plain data. Two values are equal if their literals are. */

export type Value = number | boolean | string | SetValue | FunctionValue;

export interface SetValue {
  readonly elements: readonly Value[];
}

/** Sequences and records are functions too. */
export interface FunctionValue {
  readonly entries: readonly (readonly [Value, Value])[];
}

/** The canonical TLA+ text of a value. */
export function literal(value: Value): string {
  if (typeof value === 'number') return value < 0 ? `(${value})` : String(value);
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  if (typeof value === 'string') return `"${value}"`;
  if ('elements' in value) return `{${value.elements.map(literal).join(', ')}}`;
  if (value.entries.every(([key], index) => key === index + 1)) return `<<${itemsOf(value).map(literal).join(', ')}>>`;
  return `(${value.entries.map(([key, item]) => `${literal(key)} :> ${literal(item)}`).join(' @@ ')})`;
}

export function areEqual(a: Value, b: Value): boolean {
  return literal(a) === literal(b);
}

/** Integers are in ascending order, which decides CHOOSE. */
export function setOf(values: readonly Value[]): SetValue {
  const distinct = [...new Map(values.map((value) => [literal(value), value]))];
  distinct.sort(([textA, a], [textB, b]) =>
    typeof a === 'number' && typeof b === 'number' ? a - b : textA < textB ? -1 : 1,
  );
  return { elements: distinct.map(([, value]) => value) };
}

export function functionOf(domain: readonly Value[], valueAt: (key: Value) => Value): FunctionValue {
  return { entries: setOf(domain).elements.map((key) => [key, valueAt(key)]) };
}

export function sequenceOf(items: readonly Value[]): FunctionValue {
  return { entries: items.map((item, index) => [index + 1, item]) };
}

export const elementsOf = (set: Value): readonly Value[] => (set as SetValue).elements;
export const itemsOf = (f: Value): Value[] => (f as FunctionValue).entries.map(([, item]) => item);
export const keysOf = (f: Value): Value[] => (f as FunctionValue).entries.map(([key]) => key);
export const contains = (set: Value, value: Value): boolean => elementsOf(set).some((each) => areEqual(each, value));

export function apply(f: Value, key: Value): Value | undefined {
  return (f as FunctionValue).entries.find(([each]) => areEqual(each, key))?.[1];
}

/** As in TLC, a key outside the domain changes nothing. */
export function except(f: Value, key: Value, change: (old: Value) => Value): FunctionValue {
  return {
    entries: (f as FunctionValue).entries.map(([each, old]) => [each, areEqual(each, key) ? change(old) : old]),
  };
}

/** Every way to take one item from each list. */
export function product<Item>(lists: readonly (readonly Item[])[]): Item[][] {
  return lists.reduce<Item[][]>((rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])), [[]]);
}

export function subsetsOf(set: Value): SetValue[] {
  return product(elementsOf(set).map((element) => [[], [element]])).map((choice) => setOf(choice.flat()));
}

export function functionsOf(domain: Value, range: Value): FunctionValue[] {
  const keys = elementsOf(domain);
  return product(keys.map(() => elementsOf(range))).map((row) => ({
    entries: keys.map((key, index) => [key, row[index] as Value]),
  }));
}
