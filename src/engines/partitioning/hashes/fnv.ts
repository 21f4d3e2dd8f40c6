/**
 * Fowler-Noll-Vo hashes (FNV-1 multiplies and then XORs the byte, FNV-1a the reverse) and Jenkins' one-at-a-time hash.
 * Bytes may be signed, as with `char` in some C compilers.
 */
import { Word64 } from './word64.ts';

const OFFSET_32 = 0x811c9dc5;
const PRIME_32 = 0x01000193;
const OFFSET_64 = Word64.of(0xcbf29ce484222325n);
const PRIME_64 = Word64.of(0x100000001b3n);

export function fnv1(bytes: ArrayLike<number>, start: number, end: number): number {
  let hash = OFFSET_32;
  for (let offset = start; offset < end; offset++) hash = Math.imul(hash, PRIME_32) ^ (bytes[offset] as number);
  return hash >>> 0;
}

export function fnv1a(bytes: ArrayLike<number>, start: number, end: number): number {
  let hash = OFFSET_32;
  for (let offset = start; offset < end; offset++) hash = Math.imul(hash ^ (bytes[offset] as number), PRIME_32);
  return hash >>> 0;
}

export function fnv1In64(bytes: ArrayLike<number>, start: number, end: number, into: Word64): void {
  into.copy(OFFSET_64);
  for (let offset = start; offset < end; offset++) {
    into.multiply(PRIME_64);
    into.low ^= bytes[offset] as number;
  }
}

export function fnv1aIn64(bytes: ArrayLike<number>, start: number, end: number, into: Word64): void {
  into.copy(OFFSET_64);
  for (let offset = start; offset < end; offset++) {
    into.low ^= bytes[offset] as number;
    into.multiply(PRIME_64);
  }
}

export function oneAtATime(bytes: ArrayLike<number>, start: number, end: number): number {
  let hash = 0;
  for (let offset = start; offset < end; offset++) {
    hash = (hash + (bytes[offset] as number)) | 0;
    hash = (hash + (hash << 10)) | 0;
    hash ^= hash >>> 6;
  }
  hash = (hash + (hash << 3)) | 0;
  hash ^= hash >>> 11;
  return (hash + (hash << 15)) >>> 0;
}
