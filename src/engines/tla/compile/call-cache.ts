/**
 * A direct-mapped cache for calls of a recursive operator. The result depends on the arguments and on the other slots
 * that the body reads. Values are interned, so a few integers form the whole key.
 */
import { NO_VALUE } from '../values/value-store.ts';

const KEYS_MAX = 4;
const CACHE_BITS = 13;

export class CallCache {
  private readonly slots: Int32Array;
  private readonly reads: readonly number[];
  private readonly keys: Int32Array;
  private readonly results = new Int32Array(1 << CACHE_BITS).fill(NO_VALUE);
  private readonly size: number;

  private constructor(slots: Int32Array, reads: readonly number[], size: number) {
    this.slots = slots;
    this.reads = reads;
    this.size = size;
    this.keys = new Int32Array(size << CACHE_BITS);
  }

  /** Returns undefined if the key would be too long or the result is volatile. */
  static for(slots: Int32Array, reads: ReadonlySet<number>, parameters: number): CallCache | undefined {
    const size = reads.size + parameters;
    if (size === 0 || size > KEYS_MAX || [...reads].some((slot) => slot < 0)) return undefined;
    return new CallCache(slots, [...reads], size);
  }

  /** The cache index for the arguments on the stack, starting at `from`. */
  indexOf(stack: Int32Array, from: number): number {
    let hash = 0x2545f491;
    const { size, reads } = this;
    for (let index = 0; index < size; index++) {
      hash = Math.imul(hash ^ this.keyAt(stack, from, index, reads.length), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return hash >>> (32 - CACHE_BITS);
  }

  /** Returns NO_VALUE on a cache miss. */
  find(bucket: number, stack: Int32Array, from: number): number {
    const { keys, size, reads } = this;
    const result = this.results[bucket] as number;
    if (result === NO_VALUE) return NO_VALUE;
    for (let index = 0; index < size; index++)
      if (keys[bucket * size + index] !== this.keyAt(stack, from, index, reads.length)) return NO_VALUE;
    return result;
  }

  insert(bucket: number, stack: Int32Array, from: number, result: number): void {
    const { keys, size, reads } = this;
    for (let index = 0; index < size; index++)
      keys[bucket * size + index] = this.keyAt(stack, from, index, reads.length);
    this.results[bucket] = result;
  }

  clear(): void {
    this.results.fill(NO_VALUE);
  }

  private keyAt(stack: Int32Array, from: number, index: number, reads: number): number {
    return index < reads
      ? (this.slots[this.reads[index] as number] as number)
      : (stack[from + index - reads] as number);
  }
}
