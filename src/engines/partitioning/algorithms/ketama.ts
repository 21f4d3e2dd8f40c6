/**
 * Ketama, the ring of memcached's clients (Richard Jones, 2007): each server has about 160 points, four of every MD5 of
 * its name with a number, and a key goes to the first point at or after the first four bytes of its own. The clients
 * differ in the name they hash and in rounding.
 *
 * Libmemcached calls "consistent" also a ring without any of that: a hundred points a server, each the hash of its name
 * with a number.
 */
import { md5 } from '../hashes/md5.ts';
import { type Hash32, md5In32 } from '../hashes/named-hashes.ts';
import type { Placement, PlacementNode, PlacementSettings } from '../placement.ts';
import { createRing, distinctOwners, firstAt, type RingPoint } from '../ring.ts';
import { keyHash } from './libhashkit.ts';

const DEFAULT_PORT = ':11211';
const POINTS_PER_DIGEST = 4;
const POINTS_PER_SERVER = 160;
const POINTS_PER_SERVER_UNWEIGHTED = 100;

interface Client {
  /** What is hashed for a server, before its number. */
  readonly ringName: (id: string) => string;
  /** Digests of a server that has this part of all weight. The arithmetic is that of C with its floats of 32 bits. */
  readonly digests: (part: number, servers: number) => number;
}

const { fround } = Math;

const inLibmemcached = (part: number, servers: number): number =>
  Math.floor(fround(fround(fround(fround(part * POINTS_PER_SERVER) / POINTS_PER_DIGEST) * servers) + fround(1e-10)));

const inLibketama = (part: number, servers: number): number =>
  Math.floor(fround(part * (POINTS_PER_SERVER / POINTS_PER_DIGEST) * servers));

/** Also pylibmc with `ketama_weighted`: the default port is left out of the name. */
export function libmemcachedKetama(nodes: readonly PlacementNode[], settings: PlacementSettings): Placement {
  const ringName = settings.hashesDefaultPort === true ? (id: string) => id : withoutDefaultPort;
  return placementOn(nodes, ketamaPoints(nodes, { ringName, digests: inLibmemcached }));
}

/**
 * Also pylibmc with `ketama` alone. A server that weighs more than 1 makes libmemcached take the points of ketama,
 * though not its hash.
 */
export function libmemcachedConsistent(nodes: readonly PlacementNode[], settings: PlacementSettings): Placement {
  const { hash } = keyHash(settings.hash ?? 'one_at_a_time');
  const points = nodes.some(({ weight }) => weight > 1)
    ? ketamaPoints(nodes, { ringName: withoutDefaultPort, digests: inLibmemcached })
    : nodes.flatMap(({ id }, owner) =>
        Array.from({ length: POINTS_PER_SERVER_UNWEIGHTED }, (_, index) => {
          const name = new TextEncoder().encode(`${withoutDefaultPort(id)}-${index}`);
          return { position: hash(name, 0, name.length), owner };
        }),
      );
  return placementOn(nodes, points, hash);
}

/** What libmemcached takes for the ring of Java's client: "/address:port". */
export function libmemcachedSpyKetama(nodes: readonly PlacementNode[]): Placement {
  const ringName = (id: string): string => (id.includes('/') ? withPort(id) : `/${withPort(id)}`);
  return placementOn(nodes, ketamaPoints(nodes, { ringName, digests: inLibmemcached }));
}

/** What Java's client does: "address:port", or "hostname/address:port" where a name was looked up. */
export function spymemcachedKetama(nodes: readonly PlacementNode[]): Placement {
  return placementOn(nodes, ketamaPoints(nodes, { ringName: withPort, digests: inLibmemcached }));
}

/** The first of them, and what wraps it: names as they stand in its file of servers. */
export function libketama(nodes: readonly PlacementNode[]): Placement {
  return placementOn(nodes, ketamaPoints(nodes, { ringName: (id) => id, digests: inLibketama }));
}

function withoutDefaultPort(id: string): string {
  return id.endsWith(DEFAULT_PORT) ? id.slice(0, -DEFAULT_PORT.length) : id;
}

function withPort(id: string): string {
  return /:\d+$/.test(id) ? id : id + DEFAULT_PORT;
}

function placementOn(
  nodes: readonly PlacementNode[],
  points: readonly RingPoint[],
  hashOf: Hash32 = md5In32,
): Placement {
  const ring = createRing(points);
  return {
    nodes,
    place: (bytes, start, end) => ring.owners[firstAt(ring, hashOf(bytes, start, end))] as number,
    replicas: (bytes, start, end, count) => distinctOwners(ring, firstAt(ring, hashOf(bytes, start, end)), count),
    lookup: (key) => {
      const hash = hashOf(key, 0, key.length);
      const hashes = { hash, hash_hex: hash.toString(16).padStart(8, '0') };
      if (nodes.length === 0) return hashes;
      const point = firstAt(ring, hash);
      const server = nodes[ring.owners[point] as number]?.id ?? '';
      return { ...hashes, point: ring.positions[point] as number, server };
    },
    ring,
    structure: () => ({ points: ring.positions.length }),
  };
}

function ketamaPoints(nodes: readonly PlacementNode[], { ringName, digests }: Client): RingPoint[] {
  const encoder = new TextEncoder();
  const words = new Int32Array(POINTS_PER_DIGEST);
  const total = nodes.reduce((sum, { weight }) => sum + weight, 0);
  return nodes.flatMap(({ id, weight }, owner) => {
    const part = fround(fround(weight) / fround(total));
    return Array.from({ length: digests(part, nodes.length) }, (_, index) => {
      const name = encoder.encode(`${ringName(id)}-${index}`);
      md5(name, 0, name.length, words);
      return Array.from(words, (word) => ({ position: word >>> 0, owner }));
    }).flat();
  });
}
