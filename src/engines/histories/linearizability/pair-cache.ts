/**
 * A direct-mapped cache from pairs of integers to integers. A colliding pair evicts the older one, which bounds the
 * size.
 */
const INITIAL_BITS = 2;
const BITS_MAX = 20;

export const CACHE_MISS = -2;

export class PairCache {
  private bits = INITIAL_BITS;
  private misses = 0;
  /** Triples of (first + 1, second, value). A zero in the first position marks a free cell. */
  private cells = new Int32Array(3 << INITIAL_BITS);

  get bytes(): number {
    return this.cells.byteLength;
  }

  get(first: number, second: number): number {
    const { cells } = this;
    const at = this.cellOf(first, second);
    return cells[at] === first + 1 && cells[at + 1] === second ? (cells[at + 2] as number) : CACHE_MISS;
  }

  set(first: number, second: number, value: number): void {
    this.misses += 1;
    if (this.misses > 1 << this.bits && this.bits < BITS_MAX) this.grow();
    const { cells } = this;
    const at = this.cellOf(first, second);
    cells[at] = first + 1;
    cells[at + 1] = second;
    cells[at + 2] = value;
  }

  private cellOf(first: number, second: number): number {
    const mixed = Math.imul(Math.imul(first, 0x9e3779b1) ^ Math.imul(second + 1, 0x85ebca77), 0x27d4eb2f);
    return 3 * (mixed >>> (32 - this.bits));
  }

  private grow(): void {
    const old = this.cells;
    this.bits += 2;
    this.misses = 0;
    this.cells = new Int32Array(3 << this.bits);
    for (let at = 0; at < old.length; at += 3) {
      const first = old[at] as number;
      if (first === 0) continue;
      const to = this.cellOf(first - 1, old[at + 1] as number);
      for (let word = 0; word < 3; word++) this.cells[to + word] = old[at + word] as number;
    }
  }
}
