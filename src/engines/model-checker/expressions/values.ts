/** Expression values, which are plain JSON: their types, equality and formatting. */
import { formatList } from '../../../kernel/format.ts';
export interface Values {
  null: null;
  boolean: boolean;
  number: number;
  string: string;
  list: readonly unknown[];
  record: Readonly<Record<string, unknown>>;
}

export type ValueKind = keyof Values;

/** `a list, a record or a string`. */
export function describeKinds(kinds: readonly ValueKind[]): string {
  if (kinds[0] === 'boolean') return 'true or false';
  return formatList(
    kinds.map((kind) => `a ${kind}`),
    'or',
  );
}

export function kindOf(value: unknown): ValueKind {
  if (value === null || value === undefined) return 'null';
  if (Array.isArray(value)) return 'list';
  switch (typeof value) {
    case 'boolean':
    case 'number':
    case 'string':
      return typeof value as 'boolean' | 'number' | 'string';
    default:
      return 'record';
  }
}

export function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The value of an own field, or undefined. Inherited properties are not fields. */
export function fieldOf(record: Readonly<Record<string, unknown>>, name: string): unknown {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}

/**
 * A faster `fieldOf` for a fixed name. JSON inherits only from `Object.prototype`, so other names need no ownership
 * check.
 */
export function fieldReader(name: string): (record: Readonly<Record<string, unknown>>) => unknown {
  if (name in Object.prototype) return (record) => fieldOf(record, name);
  return (record) => record[name];
}

/** The names of the defined fields. */
export function fieldNames(record: Readonly<Record<string, unknown>>): string[] {
  return Object.keys(record).filter((name) => record[name] !== undefined);
}

/** Structural equality, ignoring field order. Calls `spend` for each pair of values compared. */
export function isEqual(a: unknown, b: unknown, spend: () => void): boolean {
  spend();
  if (a === b) return true;
  if (isList(a)) return isList(b) && a.length === b.length && a.every((item, index) => isEqual(item, b[index], spend));
  if (!isRecord(a) || !isRecord(b)) return false;
  const names = fieldNames(a);
  return (
    names.length === fieldNames(b).length &&
    names.every((name) => fieldOf(b, name) !== undefined && isEqual(a[name], b[name], spend))
  );
}

const RENDERED_CHARACTERS_MAX = 100;

/** Formats a value like JSON. Long values are truncated early, which bounds the cost. */
export function renderValue(value: unknown): string {
  const text = renderPrefix(value, RENDERED_CHARACTERS_MAX);
  return text.length <= RENDERED_CHARACTERS_MAX ? text : `${text.slice(0, RENDERED_CHARACTERS_MAX)}…`;
}

/** Renders the whole value, or a prefix of at least `lengthMax` characters. */
function renderPrefix(value: unknown, lengthMax: number): string {
  if (typeof value === 'string') return JSON.stringify(value.slice(0, lengthMax + 1));
  if (isList(value)) return renderCollection('[', value, (item, left) => renderPrefix(item, left), ']', lengthMax);
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (!isRecord(value)) return 'null';
  const field = (name: string, left: number): string => `${name}: ${renderPrefix(value[name], left)}`;
  return renderCollection('{', fieldNames(value), field, '}', lengthMax);
}

function renderCollection<T>(
  open: string,
  parts: readonly T[],
  show: (part: T, lengthMax: number) => string,
  close: string,
  lengthMax: number,
): string {
  let text = open;
  for (const [index, part] of parts.entries()) {
    if (text.length > lengthMax) return text;
    text += `${index === 0 ? '' : ', '}${show(part, lengthMax - text.length)}`;
  }
  return `${text}${close}`;
}

/** Fields that identify a record, in order of preference. */
const IDENTITY_FIELDS = ['name', 'self', 'id'];

/** Returns `n2` for the record of node n2, or undefined if the value has no identifying field. */
export function identityOf(value: unknown): string | undefined {
  if (!isRecord(value)) return undefined;
  const identity = IDENTITY_FIELDS.map((name) => fieldOf(value, name)).find((each) => typeof each === 'string');
  return typeof identity === 'string' ? identity : undefined;
}

/** A display label: the value's identity if it has one, otherwise the value. */
export function labelOf(value: unknown): string {
  return identityOf(value) ?? renderValue(value);
}
