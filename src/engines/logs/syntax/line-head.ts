/**
 * Parses the head of a line: the prefix of a collector (journald, syslog, docker compose, kubectl) with its timestamp,
 * and then the timestamp of the program's own line.
 */
import { beginsWithException } from './exception.ts';
import { plainText } from './lines.ts';
import {
  copyTimestamp,
  emptyTimestamp,
  inNearestYear,
  LINE_PADDING,
  lineBytes,
  readTimestamp,
  type Timestamp,
} from './timestamp.ts';

/** Mutable, so that one instance can be reused for every line. */
export interface LineHead {
  /** UTF-8 bytes, which are several times faster to scan than a string. */
  text: Buffer;
  /** The same text as a string, if it is ASCII and so has the same offsets. */
  ascii: string | undefined;
  /**
   * The writer that a collector names: a container, `pod/POD/CONTAINER`, or a host (all its programs count as one
   * writer). Empty if there is none.
   */
  writer: string;
  /** The program or service that a collector names, or an empty string. */
  program: string;
  /** The labels of a Loki stream, as in `app="cart", pod="cart-0"`, or an empty string. */
  labels: string;
  /** Whether the program's own line has a timestamp. */
  hasTimestamp: boolean;
  readonly timestamp: Timestamp;
  hasCollectorTime: boolean;
  readonly collectorTime: Timestamp;
  /** The offset of the last collector's time. */
  collectorAt: number;
  /** Offsets of the program's own line, of its timestamp, of the message after that, and of the end of the line. */
  lineAt: number;
  timestampAt: number;
  messageAt: number;
  end: number;
}

/** A timestamp beyond this column is part of the message. */
const TIMESTAMP_COLUMN_MAX = 80;
/** uWSGI begins with `[pid: `, its counters and the client. */
const UWSGI_COLUMN_MAX = 160;
/** Beyond this column, a timestamp must agree with the collector's. `[21895] `, `22119:X ` and `raft` fit before it. */
const INNER_COLUMN_MAX = 16;

export function emptyLineHead(): LineHead {
  return {
    text: Buffer.alloc(0),
    ascii: undefined,
    writer: '',
    program: '',
    labels: '',
    hasTimestamp: false,
    timestamp: emptyTimestamp(),
    hasCollectorTime: false,
    collectorTime: emptyTimestamp(),
    collectorAt: 0,
    lineAt: 0,
    timestampAt: 0,
    messageAt: 0,
    end: 0,
  };
}

/**
 * Parses the line at `start` in `head.text`, which must contain a newline, because that terminates every scan. `prefix`
 * matches what a collector put before each line, with the optional groups `time`, `writer` and `labels`.
 */
export function readLineHead(start: number, head: LineHead, prefix?: RegExp): void {
  head.writer = '';
  head.program = '';
  head.labels = '';
  head.hasCollectorTime = false;
  readOwnLine(prefix === undefined ? readWriter(start, head) : readPrefix(start, head, prefix), head);
}

/** Parses the head of a standalone line. */
export function readHeadOf(line: string, head: LineHead, prefix?: RegExp): void {
  setText(line, head);
  readLineHead(0, head, prefix);
}

/** Replaces the program's own line, and keeps what the collector said about it. */
export function replaceOwnLine(line: string, head: LineHead): void {
  setText(line, head);
  readOwnLine(head.writer === '' ? readWriter(0, head) : 0, head);
}

function setText(line: string, head: LineHead): void {
  const plain = plainText(line);
  head.text = lineBytes(plain);
  head.end = head.text.length - LINE_PADDING.length;
  head.ascii = head.end === plain.length ? `${plain}\n` : undefined;
}

const second = emptyTimestamp();

