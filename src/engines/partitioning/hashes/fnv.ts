/**
 * Fowler-Noll-Vo hashes: FNV-1 multiplies and then takes the byte, FNV-1a the other way round. And Jenkins'
 * one-at-a-time, of the same age and kind. Bytes may be signed, as some C compilers have them.
 */
import { Word64 } from './word64.ts';

const OFFSET_32 = 0x811c9dc5;
const PRIME_32 = 0x01000193;
const OFFSET_64 = Word64.of(0xcbf29ce484222325n);
const PRIME_64 = Word64.of(0x100000001b3n);

export function fnv1(bytes: ArrayLike<number>, start: number, end: number): number {
  let hash = OFFSET_32;
  for (let at = start; at < end; at++) hash = Math.imul(hash, PRIME_32) ^ (bytes[at] as number);
  return hash >>> 0;
}

export function fnv1a(bytes: ArrayLike<number>, start: number, end: number): number {
  let hash = OFFSET_32;
  for (let at = start; at < end; at++) hash = Math.imul(hash ^ (bytes[at] as number), PRIME_32);
  return hash >>> 0;
}

export function fnv1In64(bytes: ArrayLike<number>, start: number, end: number, into: Word64): void {
  into.copy(OFFSET_64);
  for (let at = start; at < end; at++) {
    into.multiply(PRIME_64);
    into.low ^= bytes[at] as number;
  }
}

export function fnv1aIn64(bytes: ArrayLike<number>, start: number, end: number, into: Word64): void {
  into.copy(OFFSET_64);
  for (let at = start; at < end; at++) {
    into.low ^= bytes[at] as number;
    into.multiply(PRIME_64);
  }
}

export function oneAtATime(bytes: ArrayLike<number>, start: number, end: number): number {
  let hash = 0;
  for (let at = start; at < end; at++) {
    hash = (hash + (bytes[at] as number)) | 0;
    hash = (hash + (hash << 10)) | 0;
    hash ^= hash >>> 6;
  }
  hash = (hash + (hash << 3)) | 0;
  hash ^= hash >>> 11;
  return (hash + (hash << 15)) >>> 0;
}
