/**
 * Keeps the states of a trace search in a form that shares their common parts, so that the value store can release
 * them. In the store, n versions of a growing sequence take O(n²) words; here they take O(n log n).
 *
 * A large collection is a tree of hash-consed chunks with content-defined boundaries (a prolly tree), so a change adds
 * one chunk per level. Equal values have the same packed handle, which lets the search compare states exactly, and
 * return to any of them when it backtracks.
 */
import type { Machine } from '../compile/machine.ts';
import { FIRST_REFERENCE, KIND, NO_VALUE, ValueStore } from '../values/value-store.ts';

const CHUNK_WORDS_MIN = 8;
const CHUNK_WORDS_MAX = 128;
/** One word in 2^4 ends a chunk. */
const BOUNDARY_BITS = 4;
const ROOT_WORDS_MAX = 32;
/** A packed value is a tuple of its kind, the height of its tree, the domain of a function, and its top-level words. */
const ROOT_HEADER_WORDS = 3;
const RECENT_MAX = 8;

const GARBAGE_WORDS_MIN = 1 << 19;
/** These ratios amortize the work of a release: unpacking the current state, and rehashing the pinned values. */
const GARBAGE_PER_STATE_WORD = 8;
const GARBAGE_PER_PINNED_WORD = 0.25;

interface Chunking {
  /** The index after the last word of each chunk. */
  readonly ends: number[];
  readonly handles: number[];
}

export class StateArchive {
  private readonly machine: Machine;
  /** Holds only tuples, so it never sorts. */
  private readonly chunks = new ValueStore(() => {});
  /** The packed handle of each entry of the store, by offset; 0 if it was not packed. */
  private packed: Int32Array = new Int32Array(0);
  /** The inverse of `packed`, by offset in `chunks`. */
  private unpacked: Int32Array = new Int32Array(0);
  /** The last few large collections that were packed. `items` is a view of the store. */
  private recent: readonly (Chunking & { readonly items: Int32Array })[] = [];
  /** The words that were unpacked for the first state after the last release. */
  private stateWords = 0;
  private readonly garbageWordsMax: number | undefined;

  /** By default, the garbage that triggers a release depends on the size of a state. */
  constructor(machine: Machine, garbageWordsMax?: number) {
    this.machine = machine;
    this.garbageWordsMax = garbageWordsMax;
  }

  get bytes(): number {
    return this.chunks.bytes + this.packed.byteLength + this.unpacked.byteLength;
  }

  /** Unpacks a state into the slots from `first` on. Any other handle that is not pinned may become invalid. */
  load(state: Int32Array, first: number): void {
    const { store, slots } = this.machine;
    const isReleased = this.releaseGarbage();
    for (let index = 0; index < state.length; index++) slots[first + index] = this.unpack(state[index] as number);
    if (isReleased) this.stateWords = store.settlePins().releasable;
  }

  private releaseGarbage(): boolean {
    const { store, isSampled } = this.machine;
    const { pinned, releasable } = store.settlePins();
    const amortized = Math.max(GARBAGE_PER_STATE_WORD * this.stateWords, GARBAGE_PER_PINNED_WORD * pinned);
    // Random operators derive their seeds from handles, which a release changes.
    if (isSampled || releasable <= (this.garbageWordsMax ?? Math.max(GARBAGE_WORDS_MIN, amortized))) return false;
    store.release();
    this.packed.fill(0);
    this.unpacked.fill(0);
    this.recent = [];
    return true;
  }

  pack(value: number): number {
    if (value < FIRST_REFERENCE) return value;
    const known = this.packed[value - FIRST_REFERENCE] ?? 0;
    return known === 0 ? this.packEntry(value) : known;
  }

  private packEntry(value: number): number {
    const { chunks } = this;
    const { store } = this.machine;
    const kind = store.kindOf(value);
    const isFunction = kind === KIND.function;
    const domain = isFunction ? this.pack(store.item(value, 0)) : 0;
    const first = value - FIRST_REFERENCE + (isFunction ? 2 : 1);
    const length = store.sizeOf(value);
    let height = 0;
    let words: number[] = [];
    if (length > ROOT_WORDS_MAX) {
      words = this.leavesOf(store.words.subarray(first, first + length));
      for (height = 1; words.length > ROOT_WORDS_MAX; height++) words = this.chunk(words, { ends: [], handles: [] });
    } else
      for (let at = first; at < first + length; at++)
        words.push(kind === KIND.large ? (store.words[at] as number) : this.pack(store.words[at] as number));
    for (const word of [kind, height, domain, ...words]) chunks.push(word);
    const packed = chunks.tuple(ROOT_HEADER_WORDS + words.length);
    this.link(value, packed);
    return packed;
  }

