/**
 * The visited set, which numbers states from 0 in insertion order. There are two implementations:
 *
 * - `FingerprintSet` stores 64 bits per state, like TLC and Stateright. States with the same fingerprint are merged;
 * the expected number of collisions among n states, n^2 / 2^65, is reported.
 * - `ExactSet` stores and compares full states.
 *
 * Both use open addressing with linear probing and a load factor of at most 2/3.
 */
import { invariant } from '../../../kernel/invariant.ts';
import type { ByteReader, ByteWriter } from './checkpoint-codec.ts';
import { hashWords } from './hash-words.ts';

export interface StateSet {
  /** Number of states. */
  readonly count: number;
  readonly bytes: number;
  /** Returns the id of the state if it is new, otherwise -1. */
  insert(words: Int32Array, at: number): number;
  save(into: ByteWriter): void;
  /** Requires an empty set of the same class. A restored fingerprint set does not support `find`. */
  restore(from: ByteReader): void;
}

const INITIAL_SLOTS = 1 << 12;
const LOAD_FACTOR_NUMERATOR = 2;
const LOAD_FACTOR_DENOMINATOR = 3;

export class FingerprintSet implements StateSet {
  count = 0;
  private readonly width: number;
  private readonly lanes = new Int32Array(2);
  /** Two lanes per slot; both are zero in a free slot. */
  private slots = new Int32Array(2 * INITIAL_SLOTS);
  private mask = INITIAL_SLOTS - 1;
  /** The state id in each slot. Only allocated if `find` is needed. */
  private ids: Int32Array | undefined;

  constructor(width: number, supportsFind = false) {
    this.width = width;
    if (supportsFind) this.ids = new Int32Array(INITIAL_SLOTS);
  }

  get bytes(): number {
    return this.slots.byteLength + (this.ids?.byteLength ?? 0);
  }

  insert(words: Int32Array, at: number): number {
    const slot = this.slotOf(words, at);
    if (slot < 0) return -1;
    this.slots[2 * slot] = this.lanes[0] as number;
    this.slots[2 * slot + 1] = this.lanes[1] as number;
    const number = this.count++;
    if (this.ids !== undefined) this.ids[slot] = number;
    if (this.count * LOAD_FACTOR_DENOMINATOR > (this.mask + 1) * LOAD_FACTOR_NUMERATOR) this.grow();
    return number;
  }

  /** The id of an inserted state. Requires `supportsFind`. */
  find(words: Int32Array, at: number): number {
    invariant(this.ids !== undefined, 'find requires a set that was created with supportsFind');
    return this.ids[~this.slotOf(words, at)] as number;
  }

  /**
   * Hashes the state into `lanes`. Returns its free slot, or the bitwise complement of its slot if it is already
   * present.
   */
  private slotOf(words: Int32Array, at: number): number {
    const { lanes, slots, mask } = this;
    hashWords(words, at, this.width, lanes);
    const high = lanes[0] as number;
    // The pair of zeros marks a free slot.
    if (high === 0 && lanes[1] === 0) lanes[1] = 1;
    const low = lanes[1] as number;
    let slot = high & mask;
    for (;;) {
      const storedHigh = slots[2 * slot] as number;
      const storedLow = slots[2 * slot + 1] as number;
      if (storedHigh === high && storedLow === low) return ~slot;
      if (storedHigh === 0 && storedLow === 0) return slot;
      slot = (slot + 1) & mask;
    }
  }

  save(into: ByteWriter): void {
    const { slots } = this;
    into.number(this.count);
    for (let slot = 0; slot <= this.mask && !into.isFull; slot++) {
      if (slots[2 * slot] === 0 && slots[2 * slot + 1] === 0) continue;
      into.lane(slots[2 * slot] as number);
      into.lane(slots[2 * slot + 1] as number);
    }
  }

  /** Allocates the final size up front: entries arrive in slot order and would cluster in a smaller table. */
  restore(from: ByteReader): void {
    this.count = from.number();
    while (this.count * LOAD_FACTOR_DENOMINATOR > (this.mask + 1) * LOAD_FACTOR_NUMERATOR)
      this.mask = this.mask * 2 + 1;
    const { mask } = this;
    const slots = new Int32Array(2 * (mask + 1));
    for (let left = this.count; left > 0; left--) {
      const high = from.lane();
      let slot = high & mask;
      while (slots[2 * slot] !== 0 || slots[2 * slot + 1] !== 0) slot = (slot + 1) & mask;
      slots[2 * slot] = high;
      slots[2 * slot + 1] = from.lane();
    }
    this.slots = slots;
  }

