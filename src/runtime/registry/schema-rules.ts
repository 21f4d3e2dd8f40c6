/**
 * Lint rules for tool JSON Schemas, so that every host accepts them and every model can fill them in.
 *
 * The rules follow from host behavior. Unions or references at the root make some hosts drop the tool, or all tools of
 * the server. Tuples, type lists and empty schemas are not portable. Models guess the meaning of a property without a
 * description. An unbounded integer adds ±2^53 as noise.
 */
import { UNLISTED } from '../../kernel/unlisted.ts';
import type { JsonSchema } from './json-schema.ts';

export interface SchemaViolation {
  readonly path: string;
  readonly message: string;
}

const UNIONS = ['anyOf', 'oneOf', 'allOf', 'not', 'if', 'enum', 'const', '$ref'];
/** Parts of a result that callers send back. An older client may send fields that a newer server returned. */
const ROUND_TRIPPED_PATH = /(?:^|\.)(?:evidence|references|premises|next_calls)\[\]$/;
const PROPERTY_NAME = /^[a-zA-Z0-9_.-]{1,64}$/;

/** Checks an input schema and returns its violations, outermost first. */
export function inputSchemaViolations(root: JsonSchema): SchemaViolation[] {
  return [...rootViolations(root), ...subschemaViolations(root, '', { input: true })];
}

/** Checks an output schema. Shared definitions are allowed here, since hosts do not show this schema to models. */
export function outputSchemaViolations(root: JsonSchema): SchemaViolation[] {
  return [...rootViolations(root), ...subschemaViolations(root, '', { input: false })];
}

function rootViolations(root: JsonSchema): SchemaViolation[] {
  const violations = root.type === 'object' ? [] : ['the root is not a plain object'];
  const unions = UNIONS.filter((keyword) => keyword in root).map((keyword) => `${keyword} at the root`);
  return [...violations, ...unions].map((message) => ({ path: '', message }));
}

interface RuleOptions {
  readonly input: boolean;
  readonly isDefinition?: true;
}

function subschemaViolations(schema: unknown, path: string, options: RuleOptions): SchemaViolation[] {
  if (typeof schema !== 'object' || schema === null) return [{ path, message: `${String(schema)} as a schema` }];
  const node = schema as Record<string, unknown>;
  const own = nodeViolations(node, path, options).map((message) => ({ path, message }));
  return [...own, ...propertyViolations(node, path, options), ...nestedViolations(node, path, options)];
}

function nodeViolations(node: Record<string, unknown>, path: string, { input, isDefinition }: RuleOptions): string[] {
  const violations: string[] = [];
  if (Array.isArray(node.type)) violations.push('a list of types');
  if (isUntyped(node)) violations.push('accepts anything');
  if ('prefixItems' in node) violations.push('a tuple');
  // The tool list omits unlisted forms and `$defs`, so no host has to resolve their references.
  if (input && '$ref' in node && node.$comment !== UNLISTED && !isDefinition) violations.push('a reference');
  if (input && node.type === 'array' && !('items' in node)) violations.push('a list without an item type');
  const allowsFullRange = !input || path.split('.').at(-1) === 'seed';
  if (node.type === 'integer' && !isBounded(node, allowsFullRange)) violations.push('an unbounded integer');
  const open = node.type === 'object' && node.additionalProperties === undefined && node.anyOf === undefined;
  if (input && open && !ROUND_TRIPPED_PATH.test(path)) violations.push('unknown keys are accepted');
  return violations;
}

function isUntyped(node: Record<string, unknown>): boolean {
  return !['type', 'enum', 'const', 'anyOf', 'oneOf', 'allOf', '$ref'].some((keyword) => keyword in node);
}

/**
 * Whether both bounds are explicit: zod emits ±(2^53 − 1) for a missing bound. Only seeds and counts in results may be
 * that large.
 */
function isBounded(node: Record<string, unknown>, allowsFullRange: boolean): boolean {
  const low = node.minimum ?? node.exclusiveMinimum;
  const high = node.maximum ?? node.exclusiveMaximum;
  if (typeof low !== 'number' || typeof high !== 'number') return false;
  return low > Number.MIN_SAFE_INTEGER && (high < Number.MAX_SAFE_INTEGER || allowsFullRange);
}

function propertyViolations(node: Record<string, unknown>, path: string, options: RuleOptions): SchemaViolation[] {
  return Object.entries((node.properties ?? {}) as Record<string, unknown>).flatMap(([name, property]) => {
    const at = path === '' ? name : `${path}.${name}`;
    const violations: SchemaViolation[] = [];
    if (!PROPERTY_NAME.test(name)) violations.push({ path: at, message: 'a property name that hosts reject' });
    const description = (property as JsonSchema | undefined)?.description;
    if (description === undefined || description.trim() === '')
      violations.push({ path: at, message: 'no description' });
    return [...violations, ...subschemaViolations(property, at, options)];
  });
}

function nestedViolations(node: Record<string, unknown>, path: string, options: RuleOptions): SchemaViolation[] {
  const itemSchemas = [node.items, node.additionalProperties].filter((value) => value !== undefined && value !== false);
  const alternatives = ['anyOf', 'oneOf', 'allOf'].flatMap((keyword) => (node[keyword] ?? []) as unknown[]);
  const definitions = Object.values((node.$defs ?? {}) as Record<string, unknown>);
  return [
    ...itemSchemas.flatMap((value) => subschemaViolations(value, `${path}[]`, options)),
    ...alternatives.flatMap((value) => subschemaViolations(value, path, options)),
    ...definitions.flatMap((value) => subschemaViolations(value, path, { ...options, isDefinition: true })),
  ];
}
