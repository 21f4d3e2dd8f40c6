/**
 * Tokens of Cassandra: Murmur3Partitioner takes half of a MurmurHash3 with signed last bytes, RandomPartitioner the
 * size of an MD5 read as a signed number. The tokens of the nodes are not known here: every node has neighbouring
 * ranges of one length, in the order given. Tokens stay when a node joins, which takes whole ranges from the others.
 */
import { md5 } from '../hashes/md5.ts';
import { cassandraMurmur3 } from '../hashes/murmur3.ts';
import { Word64 } from '../hashes/word64.ts';
import type { Placement, PlacementAlgorithm, PlacementNode } from '../placement.ts';

/** The default num_tokens since Cassandra 4. */
const TOKENS_PER_NODE = 16;

function evenRanges(nodes: readonly PlacementNode[]): Pick<Placement, 'table' | 'isReassigned' | 'assumes'> {
  return {
    table: Uint32Array.from({ length: nodes.length * TOKENS_PER_NODE }, (_, range) =>
      Math.floor(range / TOKENS_PER_NODE),
    ),
    isReassigned: true,
    assumes:
      'Nodes own equal ranges of tokens in the order given: nodetool getendpoints tells the real owners of a key.',
  };
}

const GREATEST = 2n ** 63n - 1n;
const token = new Word64();

export const murmur3Tokens: PlacementAlgorithm = (nodes) => ({
  nodes,
  ...evenRanges(nodes),
  place: (bytes, start, end) => {
    cassandraMurmur3(bytes, start, end, token);
    if (isLeast(token)) return nodes.length - 1;
    // Tokens are signed, so the ring begins in the middle of the unsigned numbers.
    return ((((token.high ^ 0x80000000) >>> 0) / 2 ** 32) * nodes.length) >>> 0;
  },
  lookup: (key) => {
    cassandraMurmur3(key, 0, key.length, token);
    return { token: (isLeast(token) ? GREATEST : token.toSigned()).toString() };
  },
});

/** The least number means "before the ring": a key that would have it as its token gets the greatest instead. */
function isLeast({ high, low }: Word64): boolean {
  return high === -(2 ** 31) && low === 0;
}

const digest = new Int32Array(4);

export const randomTokens: PlacementAlgorithm = (nodes) => ({
  nodes,
  ...evenRanges(nodes),
  place: (bytes, start, end) => {
    const size = Number(md5Size(bytes, start, end) >> 96n);
    return Math.min(nodes.length - 1, Math.floor((size / 2 ** 31) * nodes.length));
  },
  lookup: (key) => ({ token: md5Size(key, 0, key.length).toString() }),
});

/** The distance from zero of the digest as a signed big-endian number of 128 bits. */
function md5Size(bytes: Uint8Array, start: number, end: number): bigint {
  md5(bytes, start, end, digest);
  const view = new DataView(digest.buffer);
  const words = [0, 4, 8, 12].map((at) => BigInt(view.getUint32(at)));
  const value = BigInt.asIntN(
    128,
    words.reduce((sum, word) => (sum << 32n) | word, 0n),
  );
  return value < 0n ? -value : value;
}
