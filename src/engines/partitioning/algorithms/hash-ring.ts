/**
 * Consistent hashing (Karger et al., 1997): nodes own points on a ring, and a key belongs to the owner of the first
 * point at or after its hash. Adding or removing a node moves only that node's share. With v points per node, loads
 * vary by about 1/sqrt(v).
 */
import { murmur3 } from '../hashes/murmur3.ts';
import type { Placement, PlacementNode, PlacementSettings } from '../placement.ts';
import { checkPointCount, createRing, distinctOwners, firstAt, type Ring } from '../ring.ts';

const VIRTUAL_NODES_DEFAULT = 100;

export function hashRing(nodes: readonly PlacementNode[], settings: PlacementSettings): Placement {
  const ring = ringOf(nodes, settings);
  const pointOf = (bytes: Uint8Array, start: number, end: number): number =>
    firstAt(ring, murmur3(bytes, start, end, 0));
  return {
    nodes,
    place: (bytes, start, end) => ring.owners[pointOf(bytes, start, end)] as number,
    replicas: (bytes, start, end, count) => distinctOwners(ring, pointOf(bytes, start, end), count),
    ring,
    structure: () => ({ points: ring.positions.length }),
  };
}

/** Nodes have points in proportion to their weights. */
export function ringOf(
  nodes: readonly PlacementNode[],
  { virtualNodes = VIRTUAL_NODES_DEFAULT, previousNodes = nodes }: PlacementSettings,
): Ring {
  checkPointCount(virtualNodes * nodes.length);
  const encoder = new TextEncoder();
  // Use the mean weight before a change, so that nodes with unchanged weight keep their points.
  const meanWeight = previousNodes.reduce((sum, { weight }) => sum + weight, 0) / previousNodes.length;
  const points = nodes.flatMap(({ id, weight }, owner) =>
    Array.from({ length: Math.max(1, Math.round((virtualNodes * weight) / meanWeight)) }, (_, index) => {
      const name = encoder.encode(`${id}#${index}`);
      return { position: murmur3(name, 0, name.length, 0), owner };
    }),
  );
  return createRing(points);
}
