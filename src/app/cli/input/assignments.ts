/**
 * Applies `key=value` arguments to an input: `nodes=5`, `network_assumptions.latency_ms=5`, `nodes[2].capacity=1000`.
 * A backslash escapes a dot within a key.
 *
 * The schema determines how a value is parsed: as a string if the schema expects one, otherwise as JSON if possible.
 * The input is not validated here; the tool validates it as it would for an agent.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { JsonSchema } from '../../../runtime/registry/json-schema.ts';
import { listInText } from '../../../runtime/registry/repair-arguments.ts';
import { parseJson } from './parse-json.ts';

type Container = Record<string, unknown> | unknown[];

/**
 * Returns a copy of `input` with the assignments applied in order. An argument may also be a JSON object with several
 * fields. Assignments to the same list are combined, and together replace the list of `input`.
 */
export function applyAssignments(input: unknown, assignments: readonly string[], schema: JsonSchema): unknown {
  if (assignments.length === 0) return input;
  const root = structuredClone(input) ?? {};
  if (!isContainer(root) || Array.isArray(root)) return failOnRoot(input);
  const lists = new Map<string, unknown>();
  const combined = (path: readonly string[], value: unknown): unknown => {
    const key = JSON.stringify(path);
    const all = lists.has(key) ? combineLists(lists.get(key), value, schemaAt(path, schema)) : value;
    lists.set(key, all);
    return all;
  };
  for (const assignment of assignments) {
    if (assignment.startsWith('{')) {
      const entries = Object.entries(parseJson(assignment, 'an argument') as object);
      for (const [key, value] of entries) setOwn(root, key, combined([key], value), assignment);
      continue;
    }
    const { path, text } = splitAssignment(assignment);
    assign(root, path, combined(path, readValue(text, schemaAt(path, schema))), assignment);
  }
  return root;
}

/** True if `later` adds to the list that `earlier` assigns, instead of replacing its value. */
export function extendsList(earlier: string, later: string, schema: JsonSchema): boolean {
  const [first, second] = [earlier, later].map((assignment) => {
    const { path, text } = splitAssignment(assignment);
    const target = schemaAt(path, schema);
    return itemsOf(readValue(text, target), target);
  });
  return first !== undefined && second !== undefined;
}

function combineLists(earlier: unknown, later: unknown, schema: JsonSchema | undefined): unknown {
  const [first, second] = [earlier, later].map((value) => itemsOf(value, schema));
  return first === undefined || second === undefined ? later : [...first, ...second];
}

/** A single item needs no brackets. Returns undefined for another value, such as the count in `nodes=5`. */
function itemsOf(value: unknown, schema: JsonSchema | undefined): readonly unknown[] | undefined {
  const forms = [schema, ...((schema?.anyOf ?? []) as readonly JsonSchema[])];
  const list = forms.find((form) => form?.type === 'array');
  if (list === undefined) return undefined;
  if (Array.isArray(value)) return value as readonly unknown[];
  const type = (list.items as JsonSchema | undefined)?.type;
  if (typeof value === 'number') return type === 'object' ? undefined : [type === 'string' ? String(value) : value];
  return typeof value === 'string' ? (listInText(value, [list]) ?? [value]) : [value];
}

function schemaAt(path: readonly string[], schema: JsonSchema): JsonSchema | undefined {
  return path.reduce<JsonSchema | undefined>(childSchema, schema);
}

/**
 * Parses a value for `schema`. Text that does not parse stays a string, which the tool then rejects. Integers that
 * would lose precision, such as 64-bit keys and hashes, also stay strings.
 */
export function readValue(text: string, schema: JsonSchema | undefined): unknown {
  if (schema?.type === 'string') return text;
  if (isNumberList(text, schema)) return text.split(',').map(Number);
  try {
    const value: unknown = JSON.parse(text);
    return /^-?\d+$/.test(text) && String(value) !== text ? text : value;
  } catch {
    // A list of strings needs no brackets: `paths=node1.log`, `down=n1,n2`.
    return (schema?.type === 'array' && text !== '' ? listInText(text, [schema]) : undefined) ?? text;
  }
}

