/**
 * A compact form of a JSON Schema that keeps only what callers rely on, without descriptions.
 *
 * An object maps field names to shapes. `?` marks an optional field, and `list 1..5` or `map` after a name wraps its
 * shape in a list or map. A scalar is a line such as `integer 1..9 = 3` (range and default) or `word a b` (an enum). A
 * union is an array of shapes, in which `_ list` is an unnamed list.
 */
import type { JsonSchema, ObjectSchema } from '../../src/runtime/registry/json-schema.ts';

export type Shape = string | readonly Shape[] | { readonly [member: string]: Shape };

/** Inputs record ranges and defaults. Outputs record only types, because their values may grow. */
export type Direction = 'input' | 'output';

type Fields = { readonly [member: string]: Shape };

export function shapeOf(schema: JsonSchema, direction: Direction): Shape {
  if (Array.isArray(schema.anyOf)) {
    return (schema.anyOf as JsonSchema[]).map((form) => shapeOf({ default: schema.default, ...form }, direction));
  }
  if (schema.properties !== undefined) return fieldsOf(schema as ObjectSchema, direction);
  const { wrappers, inner } = unwrap(schema, direction);
  return wrappers === '' ? lineOf(schema, direction) : { [`_${wrappers}`]: shapeOf(inner, direction) };
}

function fieldsOf({ properties, required = [], additionalProperties }: ObjectSchema, direction: Direction): Fields {
  const fields = Object.entries(properties).map(([name, schema]): [string, Shape] => {
    const { wrappers, inner } = unwrap(schema, direction);
    return [`${name}${required.includes(name) ? '' : '?'}${wrappers}`, shapeOf(inner, direction)];
  });
  // An open object also accepts unlisted fields.
  const open = direction === 'input' && additionalProperties !== false;
  return Object.fromEntries(open ? [...fields, ['others?', 'any']] : fields);
}

interface Wrapped {
  /** ` list 1..5` or ` map` for each layer, outermost first. */
  readonly wrappers: string;
  readonly inner: JsonSchema;
}

function unwrap(schema: JsonSchema, direction: Direction): Wrapped {
  const [word, next] = layerOf(schema);
  if (next === undefined) return { wrappers: '', inner: schema };
  const { wrappers, inner } = unwrap(next as JsonSchema, direction);
  // Map keys have their own limits.
  const limited = { ...(schema.propertyNames as JsonSchema | undefined), ...schema };
  return { wrappers: ` ${word}${direction === 'input' ? limitsOf(limited) : ''}${wrappers}`, inner };
}

function layerOf({ type, items, additionalProperties, properties }: JsonSchema): [string, unknown] {
  if (type === 'array') return ['list', items];
  const isMap = type === 'object' && properties === undefined && typeof additionalProperties === 'object';
  return ['map', isMap ? additionalProperties : undefined];
}

function lineOf(schema: JsonSchema, direction: Direction): string {
  const words = schema.enum ?? (schema.const === undefined ? undefined : [schema.const]);
  const type = words === undefined ? (schema.type ?? 'any') : `word ${(words as unknown[]).map(quoted).join(' ')}`;
  return direction === 'input' ? `${type}${limitsOf(schema)}` : type;
}

function quoted(word: unknown): string {
  return /\s/.test(String(word)) ? JSON.stringify(word) : String(word);
}

/** Formats the range, pattern and default. An empty list or map is the implicit default, so it is omitted. */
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
  const defaultValue = JSON.stringify(schema.default);
  return `${range}${pattern}${['[]', '{}', undefined].includes(defaultValue) ? '' : ` = ${defaultValue}`}`;
}

/** `1e9` rather than `1000000000`. */
function shortest(value: number): string {
  const plain = String(value);
  const exponential = value.toExponential().replace('+', '');
  return Math.abs(value) >= 1e6 && exponential.length < plain.length ? exponential : plain;
}
