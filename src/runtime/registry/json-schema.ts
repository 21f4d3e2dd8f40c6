/**
 * Tools' schemas as JSON Schema 2020-12.
 *
 * Every conversation pays for the list of tools, so it carries outlines. Of the input it leaves out limits, long lists
 * of words and whatever is marked as unlisted; of inner objects it shows what is required, and names the rest in the
 * description. Of the output it names the fields. A call that breaks a rule is refused with the rule. Calls and answers
 * are checked against the whole schemas, which are published as the resource `quorate://schemas/{tool}` and in the
 * reference.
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

/** The input schema without limits; inner objects show what they require, and only name the rest. */
export function inputOutlineOf(tool: AnyTool): ObjectSchema {
  const { type, properties, required } = inputSchemaOf(tool);
  const outlines = listedMembers(properties).map(([name, schema]) => {
    const outline = innerOutline(schema);
    if (name === 'response_format') return [name, outline];
    const optional = [...optionalMembers(schema)];
    const members = optional.length === 0 ? '' : ` Members: ${optional.join(', ')}.`;
    return [name, { description: `${schema.description ?? ''}${members}`, ...outline }];
  });
  return { type, properties: Object.fromEntries(outlines), ...(required === undefined ? {} : { required }) };
}

/** Keywords of an inner schema that a caller needs; everything else is said when it is broken. */
const KEPT: ReadonlySet<string> = new Set(['type', 'const']);

/** Of a longer list of words only the type is shown: an unknown word is answered with the list. */
const WORDS_SHOWN_MAX = 7;

function innerOutline(schema: JsonSchema): JsonSchema {
  const forms = ((schema.anyOf ?? []) as readonly JsonSchema[]).filter(isListed);
  if (forms.length > 0)
    return forms.length === 1 ? innerOutline(forms[0] as JsonSchema) : { anyOf: forms.map(innerOutline) };
  const kept = Object.entries(schema).flatMap(([keyword, value]): [string, unknown][] => {
    if (KEPT.has(keyword)) return [[keyword, value]];
    if (keyword === 'enum') return (value as unknown[]).length > WORDS_SHOWN_MAX ? [] : [[keyword, value]];
    if (keyword === 'items') return [[keyword, innerOutline(value as JsonSchema)]];
    if (keyword === 'additionalProperties' && !isOpen(value)) return [[keyword, innerOutline(value as JsonSchema)]];
    return [];
  });
  return { ...Object.fromEntries(kept), ...requiredMembers(schema) };
}

/** What `additionalProperties` says where any are taken, or none. */
function isOpen(value: unknown): boolean {
  return typeof value === 'boolean' || Object.keys(value as object).length === 0;
}

function requiredMembers({ properties = {}, required = [] }: JsonSchema): JsonSchema {
  const members = listedMembers(properties as Record<string, JsonSchema>).filter(([name]) =>
    (required as readonly string[]).includes(name),
  );
  if (members.length === 0) return {};
  return {
    properties: Object.fromEntries(members.map(([name, member]) => [name, innerOutline(member)])),
    required: members.map(([name]) => name),
  };
}

/** Names of the optional members at any depth, with their possible values. */
function optionalMembers(schema: JsonSchema): Set<string> {
  const required = (schema.required ?? []) as readonly string[];
  const members = listedMembers((schema.properties ?? {}) as Record<string, JsonSchema>);
  const inner = [schema.items, ...((schema.anyOf ?? []) as JsonSchema[]).filter(isListed)].filter(
    (each) => each !== undefined,
  );
  return new Set([
    ...members.filter(([name]) => !required.includes(name)).map(([name, member]) => name + wordsOf(member)),
    ...inner.flatMap((each) => [...optionalMembers(each as JsonSchema)]),
    ...members.flatMap(([, member]) => [...optionalMembers(member)]),
  ]);
}

function listedMembers(properties: Readonly<Record<string, JsonSchema>>): [string, JsonSchema][] {
  return Object.entries(properties).filter(([, schema]) => isListed(schema));
}

function isListed(schema: JsonSchema): boolean {
  return schema.$comment !== UNLISTED;
}

function wordsOf({ enum: words }: JsonSchema): string {
  return words === undefined ? '' : ` (${(words as readonly string[]).join('|')})`;
}

/** Fields that every answer, or every verdict, has. The list of tools does not repeat them. */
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

/** The names of a tool's own answer fields. As a sentence they cost half of what they cost as properties. */
export function outputOutlineOf(tool: AnyTool): JsonSchema {
  const names = Object.keys(outputSchemaOf(tool).properties).filter((name) => !COMMON_FIELDS.has(name));
  return { type: 'object', description: names.join(', ') };
}

/** 2020-12 is the protocol's default dialect, so naming it in every schema would only cost tokens. */
function withoutDialect(schema: object): ObjectSchema {
  const { $schema: _dialect, ...rest } = schema as Record<string, unknown>;
  return rest as unknown as ObjectSchema;
}
