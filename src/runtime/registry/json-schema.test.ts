import { expect, test } from 'vitest';
import * as z from 'zod';
import { registry } from '../../../tools/index.ts';
import { UNLISTED } from '../../kernel/unlisted.ts';
import { defineTool, READ_ONLY } from './define-tool.ts';
import { inputOutlineOf, inputSchemaOf, type JsonSchema } from './json-schema.ts';

test('aliases and alternative forms are accepted and published, but omitted from the outline', () => {
  const unlisted = { $comment: UNLISTED };
  const tool = defineTool({
    name: 'place_key',
    title: 'Place a key',
    description: 'Places a key.',
    useWhen: 'you have a key',
    notFor: 'values',
    input: z.strictObject({
      nodes: z.union([z.array(z.string()), z.int().min(1).max(9).meta(unlisted)]).describe('Names.'),
      servers: z.array(z.string()).optional().meta(unlisted),
    }),
    output: z.object({ summary: z.string(), reproduce: z.string() }),
    annotations: READ_ONLY,
    examples: [],
    run: () => ({ answer: { outcome: '' } }),
  });
  expect(tool.input.safeParse({ nodes: 3, servers: ['a'] }).success).toBe(true);
  expect(Object.keys(inputSchemaOf(tool).properties)).toEqual(['nodes', 'servers']);
  expect(inputOutlineOf(tool).properties).toEqual({
    nodes: { description: 'Names.', type: 'array', items: { type: 'string' } },
  });
});

test('the outline of a topology declares the fields that name the lost nodes and the leader', () => {
  expect(inputOutlineOf(registry.find('plan_recovery')).properties.topology).toMatchObject({
    properties: { nodes: { type: 'array' }, affected: { type: 'array' }, leader: { type: 'string' } },
    required: ['nodes'],
  });
});

/** The OpenAI Agents SDK converts a schema only if it has no open object. */
function isConvertible(schema: JsonSchema): boolean {
  const { type, properties, additionalProperties, items = [], anyOf = [] } = schema;
  if (type === 'object' && (properties === undefined || additionalProperties !== undefined)) return false;
  return ([...Object.values(properties ?? {}), items, anyOf].flat() as JsonSchema[]).every(isConvertible);
}

test.each(registry.tools.filter((tool) => isConvertible(inputOutlineOf(tool))))(
  'strict conversion of $name drops no nested field',
  (tool) => {
    const { properties } = inputSchemaOf(tool);
    const outlines = Object.entries(inputOutlineOf(tool).properties);
    expect(outlines.flatMap(([name, outline]) => droppedFields(outline, properties[name] ?? {}, name))).toEqual([]);
  },
);

/** Strict conversion closes each object. */
function droppedFields(outline: JsonSchema, full: JsonSchema, path: string): string[] {
  const formsOf = (schema: JsonSchema): JsonSchema[] =>
    ((schema.anyOf ?? [schema]) as JsonSchema[]).filter(({ $comment }) => $comment !== UNLISTED);
  const fieldsOf = (schema: JsonSchema): Record<string, JsonSchema> => ({
    ...(schema.properties as Record<string, JsonSchema>),
    ...(schema.items !== undefined && { '[]': schema.items as JsonSchema }),
  });
  return formsOf(outline).flatMap((shown) => {
    const fields = formsOf(full).flatMap((form) => (form.type === shown.type ? Object.entries(fieldsOf(form)) : []));
    return fields.flatMap(([name, field]) => {
      const inner = fieldsOf(shown)[name];
      if (inner !== undefined) return droppedFields(inner, field, `${path}.${name}`);
      return field.$comment === UNLISTED ? [] : [`${path}.${name}`];
    });
  });
}
