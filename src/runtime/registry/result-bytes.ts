/** Measures and splits the values of a result. */

/** A stored chunk of this length fits in a page of `read_run`. */
const CHUNK_LENGTH = 4_000;

export function byteLength(value: unknown): number {
  return new TextEncoder().encode(JSON.stringify(value) ?? '').length;
}

/** Splits by code point, so that no surrogate pair is separated. */
export function splitIntoChunks(text: string, length = CHUNK_LENGTH): string[] {
  return text.match(new RegExp(`[^]{1,${length}}`, 'gu')) ?? [];
}
