/**
 * Quotes log lines, truncated and without control characters. Excerpts are untrusted data, and appear only in fields
 * that are marked as such.
 */
import type { FileLocation, LogLocation, LogSources } from './log-sources.ts';

const EXCERPT_LENGTH_MAX = 240;

export interface Citation extends FileLocation {
  readonly excerpt: string;
}

/** Reads each source once for all locations. */
export function quoteLocations(
  sources: LogSources,
  locations: readonly LogLocation[],
): (location: LogLocation) => Citation {
  const linesBySource = new Map<number, Set<number>>();
  for (const { source, line } of locations) {
    const lines = linesBySource.get(source) ?? new Set();
    linesBySource.set(source, lines.add(line));
  }
  const texts = new Map([...linesBySource].map(([source, lines]) => [source, sources.quote(source, lines)]));
  return (location) => ({
    ...sources.fileLocationOf(location),
    excerpt: excerptOf(texts.get(location.source)?.get(location.line) ?? ''),
  });
}

export function excerptOf(text: string): string {
  const plain = text
    .replaceAll(/\p{Cc}\[[0-9;]*m/gu, '')
    .replaceAll(/[\p{Cc}\p{Cf}\p{Co}\p{Cn}]+/gu, ' ')
    .trim();
  return plain.length <= EXCERPT_LENGTH_MAX ? plain : `${plain.slice(0, EXCERPT_LENGTH_MAX)}…`;
}
