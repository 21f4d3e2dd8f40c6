/** xxHash64 (Yann Collet, doc/xxhash_spec.md in the xxHash repository), used by Envoy's load balancers. */
import { littleEndian, productHigh, Word64 } from './word64.ts';

const PRIME_1 = Word64.of(0x9e3779b185ebca87n);
const PRIME_2 = Word64.of(0xc2b2ae3d27d4eb4fn);
const PRIME_3 = Word64.of(0x165667b19e3779f9n);
const PRIME_4 = Word64.of(0x85ebca77c2b2ae63n);
const PRIME_5 = Word64.of(0x27d4eb2f165667c5n);

const STRIPE = 32;

/** Parameters for consuming the tail (shorter than a stripe) in chunks of eight, four and one bytes. */
const TAIL_ROUNDS = [
  { size: 8, before: PRIME_2, bits: 27, factor: PRIME_1, summand: PRIME_4 },
  { size: 4, before: PRIME_1, bits: 23, factor: PRIME_2, summand: PRIME_3 },
  { size: 1, before: PRIME_5, bits: 11, factor: PRIME_1, summand: new Word64() },
] as const;

/** Scratch space, to avoid allocating per key. */
const word = new Word64();
const lanes = [new Word64(), new Word64(), new Word64(), new Word64()] as const;

/**
 * Writes the hash to `into`. The halves stay in local variables and one loop handles all chunk sizes, because a method
 * call per step would double the time for short keys.
 */
export function xxHash64(bytes: Uint8Array, start: number, end: number, seed: number, into: Word64): void {
  let offset = start;
  into.set(0, seed);
  if (end - start < STRIPE) into.add(PRIME_5);
  else offset = stripes(bytes, start, end, into);
  word.set(0, end - start);
  into.add(word);
  let { high, low } = into;
  for (let kind = 0; kind < TAIL_ROUNDS.length; kind++) {
    const { size, before, bits, factor, summand } = TAIL_ROUNDS[kind] as (typeof TAIL_ROUNDS)[number];
    for (; offset + size <= end; offset += size) {
      const inputLow = size === 1 ? (bytes[offset] as number) : littleEndian(bytes, offset);
      let valueHigh = productHigh(size === 8 ? littleEndian(bytes, offset + 4) : 0, inputLow, before);
      let valueLow = Math.imul(inputLow, before.low);
      if (size === 8) {
        const rotatedLow = (valueLow << 31) | (valueHigh >>> 1);
        valueHigh = productHigh((valueHigh << 31) | (valueLow >>> 1), rotatedLow, PRIME_1);
        valueLow = Math.imul(rotatedLow, PRIME_1.low);
      }
      high ^= valueHigh;
      low ^= valueLow;
      const rotated = (low << bits) | (high >>> -bits);
      high = productHigh((high << bits) | (low >>> -bits), rotated, factor);
      low = (Math.imul(rotated, factor.low) + summand.low) | 0;
      high = (high + summand.high + (low >>> 0 < summand.low >>> 0 ? 1 : 0)) | 0;
    }
  }
  into.set(high, low);
  into.xorShifted(33);
  into.multiply(PRIME_2);
  into.xorShifted(29);
  into.multiply(PRIME_3);
  into.low ^= into.high;
}

/** Consumes all full 32-byte stripes in four lanes, merges the lanes into `hash`, and returns the end offset. */
function stripes(bytes: Uint8Array, start: number, end: number, hash: Word64): number {
  const [first, second, third, fourth] = lanes;
  for (const each of lanes) each.copy(hash);
  first.add(PRIME_1);
  first.add(PRIME_2);
  second.add(PRIME_2);
  fourth.add(Word64.of(-PRIME_1.toUnsigned()));
  let offset = start;
  for (; offset + STRIPE <= end; offset += STRIPE) {
    for (const [index, each] of lanes.entries()) {
      word.read(bytes, offset + 8 * index);
      word.multiply(PRIME_2);
      each.add(word);
      each.rotateLeft(31);
      each.multiply(PRIME_1);
    }
  }
  hash.set(0, 0);
  for (const [index, bits] of [1, 7, 12, 18].entries()) {
    word.copy(lanes[index] ?? third);
    word.rotateLeft(bits);
    hash.add(word);
  }
  for (const each of lanes) {
    each.multiply(PRIME_2);
    each.rotateLeft(31);
    each.multiply(PRIME_1);
    hash.xor(each);
    hash.multiply(PRIME_1);
    hash.add(PRIME_4);
  }
  return offset;
}