/** A line may have passed several collectors, and each may have added a timestamp. */
function readOwnLine(from: number, head: LineHead): void {
  const { text, timestamp } = head;
  for (let lineAt = from; lineAt >= 0; lineAt = readCollectorPrefix(head)) {
    head.lineAt = lineAt;
    head.messageAt = lineAt;
    head.hasTimestamp = false;
    // A JSON line has its timestamp in a field.
    const columns = text[lineAt + 4] === 58 && text[lineAt + 1] === 112 ? UWSGI_COLUMN_MAX : TIMESTAMP_COLUMN_MAX;
    const at = text[lineAt] === OPENING_BRACE ? -1 : findTimestamp(text, lineAt, columns, timestamp);
    if (at < 0 || isInSentence(text, lineAt, timestamp.end)) return;
    if (at - lineAt > INNER_COLUMN_MAX && PAYLOAD_STARTS.has(text[lineAt])) return;
    if (isInException(text, lineAt, at)) return;
    if (isAtEnd(text, timestamp.end) && !isFromContainerRuntime(at, head)) return;
    if (head.hasCollectorTime) {
      completeTimestamp(timestamp, head.collectorTime);
      if (at - lineAt > INNER_COLUMN_MAX && !agreesWithCollector(timestamp, head.collectorTime)) return;
    }
    head.hasTimestamp = true;
    head.timestampAt = at;
    head.messageAt = messageStart(text, timestamp.end);
  }
}

/** If the timestamp is a collector's, records it as such, and returns the offset after its prefix. Else returns -1. */
function readCollectorPrefix(head: LineHead): number {
  const { text, timestamp, messageAt } = head;
  let lineAt = readWrapper(head);
  // One space separates the timestamp from the line, and further ones indent it.
  if (lineAt < 0 && isFromContainerRuntime(head.timestampAt, head)) lineAt = Math.min(messageAt, timestamp.end + 1);
  if (lineAt < 0 && text[messageAt] !== OPENING_BRACE) {
    const at = findTimestamp(text, messageAt, columnsBeforeWord(text, messageAt), second);
    if (at >= 0 && !isAtEnd(text, second.end)) lineAt = messageAt;
  }
  if (lineAt < 0) return -1;
  if (head.hasCollectorTime) completeTimestamp(timestamp, head.collectorTime);
  copyTimestamp(timestamp, head.collectorTime);
  head.hasCollectorTime = true;
  head.collectorAt = head.timestampAt;
  return lineAt;
}

/** kubectl and container runtimes begin a line with nine decimals (minus trailing zeros); no known server does. */
function isFromContainerRuntime(timestampAt: number, { timestamp, lineAt, hasCollectorTime }: LineHead): boolean {
  return timestamp.resolutionMs < 0.0005 && timestampAt === lineAt && !hasCollectorTime;
}

