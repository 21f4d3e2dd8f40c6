/**
 * Which partitions move when nodes change and partitions are moved whole, as operators of Kafka, Redis Cluster or
 * Elasticsearch move them: no more than gives every node its number, within one of its fair share. O(partitions +
 * nodes).
 */
import type { PlacementNode } from './placement.ts';

/** The node of each partition after the change, as an index into `after`. */
export function reassignPartitions(
  owners: ArrayLike<number>,
  before: readonly PlacementNode[],
  after: readonly PlacementNode[],
): Uint32Array {
  const indexes = new Map(after.map(({ id }, index) => [id, index]));
  const stays = before.map(({ id }) => indexes.get(id));
  const held = new Array<number>(after.length).fill(0);
  for (let partition = 0; partition < owners.length; partition++) {
    const node = stays[owners[partition] as number];
    if (node !== undefined) held[node] = (held[node] as number) + 1;
  }
  const room = quotas(owners.length, after, held);
  const orphans: number[] = [];
  const assigned = Uint32Array.from(owners, (owner, partition) => {
    const node = stays[owner];
    if (node !== undefined && (room[node] as number) > 0) {
      room[node] = (room[node] as number) - 1;
      return node;
    }
    orphans.push(partition);
    return 0;
  });
  let receiver = 0;
  for (const partition of orphans) {
    while (room[receiver] === 0) receiver += 1;
    assigned[partition] = receiver;
    room[receiver] = (room[receiver] as number) - 1;
  }
  return assigned;
}

/** Whole numbers for all; what is left over stays with those who have it. */
function quotas(partitions: number, nodes: readonly PlacementNode[], held: readonly number[]): number[] {
  const total = nodes.reduce((sum, { weight }) => sum + weight, 0);
  const quota = nodes.map(({ weight }) => Math.floor((partitions * weight) / total));
  const left = partitions - quota.reduce((sum, count) => sum + count, 0);
  const surplus = (node: number): number => (held[node] as number) - (quota[node] as number);
  const order = nodes.map((_, index) => index).sort((a, b) => surplus(b) - surplus(a) || a - b);
  for (const node of order.slice(0, left)) quota[node] = (quota[node] as number) + 1;
  return quota;
}
