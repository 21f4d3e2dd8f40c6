/**
 * What keys are spread over: the nodes of the question, or its partitions where it names no nodes.
 */
import { createPlacement } from '../../src/engines/partitioning/create-placement.ts';
import type { Placement, PlacementSettings } from '../../src/engines/partitioning/placement.ts';
import { numberedNodes } from './asked-nodes.ts';
import type { PartitionRequest } from './schema.ts';
import { REQUESTS_PER_NODE_MIN } from './spread.ts';

export interface Cluster {
  readonly algorithm: string;
  readonly settings: PlacementSettings;
  readonly placement: Placement;
  /** Partitions stand for nodes, by their numbers. */
  readonly isOfPartitions: boolean;
}

/** So many partitions are still shown one by one. */
export const PARTITIONS_SHOWN_MAX = 10_000;

/** Undefined where a few keys are looked up and nothing is asked of the whole. */
export function clusterOf(
  { change, key_distribution: distribution, keys, path }: PartitionRequest,
  algorithm: string,
  placement: Placement,
  settings: PlacementSettings,
): Cluster | undefined {
  if (placement.nodes.length > 0) return { algorithm, settings, placement, isOfPartitions: false };
  const { partitions = 0 } = settings;
  const isSample = path !== undefined || (keys ?? []).length >= REQUESTS_PER_NODE_MIN * partitions;
  const isAsked = isSample || change !== undefined || distribution !== undefined;
  if (!isAsked || partitions < 1 || partitions > PARTITIONS_SHOWN_MAX) return undefined;
  return {
    algorithm,
    settings,
    placement: createPlacement(algorithm, numberedNodes(partitions), settings),
    isOfPartitions: true,
  };
}
