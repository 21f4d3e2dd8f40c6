/** The content of a simulated file, with an undo log of its unsynced changes. */
import type { Prng } from '../../kernel/prng.ts';

/** A write or truncation of the range from `start` to `end`. */
export interface Change {
  readonly isWrite: boolean;
  readonly start: number;
  readonly end: number;
  readonly oldSize: number;
  /** The bytes from `start` that the change destroyed. */
  readonly oldBytes: Uint8Array;
}

const NO_BYTES = new Uint8Array(0);
const SECTOR_BYTES = 512;
/** The approximate memory of a `Change` without its bytes. */
const CHANGE_BYTES = 64;
/** The probability that a power failure keeps some of a file's unsynced changes. */
const PREFIX_PROBABILITY = 0.3;

export class FileContent {
  size: number;
  /** The memory held by the undo log. */
  undoBytes = 0;
  /** The bytes beyond `size` are arbitrary. */
  private bytes: Uint8Array;
  private isShared = true;
  private changes: Change[] = [];

  /** `original` is copied before the first change. */
  constructor(original: Uint8Array = NO_BYTES) {
    this.bytes = original;
    this.size = original.length;
  }

  read(into: Uint8Array, position: number): number {
    const end = Math.min(this.size, position + into.length);
    if (end <= position) return 0;
    into.set(this.bytes.subarray(position, end));
    return end - position;
  }

  write(bytes: Uint8Array, position: number): void {
    const end = position + bytes.length;
    this.record(true, position, end);
    this.reserve(end);
    if (position > this.size) this.bytes.fill(0, this.size, position);
    this.bytes.set(bytes, position);
    if (end > this.size) this.size = end;
  }

  truncate(size: number): void {
    this.record(false, size, this.size);
    this.reserve(size);
    if (size > this.size) this.bytes.fill(0, this.size, size);
    this.size = size;
  }

  get unsyncedWrites(): Change[] {
    return this.changes.filter(({ isWrite }) => isWrite);
  }

  sync(): void {
    this.changes = [];
    this.undoBytes = 0;
  }

  /** Keeps a prefix of the unsynced changes, usually the empty one. Returns the number of lost or torn changes. */
  losePower(prng: Prng): number {
    const keepsPrefix = prng.nextFloat() < PREFIX_PROBABILITY;
    const lost = this.changes.slice(keepsPrefix ? prng.nextInt(this.changes.length + 1) : 0);
    for (let index = lost.length - 1; index >= 0; index--) {
      const change = lost[index] as Change;
      const isTorn = index === 0 && keepsPrefix && change.isWrite && prng.nextInt(2) === 0;
      this.undo(change, isTorn ? tearPosition(change, prng) : change.start);
    }
    this.sync();
    return lost.length;
  }

  /** Reverts the part of the latest change that is at or after `from`. */
  private undo({ start, oldSize, oldBytes }: Change, from: number): void {
    if (from - start < oldBytes.length) this.bytes.set(oldBytes.subarray(from - start), from);
    this.size = from > start ? Math.max(oldSize, from) : oldSize;
  }

  private record(isWrite: boolean, start: number, end: number): void {
    const oldBytes = start < this.size ? this.bytes.slice(start, Math.min(end, this.size)) : NO_BYTES;
    this.changes.push({ isWrite, start, end, oldSize: this.size, oldBytes });
    this.undoBytes += CHANGE_BYTES + oldBytes.length;
  }

  /** The capacity never shrinks, so an undo always fits. */
  private reserve(size: number): void {
    if (!this.isShared && size <= this.bytes.length) return;
    const grown = allocate(Math.max(size, 2 * this.size));
    if (this.size > 0) grown.set(this.bytes.subarray(0, this.size));
    this.bytes = grown;
    this.isShared = false;
  }
}

/** Takes small files from Node's buffer pool, because a program may create one for every vote. Not zeroed. */
function allocate(size: number): Uint8Array {
  const { buffer, byteOffset } = Buffer.allocUnsafe(size);
  return new Uint8Array(buffer, byteOffset, size);
}

/** An append can end at any byte. Existing data is overwritten in whole sectors, which programs may rely on. */
function tearPosition({ start, end, oldSize }: Change, prng: Prng): number {
  const position = start + prng.nextInt(end - start);
  return start >= oldSize ? position : Math.max(start, position - (position % SECTOR_BYTES));
}
