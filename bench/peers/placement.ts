/**
 * Adapters for npm packages that implement the same placement algorithms. Each is called as its documentation
 * recommends.
 */
import { createRequire } from 'node:module';

export const PACKAGES = {
  '@subspace/jump-consistent-hash': '1.1.1',
  'cassandra-driver': '4.10.0',
  'cluster-key-slot': '1.1.2',
  'crc-32': '1.2.2',
  hashring: '3.2.0',
  jumphash: '0.2.2',
  kafkajs: '2.2.4',
  murmurhash: '2.0.1',
  'xxhash-wasm': '1.1.0',
} as const;

export interface PlacementPeer {
  readonly name: string;
  /** Converts a key to the package's fastest input type. Not timed. */
  readonly prepare: (text: string) => unknown;
  /** The timed call. Returns a node index, unless `nodeOf` is set. */
  readonly place: (key: never) => unknown;
  /** Converts the result of `place` to a node index. Not timed. */
  readonly nodeOf?: (result: never) => number;
}

/** The 64-bit token type of cassandra-driver. */
interface Token {
  toString(): string;
}

const KAFKA_SEED = 0x9747b28c;

export async function loadPeers(manifest: string, servers: readonly string[], buckets: number) {
  const load = createRequire(manifest);
  const slot = load('cluster-key-slot') as (key: Uint8Array) => number;
  const javaMurmur2 = load('kafkajs/src/producer/partitioners/default/murmur2.js') as (key: Buffer) => number;
  const { v2: murmur2 } = load('murmurhash') as { v2: (key: Uint8Array, seed: number) => number };
  const crc32 = load('crc-32') as { buf: (key: Uint8Array) => number };
  const Ring = load('hashring') as new (servers: readonly string[]) => { get(key: string): string };
  const { jumpConsistentHash } = load('@subspace/jump-consistent-hash') as {
    jumpConsistentHash: (key: Uint8Array, buckets: number) => number;
  };
  const jumphash = load('jumphash') as (key: Uint8Array, buckets: number) => number;
  const { Murmur3Tokenizer } = load('cassandra-driver/lib/tokenizer.js') as {
    Murmur3Tokenizer: new () => { hash(key: Buffer): Token };
  };
  const { h64Raw } = await (load('xxhash-wasm') as () => Promise<{ h64Raw: (key: Uint8Array) => bigint }>)();
  const ring = new Ring(servers);
  const tokenizer = new Murmur3Tokenizer();
  const divisor = BigInt(buckets);
  return {
    redis: [{ name: 'cluster-key-slot', prepare: buffered, place: slot }],
    kafka: [
      { name: 'kafkajs', prepare: buffered, place: (key: Buffer) => (javaMurmur2(key) & 0x7fffffff) % buckets },
      {
        name: 'murmurhash',
        prepare: encoded,
        place: (key: Uint8Array) => (murmur2(key, KAFKA_SEED) & 0x7fffffff) % buckets,
      },
    ],
    librdkafka: [{ name: 'crc-32', prepare: encoded, place: (key: Uint8Array) => (crc32.buf(key) >>> 0) % buckets }],
    ketama: [
      {
        name: 'hashring',
        prepare: String,
        place: (key: string) => ring.get(key),
        nodeOf: (server: string) => servers.indexOf(server),
      },
    ],
    jump: [
      {
        name: '@subspace/jump-consistent-hash',
        prepare: eightBytes,
        place: (key: Uint8Array) => jumpConsistentHash(key, buckets),
      },
      { name: 'jumphash', prepare: eightBytes, place: (key: Uint8Array) => jumphash(key, buckets) },
    ],
    cassandra: [
      {
        name: 'cassandra-driver',
        prepare: buffered,
        place: (key: Buffer) => tokenizer.hash(key),
        nodeOf: (token: Token) => Number(((BigInt(token.toString()) + 2n ** 63n) * divisor) >> 64n),
      },
    ],
    xxhash64: [{ name: 'xxhash-wasm', prepare: encoded, place: (key: Uint8Array) => Number(h64Raw(key) % divisor) }],
  } satisfies Record<string, readonly PlacementPeer[]>;
}

const buffered = (text: string): Buffer => Buffer.from(text);
const encoded = (text: string): Uint8Array => new TextEncoder().encode(text);

function eightBytes(text: string): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(text));
  return bytes;
}
