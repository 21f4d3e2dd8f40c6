/**
 * A table from pairs of numbers to numbers: what a step, an inbox or an environment becomes. Open addressing with
 * linear probing, at most half full: it is looked into several times for every successor.
 */
import type { ActorIndex } from './actor-model.ts';

const FIRST_SLOTS = 1 << 10;
const WORDS_PER_SLOT = 3;

/** What `get` gives for a pair that was never set. */
export const ABSENT = -2;

export class PairTable {
  private count = 0;
  private mask = FIRST_SLOTS - 1;
  /** First number plus one (0 where the slot is free), second number, value. */
  private slots = new Int32Array(WORDS_PER_SLOT * FIRST_SLOTS);

  get(first: number, second: number): number {
    const { slots, mask } = this;
    let slot = slotOf(first, second) & mask;
    for (;;) {
      const at = slot * WORDS_PER_SLOT;
      const there = slots[at] as number;
      if (there === 0) return ABSENT;
      if (there === first + 1 && slots[at + 1] === second) return slots[at + 2] as number;
      slot = (slot + 1) & mask;
    }
  }

  /** Sets a pair that is absent. */
  set(first: number, second: number, value: number): void {
    this.count += 1;
    if (this.count * 2 > this.mask) this.grow();
    this.place(first, second, value);
  }

  private place(first: number, second: number, value: number): void {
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
      if (first !== 0) this.place(first - 1, old[at + 1] as number, old[at + 2] as number);
    }
  }
}

function slotOf(first: number, second: number): number {
  const mixed = Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca77);
  return mixed ^ (mixed >>> 15);
}

const FIRST_CAPACITY = 1 << 12;

type Find = (first: number, second: number, actor: ActorIndex) => readonly number[];

/**
 * Lists of words for pairs of numbers, found out once for each pair and kept in one array. Many states share such a
 * pair, and most messages on the way are ignored by the cell they wait for: looking up what can come of a cell and its
 * whole inbox costs one look, where looking up each message would cost as many as there are messages.
 */
export class PairLists {
  /** One list after another, each behind its length. Grows: read it after `of`. */
  words = new Int32Array(FIRST_CAPACITY);
  private used = 0;
  private readonly places = new PairTable();
  private readonly find: Find;

  constructor(find: Find) {
    this.find = find;
  }

  /** Where in `words` the list of a pair stands. */
  of(first: number, second: number, actor: ActorIndex): number {
    const known = this.places.get(first, second);
    return known === ABSENT ? this.add(first, second, this.find(first, second, actor)) : known;
  }

  private add(first: number, second: number, list: readonly number[]): number {
    const place = this.used;
    this.used += 1 + list.length;
    while (this.used > this.words.length) {
      const words = new Int32Array(2 * this.words.length);
      words.set(this.words);
      this.words = words;
    }
    this.words[place] = list.length;
    this.words.set(list, place + 1);
    this.places.set(first, second, place);
    return place;
  }
}
