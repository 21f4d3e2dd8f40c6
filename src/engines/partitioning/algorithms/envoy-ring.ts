/**
 * Envoy's ring hash: a host has points at the hashes of "host_0", "host_1" and so on, in proportion to its weight, and
 * a request goes to the first point at or after its 64-bit hash. Implemented from Envoy's reference documentation and
 * verified against its tests and Envoy itself.
 */
import { arg, text } from '../../../kernel/text.ts';
import { murmur64A } from '../hashes/murmur2.ts';
import { type Hash64, resolveHash } from '../hashes/named-hashes.ts';
import { Word64 } from '../hashes/word64.ts';
import { xxHash64 } from '../hashes/xxhash64.ts';
import type { Lookup, Placement, PlacementNode, PlacementSettings } from '../placement.ts';
import { checkPointCount, createRing, distinctOwners, firstAt, type RingPoint } from '../ring.ts';

const RING_SIZE_DEFAULT = 1024;
const RING_SIZE_MAX = 8 * 2 ** 20;
/** The seed of std::hash in libstdc++. */
const MURMUR_SEED = 0xc70f6907;

const HASH_FUNCTIONS: Readonly<Record<string, Hash64>> = {
  XX_HASH: (bytes, start, end, into) => xxHash64(bytes, start, end, 0, into),
  MURMUR_HASH_2: (bytes, start, end, into) => murmur64A(bytes, start, end, MURMUR_SEED, into),
};
const ALIASES = { xxhash64: 'XX_HASH', murmur2: 'MURMUR_HASH_2' };

export function envoyRing(nodes: readonly PlacementNode[], settings: PlacementSettings): Placement {
  const hash = resolveHash(settings.hash ?? 'XX_HASH', HASH_FUNCTIONS, ALIASES);
  const ring = createRing(pointsOf(nodes, hash, settings));
  const word = new Word64();
  /** Requests are always hashed with xxHash64, regardless of the hash function used for the points. */
  const pointFor = (bytes: Uint8Array, start: number, end: number): number => {
    xxHash64(bytes, start, end, 0, word);
    return pointOf(word);
  };
  const pointOf = ({ high, low }: Word64): number => firstAt(ring, high >>> 0, low >>> 0);
  const hostOf = (hashed: Word64): Lookup =>
    nodes.length === 0 ? {} : { host: nodes[ring.owners[pointOf(hashed)] as number]?.id ?? '' };
  return {
    nodes,
    place: (bytes, start, end) => ring.owners[pointFor(bytes, start, end)] as number,
    replicas: (bytes, start, end, count) => distinctOwners(ring, pointFor(bytes, start, end), count),
    lookup: (key) => {
      hash(key, 0, key.length, word);
      const position = word.toUnsigned().toString();
      xxHash64(key, 0, key.length, 0, word);
      return { position, hash: word.toUnsigned().toString(), ...hostOf(word) };
    },
    lookupHash: (value) => hostOf(Word64.of(value)),
    ring,
    structure: () => ({ points: ring.positions.length }),
  };
}

/**
 * The lightest host gets an integer number of points. Counts come from a running sum, so rounding errors do not
 * accumulate.
 */
function pointsOf(nodes: readonly PlacementNode[], hash: Hash64, settings: PlacementSettings): RingPoint[] {
  const { ringSize = RING_SIZE_DEFAULT, ringSizeMax = RING_SIZE_MAX, virtualNodes } = settings;
  const encoder = new TextEncoder();
  const total = nodes.reduce((sum, { weight }) => sum + weight, 0);
  const lightest = Math.min(...nodes.map(({ weight }) => weight / total));
  const minSize = virtualNodes === undefined ? ringSize : virtualNodes * nodes.length;
  const scale = Math.min(Math.ceil(lightest * minSize) / lightest, ringSizeMax);
  const count = nodes.length === 0 ? 0 : scale;
  if (virtualNodes !== undefined) checkPointCount(count);
  else
    checkPointCount(
      count,
      'ring_size',
      text`Retry with ${arg('ring_size', 1024)} and ${arg('maximum_ring_size', 2_000_000)}.`,
    );
  const word = new Word64();
  const points: RingPoint[] = [];
  let target = 0;
  for (const [owner, { id, weight }] of nodes.entries()) {
    target += scale * (weight / total);
    for (let index = 0; points.length < target; index++) {
      const name = encoder.encode(`${id}_${index}`);
      hash(name, 0, name.length, word);
      points.push({ position: word.high >>> 0, fraction: word.low >>> 0, owner });
    }
  }
  return points;
}
