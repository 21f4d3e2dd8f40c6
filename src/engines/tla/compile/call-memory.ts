/**
 * What a recursive operator gave for its last arguments. Its result depends on them and on the slots that its body reads
 * besides; equal values are equal numbers, so a few numbers are the whole key.
 */
import { NO_VALUE } from '../values/value-store.ts';

const KEYS_MAX = 4;
const PLACES_BITS = 13;

export class CallMemory {
  private readonly slots: Int32Array;
  private readonly reads: readonly number[];
  private readonly keys: Int32Array;
  private readonly results = new Int32Array(1 << PLACES_BITS).fill(NO_VALUE);
  private readonly size: number;

  private constructor(slots: Int32Array, reads: readonly number[], size: number) {
    this.slots = slots;
    this.reads = reads;
    this.size = size;
    this.keys = new Int32Array(size << PLACES_BITS);
  }

  /** Undefined where the result depends on too much, or on what changes. */
  static for(slots: Int32Array, reads: ReadonlySet<number>, parameters: number): CallMemory | undefined {
    const size = reads.size + parameters;
    if (size === 0 || size > KEYS_MAX || [...reads].some((slot) => slot < 0)) return undefined;
    return new CallMemory(slots, [...reads], size);
  }

  /** The place for the arguments that stand on a stack from `from` on. */
  placeOf(stack: Int32Array, from: number): number {
    let hash = 0x2545f491;
    const { size, reads } = this;
    for (let index = 0; index < size; index++) {
      hash = Math.imul(hash ^ this.keyAt(stack, from, index, reads.length), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return hash >>> (32 - PLACES_BITS);
  }

  /** NO_VALUE where it is not known. */
  find(place: number, stack: Int32Array, from: number): number {
    const { keys, size, reads } = this;
    const result = this.results[place] as number;
    if (result === NO_VALUE) return NO_VALUE;
    for (let index = 0; index < size; index++)
      if (keys[place * size + index] !== this.keyAt(stack, from, index, reads.length)) return NO_VALUE;
    return result;
  }

  keep(place: number, stack: Int32Array, from: number, result: number): void {
    const { keys, size, reads } = this;
    for (let index = 0; index < size; index++)
      keys[place * size + index] = this.keyAt(stack, from, index, reads.length);
    this.results[place] = result;
  }

  private keyAt(stack: Int32Array, from: number, index: number, reads: number): number {
    return index < reads
      ? (this.slots[this.reads[index] as number] as number)
      : (stack[from + index - reads] as number);
  }
}
