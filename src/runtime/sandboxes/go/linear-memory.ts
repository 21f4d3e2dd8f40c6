/** The memory of a WebAssembly instance, which can be reset for the next process. */
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import type { WasmMemory } from './webassembly.ts';

const PAGE_BYTES = 65_536;
const ZERO_PAGE = Buffer.alloc(PAGE_BYTES);
const MAX_MEGABYTES = 256;

export class LinearMemory {
  /** The views are replaced when the memory grows. */
  bytes: Buffer;
  view: DataView;
  private readonly memory: WasmMemory;
  /** The size that the program sees. A reused memory may be larger, because it cannot shrink. */
  private pages: number;
  private readonly initialPages: number;

  constructor(memory: WasmMemory) {
    this.memory = memory;
    this.bytes = Buffer.from(memory.buffer);
    this.view = new DataView(memory.buffer);
    this.initialPages = this.bytes.length / PAGE_BYTES;
    this.pages = this.initialPages;
  }

  /** Returns the previous size in pages. */
  grow(pages: number): number {
    const previous = this.pages;
    if ((previous + pages) * PAGE_BYTES > MAX_MEGABYTES * 2 ** 20) {
      throw new NotSimulatable(`a node needs more than ${MAX_MEGABYTES} MB of memory`);
    }
    this.pages += pages;
    const missing = this.pages - this.bytes.length / PAGE_BYTES;
    if (missing > 0) {
      this.memory.grow(missing);
      this.bytes = Buffer.from(this.memory.buffer);
      this.view = new DataView(this.memory.buffer);
    }
    return previous;
  }

  /** Copies the contents, up to the last page that is not zero. */
  snapshot(): Buffer {
    let pages = this.pages;
    while (pages > 0 && this.isZero(pages - 1)) pages--;
    return Buffer.from(this.bytes.subarray(0, pages * PAGE_BYTES));
  }

  /** Restores the initial size, with the contents of `snapshot`. */
  reset(snapshot: Buffer): void {
    this.bytes.set(snapshot);
    for (let page = snapshot.length / PAGE_BYTES; page < this.pages; page++) {
      // Writing to a page that the program never touched would make it resident.
      if (!this.isZero(page)) this.bytes.fill(0, page * PAGE_BYTES, (page + 1) * PAGE_BYTES);
    }
    this.pages = this.initialPages;
  }

  slice(pointer: number, length: number): Buffer {
    return this.bytes.subarray(pointer, pointer + length);
  }

  /** The buffer of a WASI `iovec`. Go always passes exactly one. */
  vector(pointer: number): Buffer {
    return this.slice(this.view.getUint32(pointer, true), this.view.getUint32(pointer + 4, true));
  }

  setUint32(pointer: number, value: number): void {
    this.view.setUint32(pointer, value, true);
  }

  /** Writes a safe integer without allocating a bigint. */
  setUint64(pointer: number, value: number): void {
    this.view.setUint32(pointer, value >>> 0, true);
    this.view.setUint32(pointer + 4, Math.floor(value / 2 ** 32), true);
  }

  getUint64(pointer: number): number {
    return this.view.getUint32(pointer, true) + this.view.getUint32(pointer + 4, true) * 2 ** 32;
  }

  private isZero(page: number): boolean {
    return ZERO_PAGE.compare(this.bytes, page * PAGE_BYTES, (page + 1) * PAGE_BYTES) === 0;
  }
}
