/**
 * Takes the head off a line: what programs around the server wrote (journald, syslog, docker compose, kubectl), the
 * time stamps, and colours.
 *
 * The innermost time stamp counts, as the server wrote it; an outer one was written by whoever received the line.
 */
import { plainText } from './lines.ts';
import { emptyTimeStamp, inNearestYear, readTimeStamp, type TimeStamp } from './time-stamp.ts';

export interface LineLayout {
  /** Matches what stands before the server's own line; its first group is the writer, if it has one. */
  readonly prefix?: RegExp;
  /** Where the server's own line stands in one that is an object, and where the writer's name. */
  readonly lineMember?: readonly string[];
  readonly writerMember?: readonly string[];
  /** Servers write their own time stamps, so that those of the collector say nothing. */
  readonly hasInnerStamps: boolean;
}

/** One object is filled again and again. */
export interface LineHead {
  /** In UTF-8, which is read several times as fast as the characters of a string. */
  text: Buffer;
  /**
   * Who wrote the line where a wrapper says so: a container, a pod with its container, or a host, whose programs
   * count as one; else empty.
   */
  writer: string;
  hasStamp: boolean;
  /** A collector's stamp stands before the server's. */
  hasTwoStamps: boolean;
  readonly stamp: TimeStamp;
  /** Where the message begins, and where the line ends. */
  messageAt: number;
  end: number;
}

/** Behind this column a time stamp is part of the message. */
const STAMP_COLUMN_MAX = 80;
/** A server's stamp begins at most so far behind a wrapper's head: `[21895] `, `22119:X `, `raft`. */
const INNER_COLUMN_MAX = 16;

export function emptyLineHead(): LineHead {
  return {
    text: Buffer.alloc(0),
    writer: '',
    hasStamp: false,
    hasTwoStamps: false,
    stamp: emptyTimeStamp(),
    messageAt: 0,
    end: 0,
  };
}

const inner = emptyTimeStamp();

/** Reads the line that begins at `start`. There is a line end in `text`, which belongs to no time stamp. */
export function readLineHead(text: Buffer, start: number, head: LineHead, layout?: LineLayout): void {
  head.text = text;
  head.writer = '';
  head.hasStamp = false;
  head.hasTwoStamps = false;
  const { stamp } = head;
  head.messageAt =
    layout?.prefix === undefined ? readWriter(text, start, head) : readPrefix(text, start, head, layout.prefix);
  // The time of a JSON object is one of its members.
  if (text[head.messageAt] === OPENING_BRACE) return;
  if (!findStamp(text, head.messageAt, STAMP_COLUMN_MAX, stamp)) return;
  if (isAtEnd(text, stamp.end)) return;
  head.hasStamp = true;
  head.messageAt = messageStart(text, stamp.end);
  const isWrapped = readWrapper(text, start, head) || stamp.resolutionMs < KUBECTL_RESOLUTION_MS;
  const columns = isWrapped ? INNER_COLUMN_MAX : columnsBeforeWord(text, head.messageAt);
  // The time of an object is one of its members here too.
  if (text[head.messageAt] === OPENING_BRACE || !findStamp(text, head.messageAt, columns, inner)) {
    // Lines that continue another have the collector's stamp alone, which may be of another day.
    if (isWrapped && layout?.hasInnerStamps === true && text[head.messageAt] !== OPENING_BRACE) head.hasStamp = false;
    return;
  }
  head.hasTwoStamps = true;
  completeStamp(inner, stamp);
  Object.assign(stamp, inner);
  head.messageAt = messageStart(text, inner.end);
}

/** Takes the year and the zone from the collector's stamp where the server's has none. */
export function completeStamp(own: TimeStamp, collected: TimeStamp): void {
  if (!own.hasYear && collected.hasYear) {
    own.ms = inNearestYear(own.ms, collected.ms);
    own.hasYear = true;
  }
  if (own.hasZone || !collected.hasZone) return;
  const zoneMs = Math.round((own.ms - collected.ms) / QUARTER_HOUR_MS) * QUARTER_HOUR_MS;
  if (Math.abs(own.ms - zoneMs - collected.ms) > DELAY_MAX_MS || Math.abs(zoneMs) > ZONE_MAX_MS) return;
  own.ms -= zoneMs;
  own.zoneMs = zoneMs;
  own.hasZone = true;
}

const QUARTER_HOUR_MS = 900_000;
const ZONE_MAX_MS = 14 * 3_600_000;
/** So long at most a line takes from the server to its collector. */
const DELAY_MAX_MS = 120_000;

const PREFIX_LENGTH_MAX = 400;

/** What stands before the server's own line, as the whole source has it. */
function readPrefix(text: Buffer, start: number, head: LineHead, prefix: RegExp): number {
  const end = text.indexOf(LINE_END, start);
  const line = text.toString('latin1', start, Math.min(end, start + PREFIX_LENGTH_MAX));
  const [whole = '', writer = ''] = prefix.exec(line) ?? [];
  head.writer = writer;
  return start + whole.length;
}

/** The same for a line that stands alone. */
export function readHeadOf(line: string, head: LineHead): void {
  const text = Buffer.from(`${plainText(line)}\n`);
  readLineHead(text, 0, head);
  head.end = text.length - 1;
}

/** The line without its head. */
export function messageOf({ text, messageAt, end }: LineHead): string {
  return text.toString('utf8', messageAt, end);
}

const LINE_END = 10;
const OPENING_BRACE = 123;

/** kubectl and the container runtime write nine decimals, less trailing zeros; no server that we know does. */
const KUBECTL_RESOLUTION_MS = 0.0005;

