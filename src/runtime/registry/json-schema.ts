/**
 * Converts tool schemas to JSON Schema 2020-12.
 *
 * The tool list costs tokens in every conversation, so it contains only outlines. The input outline omits limits, long
 * enums and unlisted properties; for nested objects it shows the required fields and names the optional fields in the
 * description. The output outline only names the fields. A call that violates an omitted constraint is rejected with a
 * message that states it. Calls and results are validated against the full schemas, which are published as the resource
 * `quorate://schemas/{tool}` and in the reference.
 */
import * as z from 'zod';
import { UNLISTED } from '../../kernel/unlisted.ts';
import type { AnyTool } from './tool-registry.ts';

export interface ObjectSchema {
  readonly type: 'object';
  readonly properties: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly [keyword: string]: unknown;
}

export interface JsonSchema {
  readonly type?: string;
  readonly description?: string;
  readonly [keyword: string]: unknown;
}

export function inputSchemaOf(tool: AnyTool): ObjectSchema {
  return withoutDialect(z.toJSONSchema(tool.input, { io: 'input' }));
}

export function outputSchemaOf(tool: AnyTool): ObjectSchema {
  return withoutDialect(z.toJSONSchema(tool.output, { io: 'output' }));
}

/** The input schema without limits. Nested objects show their required fields and only name the optional fields. */
export function inputOutlineOf(tool: AnyTool): ObjectSchema {
  const { type, properties, required } = inputSchemaOf(tool);
  const outlines = listedFields(properties).map(([name, schema]) => {
    const outline = innerOutline(schema);
    if (name === 'response_format') return [name, outline];
    const optional = [...optionalFields(schema)];
    const fields = optional.length === 0 ? '' : ` Fields: ${optional.join(', ')}.`;
    return [name, { description: `${schema.description ?? ''}${fields}`, ...outline }];
  });
  return { type, properties: Object.fromEntries(outlines), ...(required === undefined ? {} : { required }) };
}

/** Keywords kept in nested schemas. Other constraints are reported when a call violates them. */
const KEPT_KEYWORDS: ReadonlySet<string> = new Set(['type', 'const']);

/** Longer enums show only their type; the error for an invalid value lists all values. */
const ENUM_VALUES_MAX = 7;

function innerOutline(schema: JsonSchema): JsonSchema {
  const alternatives = ((schema.anyOf ?? []) as readonly JsonSchema[]).filter(isListed);
  if (alternatives.length > 0)
    return alternatives.length === 1
      ? innerOutline(alternatives[0] as JsonSchema)
      : { anyOf: alternatives.map(innerOutline) };
  const kept = Object.entries(schema).flatMap(([keyword, value]): [string, unknown][] => {
    if (KEPT_KEYWORDS.has(keyword)) return [[keyword, value]];
    if (keyword === 'enum') return (value as unknown[]).length > ENUM_VALUES_MAX ? [] : [[keyword, value]];
    if (keyword === 'items') return [[keyword, innerOutline(value as JsonSchema)]];
    if (keyword === 'additionalProperties' && !isTrivialSchema(value))
      return [[keyword, innerOutline(value as JsonSchema)]];
    return [];
  });
  return { ...Object.fromEntries(kept), ...requiredFields(schema) };
}

/** Whether `additionalProperties` allows either anything or nothing. */
function isTrivialSchema(value: unknown): boolean {
  return typeof value === 'boolean' || Object.keys(value as object).length === 0;
}

function requiredFields({ properties = {}, required = [] }: JsonSchema): JsonSchema {
  const fields = listedFields(properties as Record<string, JsonSchema>).filter(([name]) =>
    (required as readonly string[]).includes(name),
  );
  if (fields.length === 0) return {};
  return {
    properties: Object.fromEntries(fields.map(([name, field]) => [name, innerOutline(field)])),
    required: fields.map(([name]) => name),
  };
}

/** Names of the optional fields at any depth, with their enum values. */
function optionalFields(schema: JsonSchema): Set<string> {
  const required = (schema.required ?? []) as readonly string[];
  const fields = listedFields((schema.properties ?? {}) as Record<string, JsonSchema>);
  const inner = [schema.items, ...((schema.anyOf ?? []) as JsonSchema[]).filter(isListed)].filter(
    (each) => each !== undefined,
  );
  return new Set([
    ...fields.filter(([name]) => !required.includes(name)).map(([name, field]) => name + formatEnumValues(field)),
    ...inner.flatMap((each) => [...optionalFields(each as JsonSchema)]),
    ...fields.flatMap(([, field]) => [...optionalFields(field)]),
  ]);
}

function listedFields(properties: Readonly<Record<string, JsonSchema>>): [string, JsonSchema][] {
  return Object.entries(properties).filter(([, schema]) => isListed(schema));
}

function isListed(schema: JsonSchema): boolean {
  return schema.$comment !== UNLISTED;
}

function formatEnumValues({ enum: values }: JsonSchema): string {
  return values === undefined ? '' : ` (${(values as readonly string[]).join('|')})`;
}

/** Fields common to all results or all verdicts, which the tool list omits. */
const COMMON_FIELDS: ReadonlySet<string> = new Set([
  'evidence',
  'basis',
  'exercised',
  'assumptions',
  'references',
  'next_steps',
  'reproduce',
  'run',
]);

/**
 * The names of the tool-specific result fields. Listing them in the description costs half as many tokens as
 * `properties`.
 */
export function outputOutlineOf(tool: AnyTool): JsonSchema {
  const names = Object.keys(outputSchemaOf(tool).properties).filter((name) => !COMMON_FIELDS.has(name));
  return { type: 'object', description: names.join(', ') };
}

/** 2020-12 is the protocol's default dialect, so naming it in every schema would only cost tokens. */
function withoutDialect(schema: object): ObjectSchema {
  const { $schema: _dialect, ...rest } = schema as Record<string, unknown>;
  return rest as unknown as ObjectSchema;
}
