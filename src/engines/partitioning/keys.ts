/**
 * Many keys in one buffer, so that a million of them are no million objects.
 */

export interface KeyTable {
  readonly bytes: Uint8Array;
  /** Where each key begins, and last where the last one ends: one more than there are keys. */
  readonly offsets: Uint32Array;
  readonly count: number;
}

/** Texts are taken as UTF-8. */
export function keyTable(keys: readonly (string | Uint8Array)[]): KeyTable {
  const offsets = new Uint32Array(keys.length + 1);
  let bytes = new Uint8Array(Math.max(64, 16 * keys.length));
  let end = 0;
  for (let index = 0; index < keys.length; index++) {
    const key = keys[index] as string | Uint8Array;
    const bytesMax = BYTES_PER_UNIT * key.length;
    if (end + bytesMax > bytes.length) bytes = grown(bytes, end + bytesMax);
    end = typeof key === 'string' ? putText(key, bytes, end) : putBytes(key, bytes, end);
    offsets[index + 1] = end;
  }
  return { bytes: bytes.subarray(0, end), offsets, count: keys.length };
}

/** Of UTF-8, for a unit of UTF-16, at the most. */
const BYTES_PER_UNIT = 3;
const encoder = new TextEncoder();

/** Most keys are short and ASCII: a call of the encoder would take longer than all the rest. */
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

function grown(bytes: Uint8Array, needed: number): Uint8Array<ArrayBuffer> {
  const larger = new Uint8Array(Math.max(2 * bytes.length, needed));
  larger.set(bytes);
  return larger;
}