/** Scripts of Galera and the headlines of old RabbitMQ have their time at the end. */
function isAtEnd(text: Buffer, from: number): boolean {
  let at = from;
  while (isMark(text[at])) at++;
  return text[at] === LINE_END;
}

function isMark(code: number | undefined): boolean {
  return code === 32 || code === 41 || code === 61 || code === 93;
}

/** Behind the blanks and the bracket that follow a stamp. */
function messageStart(text: Buffer, end: number): number {
  let at = end;
  while (text[at] === 93 || text[at] === 32 || text[at] === 9) at++;
  return at;
}

/**
 * A second stamp may follow a zone or a number, `ICT[1] `, but not words: there it belongs to the message. -1 when no
 * number stands there.
 */
function columnsBeforeWord(text: Buffer, from: number): number {
  let hasDigit = false;
  let at = from;
  for (; at - from < INNER_COLUMN_MAX; at++) {
    const code = text[at] as number;
    if (isLower(code)) break;
    hasDigit ||= code >= 48 && code <= 57;
  }
  return hasDigit ? at - from : -1;
}

/** `etcd-1  | ` of docker compose, `[pod/etcd-0/etcd] ` of kubectl; returns where the line goes on. */
function readWriter(text: Buffer, start: number, head: LineHead): number {
  if (text[start] === 91 && text[start + 1] === 112) return readPod(text, start, head);
  if (!isLetter(text[start])) return start;
  let end = start + 1;
  while (isNameCharacter(text[end])) end++;
  let bar = end;
  while (text[bar] === 32) bar++;
  // `W | wal: …` is a level.
  if (end - start < 2 || bar === end || bar - start > 40 || text[bar] !== 124 || text[bar + 1] !== 32) return start;
  head.writer = text.toString('latin1', start, end);
  return bar + 2;
}

const POD = /^\[pod\/([^\]\n]*)\] /;

function readPod(text: Buffer, start: number, head: LineHead): number {
  const [whole, name = ''] = POD.exec(text.toString('latin1', start, start + STAMP_COLUMN_MAX)) ?? [''];
  head.writer = name;
  return start + whole.length;
}

/** What stands between a wrapper's stamp and the server's line. */
const CONTAINER_STREAM = /^std(?:out|err) [FP] /;
const SYSLOG_TAG = /^([\w.-]+) [\w.@/()-]+(?:\[\d+\])?: /;
/**
 * RFC 5424: host, program, process, message id, structured data, perhaps a byte order mark; its line begins with
 * `<priority>version`.
 */
const SYSLOG_HEADER = /^([\w.-]+) [\w.@/-]+ [\w.-]+ [\w.-]+ (?:-|\[[^\]]*\]) (?:\xef\xbb\xbf)?/;

function readWrapper(text: Buffer, start: number, head: LineHead): boolean {
  const { hasYear } = head.stamp;
  const first = text[head.messageAt] ?? 0;
  // All begin with a word; most servers go on with a bracket.
  if (first < 48 || first === 91) return false;
  const isHeader = text[start] === 60 && hasYear;
  const isStream = first === 115 && text[head.messageAt + 1] === 116;
  if (!isHeader && !isStream && !hasColonAfterTwoWords(text, head.messageAt)) return false;
  // A character for each byte, so that places in both are the same.
  const rest = text.toString('latin1', head.messageAt, text.indexOf(LINE_END, head.messageAt));
  const stream = CONTAINER_STREAM.exec(rest);
  const found = stream ?? (isHeader ? SYSLOG_HEADER : SYSLOG_TAG).exec(rest);
  if (found === null) return false;
  const [whole, host = ''] = found;
  // With a year it is syslog only if it tells the process; else `2026-11-22 10:42:41 main INFO: ` would be a host and
  // a program.
  if (stream === null && !isHeader && hasYear && !whole.endsWith(']: ')) return false;
  head.messageAt += whole.length;
  head.writer ||= host;
  return true;
}

/** As every tag of syslog has; it costs less to look than to match. */
function hasColonAfterTwoWords(text: Buffer, from: number): boolean {
  const end = wordEnd(text, wordEnd(text, from) + 1);
  return text[end - 1] === 58;
}

/** Where the next blank or control character stands. */
function wordEnd(text: Buffer, from: number): number {
  let at = from;
  while ((text[at] ?? 0) > 32) at++;
  return at;
}

/** Looks where a number or a word with a capital begins, up to `columns` behind `from`. */
function findStamp(text: Buffer, from: number, columns: number, stamp: TimeStamp): boolean {
  for (let at = from; at <= from + columns; at++) {
    const kind = STAMP_BEGINS[text[at] as number] as number;
    if (kind === NOT_HERE) continue;
    if (kind === LINE_END) return false;
    const before = at === from ? 32 : (text[at - 1] as number);
    const isInside = kind === DIGIT ? before >= 48 && before <= 57 : isLetter(before);
    if (!isInside && readTimeStamp(text, at, stamp)) return true;
  }
  return false;
}

const NOT_HERE = 0;
const DIGIT = 1;
const CAPITAL = 2;
/** By byte. */
const STAMP_BEGINS = Uint8Array.from({ length: 256 }, (_, code) => {
  if (code === LINE_END) return LINE_END;
  if (code >= 48 && code <= 57) return DIGIT;
  return code >= 65 && code <= 90 ? CAPITAL : NOT_HERE;
});

function isNameCharacter(code = 0): boolean {
  return isLetter(code) || (code >= 48 && code <= 57) || code === 45 || code === 46 || code === 95;
}

function isLetter(code = 0): boolean {
  return isLower(code | 32);
}

function isLower(code: number): boolean {
  return code >= 97 && code <= 122;
}
