import { describe, expect, test } from 'vitest';
import * as z from 'zod';
import type { JsonSchema } from './json-schema.ts';
import { inputSchemaViolations, outputSchemaViolations } from './schema-rules.ts';

const described = z.string().describe('a name');
const schemaOf = (schema: z.ZodType): JsonSchema => z.toJSONSchema(schema, { io: 'input' }) as JsonSchema;
const violationsOf = (schema: z.ZodType): string[] =>
  inputSchemaViolations(schemaOf(schema)).map(({ path, message }) => `${path}: ${message}`);

test('accepts a plain object with described and bounded properties', () => {
  const schema = z.strictObject({
    node_count: z.int().min(1).max(1000).describe('nodes'),
    seed: z.int().min(0).max(Number.MAX_SAFE_INTEGER).describe('seeds use the whole range'),
    kind: z.enum(['a', 'b']).optional().describe('kind'),
    nodes: z.array(z.strictObject({ id: described })).describe('nodes'),
    evidence: z.array(z.object({ claim: described })).describe('copied from a result, which may have new fields'),
    either: z.union([z.string(), z.strictObject({ id: described })]).describe('unions are fine below the root'),
  });
  expect(violationsOf(schema)).toEqual([]);
});

describe('reports each rule violation', () => {
  test.each<[string, z.ZodType, string[]]>([
    [
      'a union at the root',
      z.union([z.strictObject({}), z.strictObject({ a: described })]),
      [': the root is not a plain object', ': anyOf at the root'],
    ],
    ['no description', z.strictObject({ a: z.string() }), ['a: no description']],
    [
      'no description, nested',
      z.strictObject({ a: z.array(z.strictObject({ b: z.string() })).describe('x') }),
      ['a[].b: no description'],
    ],
    ['an unbounded integer', z.strictObject({ a: z.int().describe('x') }), ['a: an unbounded integer']],
    ['an integer without a maximum', z.strictObject({ a: z.int().min(0).describe('x') }), ['a: an unbounded integer']],
    ['an integer without a minimum', z.strictObject({ a: z.int().max(5).describe('x') }), ['a: an unbounded integer']],
    ['any', z.strictObject({ a: z.any().describe('x') }), ['a: accepts anything']],
    ['unknown', z.strictObject({ a: z.unknown().describe('x') }), ['a: accepts anything']],
    ['a list of unknown', z.strictObject({ a: z.array(z.unknown()).describe('x') }), ['a[]: accepts anything']],
    ['a tuple', z.strictObject({ a: z.tuple([z.string()]).describe('x') }), ['a: a tuple']],
    ['unknown keys', z.object({ a: described }), [': unknown keys are accepted']],
    ['an invalid name', z.strictObject({ 'a b': described }), ['a b: a property name that hosts reject']],
  ])('%s', (_, schema, violations) => {
    expect(violationsOf(schema)).toEqual(violations);
  });

  test.each<[string, JsonSchema, string]>([
    [
      'a list of types',
      {
        type: 'object',
        additionalProperties: false,
        properties: { a: { type: ['string', 'null'], description: 'x' } },
      },
      'a list of types',
    ],
    ['a boolean schema', { type: 'object', additionalProperties: false, properties: { a: true } }, 'true as a schema'],
    [
      'a reference',
      { type: 'object', additionalProperties: false, properties: { a: { $ref: '#/$defs/b', description: 'x' } } },
      'a reference',
    ],
  ])('%s', (_, schema, message) => {
    expect(inputSchemaViolations(schema).map((each) => each.message)).toContain(message);
  });
});

test('output schemas may allow extra fields and share definitions', () => {
  const schema: JsonSchema = {
    type: 'object',
    properties: { a: { $ref: '#/$defs/b', description: 'x' } },
    $defs: { b: { type: 'string' } },
  };
  expect(outputSchemaViolations(schema)).toEqual([]);
});