  private grow(): void {
    const old = this.slots;
    const oldIds = this.ids;
    const mask = this.mask * 2 + 1;
    const slots = new Int32Array(2 * (mask + 1));
    const ids = oldIds === undefined ? undefined : new Int32Array(mask + 1);
    for (let from = 0; from < old.length; from += 2) {
      const high = old[from] as number;
      const low = old[from + 1] as number;
      if (high === 0 && low === 0) continue;
      let slot = high & mask;
      while (slots[2 * slot] !== 0 || slots[2 * slot + 1] !== 0) slot = (slot + 1) & mask;
      slots[2 * slot] = high;
      slots[2 * slot + 1] = low;
      if (ids !== undefined) ids[slot] = oldIds?.[from / 2] as number;
    }
    this.slots = slots;
    this.ids = ids;
    this.mask = mask;
  }
}

const ROWS_PER_CHUNK_BITS = 16;
const ROWS_PER_CHUNK = 1 << ROWS_PER_CHUNK_BITS;

export class ExactSet implements StateSet {
  count = 0;
  private readonly width: number;
  private readonly lanes = new Int32Array(2);
  private readonly chunks: Int32Array[] = [];
  /** Each slot holds one fingerprint lane and the state id plus one (0 if the slot is free). */
  private slots = new Int32Array(2 * INITIAL_SLOTS);
  private mask = INITIAL_SLOTS - 1;

  constructor(width: number) {
    this.width = width;
  }

  get bytes(): number {
    return this.slots.byteLength + this.chunks.length * ROWS_PER_CHUNK * this.width * 4;
  }

  /** The chunk that holds a state's words; `offsetOf` gives their offset. */
  chunkOf(state: number): Int32Array {
    return this.chunks[state >>> ROWS_PER_CHUNK_BITS] as Int32Array;
  }

  offsetOf(state: number): number {
    return (state & (ROWS_PER_CHUNK - 1)) * this.width;
  }

  /** Copies the words of a state into `into`. */
  load(state: number, into: Int32Array, at: number): void {
    const { width } = this;
    const chunk = this.chunkOf(state);
    const from = this.offsetOf(state);
    for (let word = 0; word < width; word++) into[at + word] = chunk[from + word] as number;
  }

  /** The id of a state, or -1 if it was never inserted. */
  find(words: Int32Array, at: number): number {
    const slot = this.slotOf(words, at);
    return (this.slots[2 * slot + 1] as number) - 1;
  }

  insert(words: Int32Array, at: number): number {
    const slot = this.slotOf(words, at);
    if (this.slots[2 * slot + 1] !== 0) return -1;
    const number = this.count++;
    // Store the second lane, which selects the slot, so that resizing need not rehash.
    this.slots[2 * slot] = this.lanes[1] as number;
    this.slots[2 * slot + 1] = number + 1;
    this.append(number, words, at);
    if (this.count * LOAD_FACTOR_DENOMINATOR > (this.mask + 1) * LOAD_FACTOR_NUMERATOR) this.grow();
    return number;
  }

  save(into: ByteWriter): void {
    into.number(this.count);
    for (let state = 0; state < this.count && !into.isFull; state++) {
      const chunk = this.chunkOf(state);
      const first = this.offsetOf(state);
      for (let word = first; word < first + this.width; word++) into.word(chunk[word] as number);
    }
  }

  restore(from: ByteReader): void {
    const row = new Int32Array(this.width);
    for (let left = from.number(); left > 0; left--) {
      for (let word = 0; word < row.length; word++) row[word] = from.word();
      this.insert(row, 0);
    }
  }

  private slotOf(words: Int32Array, at: number): number {
    hashWords(words, at, this.width, this.lanes);
    const lane = this.lanes[1] as number;
    const { slots, mask } = this;
    let slot = lane & mask;
    for (;;) {
      const state = slots[2 * slot + 1] as number;
      if (state === 0 || (slots[2 * slot] === lane && this.equals(state - 1, words, at))) return slot;
      slot = (slot + 1) & mask;
    }
  }

  private equals(state: number, words: Int32Array, at: number): boolean {
    const chunk = this.chunkOf(state);
    const from = this.offsetOf(state);
    for (let word = 0; word < this.width; word++) if (chunk[from + word] !== words[at + word]) return false;
    return true;
  }

  private append(state: number, words: Int32Array, at: number): void {
    const from = this.offsetOf(state);
    if (from === 0) this.chunks.push(new Int32Array(ROWS_PER_CHUNK * this.width));
    const chunk = this.chunkOf(state);
    for (let word = 0; word < this.width; word++) chunk[from + word] = words[at + word] as number;
  }

  private grow(): void {
    const old = this.slots;
    const mask = this.mask * 2 + 1;
    const slots = new Int32Array(2 * (mask + 1));
    for (let from = 0; from < old.length; from += 2) {
      if (old[from + 1] === 0) continue;
      let slot = (old[from] as number) & mask;
      while (slots[2 * slot + 1] !== 0) slot = (slot + 1) & mask;
      slots[2 * slot] = old[from] as number;
      slots[2 * slot + 1] = old[from + 1] as number;
    }
    this.slots = slots;
    this.mask = mask;
  }
}
