/**
 * Reads lines that are or end in a JSON object. Locates their time and level, so that further lines of the same shape
 * need no parsing, and flattens their content into a message, so that the patterns for the text format also match it.
 */
import { isObject } from '../../../kernel/defined.ts';
import { type Fields, flatten, type JsonObject, parseObject } from './fields.ts';
import type { LevelName } from './level.ts';
import { findRoles, levelOfField } from './roles.ts';

/**
 * Returns the offset of the JSON object that ends the message: 0, or after a tab as in zap's console format. Returns -1
 * if there is none.
 */
export function objectStart(text: string): number {
  if (OBJECT_START.test(text)) return 0;
  const tab = text.indexOf('\t{"');
  return tab < 0 ? -1 : tab + 1;
}

/** Jepsen's messages also start with a brace, as in `{GMT}`. */
const OBJECT_START = /^\{\s*(?:"|$)/;
const SCALAR_FIELD = /"([^"\\]{1,100})": ?(?:"((?:[^"\\]|\\.)*)|(-?[\d.]+))/g;

/** Returns the fields of a JSON line. If it was truncated, they are its strings and numbers, by their own names. */
export function fieldsOfJson(text: string): Fields {
  const object = parseObject(text);
  if (object !== undefined) return flatten(object);
  const fields = new Map<string, unknown>();
  for (const [, name = '', string, number] of text.matchAll(SCALAR_FIELD))
    if (!fields.has(name)) fields.set(name, string ?? Number(number));
  return fields;
}

/** The place of a field in the text of a line: after the occurrence of `label` that follows `skipped` others. */
export interface FieldPlace {
  readonly label: string;
  readonly skipped: number;
}

export function placeOf(key: string, fields: Fields, text: string): FieldPlace {
  const name = text.includes(`"${key}":`) ? key : key.slice(key.lastIndexOf('.') + 1);
  const keys = [...fields.keys()];
  const skipped = keys.slice(0, keys.indexOf(key)).filter((other) => `.${other}`.endsWith(`.${name}`)).length;
  return { label: `"${name}":`, skipped };
}

/** Returns the offset of the field's value, or -1. */
export function valueOffset(text: Pick<string, 'indexOf'>, from: number, { label, skipped }: FieldPlace): number {
  let at = text.indexOf(label, from);
  for (let count = 0; count < skipped && at >= 0; count++) at = text.indexOf(label, at + 1);
  return at < 0 ? -1 : at + label.length;
}

/** Fields that say where in the program a line was logged. */
const OMITTED_FIELDS: ReadonlySet<string> = new Set(['caller', 'C', 'stacktrace', 'id', 'svc', '@module']);
/** A client chooses these values. */
const CLIENT_FIELD = /user[_.-]?agent|referr?er/i;
const DEPTH_MAX = 6;

export interface JsonMessage {
  /** The message and the other fields, as in `slow fdatasync took=1.6s`. Nested fields have their own names. */
  readonly text: string;
  readonly level: LevelName | undefined;
}

/** Returns undefined if the JSON object is missing or truncated. */
export function messageOfJson(line: string): JsonMessage | undefined {
  const start = objectStart(line);
  const object = start < 0 ? undefined : parseObject(line.slice(start));
  if (object === undefined) return undefined;
  const fields = flatten(object);
  const keys = findRoles(fields);
  const message = start > 0 ? undefined : keys.message;
  const words = start > 0 ? [line.slice(0, start - 1)] : message === undefined ? [] : [fields.get(message)];
  const append = (parent: JsonObject, prefix: string, depth: number): void => {
    for (const [name, value] of Object.entries(parent)) {
      const key = prefix + name;
      if (key === message || key === keys.time || key === keys.level || OMITTED_FIELDS.has(name)) continue;
      if (CLIENT_FIELD.test(name)) continue;
      if (!isObject(value)) words.push(`${name}=${Array.isArray(value) ? value.map(String).join(',') : String(value)}`);
      else if (depth < DEPTH_MAX) append(value, `${key}.`, depth + 1);
    }
  };
  append(object, '', 0);
  return { text: words.join(' '), level: start > 0 ? undefined : levelOfField(fields, keys) };
}
