/**
 * Quotes log lines, condensed and without control characters. Excerpts are untrusted data, and appear only in fields
 * that are marked as such, and as one attributed quotation in the summary.
 */

import { type QuotedLine, quotedLineOf } from '../../src/engines/logs/decode/reread.ts';
import { type FileLocation, readLines } from '../../src/engines/logs/input/log-parts.ts';
import { shortestSuffixes } from '../../src/engines/logs/input/path-suffixes.ts';
import type { CitedLine } from '../../src/engines/logs/model/event.ts';
import { mentionsFailure } from '../../src/engines/logs/syntax/vocabulary.ts';
import type { LogLocation, LogSources } from '../../src/engines/logs/table/log-sources.ts';
import { continuationRows } from '../../src/engines/logs/table/scan-rows.ts';
import type { SourceLog } from '../../src/engines/logs/table/source-log.ts';
import { UNDATED_MS } from '../../src/engines/logs/table/timeline/log-times.ts';
import { formatTimeOfDay } from '../../src/kernel/calendar.ts';
import type { Text } from '../../src/kernel/text.ts';
import { quote, text } from '../../src/kernel/text.ts';
import { compactMessage, joinCuts } from './compact-message.ts';
import { condenseLine, flattenJson } from './condense-line.ts';
import { messageIn } from './query/line-text.ts';

export interface Citation extends FileLocation {
  readonly excerpt: string;
  /** The first and the last line that continue this one, such as a detail or the root cause of an exception. */
  readonly continuation?: string;
}

export type Cite = (location: LogLocation) => Citation;

export interface Quotes {
  readonly cite: Cite;
  readonly textOf: (location: LogLocation) => string;
  /** The line without its timestamp and wrappers, shortened. */
  readonly messageOf: (location: LogLocation, lengthMax?: number) => string;
  /** The message and its continuation, which share the length and do not repeat each other. */
  readonly briefOf: (location: LogLocation, lengthMax: number) => Pick<Citation, 'excerpt' | 'continuation'>;
  /** The message and the last cause of its stack trace. */
  readonly withCauseOf: (location: LogLocation, lengthMax: number) => string;
  /** `FILE:LINE`, with as much of the path as identifies the file. */
  readonly placeOf: (location: LogLocation) => string;
  readonly peerOf: (location: LogLocation) => string | undefined;
  readonly fieldsOf: (location: LogLocation) => QuotedLine['fields'];
  /** The time of day that the line has, if it differs from the corrected time in UTC by a zone. */
  readonly writtenTimeOf: (line: CitedLine) => string | undefined;
}

