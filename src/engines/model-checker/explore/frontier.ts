/**
 * The states that are discovered but not yet explored, stored as rows in chunks. Works as a queue (breadth-first;
 * consumed chunks are released) or as a stack (depth-first; one spare chunk is kept).
 */
import type { ByteReader, ByteWriter } from './checkpoint-codec.ts';

const ROWS_PER_CHUNK = 1 << 12;

export class Frontier {
  /** The array and offset of the most recently taken row. */
  words: Int32Array = new Int32Array(0);
  at = 0;
  count = 0;

  private readonly width: number;
  private readonly copy: Int32Array;
  /** Live chunks only; consumed chunks have been released. */
  private chunks: Int32Array[] = [];
  private firstRow = 0;
  private endRow = 0;

  constructor(width: number) {
    this.width = width;
    this.copy = new Int32Array(width);
  }

  get bytes(): number {
    return this.chunks.length * ROWS_PER_CHUNK * this.width * 4;
  }

  push(words: Int32Array, at: number): void {
    const { width } = this;
    const chunkIndex = Math.floor(this.endRow / ROWS_PER_CHUNK);
    if (chunkIndex === this.chunks.length) this.chunks.push(new Int32Array(ROWS_PER_CHUNK * width));
    const chunk = this.chunks[chunkIndex] as Int32Array;
    const to = (this.endRow % ROWS_PER_CHUNK) * width;
    for (let word = 0; word < width; word++) chunk[to + word] = words[at + word] as number;
    this.endRow += 1;
    this.count += 1;
  }

  /** Dequeues the oldest row, which stays valid until the next call. */
  takeFirst(): void {
    if (this.firstRow === ROWS_PER_CHUNK) {
      this.chunks.shift();
      this.firstRow = 0;
      this.endRow -= ROWS_PER_CHUNK;
    }
    this.words = this.chunks[0] as Int32Array;
    this.at = this.firstRow * this.width;
    this.firstRow += 1;
    this.count -= 1;
  }

  /** A copy of the newest row. */
  get last(): Int32Array {
    const row = this.endRow - 1;
    const from = (row % ROWS_PER_CHUNK) * this.width;
    return (this.chunks[Math.floor(row / ROWS_PER_CHUNK)] as Int32Array).slice(from, from + this.width);
  }

  save(into: ByteWriter): void {
    const { width } = this;
    into.number(this.count);
    for (let row = this.firstRow; row < this.endRow && !into.isFull; row++) {
      const chunk = this.chunks[Math.floor(row / ROWS_PER_CHUNK)] as Int32Array;
      const from = (row % ROWS_PER_CHUNK) * width;
      for (let word = from; word < from + width; word++) into.word(chunk[word] as number);
    }
  }

  restore(from: ByteReader): void {
    const row = new Int32Array(this.width);
    for (let left = from.number(); left > 0; left--) {
      for (let word = 0; word < row.length; word++) row[word] = from.word();
      this.push(row, 0);
    }
  }

  /** Pops the newest row. The row is copied, because the next push overwrites its slot. */
  takeLast(): void {
    this.endRow -= 1;
    const chunkIndex = Math.floor(this.endRow / ROWS_PER_CHUNK);
    if (chunkIndex + 2 < this.chunks.length) this.chunks.pop();
    const chunk = this.chunks[chunkIndex] as Int32Array;
    const from = (this.endRow % ROWS_PER_CHUNK) * this.width;
    for (let word = 0; word < this.width; word++) this.copy[word] = chunk[from + word] as number;
    this.words = this.copy;
    this.at = 0;
    this.count -= 1;
  }
}
