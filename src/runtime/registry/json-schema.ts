/**
 * Converts tool schemas to JSON Schema 2020-12.
 *
 * The tool list costs tokens, so it contains only outlines. The input outline omits limits, long
 * enums and unlisted properties; for nested objects it shows the required and `declared` fields, and names the others in the
 * description. A call that violates an omitted constraint is rejected with a
 * message that states it. Calls and results are validated against the full schemas, which are published as the resource
 * `quorate://schemas/{tool}` and in the reference.
 */
import * as z from 'zod';
import { COPIED, DECLARED, TERSE, UNLISTED } from '../../kernel/unlisted.ts';
import { briefOutputOf } from './brief-schema.ts';
import type { AnyTool, ListedTool } from './tool-registry.ts';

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

const inputSchemas = new WeakMap<ListedTool, ObjectSchema>();

// Outside the bundle, a listed tool is the tool itself. The bundle replaces this module with a lookup by name.
export function inputSchemaOf(tool: ListedTool): ObjectSchema {
  const schema = inputSchemas.get(tool) ?? withoutDialect(z.toJSONSchema((tool as AnyTool).input, { io: 'input' }));
  inputSchemas.set(tool, schema);
  return schema;
}

export function outputSchemaOf(tool: ListedTool): ObjectSchema {
  return withoutDialect(z.toJSONSchema((tool as AnyTool).output, { io: 'output' }));
}

/** The published schemas of results: `brief` for that format, and `output` for the others. */
export function resultSchemasOf(listed: ListedTool): { readonly output: ObjectSchema; readonly brief: ObjectSchema } {
  const tool = listed as AnyTool;
  const output = outputSchemaOf(tool);
  const brief = withoutDialect(z.toJSONSchema(briefOutputOf(tool), { io: 'output' }));
  if (tool.isAlwaysBrief === undefined) return { output, brief };
  // Some results of this tool are brief in every format. Only a full result has `reproduce`.
  const dependentRequired = { reproduce: output.required };
  return { output: { ...output, required: brief.required ?? [], dependentRequired }, brief };
}

/** The input schema without limits. Nested objects show their required fields and only name the optional fields. */
export function inputOutlineOf(tool: ListedTool): ObjectSchema {
  const { type, properties, required } = inputSchemaOf(tool);
  const outlines = listedFields(properties).map(([name, schema]) => {
    if (schema.$comment === COPIED) return [name, { description: schema.description, type: 'object' }];
    const outline = innerOutline(schema);
    if (name === 'response_format') return [name, outline];
    const text = schema.$comment === TERSE ? '' : listedDescription(schema);
    const fields = omittedFields(schema, text);
    const description = fields.length === 0 ? text : `${text} Fields: ${fields.join(', ')}.`.trimStart();
    return [name, description === '' ? outline : { description, ...outline }];
  });
  return { type, properties: Object.fromEntries(outlines), ...(required === undefined ? {} : { required }) };
}

/** Escaped quotes cost tokens, so the example of an object loses those around words. JSON inside text keeps them. */
function listedDescription({ type, description = '' }: JsonSchema): string {
  return type === 'object' ? description.replace(/"([a-z]\w*)"/gi, '$1') : description;
}

/** Keywords kept in nested schemas. Other constraints are reported when a call violates them. */
const KEPT_KEYWORDS: ReadonlySet<string> = new Set(['type', 'const']);

/** Longer enums show only their type; the error for an invalid value lists all values. */
const ENUM_VALUES_MAX = 11;

function innerOutline(schema: JsonSchema): JsonSchema {
  const alternatives = ((schema.anyOf ?? []) as readonly JsonSchema[]).filter(isListed);
  // Forms that differ only in omitted constraints have the same outline.
  const forms = [...new Map(alternatives.map(innerOutline).map((form) => [JSON.stringify(form), form])).values()];
  if (forms.length > 0) return forms.length === 1 ? (forms[0] as JsonSchema) : { anyOf: forms };
  const kept = Object.entries(schema).flatMap(([keyword, value]): [string, unknown][] => {
    if (KEPT_KEYWORDS.has(keyword)) return [[keyword, value]];
    if (keyword === 'enum') return (value as unknown[]).length > ENUM_VALUES_MAX ? [] : [[keyword, value]];
    if (keyword === 'items') return [[keyword, innerOutline(value as JsonSchema)]];
    const values =
      keyword === 'additionalProperties' && typeof value === 'object' ? innerOutline(value as JsonSchema) : {};
    return Object.keys(values).length === 0 ? [] : [[keyword, values]];
  });
  return { ...Object.fromEntries(kept), ...declaredFields(schema) };
}

function declaredFields(schema: JsonSchema): JsonSchema {
  const listed = listedFields((schema.properties ?? {}) as Record<string, JsonSchema>);
  const fields = listed.filter(([name, field]) => isDeclared(schema, name, field));
  if (fields.length === 0) return {};
  const required = (schema.required ?? []) as readonly string[];
  return {
    properties: Object.fromEntries(fields.map(([name, field]) => [name, innerOutline(field)])),
    required: fields.map(([name]) => name).filter((name) => required.includes(name)),
    ...(fields.some(([, field]) => field.$comment === DECLARED) && { additionalProperties: true }),
  };
}

function isDeclared({ required = [] }: JsonSchema, name: string, field: JsonSchema): boolean {
  return (required as readonly string[]).includes(name) || field.$comment === DECLARED;
}

/** The fields at any depth that `innerOutline` omits and that `description` does not name, with their shapes. */
function omittedFields(schema: JsonSchema, description: string, isShown = true): string[] {
  const words = new Set(description.match(/[\w-]+/g));
  const own = listedFields((schema.properties ?? {}) as Record<string, JsonSchema>).flatMap(([name, field]) => {
    if (isShown && isDeclared(schema, name, field)) return omittedFields(field, description);
    const inner = omittedFields(field, description, false);
    if (inner.length > 0) return [`${name}${field.type === 'array' ? '[]' : ''} {${inner.join(', ')}}`];
    return [name, ...enumValues(field)].every((word) => words.has(word)) ? [] : [name + shapeSuffix(field)];
  });
  const forms = (schema.anyOf ?? []) as readonly JsonSchema[];
  const listed = forms.filter(isListed);
  const inner = [
    ...(schema.items === undefined ? [] : omittedFields(schema.items as JsonSchema, description, isShown)),
    // A union without a listed form comes from `listedAs`, and shows no field.
    ...(listed.length > 0 ? listed : forms).flatMap((form) =>
      omittedFields(form, description, isShown && listed.length > 0),
    ),
  ];
  return [...new Set([...own, ...inner])];
}

/** Numbers and free text have no suffix. */
function shapeSuffix(field: JsonSchema): string {
  const values = enumValues(field);
  if (values.length > 0) return ` (${values.join('|')})`;
  return { array: '[]', object: '{}', boolean: ' (boolean)' }[field.type ?? ''] ?? '';
}

function enumValues({ enum: values }: JsonSchema): readonly string[] {
  return Array.isArray(values) && values.length <= ENUM_VALUES_MAX ? values : [];
}

function listedFields(properties: Readonly<Record<string, JsonSchema>>): [string, JsonSchema][] {
  return Object.entries(properties).filter(([, schema]) => isListed(schema));
}

function isListed(schema: JsonSchema): boolean {
  return schema.$comment !== UNLISTED;
}

/** 2020-12 is the protocol's default dialect, so naming it in every schema would only cost tokens. */
function withoutDialect(schema: object): ObjectSchema {
  const { $schema: _dialect, ...rest } = schema as Record<string, unknown>;
  return rest as unknown as ObjectSchema;
}
