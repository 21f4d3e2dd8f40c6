/** Describes a cluster: the movement if a change is given, the balance, and the causes of skew. */

import { GENERIC_ALGORITHMS } from '../../src/engines/partitioning/algorithms/capabilities.ts';
import { hotKeys } from '../../src/engines/partitioning/hot-keys.ts';
import { typicalCvRange } from '../../src/engines/partitioning/virtual-nodes.ts';
import type { Workload } from '../../src/engines/partitioning/workload.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Findings } from './answer.ts';
import { type Cluster, isAssumed } from './cluster.ts';
import { describeShardCopies, ELASTICSEARCH } from './elasticsearch.ts';
import { percent } from './format.ts';
import { isKafka } from './kafka-clients.ts';
import type { MovementAnalysis } from './movement.ts';
import { HAPROXY_CONSISTENT } from './products.ts';
import type { ReplicaAnalysis } from './replicas.ts';
import type { PartitionRequest } from './schema.ts';
import { REQUESTS_PER_NODE_MIN, type Spread } from './spread.ts';

/** Below this peak-to-mean ratio, the balance of the key space adds nothing to a lookup or a movement. */
const EVEN_MAX = 1.01;
/** A smaller peak of the replicas is usual for a ring, whatever the zones are. */
const REPLICAS_EVEN_MAX = 1.15;
/** At this weight, the cv of an HAProxy ring is about 0.03. */
const HAPROXY_EVEN_WEIGHT = 50;

export function describeCluster(
  request: PartitionRequest,
  cluster: Cluster,
  spread: Spread,
  workload: Workload | undefined,
  movement: MovementAnalysis | undefined,
  replicas: ReplicaAnalysis | undefined,
): Findings {
  const { placement, partitionsAsNodes } = cluster;
  const { balance } = spread;
  const copies = replicas?.report;
  const { length: count } = placement.nodes;
  const unit = partitionsAsNodes ? 'partition' : 'node';
  const isKeySpace = balance.of === 'all possible keys';
  const isEven = isKeySpace && balance.peak_to_mean < EVEN_MAX;
  const omitsBalance =
    isAssumed(cluster, request.replicas) || (isEven && (movement !== undefined || workload !== undefined));
  const peak = omitsBalance
    ? undefined
    : `${movement ? 'Before the change, peak' : 'Peak'} load${replicas ? ' of first replicas' : ''} over ${plural(count, unit)} is ${balance.peak_to_mean} times the fair share of ${balance.of}, cv ${balance.cv}.`;
  const isBalanceAsked = movement === undefined && (!isKeySpace || workload === undefined);
  const hasFewKeys = workload !== undefined && isDominatedByFewKeys(workload, count);
  const limits = omitsBalance
    ? []
    : [
        isEven ? 'The balance holds for many keys with similar load. Few keys or a hot key cause skew.' : undefined,
        isKeySpace && workload === undefined ? describeRingVariation(cluster) : undefined,
        hasFewKeys
          ? 'The balance is one example with synthetic key names. Pass the real keys for their balance.'
          : undefined,
      ];
  const hasZoneSkew = copies !== undefined && copies.zones > 0 && (copies.peak_to_mean ?? 0) > REPLICAS_EVEN_MAX;
  return {
    results: [
      ...(movement?.results ?? []),
      changesBothCounts(request) ? undefined : describeRemainder(cluster, movement, request.replicas),
      isBalanceAsked ? peak : undefined,
      hasFewKeys ? describeEmptyTargets(workload, count, unit) : undefined,
    ],
    facts: [
      workload && describeHottestKey(workload, count, unit),

      ...(isBalanceAsked ? [] : [peak, ...limits]),
    ],
    conditions: [
      hasZoneSkew
        ? `${request.change ? 'Before the change, with' : 'With'} replicas spread over the zones, the fullest node holds ${copies.peak_to_mean} times its fair share.`
        : undefined,
      ...(isBalanceAsked ? limits : []),
    ],
  };
}

/** Only the new partition count is applied, so the old node count would give a wrong assignment. */
function changesBothCounts({ change }: PartitionRequest): boolean {
  return change?.partitions !== undefined && (change.nodes ?? change.add ?? change.remove) !== undefined;
}

