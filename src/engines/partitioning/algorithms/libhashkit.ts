/**
 * The key hashes of libmemcached, 32 bits each, and its plain distribution: hash modulo the number of servers. Some of
 * them add characters, which C has signed on x86 and unsigned on Linux for ARM: the same library places a key that is
 * not ASCII differently on the two.
 */
import { crc32 } from '../hashes/crc.ts';
import { fnv1, fnv1a, fnv1aIn64, fnv1In64, oneAtATime } from '../hashes/fnv.ts';
import { murmur2 } from '../hashes/murmur2.ts';
import { murmur3 } from '../hashes/murmur3.ts';
import { chosenHash, type Hash32, md5In32 } from '../hashes/named-hashes.ts';
import { Word64 } from '../hashes/word64.ts';
import type { PlacementAlgorithm } from '../placement.ts';

/** Times the length of the key. */
const SEED = 0xdeadbeef;

type OfCharacters = (characters: ArrayLike<number>, start: number, end: number) => number;

interface KeyHash {
  readonly hash: Hash32;
  /** Where it depends on the sign of characters: what Linux on ARM makes of them. */
  readonly onArm?: OfCharacters;
}

const HASHES: Readonly<Record<string, KeyHash>> = {
  one_at_a_time: ofCharacters(oneAtATime),
  md5: { hash: md5In32 },
  crc: { hash: (bytes, start, end) => (crc32(bytes, start, end) >>> 16) & 0x7fff },
  fnv1_32: ofCharacters(fnv1),
  fnv1a_32: ofCharacters(fnv1a),
  fnv1_64: ofCharacters(lowerHalf(fnv1In64)),
  fnv1a_64: ofCharacters(lowerHalf(fnv1aIn64)),
  murmur: { hash: (bytes, start, end) => murmur2(bytes, start, end, Math.imul(SEED, end - start)) >>> 0 },
  murmur3: { hash: (bytes, start, end) => murmur3(bytes, start, end, Math.imul(SEED, end - start)) },
};

export const libhashkit: PlacementAlgorithm = (nodes, { hash: name = 'one_at_a_time' }) => {
  const { hash, onArm } = keyHash(name);
  return {
    nodes,
    place: (bytes, start, end) => hash(bytes, start, end) % nodes.length,
    lookup: (key) => ({
      hash: name,
      value: hash(key, 0, key.length),
      ...(onArm !== undefined && key.some((byte) => byte >= 0x80)
        ? { value_on_linux_arm: onArm(key, 0, key.length) }
        : {}),
    }),
  };
};

export function keyHash(name: string): KeyHash {
  return chosenHash(name, HASHES, { default: 'one_at_a_time' });
}

function ofCharacters(onArm: OfCharacters): KeyHash {
  return {
    hash: (bytes, start, end) => onArm(new Int8Array(bytes.buffer, bytes.byteOffset, bytes.length), start, end),
    onArm,
  };
}

function lowerHalf(
  hash: (characters: ArrayLike<number>, start: number, end: number, into: Word64) => void,
): OfCharacters {
  const word = new Word64();
  return (characters, start, end) => {
    hash(characters, start, end, word);
    return word.low >>> 0;
  };
}