  /** Reuses the chunks of the longest prefix that a recent collection shares, so that an append packs only the end. */
  private leavesOf(items: Int32Array): number[] {
    let best: Chunking = { ends: [], handles: [] };
    for (const { items: earlier, ends, handles } of this.recent) {
      // Packing a short rest is cheaper than another comparison.
      if (items.length - (best.ends.at(-1) ?? 0) <= 2 * CHUNK_WORDS_MAX && best.ends.length > 0) break;
      const common = commonPrefixLength(items, earlier);
      // The end of a collection is not a boundary in a longer one.
      const count = ends.findLastIndex((end) => end <= common && end < earlier.length) + 1;
      if (count > best.ends.length) best = { ends: ends.slice(0, count), handles: handles.slice(0, count) };
    }
    this.chunk(
      items.subarray(best.ends.at(-1) ?? 0).map((item) => this.pack(item)),
      best,
    );
    this.recent = [{ items, ...best }, ...this.recent.slice(0, RECENT_MAX - 1)];
    return best.handles;
  }

  /** Appends the chunks of `words` to a chunking, and returns all its handles. */
  private chunk(words: ArrayLike<number>, { ends, handles }: Chunking): number[] {
    const offset = ends.at(-1) ?? 0;
    let size = 0;
    for (let index = 0; index < words.length; index++) {
      const word = words[index] as number;
      this.chunks.push(word);
      size += 1;
      const isEnd =
        size === CHUNK_WORDS_MAX || (size >= CHUNK_WORDS_MIN && isBoundary(words[index - 1] as number, word));
      if (!isEnd && index < words.length - 1) continue;
      handles.push(this.chunks.tuple(size));
      ends.push(offset + index + 1);
      size = 0;
    }
    return handles;
  }

  /** Iterative, because a value may be nested one level deeper with each line of the log. */
  unpack(root: number): number {
    const known = this.valueOf(root);
    if (known !== NO_VALUE) return known;
    const { chunks } = this;
    const { store } = this.machine;
    const { depth } = store;
    const pending = [root];
    for (let packed = pending.at(-1); packed !== undefined; packed = pending.at(-1)) {
      if (this.valueOf(packed) !== NO_VALUE) {
        pending.pop();
        continue;
      }
      const kind = chunks.item(packed, 0);
      if (kind === KIND.function) this.pushValue(chunks.item(packed, 2), pending);
      if (kind === KIND.large) store.push(chunks.item(packed, ROOT_HEADER_WORDS));
      else this.pushValues(packed, ROOT_HEADER_WORDS, chunks.item(packed, 1), pending);
      if (pending.at(-1) === packed) this.link(store.entry(kind, store.depth - depth), packed);
      store.depth = depth;
    }
    return this.valueOf(root);
  }

  /** NO_VALUE if the value is not in the store. */
  private valueOf(packed: number): number {
    if (packed < FIRST_REFERENCE) return packed;
    const value = this.unpacked[packed - FIRST_REFERENCE] ?? 0;
    return value === 0 ? NO_VALUE : value;
  }

  private pushValues(chunk: number, from: number, height: number, missing: number[]): void {
    for (let index = from, size = this.chunks.sizeOf(chunk); index < size; index++) {
      const word = this.chunks.item(chunk, index);
      if (height === 0) this.pushValue(word, missing);
      else this.pushValues(word, 0, height - 1, missing);
    }
  }

  private pushValue(packed: number, missing: number[]): void {
    const value = this.valueOf(packed);
    if (value === NO_VALUE) missing.push(packed);
    else this.machine.store.push(value);
  }

  private link(value: number, packed: number): void {
    this.packed = withLength(this.packed, this.machine.store.words.length);
    this.unpacked = withLength(this.unpacked, this.chunks.words.length);
    this.packed[value - FIRST_REFERENCE] = packed;
    this.unpacked[packed - FIRST_REFERENCE] = value;
  }
}

function withLength(words: Int32Array, length: number): Int32Array {
  if (words.length >= length) return words;
  const larger = new Int32Array(length);
  larger.set(words);
  return larger;
}

function commonPrefixLength(first: Int32Array, second: Int32Array): number {
  const length = Math.min(first.length, second.length);
  let index = 0;
  while (index < length && first[index] === second[index]) index += 1;
  return index;
}

function isBoundary(previous: number, word: number): boolean {
  const hash = Math.imul(Math.imul(previous, 0x85ebca6b) ^ word, 0x9e3779b1);
  return Math.imul(hash ^ (hash >>> 15), 0xc2b2ae35) >>> (32 - BOUNDARY_BITS) === 0;
}