/** A key above the fair share causes skew under any placement. */
function describeHottestKey(workload: Workload, targets: number, unit: string): string | undefined {
  const [hottest] = hotKeys(workload, 1 / targets);
  return (
    hottest &&
    `The hottest key alone gets ${percent(hottest.share)} of the requests, more than an even share of one ${unit}.`
  );
}

/** The balance of a ring is one draw, determined by the hashed node names. */
function describeRingVariation({ algorithm, placement: { ring, nodes } }: Cluster): string | undefined {
  if (algorithm === HAPROXY_CONSISTENT)
    return nodes.some(({ weight }) => weight < HAPROXY_EVEN_WEIGHT)
      ? `HAProxy gives a server 16 ring points per unit of weight, so scaling all weights up, to ${HAPROXY_EVEN_WEIGHT} or more, evens out the shares. That change moves keys once.`
      : undefined;
  if (ring === undefined || nodes.length < 2 || nodes.some(({ weight }) => weight !== nodes[0]?.weight))
    return undefined;
  const range = typicalCvRange({ nodes: nodes.length, virtualNodes: ring.positions.length / nodes.length });
  const cause = GENERIC_ALGORITHMS.has(algorithm)
    ? 'These shares come from quorate’s own hashing. With another well-mixed hash or other node ids'
    : 'The shares depend on the node ids. With others';
  return `${cause}, cv is typically ${range.map((cv) => Number(cv.toPrecision(2))).join(' to ')}.`;
}

export function describeAssignment(partitions: number, nodes: number, replicas: number): string {
  const total = partitions * replicas;
  const fewest = Math.floor(total / nodes);
  const owned = total % nodes === 0 ? fewest : `${fewest} or ${fewest + 1}`;
  const units = replicas === 1 ? plural(total, 'partition') : `${total} partition replicas`;
  if (total < nodes) return `With ${units} on ${nodes} nodes, ${plural(nodes - total, 'node')} would own none.`;
  return `With ${units} spread evenly over ${plural(nodes, 'node')}, each node owns ${owned}.`;
}

/** Whole partitions are assigned, so a remainder unbalances the nodes whatever the keys are. */
function describeRemainder(
  { algorithm, placement, settings, partitionsAsNodes }: Cluster,
  movement: MovementAnalysis | undefined,
  replicas: number,
): string | undefined {
  const { nodes = placement.nodes.length, partitions = settings.partitions } = movement?.after ?? {};
  // Redis slots and Cassandra tokens come with an assumption, and do not depend on `partitions`.
  if (partitionsAsNodes || placement.isReassigned !== true || placement.assumption !== undefined) return undefined;
  if (partitions !== undefined && algorithm === ELASTICSEARCH) return describeShardCopies(partitions, nodes, replicas);
  if (partitions === undefined || partitions % nodes === 0 || replicas > nodes) return undefined;
  const hasIdleConsumers = partitions < nodes && replicas === 1 && isKafka(algorithm);
  return hasIdleConsumers
    ? `With ${plural(partitions, 'partition')} on ${nodes} nodes, ${plural(nodes - partitions, 'node')} would own none. In a consumer group, ${plural(nodes - partitions, 'consumer')} would be idle.`
    : describeAssignment(partitions, nodes, replicas);
}

/** With few or hot synthetic keys, the balance depends on their arbitrary names. */
function isDominatedByFewKeys({ shares, requests }: Workload, targets: number): boolean {
  // A sample has real names, and small keys even out wherever they land.
  return requests === undefined && (shares[0] as number) * REQUESTS_PER_NODE_MIN * targets > 1 && targets >= 2;
}

/** The expectation holds for any hash function that spreads keys uniformly. */
export function describeEmptyTargets({ keys }: Workload, targets: number, unit: string): string | undefined {
  const unused = Math.round(targets * (1 - 1 / targets) ** keys.length);
  return unused === 0 || keys.length === 1
    ? undefined
    : `On average, hashing ${plural(keys.length, 'key')} leaves about ${unused} of ${targets} ${unit}s empty.`;
}
