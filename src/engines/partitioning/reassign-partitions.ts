/**
 * Reassigns whole partitions after a node change, as operators of Kafka, Redis Cluster or Elasticsearch do. Moves the
 * fewest partitions that bring every node within one of its fair share. O(partitions + nodes).
 */
import type { PlacementNode } from './placement.ts';

/** The node of each partition after the change, as an index into `after`. */
export function reassignPartitions(
  owners: ArrayLike<number>,
  before: readonly PlacementNode[],
  after: readonly PlacementNode[],
): Uint32Array {
  const indexes = new Map(after.map(({ id }, index) => [id, index]));
  const indexAfter = before.map(({ id }) => indexes.get(id));
  const held = new Array<number>(after.length).fill(0);
  for (let partition = 0; partition < owners.length; partition++) {
    const node = indexAfter[owners[partition] as number];
    if (node !== undefined) held[node] = (held[node] as number) + 1;
  }
  const remaining = quotas(owners.length, after, held);
  const orphans: number[] = [];
  const assigned = Uint32Array.from(owners, (owner, partition) => {
    const node = indexAfter[owner];
    if (node !== undefined && (remaining[node] as number) > 0) {
      remaining[node] = (remaining[node] as number) - 1;
      return node;
    }
    orphans.push(partition);
    return 0;
  });
  let receiver = 0;
  for (const partition of orphans) {
    while (remaining[receiver] === 0) receiver += 1;
    assigned[partition] = receiver;
    remaining[receiver] = (remaining[receiver] as number) - 1;
  }
  return assigned;
}

/** Integer quotas per node. The remainder goes to the nodes that already hold the most above their quota. */
function quotas(partitions: number, nodes: readonly PlacementNode[], held: readonly number[]): number[] {
  const total = nodes.reduce((sum, { weight }) => sum + weight, 0);
  const quota = nodes.map(({ weight }) => Math.floor((partitions * weight) / total));
  const remainder = partitions - quota.reduce((sum, count) => sum + count, 0);
  const surplus = (node: number): number => (held[node] as number) - (quota[node] as number);
  const order = nodes.map((_, index) => index).sort((a, b) => surplus(b) - surplus(a) || a - b);
  for (const node of order.slice(0, remainder)) quota[node] = (quota[node] as number) + 1;
  return quota;
}
