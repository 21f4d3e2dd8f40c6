/**
 * MurmurHash2 (Austin Appleby, public domain), in 32 bits as Kafka takes it and in 64 bits (MurmurHash64A) as Envoy
 * does.
 */
import { littleEndian, Word64 } from './word64.ts';

const MULTIPLIER = 0x5bd1e995;

/** Signed, as Kafka logs it. */
export function murmur2(bytes: Uint8Array, start: number, end: number, seed: number): number {
  let hash = seed ^ (end - start);
  let at = start;
  for (; at + 4 <= end; at += 4) {
    let word = Math.imul(littleEndian(bytes, at), MULTIPLIER);
    word ^= word >>> 24;
    hash = Math.imul(hash, MULTIPLIER) ^ Math.imul(word, MULTIPLIER);
  }
  if (at < end) {
    for (let last = end - 1; last >= at; last--) hash ^= (bytes[last] as number) << (8 * (last - at));
    hash = Math.imul(hash, MULTIPLIER);
  }
  hash = Math.imul(hash ^ (hash >>> 13), MULTIPLIER);
  return hash ^ (hash >>> 15);
}

const MULTIPLIER_64 = Word64.of(0xc6a4a7935bd1e995n);
const word = new Word64();

/** Leaves the hash in `into`. */
export function murmur64A(bytes: Uint8Array, start: number, end: number, seed: number, into: Word64): void {
  into.set(0, end - start);
  into.multiply(MULTIPLIER_64);
  word.set(0, seed);
  into.xor(word);
  let at = start;
  for (; at + 8 <= end; at += 8) {
    word.read(bytes, at);
    word.multiply(MULTIPLIER_64);
    word.xorShifted(47);
    word.multiply(MULTIPLIER_64);
    into.xor(word);
    into.multiply(MULTIPLIER_64);
  }
  if (at < end) {
    readRest(bytes, at, end, word);
    into.xor(word);
    into.multiply(MULTIPLIER_64);
  }
  into.xorShifted(47);
  into.multiply(MULTIPLIER_64);
  into.xorShifted(47);
}

/** Fewer than eight bytes, as if zeros followed. */
function readRest(bytes: Uint8Array, start: number, end: number, into: Word64): void {
  into.set(0, 0);
  for (let at = end - 1; at >= start; at--) {
    into.high = (into.high << 8) | (into.low >>> 24);
    into.low = (into.low << 8) | (bytes[at] as number);
  }
}