const DAY_MS = 86_400_000;
const ZONE_MIN_MS = 14 * 60_000;
const MESSAGE_LENGTH_MAX = 240;
const CONTINUATION_LENGTH_MAX = 220;
const STACK_FRAME = /^\s*(?:at |\.\.\. |File "|Traceback )|^[^\p{L}\p{N}_]*$/u;

/** Reads each source once for all locations. The `sampled` lines need no continuation. */
export function quoteLocations(
  sources: LogSources,
  quoted: readonly LogLocation[],
  sampled: readonly LogLocation[] = [],
): Quotes {
  const following = ({ source, line }: LogLocation): LogLocation[] => {
    const { table, from, until } = (sources.logs[source] as SourceLog).rows;
    const rows = continuationRows(table.pages, from + line - 1, until);
    return rows.map((row) => ({ source, line: row - from + 1 }));
  };
  const bySource = Map.groupBy([...quoted, ...quoted.flatMap(following), ...sampled], ({ source }) => source);
  const raws = new Map(
    [...bySource].map(([source, all]) => {
      const lines = [...new Set(all.map(({ line }) => line))];
      const found = readLines(sources.files, sources.logs[source] as SourceLog, lines);
      return [source, new Map(lines.map((line, index) => [line, found[index]]))];
    }),
  );
  const rawOf = ({ source, line }: LogLocation) => raws.get(source)?.get(line);
  const quotedAt = (location: LogLocation): QuotedLine => quotedLineOf(rawOf(location), following(location).map(rawOf));
  const textOf = (location: LogLocation): string => quotedLineOf(rawOf(location)).text;
  const suffixOf = shortestSuffixes(sources.logs.flatMap(({ parts }) => parts));
  const messageOf: Quotes['messageOf'] = (location, lengthMax = MESSAGE_LENGTH_MAX) =>
    compactMessage(messageIn(withoutControls(flattenJson(textOf(location)))).trim(), lengthMax);
  return {
    textOf,
    messageOf,
    briefOf: (location, lengthMax) => {
      const excerpt = messageOf(location, lengthMax);
      const continuation = describeContinuation(quotedAt(location), excerpt);
      // The text of an exception follows its type.
      const isRepeat = excerpt.includes(continuation.replace(/^.*?(?:Error|Exception): /, ''));
      if (isRepeat) return { excerpt };
      return { excerpt: messageOf(location, Math.max(lengthMax / 2, lengthMax - continuation.length)), continuation };
    },
    withCauseOf: (location, lengthMax) => {
      const { cause } = quotedAt(location);
      if (cause === undefined) return messageOf(location, lengthMax);
      return joinCuts(`${messageOf(location, lengthMax / 2)} … ${compactMessage(withoutControls(cause), lengthMax)}`);
    },
    peerOf: (location) => quotedAt(location).peer,
    fieldsOf: (location) => quotedLineOf(rawOf(location)).fields,
    writtenTimeOf: (line) => {
      const { writtenMs = line.timeMs } = quotedLineOf(rawOf(line));
      const shiftMs = Math.abs(writtenMs - line.timeMs) % DAY_MS;
      const isOther = line.timeMs !== UNDATED_MS && Math.min(shiftMs, DAY_MS - shiftMs) >= ZONE_MIN_MS;
      return isOther ? formatTimeOfDay(writtenMs).slice(0, -4) : undefined;
    },
    placeOf: (location) => {
      const { source, line } = sources.fileLocationOf(location);
      return `${suffixOf(source)}:${line}`;
    },
    cite: (location) => {
      const line = quotedAt(location);
      const excerpt = excerptOf(line.text);
      const continuation = describeContinuation(line, excerpt);
      return { ...sources.fileLocationOf(location), excerpt, ...(continuation !== '' && { continuation }) };
    },
  };
}

/** The text after this pattern in a log line would read as the next sentence of the answer. */
const END_OF_QUOTATION = /"(?=[.;]\s)/g;
const QUOTED_LENGTH_MAX = 180;

/** Quotes a line in a sentence. Log text is untrusted, so the quotation is bounded and attributed to its line. */
export function quoteLine(line: CitedLine, quotes: Quotes): Text {
  const { excerpt, continuation } = quotes.briefOf(line, QUOTED_LENGTH_MAX);
  const message = continuation === undefined ? excerpt : `${excerpt} … ${continuation}`;
  const written = quotes.writtenTimeOf(line);
  return text`${quote(message.replaceAll(END_OF_QUOTATION, "'"))} (${quotes.placeOf(line)}${written ? `, ${written} in the log` : ''})`;
}

/** Some loggers repeat the prefix of a record on each of its lines. */
function withoutPrefix(line: string, first: string): string {
  const words = messageIn(first).split(' ');
  const own = messageIn(line).split(' ');
  const shared = own.findIndex((word, at) => word !== words[at]);
  return shared < PREFIX_WORDS_MIN ? line : own.slice(shared).join(' ');
}

const PREFIX_WORDS_MIN = 2;

function describeContinuation({ text: first, further, cause }: QuotedLine, excerpt: string): string {
  const lines = further.map((line) => withoutPrefix(line, first)).filter((text) => !STACK_FRAME.test(text));
  const isCauseShown = cause === undefined || excerpt.includes(cause.slice(0, CONTINUATION_LENGTH_MAX / 2));
  const last = isCauseShown
    ? (lines.slice(1).findLast(mentionsFailure) ?? lines.at(-1))
    : (lines.findLast((text) => text.includes(cause)) ?? cause);
  // The frames before a cause may quote source code.
  const ends = [
    ...new Set([
      cause !== undefined && further.length > 2 && /^\s|Traceback/.test(further[0] ?? '') ? undefined : lines[0],
      last,
    ]),
  ].filter((text) => text !== undefined);
  return ends.map((text) => compactMessage(withoutControls(text), CONTINUATION_LENGTH_MAX)).join(' … ');
}

export function excerptOf(text: string): string {
  return condenseLine(text, withoutControls);
}

function withoutControls(text: string): string {
  return text
    .replaceAll(/\p{Cc}\[[0-9;]*m/gu, '')
    .replaceAll(/[\p{Cc}\p{Cf}\p{Co}\p{Cn}]+/gu, ' ')
    .trim();
}
