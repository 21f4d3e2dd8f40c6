/**
 * MurmurHash3 (Austin Appleby, public domain). x86_32 is fast and well distributed, so it is the default for placements
 * that do not prescribe a hash. x64_128 is implemented only as Cassandra uses it for tokens, including Cassandra's
 * sign-extension bug.
 */
import { littleEndian, Word64 } from './word64.ts';

export function murmur3(bytes: Uint8Array, start: number, end: number, seed: number): number {
  let hash = seed;
  const tail = start + ((end - start) & ~3);
  for (let offset = start; offset < tail; offset += 4) {
    hash ^= scramble(littleEndian(bytes, offset));
    hash = (Math.imul((hash << 13) | (hash >>> 19), 5) + 0xe6546b64) | 0;
  }
  let rest = 0;
  for (let offset = end - 1; offset >= tail; offset--) rest = (rest << 8) | (bytes[offset] as number);
  return fmix32(hash ^ scramble(rest) ^ (end - start));
}

/** The finalization mix (fmix32): makes every output bit depend on every input bit. */
export function fmix32(hash: number): number {
  let bits = hash;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}

function scramble(word: number): number {
  const product = Math.imul(word, 0xcc9e2d51);
  return Math.imul((product << 15) | (product >>> 17), 0x1b873593);
}

const FACTOR_1 = Word64.of(0x87c37b91114253d5n);
const FACTOR_2 = Word64.of(0x4cf5ad432745937fn);
const SUMMAND_1 = new Word64(0, 0x52dce729);
const SUMMAND_2 = new Word64(0, 0x38495ab5);
const FIVE = new Word64(0, 5);
const FINAL_1 = Word64.of(0xff51afd7ed558ccdn);
const FINAL_2 = Word64.of(0xc4ceb9fe1a85ec53n);

/** Scratch space, to avoid allocating per key. */
const second = new Word64();
const word = new Word64();

/**
 * Writes the first half of MurmurHash3 x64_128 with seed 0 to `into`. As in Cassandra, the tail of up to 15 bytes is
 * sign-extended, so keys with tail bytes of 0x80 or more hash differently than in the reference implementation.
 */
export function cassandraMurmur3(bytes: Uint8Array, start: number, end: number, into: Word64): void {
  into.set(0, 0);
  second.set(0, 0);
  let offset = start;
  for (; offset + 16 <= end; offset += 16) {
    word.read(bytes, offset);
    absorb(into, word, FACTOR_1, 31, FACTOR_2);
    advance(into, second, 27, SUMMAND_1);
    word.read(bytes, offset + 8);
    absorb(second, word, FACTOR_2, 33, FACTOR_1);
    advance(second, into, 31, SUMMAND_2);
  }
  if (offset + 8 < end) {
    readSigned(bytes, offset + 8, end, word);
    absorb(second, word, FACTOR_2, 33, FACTOR_1);
  }
  if (offset < end) {
    readSigned(bytes, offset, Math.min(offset + 8, end), word);
    absorb(into, word, FACTOR_1, 31, FACTOR_2);
  }
  word.set(0, end - start);
  into.xor(word);
  second.xor(word);
  into.add(second);
  second.add(into);
  finish(into);
  finish(second);
  into.add(second);
}

function absorb(hash: Word64, input: Word64, before: Word64, bits: number, after: Word64): void {
  input.multiply(before);
  input.rotateLeft(bits);
  input.multiply(after);
  hash.xor(input);
}

function advance(hash: Word64, other: Word64, bits: number, summand: Word64): void {
  hash.rotateLeft(bits);
  hash.add(other);
  hash.multiply(FIVE);
  hash.add(summand);
}

function finish(hash: Word64): void {
  hash.xorShifted(33);
  hash.multiply(FINAL_1);
  hash.xorShifted(33);
  hash.multiply(FINAL_2);
  hash.xorShifted(33);
}

/** Reads up to eight bytes, sign-extending each and combining them with XOR. */
function readSigned(bytes: Uint8Array, start: number, end: number, into: Word64): void {
  into.set(0, 0);
  for (let offset = start; offset < end; offset++) {
    const byte = ((bytes[offset] as number) << 24) >> 24;
    const shift = 8 * (offset - start);
    if (shift < 32) {
      into.low ^= byte << shift;
      into.high ^= byte >> 31;
    } else into.high ^= byte << (shift - 32);
  }
}
