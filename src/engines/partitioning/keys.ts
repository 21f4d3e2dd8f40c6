/** Packs many keys into one buffer, to avoid allocating an object per key. */

export interface KeyTable {
  readonly bytes: Uint8Array;
  /** The start offset of each key, followed by the end offset of the last key. */
  readonly offsets: Uint32Array;
  readonly count: number;
}

/** Strings are encoded as UTF-8. */
export function keyTable(keys: readonly (string | Uint8Array)[]): KeyTable {
  const offsets = new Uint32Array(keys.length + 1);
  let bytes = new Uint8Array(Math.max(64, 16 * keys.length));
  let end = 0;
  for (let index = 0; index < keys.length; index++) {
    const key = keys[index] as string | Uint8Array;
    const bytesMax = BYTES_PER_UNIT * key.length;
    if (end + bytesMax > bytes.length) bytes = grow(bytes, end + bytesMax);
    end = typeof key === 'string' ? putText(key, bytes, end) : putBytes(key, bytes, end);
    offsets[index + 1] = end;
  }
  return { bytes: bytes.subarray(0, end), offsets, count: keys.length };
}

/** Maximum UTF-8 bytes per UTF-16 code unit. */
const BYTES_PER_UNIT = 3;
const encoder = new TextEncoder();

/** Fast path for ASCII, because calling the encoder would dominate the cost for short keys. */
function putText(text: string, into: Uint8Array, start: number): number {
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    if (unit > 0x7f) return start + encoder.encodeInto(text, into.subarray(start)).written;
    into[start + index] = unit;
  }
  return start + text.length;
}

function putBytes(key: Uint8Array, into: Uint8Array, start: number): number {
  into.set(key, start);
  return start + key.length;
}

export function keyAt({ bytes, offsets }: KeyTable, index: number): Uint8Array {
  return bytes.subarray(offsets[index], offsets[index + 1]);
}

function grow(bytes: Uint8Array, needed: number): Uint8Array<ArrayBuffer> {
  const larger = new Uint8Array(Math.max(2 * bytes.length, needed));
  larger.set(bytes);
  return larger;
}
