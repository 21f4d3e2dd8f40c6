/**
 * Columnar encoding of a page's data: field names are stored once per object shape, integers as deltas, and each string
 * once. This reduces a run of 100,000 events from tens of megabytes to a few.
 *
 *   [{ "at": 1000, "who": "a" }, { "at": 1007, "who": "a" }]
 *   → { "keys": [["at", "who"]], "of": [0, 0], "columns": [[{ "steps": [1000, 7] }, { "distinct": ["a"], "of": [0, 0]
 * }]] }
 */
import { isObject } from '../../../kernel/defined.ts';

type Column =
  /** A constant column. */
  | { readonly every: unknown; readonly count: number }
  /** Delta-encoded integers (`steps`) or raw numbers (`numbers`). null encodes Infinity. */
  | { readonly steps: readonly (number | null)[] }
  | { readonly numbers: readonly (number | null)[] }
  | { readonly distinct: readonly unknown[]; readonly of: readonly number[] }
  | { readonly lengths: Column; readonly items: Column }
  /** Objects, grouped by their key lists. */
  | { readonly keys: readonly (readonly string[])[]; readonly of: Column; readonly columns: readonly Column[][] };

type Fields = Readonly<Record<string, unknown>>;

export function packColumn(values: readonly unknown[]): Column {
  const [first] = values;
  const isPlain = typeof first !== 'object' && first !== undefined && first !== Number.POSITIVE_INFINITY;
  if (isPlain && values.length > 1 && values.every((value) => value === first)) {
    return { every: first, count: values.length };
  }
  if (values.length > 0 && values.every((value) => typeof value === 'number')) {
    return values.every(isIntegerOrInfinity) ? { steps: deltasOf(values) } : { numbers: values };
  }
  if (values.length > 0 && values.every((value) => Array.isArray(value))) {
    return { lengths: packColumn(values.map(({ length }) => length)), items: packColumn(values.flat()) };
  }
  if (values.length > 0 && values.every(isObject)) return packObjects(values);
  const indexes = new Map<unknown, number>();
  const distinct: unknown[] = [];
  const of = values.map((value) => {
    const name = typeof value === 'object' && value !== null ? JSON.stringify(value) : value;
    const index = indexes.get(name);
    if (index !== undefined && typeof distinct[index] === typeof value) return index;
    indexes.set(name, distinct.length);
    return distinct.push(value) - 1;
  });
  return { distinct, of };
}

function isIntegerOrInfinity(value: number): boolean {
  return Number.isSafeInteger(value) || value === Number.POSITIVE_INFINITY;
}

function deltasOf(values: readonly number[]): (number | null)[] {
  let last = 0;
  return values.map((value) => {
    if (value === Number.POSITIVE_INFINITY) return null;
    const step = value - last;
    last = value;
    return step;
  });
}

function packObjects(values: readonly Fields[]): Column {
  const shapes = new Map<
    string,
    { readonly keys: readonly string[]; readonly index: number; readonly all: Fields[] }
  >();
  const of = values.map((value) => {
    const keys = Object.keys(value).filter((key) => value[key] !== undefined);
    const name = JSON.stringify(keys);
    const shape = shapes.get(name) ?? { keys, index: shapes.size, all: [] };
    shapes.set(name, shape);
    shape.all.push(value);
    return shape.index;
  });
  const all = [...shapes.values()];
  return {
    keys: all.map(({ keys }) => keys),
    of: packColumn(of),
    columns: all.map((shape) => shape.keys.map((key) => packColumn(shape.all.map((value) => value[key])))),
  };
}

export function unpackColumn(column: Column): unknown[] {
  if ('every' in column) return Array.from({ length: column.count }, () => column.every);
  if ('steps' in column) {
    let last = 0;
    return column.steps.map((step) => {
      last += step ?? 0;
      return step === null ? Number.POSITIVE_INFINITY : last;
    });
  }
  if ('numbers' in column) return column.numbers.map((value) => value ?? Number.POSITIVE_INFINITY);
  if ('distinct' in column) return column.of.map((index) => column.distinct[index]);
  if ('lengths' in column) {
    const items = unpackColumn(column.items);
    let from = 0;
    return unpackColumn(column.lengths).map((length) => {
      from += Number(length);
      return items.slice(from - Number(length), from);
    });
  }
  const columns = column.columns.map((shape) => shape.map(unpackColumn));
  const next = column.keys.map(() => 0);
  return unpackColumn(column.of).map((shapeIndex) => {
    const shape = Number(shapeIndex);
    const row = next[shape] ?? 0;
    next[shape] = row + 1;
    const value: Record<string, unknown> = {};
    column.keys[shape]?.forEach((key, index) => {
      value[key] = columns[shape]?.[index]?.[row];
    });
    return value;
  });
}
