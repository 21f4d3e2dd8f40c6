/**
 * MD5 (RFC 1321), which ketama and Cassandra's old partitioner place keys by. No secret may rest on it. For short keys
 * it takes a fraction of the time of a call into a cryptographic library.
 */
import { littleEndian } from './word64.ts';

const BLOCK = 64;
/** Words of a block; the last two of the last block hold the number of bits. */
const WORDS = 16;
const LENGTH_AT = 14;

const SINES = Int32Array.from({ length: 64 }, (_, step) => Math.floor(2 ** 32 * Math.abs(Math.sin(step + 1))));

/** Working space: nothing is allocated for a key. */
const words = new Int32Array(WORDS);

/** Leaves the digest as four signed little-endian words in `into`. */
export function md5(bytes: Uint8Array, start: number, end: number, into: Int32Array): void {
  into[0] = 0x67452301;
  into[1] = 0xefcdab89;
  into[2] = 0x98badcfe;
  into[3] = 0x10325476;
  let at = start;
  for (; at + BLOCK <= end; at += BLOCK) {
    for (let word = 0; word < WORDS; word++) words[word] = littleEndian(bytes, at + 4 * word);
    absorbWords(into);
  }
  for (let word = 0; word < WORDS; word++) words[word] = 0;
  const left = end - at;
  for (let index = 0; index < left; index++) putByte(index, bytes[at + index] as number);
  putByte(left, 0x80);
  if (left >> 2 >= LENGTH_AT) {
    absorbWords(into);
    for (let word = 0; word < WORDS; word++) words[word] = 0;
  }
  words[LENGTH_AT] = (end - start) << 3;
  words[LENGTH_AT + 1] = (end - start) >>> 29;
  absorbWords(into);
}

function putByte(index: number, byte: number): void {
  words[index >> 2] = (words[index >> 2] as number) | (byte << (8 * (index & 3)));
}

function absorbWords(state: Int32Array): void {
  let a = state[0] as number;
  let b = state[1] as number;
  let c = state[2] as number;
  let d = state[3] as number;
  for (let step = 0; step < 16; step += 4) {
    a = turned(a + ((b & c) | (~b & d)), step, step, 7, b);
    d = turned(d + ((a & b) | (~a & c)), step + 1, step + 1, 12, a);
    c = turned(c + ((d & a) | (~d & b)), step + 2, step + 2, 17, d);
    b = turned(b + ((c & d) | (~c & a)), step + 3, step + 3, 22, c);
  }
  for (let step = 16; step < 32; step += 4) {
    a = turned(a + ((b & d) | (c & ~d)), step, 5 * step + 1, 5, b);
    d = turned(d + ((a & c) | (b & ~c)), step + 1, 5 * step + 6, 9, a);
    c = turned(c + ((d & b) | (a & ~b)), step + 2, 5 * step + 11, 14, d);
    b = turned(b + ((c & a) | (d & ~a)), step + 3, 5 * step + 16, 20, c);
  }
  for (let step = 32; step < 48; step += 4) {
    a = turned(a + (b ^ c ^ d), step, 3 * step + 5, 4, b);
    d = turned(d + (a ^ b ^ c), step + 1, 3 * step + 8, 11, a);
    c = turned(c + (d ^ a ^ b), step + 2, 3 * step + 11, 16, d);
    b = turned(b + (c ^ d ^ a), step + 3, 3 * step + 14, 23, c);
  }
  for (let step = 48; step < 64; step += 4) {
    a = turned(a + (c ^ (b | ~d)), step, 7 * step, 6, b);
    d = turned(d + (b ^ (a | ~c)), step + 1, 7 * step + 7, 10, a);
    c = turned(c + (a ^ (d | ~b)), step + 2, 7 * step + 14, 15, d);
    b = turned(b + (d ^ (c | ~a)), step + 3, 7 * step + 21, 21, c);
  }
  state[0] = (state[0] as number) + a;
  state[1] = (state[1] as number) + b;
  state[2] = (state[2] as number) + c;
  state[3] = (state[3] as number) + d;
}

/** The end of every step: word and sine are added, the sum is rotated and put onto `onto`. */
function turned(sum: number, step: number, word: number, bits: number, onto: number): number {
  const bitsIn = (sum + (words[word & 15] as number) + (SINES[step] as number)) | 0;
  return (((bitsIn << bits) | (bitsIn >>> (32 - bits))) + onto) | 0;
}
