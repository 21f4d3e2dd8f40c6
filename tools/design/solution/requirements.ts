/**
 * The requirements of a problem, with defaults for missing arguments, which `assumptions` lists.
 */

import { nodesAtSites } from '../../../src/catalog/products/nodes-at-sites.ts';
import { quorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import type { Problem } from '../problem.ts';
import { type Distances, distancesOf } from './distances.ts';

/** Weakest first. A problem's `strong` means linearizable, or strictly serializable for transactions. */
export const CONSISTENCIES = ['eventual', 'causal', 'linearizable'] as const;
export type Consistency = (typeof CONSISTENCIES)[number];

export interface Requirements {
  readonly type: Problem['problem_type'];
  /** If undefined, the minimum for the fault tolerance. */
  readonly nodes: number | undefined;
  readonly failures: number;
  readonly consistency: Consistency;
  readonly faultModel: 'crash' | 'byzantine';
  readonly distances: Distances;
  readonly nodeAvailability: number;
  /** Missing arguments with their defaults: `latency_ms 1`. */
  readonly defaults: readonly string[];
  /** The copies that a write waits for in a design without agreement. By default, the minority of a partition. */
  readonly writeQuorum?: number;
  /** The assumption under which the named product does not survive the required failures. */
  readonly productScope?: string | undefined;
}

const FAILURES_DEFAULT = 1;
/** Few systems have more than seven voters, or more than three replicas per partition. */
const FAILURES_DEFAULT_MAX = 3;
const PARTITIONED_FAILURES_DEFAULT_MAX = 1;
const PARTITION_PROBABILITY_DEFAULT = 0.01;

export function requirementsOf(problem: Problem): Requirements {
  const { problem_type: type, network_assumptions: network } = problem;
  const nodes = nodesOf(problem);
  const { latency_ms: latencyMs, partition_probability: partitionProbability } = network ?? {};
  const distances = distancesOf(problem);
  const faultModel = faultModelOf(problem);
  const nodeAvailability = 1 - (partitionProbability ?? PARTITION_PROBABILITY_DEFAULT);
  const failures = problem.failure_tolerance ?? defaultFailures(problem);
  return {
    type,
    nodes,
    failures,
    consistency: consistencyOf(problem),
    faultModel,
    distances,
    nodeAvailability,
    defaults: [
      ...(problem.failure_tolerance === undefined ? [`failure_tolerance ${failures}`] : []),
      ...(problem.consistency_requirement === undefined && type !== 'consensus'
        ? [`consistency_requirement ${consistencyOf(problem)}`]
        : []),
      ...((latencyMs ?? distances.dataset) === undefined ? [`latency_ms ${distances.oneWayMs} (one-way)`] : []),
      ...(partitionProbability === undefined ? [`partition_probability ${PARTITION_PROBABILITY_DEFAULT}`] : []),
    ],
  };
}

/** The explicit node count, or the sum over the sites. */
export function nodesOf({ nodes, sites }: Problem): number | undefined {
  return nodesAtSites(sites, nodes, 'nodes');
}

export function faultModelOf({ network_assumptions: network }: Problem): Requirements['faultModel'] {
  return network?.byzantine_tolerance === true ? 'byzantine' : 'crash';
}

/** A conflict problem implies that conflicts can happen. For other problems the default is the strongest model. */
export function consistencyOf({
  problem_type: type,
  consistency_requirement: requested,
}: Pick<Problem, 'problem_type' | 'consistency_requirement'>): Consistency {
  if (requested === undefined) return type === 'conflict' ? 'eventual' : 'linearizable';
  return requested === 'strong' ? 'linearizable' : requested;
}

/** The default fault tolerance: the most failures that leave a quorum, up to a cap. */
function defaultFailures(problem: Problem): number {
  const { problem_type: type } = problem;
  const nodes = nodesOf(problem);
  if (nodes === undefined) return FAILURES_DEFAULT;
  const faultModel = faultModelOf(problem);
  const cap = type === 'partitioning' ? PARTITIONED_FAILURES_DEFAULT_MAX : FAILURES_DEFAULT_MAX;
  const tolerated = Math.min(cap, quorumSizes({ faultModel, nodeCount: nodes }).failureTolerance);
  // Uncoordinated replicas stay available as long as one replica is up.
  const areIndependent =
    (type === 'replication' || type === 'conflict') &&
    consistencyOf(problem) !== 'linearizable' &&
    faultModel === 'crash';
  return areIndependent ? Math.max(tolerated, Math.min(FAILURES_DEFAULT, nodes - 1)) : tolerated;
}
