/**
 * The state table in shared memory. A row is the parent, the key and, if it differs from the key, the state. The index
 * uses open addressing with linear probing; a slot is a hash and the state's number plus one.
 *
 * Threads either all read the table or all add distinct states to it, never both at once. Adding a state twice has no
 * effect, so the work of a crashed thread can be repeated.
 */
import { hashWords } from '../../../model-checker/explore/hash-words.ts';
import { sharedWords } from '../../values/shared-values.ts';
import type { StateKey } from '../state-key.ts';
import type { StateTable } from '../state-table.ts';

const SEGMENT_BITS = 13;
const ROWS_PER_SEGMENT = 1 << SEGMENT_BITS;
const INITIAL_SLOTS = 1 << 12;
const LOAD_FACTOR_MAX = 2 / 3;
/** The offset of the key in a row. */
const KEY_AT = 1;

export class SharedStateTable implements StateTable {
  count = 0;
  /** The rows. Segments are only appended. */
  readonly segments: Int32Array[] = [];
  slots: Int32Array = sharedWords(2 * INITIAL_SLOTS);
  readonly rowWidth: number;
  /** Unused segments; see `recycle`. */
  private readonly spare: Int32Array[] = [];
  private readonly key: StateKey;
  /** The offset of the state in a row. */
  private readonly stateAt: number;
  private readonly lanes = new Int32Array(2);

  constructor(key: StateKey) {
    this.key = key;
    this.stateAt = key.isState ? KEY_AT : KEY_AT + key.width;
    this.rowWidth = this.stateAt + key.stateWidth;
  }

  get bytes(): number {
    const rowBytes = this.rowWidth * Int32Array.BYTES_PER_ELEMENT;
    return this.slots.byteLength + (this.segments.length + this.spare.length) * ROWS_PER_SEGMENT * rowBytes;
  }

  /** Fills an empty table. */
  copyFrom(table: StateTable): void {
    this.slots = this.prepareFor(table.count) ?? this.slots;
    for (let state = 0; state < table.count; state++) {
      const segment = this.segmentOf(state);
      const at = this.offsetOf(state);
      segment[at] = table.parentOf(state);
      table.loadKey(state, segment, at + KEY_AT);
      table.load(state, segment, at + this.stateAt);
      addToIndex(this.slots, this.hashOf(segment, at + KEY_AT), state + 1);
    }
    this.count = table.count;
  }

  /** Allocates the rows of `count` states. If they need a larger index, returns an empty one for `copyIndex`. */
  prepareFor(count: number): Int32Array | undefined {
    while (this.segments.length * ROWS_PER_SEGMENT < count)
      this.segments.push(this.spare.pop() ?? sharedWords(ROWS_PER_SEGMENT * this.rowWidth));
    let { length } = this.slots;
    while (2 * count > length * LOAD_FACTOR_MAX) length *= 2;
    return length === this.slots.length ? undefined : sharedWords(length);
  }

  /** Copies the slots in a range of the index's words, which starts at an even offset. */
  copyIndex(from: number, to: number, into: Int32Array): void {
    const { slots } = this;
    for (let at = from; at < to; at += 2)
      if (slots[at + 1] !== 0) addToIndex(into, slots[at] as number, slots[at + 1] as number);
  }

  replaceIndex(slots: Int32Array): void {
    this.recycle(this.slots);
    this.slots = slots;
  }

  /** Reuses a replaced hash table for rows. It would otherwise stay allocated until every thread has collected it. */
  recycle(words: Int32Array): void {
    const length = ROWS_PER_SEGMENT * this.rowWidth;
    for (let at = 0; at + length <= words.length; at += length) this.spare.push(words.subarray(at, at + length));
  }

  insertSuccessor(parent: number): boolean {
    const hash = this.hashOfSuccessor();
    if (this.find(hash) >= 0) return false;
    const state = this.count;
    const larger = this.prepareFor(state + 1);
    if (larger !== undefined) {
      this.copyIndex(0, this.slots.length, larger);
      this.replaceIndex(larger);
    }
    this.writeSuccessor(parent, this.segmentOf(state), this.offsetOf(state));
    addToIndex(this.slots, hash, state + 1);
    this.count += 1;
    return true;
  }

  findSuccessor(): number {
    return this.find(this.hashOfSuccessor());
  }

  /** Also computes the successor's key, which `find`, `hasSuccessorKey` and `writeSuccessor` read. */
  hashOfSuccessor(): number {
    const { key } = this;
    key.update();
    return this.hashOf(key.words, key.at);
  }

  find(hash: number): number {
    const { slots } = this;
    const mask = slots.length - 2;
    for (let at = ((hash << 1) & mask) >>> 0; ; at = ((at + 2) & mask) >>> 0) {
      const state = (slots[at + 1] as number) - 1;
      if (state < 0) return -1;
      if (slots[at] === hash && this.hasSuccessorKey(this.segmentOf(state), this.offsetOf(state))) return state;
    }
  }

  hasSuccessorKey(rows: Int32Array, row: number): boolean {
    const { words, at, width } = this.key;
    for (let word = 0; word < width; word++) if (rows[row + KEY_AT + word] !== words[at + word]) return false;
    return true;
  }

  writeSuccessor(parent: number, rows: Int32Array, row: number): void {
    const { key, stateAt } = this;
    const { words, slots } = key;
    rows[row] = parent;
    if (!key.isState) for (let word = 0; word < key.width; word++) rows[row + KEY_AT + word] = words[word] as number;
    for (let word = 0; word < key.stateWidth; word++) rows[row + stateAt + word] = slots[key.stateAt + word] as number;
  }

  /** Stores a row whose key is new as the given state. `prepareFor` must have made room. */
  store(state: number, hash: number, rows: Int32Array, row: number): void {
    const segment = this.segmentOf(state);
    const at = this.offsetOf(state);
    for (let word = 0; word < this.rowWidth; word++) segment[at + word] = rows[row + word] as number;
    addToIndex(this.slots, hash, state + 1);
  }

  load(state: number, into: Int32Array, at: number): void {
    this.copy(state, this.stateAt, this.key.stateWidth, into, at);
  }

  loadKey(state: number, into: Int32Array, at: number): void {
    this.copy(state, KEY_AT, this.key.width, into, at);
  }

  parentOf(state: number): number {
    return this.segmentOf(state)[this.offsetOf(state)] as number;
  }

  private copy(state: number, offset: number, width: number, into: Int32Array, at: number): void {
    const segment = this.segmentOf(state);
    const from = this.offsetOf(state) + offset;
    for (let word = 0; word < width; word++) into[at + word] = segment[from + word] as number;
  }

  private hashOf(words: Int32Array, at: number): number {
    hashWords(words, at, this.key.width, this.lanes);
    return this.lanes[1] as number;
  }

  private segmentOf(state: number): Int32Array {
    return this.segments[state >>> SEGMENT_BITS] as Int32Array;
  }

  private offsetOf(state: number): number {
    return (state & (ROWS_PER_SEGMENT - 1)) * this.rowWidth;
  }
}

function addToIndex(slots: Int32Array, hash: number, id: number): void {
  const mask = slots.length - 2;
  for (let at = ((hash << 1) & mask) >>> 0; ; at = ((at + 2) & mask) >>> 0) {
    const owner = slots[at + 1] || Atomics.compareExchange(slots, at + 1, 0, id);
    if (owner !== 0 && owner !== id) continue;
    slots[at] = hash;
    return;
  }
}
