/**
 * What moves when nodes come, go or change their weight, or when the number of partitions changes.
 */
import { changedNodes } from '../../src/engines/partitioning/changed-nodes.ts';
import { createPlacement } from '../../src/engines/partitioning/create-placement.ts';
import { madeUpKeys } from '../../src/engines/partitioning/key-space.ts';
import type { KeyTable } from '../../src/engines/partitioning/keys.ts';
import { type Movement, movementBetween, rebalancingSeconds } from '../../src/engines/partitioning/movement.ts';
import { type Placement, type PlacementNode, placeAll } from '../../src/engines/partitioning/placement.ts';
import { reassignPartitions } from '../../src/engines/partitioning/reassign-partitions.ts';
import { nodesIn, numberedNodes, withKeys } from './asked-nodes.ts';
import { type Cluster, PARTITIONS_SHOWN_MAX } from './cluster.ts';
import { percent, rounded } from './figures.ts';
import type { PartitionReport, PartitionRequest } from './schema.ts';

export interface FoundMovement {
  readonly report: NonNullable<PartitionReport['movement']>;
  readonly advice: readonly string[];
  /** How it was found. */
  readonly method: string;
}

type Change = NonNullable<PartitionRequest['change']>;

/** With fewer keys chance would decide what moves. */
const KEYS_MIN = 1_000;
const GB = 1e9;
const MB = 1e6;
const NEEDLESS_MAX = 0.01;

export function findMovement(
  request: PartitionRequest,
  change: Change,
  asked: Cluster,
  given: KeyTable,
): FoundMovement {
  const cluster = changedCluster(asked, change);
  const { placement } = cluster;
  const nodes = nodesAfter(change, cluster);
  const { table, isReassigned = false } = placement;
  const isMovedWhole = isReassigned && table !== undefined && change.partitions === undefined;
  const keys = given.count >= KEYS_MIN ? given : madeUpKeys(placement.ring === undefined ? nodes.length : 1);
  const movement = isMovedWhole ? reassigned(placement, nodes) : replaced(cluster, change, nodes, keys);
  const { data_gb: dataGb, replicas, bandwidth_mb_per_second: bandwidth } = request;
  const dataBytes = dataGb === undefined ? undefined : dataGb * GB * replicas;
  const seconds = dataBytes && rebalancingSeconds(movement, { dataBytes, bytesPerSecond: bandwidth * MB });
  return {
    report: {
      fraction: rounded(movement.fraction),
      ideal: rounded(movement.ideal),
      needless: rounded(movement.needless),
      busiest: movement.busiest.id,
      ...(seconds === undefined ? {} : { seconds: rounded(seconds) }),
    },
    advice: adviceOn(movement, change.partitions !== undefined),
    method: isMovedWhole
      ? 'whole partitions, as few as an even spread needs'
      : `${keys.count} keys placed before and after`,
  };
}

/** The cluster in which the movement is counted. */
export function changedCluster(asked: Cluster, change: Change): Cluster {
  return change.partitions === undefined ? asked : ofPartitions(asked);
}

/**
 * A key in another partition has moved, for its order and its consumers, though the partition may be on the same node.
 */
function ofPartitions(cluster: Cluster): Cluster {
  const { algorithm, settings, placement } = cluster;
  const { partitions: count = Infinity } = settings;
  if (count > PARTITIONS_SHOWN_MAX || placement.isReassigned !== true) return cluster;
  const partitions = createPlacement(algorithm, numberedNodes(count), settings);
  return { algorithm, settings, placement: partitions, isOfPartitions: true };
}

function adviceOn({ fraction, needless, ideal }: Movement, isOfPartitions: boolean): string[] {
  if (isOfPartitions && fraction > 0) {
    return [
      `${percent(fraction)} of the keys change partition, so their old and new entries are no longer in one order: start with enough partitions, and move whole partitions between nodes.`,
    ];
  }
  if (needless < NEEDLESS_MAX) return [];
  return [
    `${percent(needless)} of the keys move needlessly: consistent_hash or rendezvous would move only ${percent(ideal)} in total.`,
  ];
}

function nodesAfter(
  { add, remove, reweight, partitions, nodes: count }: Change,
  { algorithm, placement, isOfPartitions }: Cluster,
): PlacementNode[] {
  if (isOfPartitions && partitions !== undefined) return numberedNodes(partitions);
  if (count !== undefined) return resized(placement.nodes, count);
  const after = changedNodes(placement.nodes, {
    ...(add === undefined ? {} : { add: nodesIn(add, algorithm) }),
    ...(remove === undefined ? {} : { remove }),
    reweight: Object.entries(reweight ?? {}).map(([id, weight]) => ({ id, weight })),
  });
  return withKeys(after, 'change');
}

function resized(nodes: readonly PlacementNode[], count: number): PlacementNode[] {
  const added = Array.from({ length: Math.max(0, count - nodes.length) }, (_, index) => ({
    id: `new-${index + 1}`,
    weight: 1,
  }));
  return [...nodes.slice(0, count), ...added];
}

/** Partitions stand for the keys in them. */
function reassigned({ nodes, table = [] }: Placement, after: readonly PlacementNode[]): Movement {
  const owners = reassignPartitions(table, nodes, after);
  return movementBetween({ nodes, owners: Uint32Array.from(table) }, { nodes: after, owners });
}

function replaced(
  { algorithm, placement, settings }: Cluster,
  { partitions = settings.partitions }: Change,
  nodes: readonly PlacementNode[],
  keys: KeyTable,
): Movement {
  const after = createPlacement(algorithm, nodes, { ...settings, partitions, formerNodes: placement.nodes });
  return movementBetween(
    { nodes: placement.nodes, owners: placeAll(placement, keys) },
    { nodes, owners: placeAll(after, keys) },
  );
}
