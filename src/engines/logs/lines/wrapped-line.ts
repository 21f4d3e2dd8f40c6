/**
 * Lines of a server that a collector put whole into a JSON object: `{"log":"…","time":"…"}` of Docker,
 * `{"labels":{…},"line":"…"}` of Loki, `{"MESSAGE":"…"}` of journald, and whatever else has a member that is itself a
 * line with a time stamp, or an object.
 */
import { parseObject, readTimeValue, valueAt } from './json-line.ts';
import { completeStamp, emptyLineHead, type LineHead, type LineLayout, messageOf, readHeadOf } from './line-head.ts';

interface Wrapped {
  readonly line: string;
  /** Names of the members that lead to it. */
  readonly path: readonly string[];
  /** When the collector got the line. */
  readonly time: unknown;
}

/** Whether the object holds a line of another program. */
export function isWrappedLine(text: string): boolean {
  const members = parseObject(text);
  return members !== undefined && lineIn(members) !== undefined;
}

/** Puts the head of the inner line in the place of the collector's; false when there is none. */
export function unwrapLine(head: LineHead, layout?: LineLayout): boolean {
  const members = parseObject(messageOf(head));
  const wrapped = members === undefined ? undefined : lineIn(members, layout?.lineMember);
  if (members === undefined || wrapped === undefined) return false;
  const { writer, hasStamp } = head;
  const collected = { ...head.stamp };
  readHeadOf(wrapped.line, head);
  const named = layout?.writerMember === undefined ? undefined : valueAt(members, layout.writerMember);
  head.writer = named ?? (head.writer || writer || hostIn(members));
  const hasTime = readTimeValue(wrapped.time, outer) || hasStamp;
  if (hasStamp) Object.assign(outer, collected);
  if (head.hasStamp) {
    if (hasTime) completeStamp(head.stamp, outer);
    return true;
  }
  if (hasTime) Object.assign(head.stamp, outer);
  // A line that continues another has no time of its own.
  head.hasStamp = hasTime && layout?.hasInnerStamps !== true;
  return true;
}

const outer = emptyLineHead().stamp;
const inner = emptyLineHead();

type Members = Readonly<Record<string, unknown>>;

function hostIn({ _HOSTNAME: host }: Members): string {
  return typeof host === 'string' ? host : '';
}

/** Members that hold a line even if it has no time stamp. */
const LINE_MEMBERS = ['MESSAGE', 'log', 'line', 'textPayload'] as const;
const TIME_MEMBERS = ['__REALTIME_TIMESTAMP', 'time', '@timestamp', 'timestamp', 'ts', 'date'] as const;

/** `path` leads to the line where others of the same source had it. */
export function lineIn(members: Members, path?: readonly string[]): Wrapped | undefined {
  const known = LINE_MEMBERS.find((name) => typeof members[name] === 'string');
  const found = known === undefined ? (pathOfLine(members) ?? path) : [known];
  const line = found === undefined ? undefined : valueAt(members, found);
  if (found === undefined || line === undefined) return undefined;
  const time = TIME_MEMBERS.find((name) => members[name] !== undefined);
  return { line: firstLine(line), path: found, time: time === undefined ? undefined : members[time] };
}

const DEPTH_MAX = 2;

/** The text that begins with a time stamp and goes on, as only a line does, or is itself an object. */
function pathOfLine(members: Members, depth = 0): readonly string[] | undefined {
  for (const [name, value] of Object.entries(members)) {
    if (typeof value === 'string' && isLine(value)) return [name];
    if (typeof value !== 'object' || value === null || Array.isArray(value) || depth >= DEPTH_MAX) continue;
    const found = pathOfLine(value as Members, depth + 1);
    if (found !== undefined) return [name, ...found];
  }
  return undefined;
}

function isLine(text: string): boolean {
  if (text.length < LINE_LENGTH_MIN) return false;
  if (text.startsWith('{"') && parseObject(firstLine(text)) !== undefined) return true;
  readHeadOf(firstLine(text), inner);
  const { hasStamp, messageAt, stamp, end } = inner;
  return hasStamp && messageAt > 0 && stamp.end <= INNER_STAMP_END_MAX && end - messageAt > 2;
}

const LINE_LENGTH_MIN = 24;
/** A stamp that ends further behind belongs to the message, such as the date of a build. */
const INNER_STAMP_END_MAX = 60;

/** What was logged over several lines is told by the first. */
function firstLine(text: string): string {
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, end);
}