/** A list of numbers needs no brackets: `layers=3,3`. */
function isNumberList(text: string, schema: JsonSchema | undefined): boolean {
  const items = schema?.items as JsonSchema | undefined;
  const forms = [items, ...((items?.anyOf ?? []) as readonly JsonSchema[])];
  const hasNumbers = forms.some((form) => form?.type === 'integer' || form?.type === 'number');
  return hasNumbers && text.split(',').every((item) => /^\d+(?:\.\d+)?$/.test(item));
}

function splitAssignment(assignment: string): { readonly path: readonly string[]; readonly text: string } {
  const [, name, text] = /^([^=]+)=(.*)$/s.exec(assignment) ?? [];
  if (name === undefined || text === undefined) return failOnAssignment(assignment);
  const path = name
    .replaceAll(/\[(\d*)\]/g, '.$1')
    .split(/(?<!\\)\./)
    .map((key) => key.replaceAll('\\.', '.'));
  return path.includes('') ? failOnAssignment(assignment) : { path, text };
}

function childSchema(schema: JsonSchema | undefined, key: string): JsonSchema | undefined {
  if (schema?.type === 'array') return schema.items as JsonSchema | undefined;
  const properties = (schema?.properties ?? {}) as Readonly<Record<string, JsonSchema>>;
  if (Object.hasOwn(properties, key)) return properties[key];
  const others = schema?.additionalProperties;
  return typeof others === 'object' ? (others as JsonSchema) : undefined;
}

function assign(root: Container, path: readonly string[], value: unknown, assignment: string): void {
  let container = root;
  for (const [index, key] of path.slice(0, -1).entries()) {
    const existing = getOwn(container, key);
    const next = isContainer(existing) ? existing : isIndex(path[index + 1]) ? [] : {};
    if (next !== existing) setOwn(container, key, next, assignment);
    container = next;
  }
  setOwn(container, path.at(-1) ?? '', value, assignment);
}

function getOwn(container: Container, key: string): unknown {
  return Object.hasOwn(container, key) ? (container as Record<string, unknown>)[key] : undefined;
}

/** Uses defineProperty so that `__proto__` becomes an ordinary key, which the tool then rejects. */
function setOwn(container: Container, key: string, value: unknown, assignment: string): void {
  if (Array.isArray(container) && !(isIndex(key) && Number(key) <= container.length))
    failOnIndex(container, assignment);
  Object.defineProperty(container, key, { value, enumerable: true, configurable: true, writable: true });
}

function isContainer(value: unknown): value is Container {
  return typeof value === 'object' && value !== null;
}

function isIndex(key: string | undefined): boolean {
  return key !== undefined && /^(?:0|[1-9]\d*)$/.test(key);
}

function failOnAssignment(assignment: string): never {
  return fail('input/unparsable', {
    message: 'an argument is not of the form key=value',
    received: renderReceived(assignment),
    expected: 'key=value, for example nodes=5 or network_assumptions.latency_ms=5',
    nextStep: 'Write key=value without spaces around the =; put it in quotes if the shell would split the value.',
  });
}

function failOnIndex(list: readonly unknown[], assignment: string): never {
  return fail('input/unparsable', {
    message: `the list has ${list.length} items so far, and items must be added in order`,
    received: renderReceived(assignment),
    expected: `an index from 0 to ${list.length}`,
    nextStep: 'Number the items from 0 without gaps, or pass the whole list as JSON: key=[...]',
  });
}

function failOnRoot(input: unknown): never {
  return fail('input/invalid', {
    message: 'key=value can only be added to an object',
    received: renderReceived(input),
    expected: 'an object',
    nextStep: 'Pass an object with --input, or omit the key=value arguments.',
  });
}
