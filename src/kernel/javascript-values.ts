/** Validates the values that a user's JavaScript passes or returns, which JSON schemas cannot describe. */
import type { Json } from './canonical-json.ts';
import { closestName } from './closest-name.ts';
import { fail, renderReceived } from './failure.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** `example` is a call that works. */
export function failOnArgument(path: string, value: unknown, expected: string, example: string): never {
  return fail(value === undefined ? 'input/missing' : 'input/invalid', {
    message: value === undefined ? 'a required argument is missing' : 'an argument is not valid',
    path,
    received: describeValue(value),
    expected,
    nextStep: `For example: ${example}`,
  });
}

export function expectObject(path: string, value: unknown, example: string): Fields {
  return isPlainObject(value) ? value : failOnArgument(path, value, 'an object', example);
}

/** A misspelled option would otherwise have no effect. */
export function expectKeys(path: string, fields: Fields, known: readonly string[], example: string): void {
  const unknown = Object.keys(fields).find((key) => !known.includes(key) && fields[key] !== undefined);
  if (unknown === undefined) return;
  const suggestion = closestName(unknown, known);
  const hint = suggestion === undefined ? '' : ` (did you mean "${suggestion}"?)`;
  failOnArgument(path, unknown, `only the keys ${known.join(', ')}${hint}`, example);
}

export function expectOptionalFunction(path: string, value: unknown, example: string): void {
  if (value !== undefined && typeof value !== 'function') failOnArgument(path, value, 'a function', example);
}

/** Compares tags instead of prototypes, because test runners create objects in other realms. */
export function isPlainObject(value: unknown): value is Fields {
  return tagOf(value) === 'Object';
}

/**
 * Returns a deep copy without undefined properties. Unlike `JSON.stringify`, it fails on values that JSON would distort:
 * two different `Map`s would both become `{}`, and so compare equal.
 */
export function copyJson(
  original: unknown,
  path: string,
  convert: (value: unknown) => unknown = (value) => value,
  ancestors: readonly unknown[] = [],
): Json {
  const value = convert(original);
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number' && Number.isFinite(value)) return value;
  if (ancestors.includes(value)) return failOnJson(path, 'a circular reference');
  if (ancestors.length > DEPTH_MAX) return failOnJson(path.slice(0, 200), `more than ${DEPTH_MAX} levels of nesting`);
  const inner = [...ancestors, value];
  if (Array.isArray(value))
    return Array.from(value, (item, index) => copyJson(item ?? null, `${path}[${index}]`, convert, inner));
  if (!isPlainObject(value)) return failOnJson(path, describeValue(value));
  const fields = Object.entries(value).filter(([, child]) => child !== undefined);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (fields.length === 0 && prototype !== null && Object.getPrototypeOf(prototype) !== null)
    return failOnJson(path, 'a class instance without public fields');
  return Object.fromEntries(
    fields.map(([key, child]) => [key, copyJson(child, path === '' ? key : `${path}.${key}`, convert, inner)]),
  );
}

const DEPTH_MAX = 200;

function failOnJson(path: string, received: string): never {
  return fail('input/invalid', {
    message: 'a value is not JSON',
    path,
    received,
    expected: 'null, a boolean, a finite number, a string, an array or a plain object',
    nextStep: 'Convert it first, for example with String(value), Number(value), [...set] or Object.fromEntries(map).',
  });
}

export function describeValue(value: unknown): string {
  if (typeof value === 'bigint') return `the bigint ${value}`;
  if (typeof value === 'function' || typeof value === 'symbol') return `a ${typeof value}`;
  if (typeof value !== 'object' || value === null) return renderReceived(value);
  if (Array.isArray(value)) return 'an array';
  if (tagOf(value) === 'Promise') return 'a Promise (is an await missing?)';
  return isPlainObject(value) ? 'an object' : `an instance of ${tagOf(value)}`;
}

export function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}
