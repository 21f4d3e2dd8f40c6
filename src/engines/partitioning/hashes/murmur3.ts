/**
 * MurmurHash3 (Austin Appleby, public domain). x86_32 spreads well and costs few nanoseconds, so it is what placements
 * use that no system prescribes a hash for. Of x64_128 there is only what Cassandra takes for a token, with its flaw.
 */
import { littleEndian, Word64 } from './word64.ts';

export function murmur3(bytes: Uint8Array, start: number, end: number, seed: number): number {
  let hash = seed;
  const tail = start + ((end - start) & ~3);
  for (let at = start; at < tail; at += 4) {
    hash ^= scrambled(littleEndian(bytes, at));
    hash = (Math.imul((hash << 13) | (hash >>> 19), 5) + 0xe6546b64) | 0;
  }
  let rest = 0;
  for (let at = end - 1; at >= tail; at--) rest = (rest << 8) | (bytes[at] as number);
  return mixed(hash ^ scrambled(rest) ^ (end - start));
}

/** Makes every bit of the result depend on every bit of `hash`. */
export function mixed(hash: number): number {
  let bits = hash;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}

function scrambled(word: number): number {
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

/** Working space: nothing is allocated for a key. */
const second = new Word64();
const word = new Word64();

/**
 * The first half of MurmurHash3 x64_128 with seed 0, left in `into`. As in Cassandra the last bytes, up to 15, are
 * signed: keys with bytes from 0x80 on hash otherwise than everywhere else.
 */
export function cassandraMurmur3(bytes: Uint8Array, start: number, end: number, into: Word64): void {
  into.set(0, 0);
  second.set(0, 0);
  let at = start;
  for (; at + 16 <= end; at += 16) {
    word.read(bytes, at);
    absorb(into, word, FACTOR_1, 31, FACTOR_2);
    advance(into, second, 27, SUMMAND_1);
    word.read(bytes, at + 8);
    absorb(second, word, FACTOR_2, 33, FACTOR_1);
    advance(second, into, 31, SUMMAND_2);
  }
  if (at + 8 < end) {
    readSigned(bytes, at + 8, end, word);
    absorb(second, word, FACTOR_2, 33, FACTOR_1);
  }
  if (at < end) {
    readSigned(bytes, at, Math.min(at + 8, end), word);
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

/** Up to eight bytes, each extended by its sign over all that is above it, joined by exclusive or. */
function readSigned(bytes: Uint8Array, start: number, end: number, into: Word64): void {
  into.set(0, 0);
  for (let at = start; at < end; at++) {
    const byte = ((bytes[at] as number) << 24) >> 24;
    const shift = 8 * (at - start);
    if (shift < 32) {
      into.low ^= byte << shift;
      into.high ^= byte >> 31;
    } else into.high ^= byte << (shift - 32);
  }
}
