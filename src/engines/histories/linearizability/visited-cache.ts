/**
 * The current set of linearized operations, and a cache of all visited (set, state) pairs. Only a window of each set is
 * stored: from the word of the first unlinearized completed operation to the last operation that can be linearized.
 * Open operations have separate words, which are always stored.
 */
import { growArray } from '../grow-array.ts';
import { hashRow } from './configuration-set.ts';
import type { SearchProblem } from './search-problem.ts';

const INITIAL_SLOTS = 16;

export class VisitedCache {
  /** One bit per completed operation, followed by one bit per open operation. */
  private readonly words: Int32Array;
  private readonly completedWords: number;
  private readonly bitOf: Int32Array;
  /** A random word per operation, for hashing sets. */
  private readonly zobrist: Int32Array;
  private hash = 0;
  /** All words before this index are full. */
  private windowStart = 0;
  /** For each event index, the number of completed operations invoked before it. */
  private readonly completedBefore: Int32Array;
  /** Packed rows: length, hash, state, window start, words. */
  private arena = new Int32Array(INITIAL_SLOTS);
  private arenaLength = 1;
  private slots = new Int32Array(INITIAL_SLOTS);
  private count = 0;
  private row: Int32Array;

  constructor(problem: SearchProblem) {
    const { isOpen, events } = problem;
    const operations = isOpen.length;
    this.bitOf = new Int32Array(operations);
    this.completedBefore = new Int32Array(events.length + 1);
    let completed = 0;
    for (let at = 0; at < events.length; at++) {
      const event = events[at] as number;
      this.completedBefore[at] = completed;
      if (event >= 0 && isOpen[event] === 0) this.bitOf[event] = completed++;
    }
    this.completedBefore[events.length] = completed;
    this.completedWords = (completed + 31) >>> 5;
    let open = 0;
    for (let index = 0; index < operations; index++) {
      if (isOpen[index] === 1) this.bitOf[index] = 32 * this.completedWords + open++;
    }
    this.words = new Int32Array(this.completedWords + ((open + 31) >>> 5));
    this.row = new Int32Array(this.words.length + 4);
    this.zobrist = randomWords(operations);
  }

  get bytes(): number {
    return 4 * (this.arena.length + this.slots.length);
  }

  toggle(operation: number): void {
    const bit = this.bitOf[operation] as number;
    const word = bit >>> 5;
    this.words[word] = (this.words[word] as number) ^ (1 << (bit & 31));
    this.hash ^= this.zobrist[operation] as number;
    if (word < this.windowStart) this.windowStart = word;
  }

  /**
   * Returns false if the current set was already visited with this state. `bound` is the index of the first completion
   * whose operation is not linearized.
   */
  add(state: number, bound: number): boolean {
    const length = this.fillRow(state, bound);
    const mask = this.slots.length - 1;
    let slot = (this.row[1] as number) & mask;
    for (let at = this.slots[slot] as number; at !== 0; at = this.slots[slot] as number) {
      if (this.isRowAt(at, length)) return false;
      slot = (slot + 1) & mask;
    }
    this.store(slot, length);
    return true;
  }

  private fillRow(state: number, bound: number): number {
    const { words, row } = this;
    while (this.windowStart < this.completedWords && words[this.windowStart] === -1) this.windowStart++;
    const end = Math.max(this.windowStart, ((this.completedBefore[bound] as number) + 31) >>> 5);
    let length = 4;
    for (let index = this.windowStart; index < end; index++) row[length++] = words[index] as number;
    for (let index = this.completedWords; index < words.length; index++) row[length++] = words[index] as number;
    row[0] = length;
    row[2] = state;
    row[3] = this.windowStart;
    const mixed = Math.imul(this.hash ^ Math.imul(state + 1, 0x9e3779b1), 0x85ebca77);
    row[1] = mixed ^ (mixed >>> 15);
    return length;
  }

  private isRowAt(at: number, length: number): boolean {
    const { arena, row } = this;
    for (let index = 0; index < length; index++) {
      if (arena[at + index] !== row[index]) return false;
    }
    return true;
  }

  private store(slot: number, length: number): void {
    if (this.arenaLength + length > this.arena.length) {
      this.arena = growArray(this.arena, 2 * this.arena.length + length);
    }
    for (let index = 0; index < length; index++) this.arena[this.arenaLength + index] = this.row[index] as number;
    this.slots[slot] = this.arenaLength;
    this.arenaLength += length;
    this.count += 1;
    if (this.count * 2 > this.slots.length) this.growSlots();
  }

  private growSlots(): void {
    const old = this.slots;
    this.slots = new Int32Array(2 * old.length);
    const mask = this.slots.length - 1;
    for (const at of old) {
      if (at === 0) continue;
      let slot = (this.arena[at + 1] as number) & mask;
      while (this.slots[slot] !== 0) slot = (slot + 1) & mask;
      this.slots[slot] = at;
    }
  }
}

/** Fixed words suffice: the hash only distributes rows, and hits are compared in full. */
function randomWords(count: number): Int32Array {
  return Int32Array.from({ length: count }, (_, index) => hashRow(Int32Array.of(index), 0, 1));
}
