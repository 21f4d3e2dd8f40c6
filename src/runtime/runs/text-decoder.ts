/**
 * Bytes of a file as text, whichever program saved it: UTF-8, or UTF-16 as Windows PowerShell writes it, with a byte
 * order mark or without, and lines that end as on old Macs. The first piece decides; invalid UTF-8 becomes U+FFFD.
 */
import { StringDecoder } from 'node:string_decoder';
import { TextDecoder } from 'node:util';

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

export class FileDecoder {
  #decoder: { readonly write: (piece: Buffer) => string; readonly end: () => string } | undefined;
  #hasOldLineEnds = false;

  write(piece: Buffer): string {
    if (this.#decoder !== undefined) return this.#withLineFeeds(this.#decoder.write(piece));
    if (piece.length === 0) return '';
    this.#decoder = decoderOf(encodingOf(piece));
    const text = this.#decoder.write(piece).replace(/^\uFEFF/, '');
    this.#hasOldLineEnds = /\r./.test(text) && !text.includes('\n');
    return this.#withLineFeeds(text);
  }

  end(): string {
    return this.#decoder?.end() ?? '';
  }

  #withLineFeeds(text: string): string {
    return this.#hasOldLineEnds ? text.replaceAll('\r', '\n') : text;
  }
}

/** Node's own is several times faster for UTF-8 in pieces. */
function decoderOf(encoding: Encoding) {
  if (encoding === 'utf-8') return new StringDecoder('utf8');
  const decoder = new TextDecoder(encoding);
  return { write: (piece: Buffer) => decoder.decode(piece, { stream: true }), end: () => decoder.decode() };
}

/** Enough to tell UTF-16 by its zeros. */
const LOOKED_AT_BYTES = 64;

export function encodingOf(piece: Uint8Array): Encoding {
  if (piece[0] === 0xff && piece[1] === 0xfe) return 'utf-16le';
  if (piece[0] === 0xfe && piece[1] === 0xff) return 'utf-16be';
  const start = piece.subarray(0, LOOKED_AT_BYTES);
  const zerosAt = (parity: number): number => start.filter((byte, index) => byte === 0 && index % 2 === parity).length;
  const even = zerosAt(0);
  const odd = zerosAt(1);
  if (odd > start.length / 4 && even === 0) return 'utf-16le';
  return even > start.length / 4 && odd === 0 ? 'utf-16be' : 'utf-8';
}
