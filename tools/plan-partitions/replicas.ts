import type { PartitionRequest } from './schema.ts';
/** Analyzes replica placement and the effect of losing a zone. */

import type { Placement, PlacementNode } from '../../src/engines/partitioning/placement.ts';
import { spreadReplicas } from '../../src/engines/partitioning/zone-replicas.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { percent } from './format.ts';
import type { PartitionReport } from './schema.ts';

export interface ReplicaAnalysis {
  readonly count: number;
  readonly report: NonNullable<NonNullable<PartitionReport['placement']>['copies']>;
  readonly advice: readonly string[];
}

export function analyzeReplicas(placement: Placement, replicas: number): ReplicaAnalysis {
  const { nodes } = placement;
  const zones = zonesOf(nodes);
  const { balance, sampledKeys, inOneZone } = spreadReplicas(placement, zones ?? nodes.map(({ id }) => id), replicas);
  const zoneCount = zones === undefined ? 0 : new Set(zones).size;
  const report = {
    zones: zoneCount,
    in_one_zone: inOneZone,
    ...defined({ peak_to_mean: balance && Number(balance.peakToMean.toPrecision(3)), sampled_keys: sampledKeys }),
  };
  if (zones === undefined) return { count: replicas, report, advice: [] };
  const sizeOf = (zone: string | undefined): number => zones.filter((each) => each === zone).length;
  const fullest = balance && nodes[balance.fullest];
  const isInSmallZone = sizeOf(fullest?.zone) * zoneCount < zones.length;
  return {
    count: replicas,
    report,
    advice: adviceOn(report, replicas, isInSmallZone ? fullest?.id : undefined),
  };
}

/** The zone of each node, or undefined if no node has a zone. */
function zonesOf(nodes: readonly PlacementNode[]): string[] | undefined {
  const zones = nodes.flatMap(({ zone }) => zone ?? []);
  if (zones.length === 0) return undefined;
  if (zones.length === nodes.length) return zones;
  const index = nodes.findIndex(({ zone }) => zone === undefined);
  return fail('input/missing', {
    message: 'this node has no zone, but other nodes do',
    path: `nodes[${index}].zone`,
    received: renderReceived(nodes[index]?.id),
    expected: 'a zone for every node, or for none',
    nextStep: text`Give each node a zone, for example ${arg('nodes', [{ id: nodes[index]?.id, zone: 'a' }])}.`,
  });
}

/** Above this peak-to-mean ratio, warn about unequal zone sizes. */
const PEAK_MAX = 1.3;

function adviceOn(
  { zones, in_one_zone: lost, peak_to_mean: peak = 0 }: ReplicaAnalysis['report'],
  replicas: number,
  fullestInSmallZone: string | undefined,
): string[] {
  const kept = replicas - lost;
  const isMajority = 2 * kept > replicas;
  return [
    zones < replicas &&
      `One zone holds ${lost} of ${replicas} replicas of some keys. Losing it leaves ${kept}, ${isMajority ? 'still' : 'not'} a majority. With ${replicas} zones, each would hold one.`,
    peak > PEAK_MAX &&
      fullestInSmallZone !== undefined &&
      `${fullestInSmallZone} has ${peak} times its fair share of replicas because its zone has few nodes: make the zones equal in size.`,
  ].filter((sentence) => sentence !== false);
}

/**
 * Replaces a movement that treats all nodes alike, if the replica count or the zones constrain it. `isRackAware` is
 * true for Cassandra, which puts one replica in each rack if there are as many racks as replicas.
 */
export function describeConstrainedMovement(
  after: readonly PlacementNode[],
  replicas: number,
  isRackAware: boolean,
): string[] | undefined {
  if (replicas > after.length) return [];
  const zones = [...new Set(after.flatMap(({ zone }) => zone ?? []))];
  if (replicas === 1 || zones.length < 2) return undefined;
  if (!isRackAware || zones.length !== replicas || after.some(({ zone }) => zone === undefined))
    return [`If replicas are spread over zones, the data that moves depends on the zone of each changed node.`];
  const shares = zones.map((zone) => `${percent(1 / after.filter((node) => node.zone === zone).length)} in ${zone}`);
  return [
    `With NetworkTopologyStrategy and zones as racks, each rack holds one full copy, so data moves only within a rack.`,
    `After the change, the average node holds this share of the data: ${shares.join(', ')}.`,
  ];
}

/** `nodes` is the count after the change, if there is one. */
export function describeShortage(nodes: number, { replicas, change }: PartitionRequest): string | undefined {
  if (nodes === 0 || nodes >= replicas) return undefined;
  const shortage = `${plural(nodes, 'node')} cannot hold ${replicas} replicas`;
  return change === undefined
    ? `${shortage}: add nodes, or lower the replication factor.`
    : `After the change, ${shortage}: lower the replication factor first.`;
}
