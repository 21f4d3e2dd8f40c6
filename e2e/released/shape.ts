/**
 * A JSON Schema as short text in a tree: what a program that calls a tool relies on, and none of the wording.
 *
 * An object is a map from members to shapes. `?` marks what may be left out; `list 1..5` and `map` behind a name say
 * that its value is a list or a dictionary of what follows. A value is a line such as `integer 1..9 = 3` (range and
 * default) or `word a b`; one of several forms is an array of shapes, in which `_ list` stands for a list without a
 * name.
 */
import type { JsonSchema, ObjectSchema } from '../../src/runtime/registry/json-schema.ts';

export type Shape = string | readonly Shape[] | { readonly [member: string]: Shape };

/** Arguments are held to ranges and defaults. Of answers only the types count: a figure may get larger. */
export type Side = 'input' | 'output';

type Fields = { readonly [member: string]: Shape };

export function shapeOf(schema: JsonSchema, side: Side): Shape {
  if (Array.isArray(schema.anyOf)) {
    return (schema.anyOf as JsonSchema[]).map((form) => shapeOf({ default: schema.default, ...form }, side));
  }
  if (schema.properties !== undefined) return fieldsOf(schema as ObjectSchema, side);
  const { around, inner } = unwrap(schema, side);
  return around === '' ? lineOf(schema, side) : { [`_${around}`]: shapeOf(inner, side) };
}

function fieldsOf({ properties, required = [], additionalProperties }: ObjectSchema, side: Side): Fields {
  const members = Object.entries(properties).map(([name, schema]): [string, Shape] => {
    const { around, inner } = unwrap(schema, side);
    return [`${name}${required.includes(name) ? '' : '?'}${around}`, shapeOf(inner, side)];
  });
  // Members that nobody listed: a program may send them as well.
  const open = side === 'input' && additionalProperties !== false;
  return Object.fromEntries(open ? [...members, ['others?', 'any']] : members);
}

interface Wrapped {
  /** ` list 1..5` or ` map` for each layer, from the outside. */
  readonly around: string;
  readonly inner: JsonSchema;
}

function unwrap(schema: JsonSchema, side: Side): Wrapped {
  const [word, next] = layerOf(schema);
  if (next === undefined) return { around: '', inner: schema };
  const { around, inner } = unwrap(next as JsonSchema, side);
  // The names in a dictionary have limits of their own.
  const limited = { ...(schema.propertyNames as JsonSchema | undefined), ...schema };
  return { around: ` ${word}${side === 'input' ? limitsOf(limited) : ''}${around}`, inner };
}

function layerOf({ type, items, additionalProperties, properties }: JsonSchema): [string, unknown] {
  if (type === 'array') return ['list', items];
  const isMap = type === 'object' && properties === undefined && typeof additionalProperties === 'object';
  return ['map', isMap ? additionalProperties : undefined];
}

function lineOf(schema: JsonSchema, side: Side): string {
  const words = schema.enum ?? (schema.const === undefined ? undefined : [schema.const]);
  const type = words === undefined ? (schema.type ?? 'any') : `word ${(words as unknown[]).map(quoted).join(' ')}`;
  return side === 'input' ? `${type}${limitsOf(schema)}` : type;
}

function quoted(word: unknown): string {
  return /\s/.test(String(word)) ? JSON.stringify(word) : String(word);
}

/** Range, pattern and default. An empty list or dictionary as default is what leaving it out means anyway. */
function limitsOf(schema: JsonSchema): string {
  const limit = (...names: string[]): string => {
    const value = names.map((name) => schema[name]).find((each) => typeof each === 'number');
    return typeof value !== 'number' || Math.abs(value) >= Number.MAX_SAFE_INTEGER ? '' : shortest(value);
  };
  const above = limit('exclusiveMinimum');
  const low = above === '' ? limit('minimum', 'minLength', 'minItems') : `>${above}`;
  const high = limit('maximum', 'maxLength', 'maxItems');
  const range = low + high === '' ? '' : ` ${low}..${high}`;
  const pattern = schema.pattern === undefined ? '' : ` /${schema.pattern as string}/`;
  const standard = JSON.stringify(schema.default);
  return `${range}${pattern}${['[]', '{}', undefined].includes(standard) ? '' : ` = ${standard}`}`;
}

/** `1e9` rather than `1000000000`. */
function shortest(value: number): string {
  const plain = String(value);
  const exponential = value.toExponential().replace('+', '');
  return Math.abs(value) >= 1e6 && exponential.length < plain.length ? exponential : plain;
}
