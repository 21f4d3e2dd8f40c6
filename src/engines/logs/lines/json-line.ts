/**
 * Log lines that are JSON objects, or end in one: where their time stands, and their content as one message that the
 * same patterns match as the text form of the log.
 */
import { readTimeStamp, type TimeStamp } from './time-stamp.ts';

/** Members that hold the time, as they begin in the text. */
const TIME_MEMBERS = [
  '"ts":',
  '"t":{"$date":',
  '"@timestamp":',
  '"timestamp":',
  '"time":',
  '"T":',
  '"datetime":',
  '"date":',
] as const;
/** Members that hold the message itself. */
const MESSAGE_MEMBERS = ['msg', 'message', '@message', 'M', 'event'] as const;
/** Members that a message does not need: its time, its level and the place in the code. */
const LEFT_OUT = new Set([
  'ts',
  't',
  '@timestamp',
  'timestamp',
  'T',
  'caller',
  'C',
  'stacktrace',
  'id',
  'svc',
  'level',
  '@level',
  '@module',
]);
const DEPTH_MAX = 6;

/** How the member with the time begins in this object; undefined when it has none of the known ones. */
export function timeMemberOf(text: string): string | undefined {
  return TIME_MEMBERS.find((member) => text.includes(member));
}

/**
 * Where an object begins that ends the message: at its start, or behind a tab as zap's console form has it; -1 if
 * there is none.
 */
export function objectStart(text: string): number {
  if (text.startsWith('{')) return 0;
  const tab = text.indexOf('\t{"');
  return tab < 0 ? -1 : tab + 1;
}

/**
 * `{"msg":"slow fdatasync","took":"1.6s"}` as `slow fdatasync took=1.6s`. Members of nested objects stand by their
 * own names. Undefined when there is no JSON object, or one that was cut off.
 */
export function messageOfJson(text: string): string | undefined {
  const start = objectStart(text);
  const members = start < 0 ? undefined : parseObject(text.slice(start));
  if (members === undefined) return undefined;
  const name = start > 0 ? undefined : MESSAGE_MEMBERS.find((member) => typeof members[member] === 'string');
  const words = start > 0 ? [text.slice(0, start - 1)] : name === undefined ? [] : [String(members[name])];
  addMembers(members, name, words, 0);
  return words.join(' ');
}

export function parseObject(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const content: unknown = JSON.parse(text);
    return typeof content === 'object' && content !== null ? (content as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}

function addMembers(
  members: Readonly<Record<string, unknown>>,
  skipped: string | undefined,
  words: string[],
  depth: number,
): void {
  for (const [name, value] of Object.entries(members)) {
    if (name === skipped || LEFT_OUT.has(name)) continue;
    // A number called `time` is a duration of hashicorp's; a text is the time of the line.
    if (name === 'time' && typeof value === 'string') continue;
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      if (depth < DEPTH_MAX) addMembers(value as Readonly<Record<string, unknown>>, undefined, words, depth + 1);
    } else {
      words.push(`${name}=${Array.isArray(value) ? value.map(String).join(',') : String(value)}`);
    }
  }
}

/**
 * Reads the time of an object in `text`, whose member begins with `member`; false when it has none between `from` and
 * `end`.
 */
export function readMemberTime(text: Buffer, from: number, end: number, member: Uint8Array, stamp: TimeStamp): boolean {
  const at = endOf(member, text, from, end);
  return at >= 0 && readTimeAt(text, at, stamp);
}

/** Where the text goes on behind the first place of `part`; -1 if it has none. */
function endOf(part: Uint8Array, text: Uint8Array, from: number, end: number): number {
  const { length } = part;
  for (let start = from; start + length <= end; start++) {
    let same = 0;
    while (same < length && text[start + same] === part[same]) same++;
    if (same === length) return start + length;
  }
  return -1;
}

/** Reads a quoted stamp, or a number, quoted or not. */
function readTimeAt(text: Buffer, from: number, stamp: TimeStamp): boolean {
  // Elasticsearch has a blank behind each colon.
  const at = text[from] === 32 ? from + 1 : from;
  const isQuoted = text[at] === 34;
  const start = isQuoted ? at + 1 : at;
  return (
    (isQuoted && readTimeStamp(text, start, stamp)) || readEpoch(text.toString('latin1', start, start + 24), stamp)
  );
}

/** The same for a value that was parsed. */
export function readTimeValue(value: unknown, stamp: TimeStamp): boolean {
  if (typeof value !== 'string' && typeof value !== 'number') return false;
  return readTimeAt(Buffer.from(`"${value}"`), 0, stamp);
}

/** Seconds, milliseconds, microseconds or nanoseconds since 1970, told apart by their size. */
function readEpoch(text: string, stamp: TimeStamp): boolean {
  const value = Number.parseFloat(text);
  if (!(value > 1e8)) return false;
  const unitMs = value < 1e11 ? 1000 : value < 1e14 ? 1 : value < 1e17 ? 1e-3 : 1e-6;
  stamp.ms = value * unitMs;
  stamp.hasYear = true;
  stamp.hasZone = true;
  stamp.resolutionMs = 0.001;
  return true;
}

export function valueAt(members: Readonly<Record<string, unknown>>, path: readonly string[]): string | undefined {
  let value: unknown = members;
  for (const name of path)
    value = typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;
  return typeof value === 'string' ? value : undefined;
}
