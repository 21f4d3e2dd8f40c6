/**
 * A set of configurations. Each row holds a state and a bitset of the in-flight operations that have been linearized.
 *
 * Configuration A dominates B if they are equal except that A has linearized only a subset of B's open operations:
 * every continuation of B is also possible from A. Dominated rows are not inserted, and existing rows that a new row
 * dominates are marked dead (negative state). The dominance scan is capped on long chains; a miss costs time but never
 * changes the verdict.
 */
import { growArray } from '../grow-array.ts';

const INITIAL_ROWS = 8;
const CHAIN_PROBES_MAX = 256;

export class ConfigurationSet {
  readonly stride: number;
  rows: Int32Array;
  count = 0;
  /** Bitset of the open operations, shared with the search. */
  private readonly openBits: Int32Array;
  private hasOpen = false;
  private capacity = INITIAL_ROWS;
  private generation = 1;
  /**
   * Two hash tables of row indexes: by whole row, and by dominance key. A slot is valid if its stamp is `generation`.
   */
  private exact = new Int32Array(2 * INITIAL_ROWS);
  private exactStamps = new Int32Array(2 * INITIAL_ROWS);
  private heads = new Int32Array(2 * INITIAL_ROWS);
  private headStamps = new Int32Array(2 * INITIAL_ROWS);
  private nextInChain = new Int32Array(INITIAL_ROWS);

  constructor(words: number, openBits: Int32Array) {
    this.stride = 1 + words;
    this.openBits = openBits;
    this.rows = new Int32Array(INITIAL_ROWS * this.stride);
  }

  get bytes(): number {
    return 4 * this.capacity * (this.stride + 9);
  }

  clear(): void {
    this.count = 0;
    this.generation += 1;
    this.hasOpen = this.openBits.some((word) => word !== 0);
  }

  /** Returns false if the set already contains the row or a row that dominates it. */
  add(row: Int32Array): boolean {
    if (this.count === this.capacity) this.grow();
    const slot = this.findExact(row);
    if (slot < 0) return false;
    const chain = this.hasOpen ? this.chainOf(row) : -1;
    if (this.hasOpen && this.isDominated(row, chain)) return false;
    this.insert(row, slot, chain);
    return true;
  }

  /** The free slot for the row, or -1 if the row is present. */
  private findExact(row: Int32Array): number {
    const { exact, exactStamps, generation, stride, rows } = this;
    const mask = exact.length - 1;
    let slot = hashRow(row, 0, stride) & mask;
    while (exactStamps[slot] === generation) {
      const at = (exact[slot] as number) * stride;
      let index = 0;
      while (index < stride && rows[at + index] === row[index]) index++;
      if (index === stride) return -1;
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private insert(row: Int32Array, slot: number, chain: number): void {
    const at = this.count * this.stride;
    for (let index = 0; index < this.stride; index++) this.rows[at + index] = row[index] as number;
    this.exact[slot] = this.count;
    this.exactStamps[slot] = this.generation;
    if (chain >= 0) {
      this.nextInChain[this.count] = this.headStamps[chain] === this.generation ? (this.heads[chain] as number) : -1;
      this.heads[chain] = this.count;
      this.headStamps[chain] = this.generation;
    }
    this.count += 1;
  }

  /** The dominance bucket: a hash of the state and of all bits except those of open operations. */
  private chainOf(row: Int32Array): number {
    let hash = Math.imul((row[0] as number) + 1, 0x9e3779b1);
    for (let index = 1; index < this.stride; index++) {
      hash = Math.imul(hash ^ ((row[index] as number) & ~(this.openBits[index - 1] as number)), 0x85ebca77);
      hash ^= hash >>> 15;
    }
    return hash & (this.heads.length - 1);
  }

  private isDominated(row: Int32Array, chain: number): boolean {
    const { nextInChain, rows, stride } = this;
    if (this.headStamps[chain] !== this.generation) return false;
    let previous = -1;
    let probes = 0;
    for (let other = this.heads[chain] as number; other >= 0 && probes < CHAIN_PROBES_MAX; probes++) {
      const at = other * stride;
      const next = nextInChain[other] as number;
      const relation = this.compare(row, at);
      if (relation === SUPERSET) return true;
      if (relation === SUBSET) {
        rows[at] = ~(rows[at] as number);
        if (previous < 0) this.heads[chain] = next;
        else nextInChain[previous] = next;
        if (previous < 0 && next < 0) this.headStamps[chain] = 0;
      } else previous = other;
      other = next;
    }
    return false;
  }

  /** Compares the open operations of `row` with those of the row at `at`. UNRELATED if any other bit differs. */
  private compare(row: Int32Array, at: number): number {
    const { rows, stride, openBits } = this;
    if (rows[at] !== row[0]) return UNRELATED;
    let isSuperset = true;
    let isSubset = true;
    for (let index = 1; index < stride; index++) {
      const rowWord = row[index] as number;
      const otherWord = rows[at + index] as number;
      if ((rowWord ^ otherWord) & ~(openBits[index - 1] as number)) return UNRELATED;
      if (otherWord & ~rowWord) isSuperset = false;
      if (rowWord & ~otherWord) isSubset = false;
    }
    if (isSuperset) return SUPERSET;
    return isSubset ? SUBSET : UNRELATED;
  }

  private grow(): void {
    this.capacity *= 2;
    this.rows = growArray(this.rows, this.capacity * this.stride);
    this.nextInChain = growArray(this.nextInChain, this.capacity);
    this.exact = new Int32Array(2 * this.capacity);
    this.exactStamps = new Int32Array(2 * this.capacity);
    this.heads = new Int32Array(2 * this.capacity);
    this.headStamps = new Int32Array(2 * this.capacity);
    const row = new Int32Array(this.stride);
    const { count } = this;
    this.count = 0;
    for (let index = 0; index < count; index++) {
      const at = index * this.stride;
      for (let word = 0; word < this.stride; word++) row[word] = this.rows[at + word] as number;
      const isDead = (row[0] as number) < 0;
      this.insert(row, this.findExact(row), isDead || !this.hasOpen ? -1 : this.chainOf(row));
    }
  }
}

const UNRELATED = 0;
const SUBSET = 1;
const SUPERSET = 2;

export function hashRow(words: Int32Array, from: number, length: number): number {
  let hash = 0x2545f491;
  for (let index = from; index < from + length; index++) {
    hash = Math.imul(hash ^ (words[index] as number), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash, 0x85ebca6b);
  return hash ^ (hash >>> 13);
}
