/**
 * Quotes log lines, condensed and without control characters. Excerpts are untrusted data, and appear only in fields
 * that are marked as such, and as one attributed quotation in the summary.
 */
import { CONTINUATION } from '../../src/engines/logs/digest/messages.ts';
import { groupBy } from '../../src/kernel/group-by.ts';
import { condenseLine } from './condense-line.ts';
import type { FileLocation, LogLocation, LogSources } from './log-sources.ts';
import { hasTimestamp, messageIn, shorten } from './query/line-text.ts';
import { shortestSuffixes } from './query/row-locations.ts';

export interface Citation extends FileLocation {
  readonly excerpt: string;
  /** The first and the last line that continue this one, such as a detail or the root cause of an exception. */
  readonly continuation?: string;
}

export type Cite = (location: LogLocation) => Citation;

export interface Quotes {
  readonly cite: Cite;
  readonly textOf: (location: LogLocation) => string;
  /** The excerpt without its timestamp and wrappers. */
  readonly messageOf: (location: LogLocation) => string;
  /** `FILE:LINE`, with as much of the path as identifies the file. */
  readonly placeOf: (location: LogLocation) => string;
  readonly continues: (first: LogLocation, other: LogLocation) => boolean;
}

const CONTINUATION_LINES_MAX = 60;
const CONTINUATION_LENGTH_MAX = 170;
const STACK_FRAME = /^\s*(?:at |\.\.\. |File "|Traceback )|^\W*$/;

/** Reads each source once for all locations. The `sampled` lines need no continuation. */
export function quoteLocations(
  sources: LogSources,
  quoted: readonly LogLocation[],
  sampled: readonly LogLocation[] = [],
): Quotes {
  const following = ({ source, line }: LogLocation): LogLocation[] =>
    Array.from({ length: CONTINUATION_LINES_MAX }, (_, index) => ({ source, line: line + index + 1 }));
  const bySource = groupBy([...quoted, ...quoted.flatMap(following), ...sampled], ({ source }) => source);
  const texts = new Map(
    [...bySource].map(([source, all]) => [source, sources.quote(source, new Set(all.map(({ line }) => line)))]),
  );
  const textOf = ({ source, line }: LogLocation): string => texts.get(source)?.get(line) ?? '';
  const continuationOf = (location: LogLocation): readonly string[] => {
    const isDated = hasTimestamp(textOf(location));
    const lines = following(location).map(textOf);
    const end = lines.findIndex(
      (text) =>
        text === '' ||
        !(CONTINUATION.test(messageIn(text)) || CONTINUATION.test(text) || (isDated && !hasTimestamp(text))),
    );
    return end < 0 ? lines : lines.slice(0, end);
  };
  const suffixOf = shortestSuffixes(sources.parts.flat());
  return {
    textOf,
    messageOf: (location) => messageIn(excerptOf(textOf(location))).trim(),
    continues: (first, { source, line }) =>
      source === first.source && line > first.line && line <= first.line + continuationOf(first).length,
    placeOf: (location) => {
      const { source, line } = sources.fileLocationOf(location);
      return `${suffixOf(source)}:${line}`;
    },
    cite: (location) => {
      const lines = continuationOf(location)
        .map(messageIn)
        .filter((text) => !STACK_FRAME.test(text));
      const ends = [...new Set([lines[0] ?? '', lines.at(-1) ?? ''])];
      const continuation = ends.map((text) => shorten(withoutControls(text), CONTINUATION_LENGTH_MAX)).join(' … ');
      return {
        ...sources.fileLocationOf(location),
        excerpt: excerptOf(textOf(location)),
        ...(continuation !== '' && { continuation }),
      };
    },
  };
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
