/**
 * Systems that place keys in partitions and deal the partitions out to the nodes in turn: partition p is on node p
 * modulo n.
 */
import type { Lookup, Placement, PlacementNode } from '../placement.ts';

type PartitionOf = (bytes: Uint8Array, start: number, end: number) => number;

interface Partitioning {
  readonly nodes: readonly PlacementNode[];
  /** Unless given there is one for each node. */
  readonly partitions: number | undefined;
  readonly partitionAmong: (partitions: number) => PartitionOf;
  /** What is computed before the partition. */
  readonly hashesOf: (key: Uint8Array) => Lookup;
  /** What the system calls a partition. */
  readonly name: 'partition' | 'bucket' | 'shard';
}

/** Nobody runs more partitions, though jump hash could count them. */
const TABLE_SIZE_MAX = 1_000_000;

export function dealtPartitions({ nodes, partitions, partitionAmong, hashesOf, name }: Partitioning): Placement {
  const count = partitions ?? nodes.length;
  const partitionOf = partitionAmong(count);
  return {
    nodes,
    place: count <= nodes.length ? partitionOf : (bytes, start, end) => partitionOf(bytes, start, end) % nodes.length,
    ...(nodes.length === 0 || count > TABLE_SIZE_MAX
      ? {}
      : { table: Uint32Array.from({ length: count }, (_, partition) => partition % nodes.length) }),
    isReassigned: partitions !== undefined,
    lookup: (key) => ({
      ...hashesOf(key),
      ...(partitions === undefined && nodes.length === 0 ? {} : { [name]: partitionOf(key, 0, key.length) }),
    }),
  };
}
