/** Generates the TypeScript declarations of all tools' inputs and outputs from their JSON Schemas. */
import { synonymOf } from '../../src/kernel/synonyms.ts';
import { inputSchemaOf, type JsonSchema, outputSchemaOf } from '../../src/runtime/registry/json-schema.ts';
import type { ToolRegistry } from '../../src/runtime/registry/tool-registry.ts';

/** The interface that is being declared. */
interface Scope {
  readonly name: string;
  readonly side: 'input' | 'output';
}

const INDENT = '  ';

export function toolTypes({ tools }: ToolRegistry): string {
  const members = tools.map((tool) => {
    const name = tool.name.replaceAll(/(?:^|_)([a-z])/g, (_, letter: string) => letter.toUpperCase());
    return { tool, input: `${name}Input`, output: `${name}Output` };
  });
  return [
    'export interface Tools {',
    ...members.map(
      ({ tool, input, output }) =>
        `${commentOf(tool, INDENT)}${INDENT}${tool.name}: { input: ${input}; output: ${output} };`,
    ),
    '}',
    ...members.flatMap(({ tool, input, output }) => [
      declare(input, withoutBriefFormat(inputSchemaOf(tool)), 'input'),
      declare(output, outputSchemaOf(tool), 'output'),
    ]),
    '',
  ].join('\n');
}

/** A brief result omits fields that the output type requires. */
function withoutBriefFormat(schema: JsonSchema): JsonSchema {
  const properties = schema.properties as Readonly<Record<string, JsonSchema>>;
  if (properties.response_format === undefined) return schema;
  const formats = (properties.response_format.enum as readonly string[]).filter((format) => format !== 'brief');
  return { ...schema, properties: { ...properties, response_format: { enum: formats } } };
}

/** Declares an interface, and a type alias for each recursive definition. */
export function declare(name: string, schema: JsonSchema, side: Scope['side']): string {
  const scope = { name, side };
  const aliases = Object.entries((schema.$defs ?? {}) as Readonly<Record<string, JsonSchema>>).map(
    ([id, definition]) => `export type ${aliasOf(id, scope)} = ${typeOf(definition, scope)};`,
  );
  return [`export interface ${name} ${typeOf(schema, scope)}`, ...aliases].join('\n');
}

function aliasOf(reference: string, { name }: Scope): string {
  return name + reference.replace(/^#(?:\/\$defs\/)?/, '').replaceAll(/\W/g, '_');
}

/** A schema with other keywords than these becomes `unknown`. */
function typeOf(schema: JsonSchema, scope: Scope, indent = ''): string {
  if (typeof schema.$ref === 'string') return aliasOf(schema.$ref, scope);
  const union = (types: readonly string[]): string => [...new Set(types)].join(' | ');
  const alternatives = (schema.anyOf ?? schema.oneOf) as readonly JsonSchema[] | undefined;
  if (alternatives !== undefined) return union(alternatives.map((each) => typeOf(each, scope, indent)));
  const values = ('const' in schema ? [schema.const] : schema.enum) as readonly unknown[] | undefined;
  if (values !== undefined) {
    const synonyms = scope.side === 'input' ? values.flatMap((value) => synonymOf(String(value)) ?? []) : [];
    return union([...values, ...synonyms].map((value) => JSON.stringify(value)));
  }
  const types = [schema.type ?? 'unknown'].flat();
  return union(
    types.map((type) => {
      if (type === 'object') return objectTypeOf(schema, scope, indent);
      if (type !== 'array') return type === 'integer' ? 'number' : type;
      const item = typeOf((schema.items ?? {}) as JsonSchema, scope, indent);
      return `${scope.side === 'input' ? 'ReadonlyArray' : 'Array'}<${item}>`;
    }),
  );
}

function objectTypeOf(schema: JsonSchema, scope: Scope, indent: string): string {
  const { properties = {}, required = [], additionalProperties, propertyNames } = schema;
  const fields = Object.entries(properties as Readonly<Record<string, JsonSchema>>);
  if (fields.length === 0) {
    if (additionalProperties === false) return 'Record<string, never>';
    const value = typeOf(typeof additionalProperties === 'object' ? { ...additionalProperties } : {}, scope, indent);
    const key = typeOf((propertyNames ?? { type: 'string' }) as JsonSchema, scope);
    return key === 'string' ? `{ [key: string]: ${value} }` : `Partial<Record<${key}, ${value}>>`;
  }
  const inner = indent + INDENT;
  const synonyms = fields.flatMap(([name, field]): typeof fields => {
    const synonym = scope.side === 'input' ? synonymOf(name) : undefined;
    const isUndeclared = synonym !== undefined && !fields.some(([each]) => each === synonym);
    return isUndeclared ? [[synonym, { ...field, description: `Another name for \`${name}\`.` }]] : [];
  });
  const lines = [...fields, ...synonyms].map(([name, field]) => {
    const key = /^[A-Za-z_]\w*$/.test(name) ? name : JSON.stringify(name);
    const type = typeOf(field, scope, inner);
    const isRequired = (required as readonly string[]).includes(name);
    const declaration = isRequired
      ? `${key}: ${type}`
      : `${key}?: ${type}${scope.side === 'input' ? ' | undefined' : ''}`;
    return `${commentOf(field, inner)}${inner}${declaration};\n`;
  });
  return `{\n${lines.join('')}${indent}}`;
}

function commentOf(documented: { readonly description?: string; readonly default?: unknown }, indent: string): string {
  const parts = [
    ...(documented.description === undefined ? [] : [documented.description]),
    ...(documented.default === undefined ? [] : [`@default ${JSON.stringify(documented.default)}`]),
  ];
  return parts.length === 0 ? '' : `${indent}/** ${parts.join(' ').replaceAll('*/', '*\\/')} */\n`;
}
