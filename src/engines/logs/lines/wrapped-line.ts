/**
 * Unwraps server lines that a collector embedded in a JSON object: `{"log":"…","time":"…"}` (Docker),
 * `{"labels":{…},"line":"…"}` (Loki), `{"MESSAGE":"…"}` (journald), or any field whose value is a timestamped line or a
 * JSON object.
 */
import { parseObject, readTimeValue, valueAt } from './json-line.ts';
import {
  completeTimestamp,
  emptyLineHead,
  type LineHead,
  type LineLayout,
  messageOf,
  readHeadOf,
} from './line-head.ts';

interface EmbeddedLine {
  readonly line: string;
  /** Path of the field that holds the line. */
  readonly path: readonly string[];
  /** Time at which the collector received the line. */
  readonly time: unknown;
}

/** Whether the JSON object embeds another program's line. */
export function isWrappedLine(text: string): boolean {
  const fields = parseObject(text);
  return fields !== undefined && lineIn(fields) !== undefined;
}

/** Replaces `head` with the head of the embedded line. Returns false if there is no embedded line. */
export function unwrapLine(head: LineHead, layout?: LineLayout): boolean {
  const fields = parseObject(messageOf(head));
  const wrapped = fields === undefined ? undefined : lineIn(fields, layout?.lineField);
  if (fields === undefined || wrapped === undefined) return false;
  const { writer, hasTimestamp } = head;
  const collectorTimestamp = { ...head.timestamp };
  readHeadOf(wrapped.line, head);
  const named = layout?.writerField === undefined ? undefined : valueAt(fields, layout.writerField);
  head.writer = named ?? (head.writer || writer || hostIn(fields));
  const hasTime = readTimeValue(wrapped.time, outer) || hasTimestamp;
  if (hasTimestamp) Object.assign(outer, collectorTimestamp);
  if (head.hasTimestamp) {
    if (hasTime) completeTimestamp(head.timestamp, outer);
    return true;
  }
  if (hasTime) Object.assign(head.timestamp, outer);
  // A continuation line has no timestamp of its own.
  head.hasTimestamp = hasTime && layout?.hasInnerTimestamps !== true;
  return true;
}

const outer = emptyLineHead().timestamp;
const inner = emptyLineHead();

type JsonObject = Readonly<Record<string, unknown>>;

function hostIn({ _HOSTNAME: host }: JsonObject): string {
  return typeof host === 'string' ? host : '';
}

/** Fields that are treated as a line even if the value has no timestamp. */
const LINE_FIELDS = ['MESSAGE', 'log', 'line', 'textPayload'] as const;
const TIME_FIELDS = ['__REALTIME_TIMESTAMP', 'time', '@timestamp', 'timestamp', 'ts', 'date'] as const;

/** `path` is the fallback: the field that held the line in other entries of the same source. */
export function lineIn(fields: JsonObject, path?: readonly string[]): EmbeddedLine | undefined {
  const knownField = LINE_FIELDS.find((name) => typeof fields[name] === 'string');
  const linePath = knownField === undefined ? (pathOfLine(fields) ?? path) : [knownField];
  const line = linePath === undefined ? undefined : valueAt(fields, linePath);
  if (linePath === undefined || line === undefined) return undefined;
  const time = TIME_FIELDS.find((name) => fields[name] !== undefined);
  return { line: firstLine(line), path: linePath, time: time === undefined ? undefined : fields[time] };
}

const DEPTH_MAX = 2;

/** Finds a string field that holds a timestamp followed by a message, or a serialized JSON object. */
function pathOfLine(fields: JsonObject, depth = 0): readonly string[] | undefined {
  for (const [name, value] of Object.entries(fields)) {
    if (typeof value === 'string' && isLine(value)) return [name];
    if (typeof value !== 'object' || value === null || Array.isArray(value) || depth >= DEPTH_MAX) continue;
    const nestedPath = pathOfLine(value as JsonObject, depth + 1);
    if (nestedPath !== undefined) return [name, ...nestedPath];
  }
  return undefined;
}

function isLine(text: string): boolean {
  if (text.length < LINE_LENGTH_MIN) return false;
  if (text.startsWith('{"') && parseObject(firstLine(text)) !== undefined) return true;
  readHeadOf(firstLine(text), inner);
  const { hasTimestamp, messageAt, timestamp, end } = inner;
  return hasTimestamp && messageAt > 0 && timestamp.end <= INNER_TIMESTAMP_END_MAX && end - messageAt > 2;
}

const LINE_LENGTH_MIN = 24;
/** A timestamp that ends beyond this column is part of the message, such as a build date. */
const INNER_TIMESTAMP_END_MAX = 60;

/** A multi-line entry is represented by its first line. */
function firstLine(text: string): string {
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, end);
}