/** Whether the time is a part of the message, as in a proxy's line, so that the program's other lines may have none. */
export function hasInnerTime({ text, hasCollectorTime, timestampAt, lineAt }: LineHead): boolean {
  return (
    hasCollectorTime &&
    timestampAt > lineAt + 2 &&
    CHARACTER_CLASSES[text[timestampAt - 3] as number] === DIGIT &&
    /^[\da-f.:]+:\d+ \[$/.test(text.toString('latin1', lineAt, timestampAt))
  );
}

/** Whether the two times are the same moment, apart from the collector's delay. */
export function agreesWithCollector(own: Timestamp, collector: Timestamp): boolean {
  const collectorMs = own.hasYear && !collector.hasYear ? inNearestYear(collector.ms, own.ms) : collector.ms;
  return Math.abs(own.ms - collectorMs) <= DELAY_MAX_MS;
}

/** Fills in a missing year or time zone from the collector's timestamp. */
export function completeTimestamp(server: Timestamp, collector: Timestamp): void {
  if (!server.hasYear && collector.hasYear) {
    server.ms = inNearestYear(server.ms, collector.ms);
    server.hasYear = true;
  }
  if (server.hasZone || !collector.hasZone) return;
  const zoneMs = Math.round((server.ms - collector.ms) / QUARTER_HOUR_MS) * QUARTER_HOUR_MS;
  if (Math.abs(server.ms - zoneMs - collector.ms) > DELAY_MAX_MS || Math.abs(zoneMs) > ZONE_MAX_MS) return;
  server.ms -= zoneMs;
  server.zoneMs = zoneMs;
  server.hasZone = true;
}

const QUARTER_HOUR_MS = 900_000;
const ZONE_MAX_MS = 14 * 3_600_000;
/** Maximum delay between the server and its collector. */
const DELAY_MAX_MS = 120_000;

const PREFIX_LENGTH_MAX = 2000;

/** Returns the offset after the prefix. */
function readPrefix(start: number, head: LineHead, prefix: RegExp): number {
  const match = prefix.exec(restOfLine(head, start).slice(0, PREFIX_LENGTH_MAX));
  if (match === null) return start;
  const { time, writer = '', labels = '' } = match.groups ?? {};
  head.writer = writer;
  head.labels = labels;
  head.collectorAt = start + match[0].indexOf(time ?? '');
  if (time !== undefined) head.hasCollectorTime = readTimestamp(head.text, head.collectorAt, head.collectorTime);
  return start + match[0].length;
}

/** Returns one character for each byte, so that offsets in the result match those in the buffer. */
function restOfLine({ text, ascii }: LineHead, from: number): string {
  // Slicing a string is several times faster than decoding bytes.
  if (ascii !== undefined) return ascii.slice(from, ascii.indexOf('\n', from));
  return text.toString('latin1', from, text.indexOf(LINE_END, from));
}

/** The program's own line, with its timestamp. */
export function ownLineOf({ text, ascii, lineAt, end }: LineHead): string {
  return ascii?.slice(lineAt, end) ?? text.toString('utf8', lineAt, end);
}

/** The line without its head. */
export function messageOf({ text, messageAt, end }: LineHead): string {
  return text.toString('utf8', messageAt, end);
}

/** A faster {@link messageOf}. The result may be a slice of the input, so any part that is stored must be interned. */
export function borrowMessage(head: LineHead): string {
  return head.ascii?.slice(head.messageAt, head.end) ?? messageOf(head);
}

const LINE_END = 10;
const OPENING_BRACE = 123;

/** Some scripts and report headers put the timestamp at the end of the line. */
function isAtEnd(text: Buffer, from: number): boolean {
  let at = from;
  while (isTrailingPunctuation(text[at])) at++;
  return text[at] === LINE_END;
}

/** No timestamp is longer, so only a longer head can contain a sentence. */
const TIMESTAMP_LENGTH_MAX = 36;
const THREE_WORDS = /(?:^| )[a-z]{2,} [a-z]{2,} [a-z]{2,} /;

/** A pasted line may lack its own timestamp and mention another: `no reply from osd.3 since back 2026-11-22 10:21:09`. */
function isInSentence(text: Buffer, from: number, end: number): boolean {
  if (end - from <= TIMESTAMP_LENGTH_MAX) return false;
  let lowerWords = 0;
  for (let at = from; at < end; at++) if (text[at] === 32 && isLower(text[at + 1] as number)) lowerWords++;
  const before = lowerWords >= 2 ? text.toString('latin1', from, end) : '';
  // A server's line can continue a script's progress output: `waiting for server to start....2026-11-22 10:21:09`.
  return THREE_WORDS.test(before) && !before.includes('...');
}

function isInException(text: Buffer, from: number, at: number): boolean {
  for (let colon = from + 5; colon < at; colon++)
    if (text[colon] === 58 && text[colon + 1] === 32) return beginsWithException(text.toString('latin1', from, at));
  return false;
}

/** An indented line, a row of a printed table, or the rest of a broken value continues a record. Its times are data. */
const PAYLOAD_STARTS: ReadonlySet<number | undefined> = new Set(Buffer.from(" \t|',)]}"));

function isTrailingPunctuation(code: number | undefined): boolean {
  return code === 32 || code === 41 || code === 61 || code === 93;
}

/** Skips the whitespace and closing bracket after a timestamp. */
function messageStart(text: Buffer, end: number): number {
  let at = end;
  while (text[at] === 93 || text[at] === 32 || text[at] === 9) at++;
  return at;
}

/**
 * Returns how far to search for a second timestamp, or -1 if no digit comes first. It may follow a time zone or a
 * number (`ICT[1] `), but after a word it is part of the message.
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

/** Parses `etcd-1  | ` (docker compose) or `[pod/etcd-0/etcd] ` (kubectl) and returns the offset after it. */
function readWriter(start: number, head: LineHead): number {
  const { text } = head;
  if (text[start] === 91 && text[start + 1] === 112) return readPrefix(start, head, POD);
  if (!isLetter(text[start])) return start;
  let end = start + 1;
  while (isNameCharacter(text[end])) end++;
  let bar = end;
  while (text[bar] === 32) bar++;
  // `W | wal: …` is a level.
  if (end - start < 2 || bar === end || bar - start > 40 || text[bar] !== 124 || text[bar + 1] !== 32) return start;
  head.writer = head.ascii?.slice(start, end) ?? text.toString('latin1', start, end);
  return bar + 2;
}

const POD = /^\[(?<writer>pod\/[^\]\n]*)\] /;

