/**
 * The binary encoding of checkpoints: little-endian base-128 varints, and fixed 32-bit fingerprint lanes. Values must
 * be read in the order in which they were written.
 */
import { fail } from '../../../kernel/failure.ts';

const INITIAL_CAPACITY = 1 << 16;
const NUMBER_BYTES_MAX = 8;
const VARINT_BASE = 128;

export class ByteWriter {
  /** Set when the size limit is exceeded. Later writes are dropped. */
  isFull = false;
  private bytes = new Uint8Array(INITIAL_CAPACITY);
  private length = 0;
  private readonly bytesMax: number;

  constructor(bytesMax: number) {
    this.bytesMax = bytesMax;
  }

  /** The bytes written so far; valid until the next write. */
  get written(): Uint8Array {
    return this.bytes.subarray(0, this.length);
  }

  /** Writes a non-negative integer as a varint. */
  number(value: number): void {
    if (!this.hasRoom(NUMBER_BYTES_MAX)) return;
    let rest = value;
    // Uses division, because bitwise operators truncate to 32 bits.
    for (; rest >= VARINT_BASE; rest = Math.floor(rest / VARINT_BASE))
      this.bytes[this.length++] = (rest % VARINT_BASE) + VARINT_BASE;
    this.bytes[this.length++] = rest;
  }

  /** Writes a signed 32-bit word with zigzag encoding, so that small magnitudes are short. */
  word(value: number): void {
    this.number(((value << 1) ^ (value >> 31)) >>> 0);
  }

  /** Writes a fixed-width 32-bit value. */
  lane(value: number): void {
    if (!this.hasRoom(4)) return;
    const { bytes, length } = this;
    bytes[length] = value;
    bytes[length + 1] = value >>> 8;
    bytes[length + 2] = value >>> 16;
    bytes[length + 3] = value >>> 24;
    this.length += 4;
  }

  /** Writes plain data as length-prefixed JSON. */
  json(value: unknown): void {
    const text = new TextEncoder().encode(JSON.stringify(value));
    this.number(text.length);
    if (!this.hasRoom(text.length)) return;
    this.bytes.set(text, this.length);
    this.length += text.length;
  }

  private hasRoom(more: number): boolean {
    if (this.isFull || this.length + more > this.bytesMax) {
      this.isFull = true;
      return false;
    }
    if (this.length + more <= this.bytes.length) return true;
    const bytes = new Uint8Array(Math.min(this.bytesMax, Math.max(this.bytes.length * 2, this.length + more)));
    bytes.set(this.written);
    this.bytes = bytes;
    return true;
  }
}

export class ByteReader {
  private readonly bytes: Uint8Array;
  private at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  number(): number {
    let value = 0;
    let multiplier = 1;
    for (;;) {
      const byte = this.next();
      value += (byte % VARINT_BASE) * multiplier;
      if (byte < VARINT_BASE) return value;
      multiplier *= VARINT_BASE;
    }
  }

  word(): number {
    const zigzag = this.number();
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }

  lane(): number {
    return this.next() | (this.next() << 8) | (this.next() << 16) | (this.next() << 24);
  }

  json(): unknown {
    const length = this.number();
    const text = this.bytes.subarray(this.at, this.at + length);
    this.at += length;
    try {
      return JSON.parse(new TextDecoder().decode(text));
    } catch {
      return failIncompatibleCheckpoint();
    }
  }

  private next(): number {
    return this.bytes[this.at++] ?? failIncompatibleCheckpoint();
  }
}

/** Fails because the checkpoint does not match the current state space. */
export function failIncompatibleCheckpoint(): never {
  return fail('model/foreign_checkpoint', {
    message: 'the checkpoint was created by an incompatible version',
    path: 'continue',
    nextStep: 'Start over: repeat the call that returned the checkpoint.',
  });
}
