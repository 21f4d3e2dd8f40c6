/**
 * Opens the JSON object in which a collector or an export stores a program's line: `{"log":"…","time":"…"}` (Docker),
 * `{"labels":{…},"line":"…"}` (Loki), `{"MESSAGE":"…"}` (journald), or a row of a table.
 */

import { isObject } from '../../../kernel/defined.ts';
import { stackPartOf } from './exception.ts';
import { nameOf } from './field-names.ts';
import { type Fields, flatten, type JsonObject, nest, parseObject, textOf } from './fields.ts';
import type { LineLayout } from './layout.ts';
import { emptyLineHead, readHeadOf } from './line-head.ts';
import { findRoles, type RoleKeys } from './roles.ts';

export interface Entry {
  readonly fields: Fields;
  readonly keys: RoleKeys;
}

export interface Envelope extends Entry {
  /** The program's own text, which may have several lines. Undefined if the object is itself the program's line. */
  readonly text: string | undefined;
}

/** Only collectors use these names, so their value is a line whatever it looks like. */
const COLLECTOR_FIELD = /^(?:MESSAGE|log|line|textPayload|(?:result\.)?_raw)$/;

/** `layout` applies to the outermost object of a line. */
export function openEnvelope(object: JsonObject, { roles, lineField }: LineLayout = {}): Envelope {
  const payloadKey = payloadKeyOf(object, roles?.fields.message);
  if (payloadKey !== undefined) {
    const { [payloadKey]: payload, ...rest } = object;
    const fields = flatten(rest);
    return { fields, keys: { ...findRoles(fields, roles), message: payloadKey }, text: JSON.stringify(payload) };
  }
  const fields = flatten(object);
  const keys = findRoles(fields, roles);
  const known = roles?.fields.message ?? lineField;
  const key = known !== undefined && typeof fields.get(known) === 'string' ? known : lineKeyOf(fields, keys.message);
  if (key === undefined) return { fields, keys, text: undefined };
  keys.message = key;
  return { fields, keys, text: fields.get(key) as string };
}

/** Google Cloud, stern and OpenTelemetry store a JSON line as an object. An application's `body` is that of a request. */
function payloadKeyOf(object: JsonObject, assigned: string | undefined): string | undefined {
  if (assigned !== undefined && isObject(object[assigned])) return assigned;
  if (isObject(object.jsonPayload)) return 'jsonPayload';
  if (isObject(object.message)) return 'message';
  if (isObject(object.record) && isRecord(object.record) && isRecord(object)) return 'record';
  return isObject(object.body) && (object.timeUnixNano ?? object.observedTimeUnixNano) !== undefined
    ? 'body'
    : undefined;
}

/** An operator, such as CloudNativePG, wraps the record of its server in one of its own. */
function isRecord(object: JsonObject): boolean {
  const { level, message } = findRoles(new Map(Object.entries(object)));
  return level !== undefined && message !== undefined;
}

function lineKeyOf(fields: Fields, messageKey: string | undefined): string | undefined {
  // Without a known name for the message, any field may hold the line.
  const mayHoldLine = (key: string): boolean => messageKey === undefined || nameOf(key, 'message') !== undefined;
  for (const [key, value] of fields) if (typeof value === 'string' && mayHoldLine(key) && isLine(value)) return key;
  if (messageKey === undefined) return undefined;
  const isStackLine = stackPartOf(firstLine(String(fields.get(messageKey)))) === 'frame';
  return COLLECTOR_FIELD.test(messageKey) || (isStackLine && fields.get(messageKey) !== '') ? messageKey : undefined;
}

const LINE_LENGTH_MIN = 24;
/** A timestamp that ends beyond this column is part of the message, such as a build date. */
const TIMESTAMP_END_MAX = 60;
const head = emptyLineHead();

/** Whether the text begins with a timestamp and a message, or is a JSON object. */
export function isLine(text: string): boolean {
  if (text.length < LINE_LENGTH_MIN) return false;
  const line = firstLine(text);
  if (line.startsWith('{"')) return parseObject(line) !== undefined;
  if (!/\d:\d\d:\d\d/.test(line)) return false;
  readHeadOf(line, head);
  const isDated = head.hasCollectorTime || (head.hasTimestamp && head.timestamp.end <= TIMESTAMP_END_MAX);
  return isDated && head.end - head.messageAt > 2;
}

export function firstLine(text: string): string {
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, text[end - 1] === '\r' ? end - 1 : end);
}

/** Returns the key of the field that names the writer of an entry. */
export function sourceKeyOf({ fields, keys }: Entry, { roles, sourceField }: LineLayout): string | undefined {
  const key = roles?.fields.source ?? sourceField;
  return key !== undefined && fields.has(key) ? key : keys.source;
}

export function isPodField(key = ''): boolean {
  return /^pod(?:name)?$/.test(nameOf(key, 'source') ?? '');
}

/** The containers of a pod are separate writers, which are named as kubectl names them. */
export function writerOf(entry: Entry, layout: LineLayout): string {
  const { fields, keys } = entry;
  const key = sourceKeyOf(entry, layout);
  const source = key === undefined ? '' : (textOf(fields.get(key)) ?? '');
  if (isPodField(key) && keys.container !== undefined) return `pod/${source}/${textOf(fields.get(keys.container))}`;
  return source === 'localhost' ? '' : source;
}

/** Parses the labels of a Loki stream. */
export function entryOfLabels(labels: string, layout: LineLayout): Entry {
  const pairs = [...labels.matchAll(/([\w.]+)="((?:[^"\\]|\\.)*)"/g)].map(
    ([, name = '', value]) => [name, value] as const,
  );
  const fields = flatten(nest(pairs));
  const keys = findRoles(fields, layout.roles);
  return { fields, keys: { ...keys, ...(keys.source === undefined && keys.service && { source: keys.service }) } };
}
