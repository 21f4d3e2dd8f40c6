/**
 * Quotations from logs: bounded, without control characters. They are untrusted data, and appear only in fields that
 * say so.
 */
import type { FilePlace, LogPlace, LogSources } from './log-sources.ts';

const EXCERPT_LENGTH_MAX = 240;

export interface Citation extends FilePlace {
  readonly excerpt: string;
}

/** Reads each source once for all places. */
export function quotePlaces(sources: LogSources, places: readonly LogPlace[]): (place: LogPlace) => Citation {
  const wanted = new Map<number, Set<number>>();
  for (const { source, line } of places) {
    const lines = wanted.get(source) ?? new Set();
    wanted.set(source, lines.add(line));
  }
  const texts = new Map([...wanted].map(([source, lines]) => [source, sources.quote(source, lines)]));
  return (place) => ({
    ...sources.placeOf(place),
    excerpt: excerptOf(texts.get(place.source)?.get(place.line) ?? ''),
  });
}

export function excerptOf(text: string): string {
  const plain = text
    .replaceAll(/\p{Cc}\[[0-9;]*m/gu, '')
    .replaceAll(/[\p{Cc}\p{Cf}\p{Co}\p{Cn}]+/gu, ' ')
    .trim();
  return plain.length <= EXCERPT_LENGTH_MAX ? plain : `${plain.slice(0, EXCERPT_LENGTH_MAX)}…`;
}
