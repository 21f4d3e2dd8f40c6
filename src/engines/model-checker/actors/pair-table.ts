/**
 * A hash table from integer pairs to integers, for memoized step, inbox and environment transitions. It is read several
 * times per successor, so it uses open addressing with linear probing and a load factor of at most 1/2.
 */
import type { ActorIndex } from './actor-model.ts';

const INITIAL_SLOTS = 1 << 10;
const WORDS_PER_SLOT = 3;

/** Returned by `get` for a missing pair. */
export const ABSENT = -2;

export class PairTable {
  private count = 0;
  private mask = INITIAL_SLOTS - 1;
  /** Each slot holds the first key plus one (0 if the slot is free), the second key, and the value. */
  private slots = new Int32Array(WORDS_PER_SLOT * INITIAL_SLOTS);

  get(first: number, second: number): number {
    const { slots, mask } = this;
    let slot = slotOf(first, second) & mask;
    for (;;) {
      const at = slot * WORDS_PER_SLOT;
      const stored = slots[at] as number;
      if (stored === 0) return ABSENT;
      if (stored === first + 1 && slots[at + 1] === second) return slots[at + 2] as number;
      slot = (slot + 1) & mask;
    }
  }

  /** Inserts a pair that is not in the table yet. */
  set(first: number, second: number, value: number): void {
    this.count += 1;
    if (this.count * 2 > this.mask) this.grow();
    this.insert(first, second, value);
  }

  private insert(first: number, second: number, value: number): void {
    const { slots, mask } = this;
    let slot = slotOf(first, second) & mask;
    while (slots[slot * WORDS_PER_SLOT] !== 0) slot = (slot + 1) & mask;
    const at = slot * WORDS_PER_SLOT;
    slots[at] = first + 1;
    slots[at + 1] = second;
    slots[at + 2] = value;
  }

  private grow(): void {
    const old = this.slots;
    this.mask = this.mask * 2 + 1;
    this.slots = new Int32Array(WORDS_PER_SLOT * (this.mask + 1));
    for (let at = 0; at < old.length; at += WORDS_PER_SLOT) {
      const first = old[at] as number;
      if (first !== 0) this.insert(first - 1, old[at + 1] as number, old[at + 2] as number);
    }
  }
}

function slotOf(first: number, second: number): number {
  const mixed = Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca77);
  return mixed ^ (mixed >>> 15);
}

const INITIAL_CAPACITY = 1 << 12;

type Find = (first: number, second: number, actor: ActorIndex) => readonly number[];

/**
 * Memoized word lists keyed by integer pairs, packed into one array. Many states share a pair, and most in-flight
 * messages are ignored by their receiver, so one lookup per (cell, inbox) is cheaper than one lookup per message.
 */
export class PairLists {
  /** Length-prefixed lists. `of` may reallocate this array, so read it afterward. */
  words = new Int32Array(INITIAL_CAPACITY);
  private used = 0;
  private readonly offsets = new PairTable();
  private readonly find: Find;

  constructor(find: Find) {
    this.find = find;
  }

  /** The offset in `words` of the pair's list. */
  of(first: number, second: number, actor: ActorIndex): number {
    const offset = this.offsets.get(first, second);
    return offset === ABSENT ? this.add(first, second, this.find(first, second, actor)) : offset;
  }

  private add(first: number, second: number, list: readonly number[]): number {
    const offset = this.used;
    this.used += 1 + list.length;
    while (this.used > this.words.length) {
      const words = new Int32Array(2 * this.words.length);
      words.set(this.words);
      this.words = words;
    }
    this.words[offset] = list.length;
    this.words.set(list, offset + 1);
    this.offsets.set(first, second, offset);
    return offset;
  }
}
