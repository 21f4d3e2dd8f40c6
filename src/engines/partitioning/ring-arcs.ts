/**
 * Computes the arcs of a ring and their owners. A key belongs to the first point at or after its hash, so each point
 * owns the arc that ends at it.
 */
import type { Ring } from './ring.ts';

export interface RingArc {
  /** Index of the node. */
  readonly owner: number;
  /** Fraction of the ring. */
  readonly share: number;
}

const POSITIONS = 2 ** 32;

/** The arcs in ring order, starting at position 0. Adjacent arcs with the same owner are merged. */
export function arcsOf({ positions, fractions, owners }: Ring): RingArc[] {
  const arcs: { owner: number; share: number }[] = [];
  const add = (owner: number, share: number): void => {
    const last = arcs.at(-1);
    if (last?.owner === owner) last.share += share;
    else if (share > 0) arcs.push({ owner, share });
  };
  let from = 0;
  for (let point = 0; point < positions.length; point++) {
    const to = ((positions[point] as number) + (fractions[point] as number) / POSITIONS) / POSITIONS;
    add(owners[point] as number, to - from);
    from = to;
  }
  // Keys after the last point belong to the first.
  add(owners[0] as number, 1 - from);
  return arcs;
}

export function sharesOfRing(ring: Ring, nodes: number): Float64Array {
  const shares = new Float64Array(nodes);
  for (const { owner, share } of arcsOf(ring)) shares[owner] = (shares[owner] as number) + share;
  return shares;
}
