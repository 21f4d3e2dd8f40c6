/**
 * A reusable buffer that holds the successors of one state in a flat array. A system copies the state, modifies the
 * copy and keeps it:
 *
 *     const next = into.copy(words, at);
 *     into.words[next + TERM] = term + 1;
 *     into.keep(action);
 *
 * `keepWith` is a shorthand for changing a single word.
 */
const INITIAL_CAPACITY = 64;

export class Successors {
  readonly width: number;
  /** `keep` may reallocate this array. */
  words: Int32Array;
  actions: Int32Array;
  count = 0;

  constructor(width: number) {
    this.width = width;
    this.words = new Int32Array(INITIAL_CAPACITY * width);
    this.actions = new Int32Array(INITIAL_CAPACITY);
  }

  clear(): void {
    this.count = 0;
  }

  /** Copies a state into the next free row and returns its offset. Without `keep`, the next copy overwrites the row. */
  copy(words: Int32Array, at: number): number {
    const { width } = this;
    const to = this.count * width;
    const own = this.words;
    for (let word = 0; word < width; word++) own[to + word] = words[at + word] as number;
    return to;
  }

  /** Keeps the last copy as the successor for `action`. */
  keep(action: number): void {
    this.actions[this.count] = action;
    this.count += 1;
    // Grow in advance, so that `words` is never reallocated between `copy` and `keep`.
    if ((this.count + 1) * this.width > this.words.length) this.grow();
  }

  /** Keeps a copy of the state with one word replaced. */
  keepWith(words: Int32Array, at: number, index: number, word: number, action: number): void {
    const next = this.copy(words, at);
    this.words[next + index] = word;
    this.keep(action);
  }

  /** Keeps an initial state. */
  keepState(words: Int32Array, number = 0): void {
    this.copy(words, 0);
    this.keep(number);
  }

  /** A copy of a successor. */
  rowOf(index: number): Int32Array {
    return this.words.slice(index * this.width, (index + 1) * this.width);
  }

  /** Whether the successor at `next` equals the source state (a self-loop). */
  isCopyOf(words: Int32Array, at: number, next: number): boolean {
    for (let word = 0; word < this.width; word++) if (this.words[next + word] !== words[at + word]) return false;
    return true;
  }

  private grow(): void {
    const words = new Int32Array(this.words.length * 2);
    words.set(this.words);
    this.words = words;
    const actions = new Int32Array(this.actions.length * 2);
    actions.set(this.actions);
    this.actions = actions;
  }
}