/** Text between a wrapper's timestamp and the server's line. */
const CONTAINER_STREAM = /^std(?:out|err) [FP] /;
const SYSLOG_TAG = /^([\w.-]+) ([\w.@/()-]+)(?:\[\d+\])?: /;
/**
 * RFC 5424: host, program, process, message id, structured data, perhaps a byte order mark; its line begins with
 * `<priority>version`.
 */
const SYSLOG_HEADER = /^([\w.-]+) ([\w.@/-]+) [\w.-]+ [\w.-]+ (?:-|\[[^\]]*\]) (?:\xef\xbb\xbf)?/;

/** Parses what syslog or a container runtime writes after its timestamp. Returns the offset after that, or -1. */
function readWrapper(head: LineHead): number {
  const { text, messageAt } = head;
  const { hasYear } = head.timestamp;
  const first = text[messageAt] ?? 0;
  // All wrappers continue with a word; most servers continue with a bracket.
  if (first < 48 || first === 91 || isLevelAt(text, messageAt)) return -1;
  const isHeader = text[head.lineAt] === 60 && hasYear;
  const isStream = first === 115 && text[messageAt + 1] === 116;
  if (!isHeader && !isStream && !hasColonAfterTwoWords(text, messageAt)) return -1;
  const rest = restOfLine(head, messageAt);
  const stream = CONTAINER_STREAM.exec(rest);
  const match = stream ?? (isHeader ? SYSLOG_HEADER : SYSLOG_TAG).exec(rest);
  if (match === null) return -1;
  const [whole, host = '', program = ''] = match;
  // With a year, a syslog tag must include a pid. Otherwise `2026-11-22 10:42:41 main INFO: ` would parse as a host and
  // a program.
  if (stream === null && !isHeader && hasYear && !whole.endsWith(']: ')) return -1;
  head.writer ||= host;
  head.program ||= program === '-' ? '' : program;
  return messageAt + whole.length;
}

const [INFO, WARN, ERROR, DEBUG] = ['INFO', 'WARN', 'ERRO', 'DEBU'].map((start) => Buffer.from(start).readInt32BE());

/** Recognizes the common level words, which are not host names: `INFO main: started` has no syslog tag. */
function isLevelAt(text: Buffer, from: number): boolean {
  let start = 0;
  for (let at = from; at < from + 4; at++) start = (start << 8) | (text[at] as number);
  if (start !== INFO && start !== WARN && start !== ERROR && start !== DEBUG) return false;
  let end = from + 4;
  while (CHARACTER_CLASSES[text[end] as number] === CAPITAL) end++;
  return text[end] === 32;
}

/** A cheap precheck that every syslog tag passes, to avoid running the regular expression. */
function hasColonAfterTwoWords(text: Buffer, from: number): boolean {
  const end = wordEnd(text, wordEnd(text, from) + 1);
  return text[end - 1] === 58;
}

/** Returns the offset of the next space or control character. */
function wordEnd(text: Buffer, from: number): number {
  let at = from;
  while ((text[at] as number) > 32) at++;
  return at;
}

/** Tries to parse a timestamp at each number or capitalized word within `columns` bytes. Returns its offset, or -1. */
function findTimestamp(text: Buffer, from: number, columns: number, timestamp: Timestamp): number {
  for (let at = from; at <= from + columns; at++) {
    const kind = CHARACTER_CLASSES[text[at] as number] as number;
    if (kind === OTHER) continue;
    if (kind === LINE_END) return -1;
    const before = at === from ? 32 : (text[at - 1] as number);
    const isInside = kind === DIGIT ? before >= 48 && before <= 57 : isLetter(before);
    if (!isInside && readTimestamp(text, at, timestamp)) return at;
  }
  return -1;
}

const OTHER = 0;
const DIGIT = 1;
const CAPITAL = 2;
/** Character class by byte value. */
const CHARACTER_CLASSES = Uint8Array.from({ length: 256 }, (_, code) => {
  if (code === LINE_END) return LINE_END;
  if (code >= 48 && code <= 57) return DIGIT;
  return code >= 65 && code <= 90 ? CAPITAL : OTHER;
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
