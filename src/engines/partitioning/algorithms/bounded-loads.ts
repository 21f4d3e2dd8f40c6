/**
 * Consistent hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam, 2018): no node takes more than (1 + slack)
 * times its fair share. A key whose node is full moves along the ring to the first node with spare capacity, so a key's
 * placement depends on the keys inserted before it.
 */
import { murmur3 } from '../hashes/murmur3.ts';
import type { KeyTable } from '../keys.ts';
import type { Placement, PlacementNode, PlacementSettings } from '../placement.ts';
import { firstAt } from '../ring.ts';
import { hashRing, ringOf } from './hash-ring.ts';

const LOAD_SLACK_DEFAULT = 0.25;

export function boundedLoads(nodes: readonly PlacementNode[], settings: PlacementSettings): Placement {
  const ring = ringOf(nodes, settings);
  const slack = settings.loadSlack ?? LOAD_SLACK_DEFAULT;
  const totalWeight = nodes.reduce((sum, { weight }) => sum + weight, 0);
  const placeTogether = ({ bytes, offsets, count }: KeyTable): Uint32Array => {
    const remaining = Uint32Array.from(nodes, ({ weight }) => Math.ceil(((1 + slack) * count * weight) / totalWeight));
    return Uint32Array.from({ length: count }, (_, key) => {
      let point = firstAt(ring, murmur3(bytes, offsets[key] as number, offsets[key + 1] as number, 0));
      while (remaining[ring.owners[point] as number] === 0) point = point + 1 === ring.owners.length ? 0 : point + 1;
      const owner = ring.owners[point] as number;
      remaining[owner] = (remaining[owner] as number) - 1;
      return owner;
    });
  };
  return { ...hashRing(nodes, settings), placeTogether };
}
