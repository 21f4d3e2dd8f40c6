/**
 * The requirements of a problem, with defaults for missing arguments, which `assumptions` lists.
 */

import { nodesAtSites } from '../../../src/catalog/products/nodes-at-sites.ts';
import { quorumSizes } from '../../../src/engines/quorum/fault-model.ts';
import type { DistributedProblem } from '../../../src/runtime/schemas/problem.ts';

/** Weakest first. The `strong` of problems means linearizable, and for transactions serializable in that order. */
export const CONSISTENCIES = ['eventual', 'causal', 'linearizable'] as const;
export type Consistency = (typeof CONSISTENCIES)[number];

export interface Requirements {
  readonly type: DistributedProblem['problem_type'];
  /** If undefined, as many as the failures need. */
  readonly nodes: number | undefined;
  readonly failures: number;
  readonly consistency: Consistency;
  readonly faultModel: 'crash' | 'byzantine';
  readonly oneWayMs: number;
  readonly nodeAvailability: number;
  /** Missing arguments with their defaults: `latency_ms 1`. */
  readonly defaults: readonly string[];
}

const FAILURES_DEFAULT = 1;
/** Few systems have more than seven voters, or more than three copies of each partition. */
const FAILURES_ASSUMED_MAX = 3;
const FAILURES_OF_PARTITIONS_ASSUMED = 1;
const ONE_WAY_MS_DEFAULT = 1;
const PARTITION_PROBABILITY_DEFAULT = 0.01;

export function requirementsOf(problem: DistributedProblem): Requirements {
  const { problem_type: type, network_assumptions: network } = problem;
  const nodes = nodesOf(problem);
  const { latency_ms: latencyMs, partition_probability: cutOff } = network ?? {};
  const faultModel = faultModelOf(problem);
  const nodeAvailability = 1 - (cutOff ?? PARTITION_PROBABILITY_DEFAULT);
  const failures = problem.failure_tolerance ?? failuresAssumed(problem);
  return {
    type,
    nodes,
    failures,
    consistency: consistencyOf(problem),
    faultModel,
    oneWayMs: latencyMs ?? ONE_WAY_MS_DEFAULT,
    nodeAvailability,
    defaults: [
      ...(problem.failure_tolerance === undefined ? [`failure_tolerance ${failures}`] : []),
      ...(problem.consistency_requirement === undefined && type !== 'consensus'
        ? [`consistency_requirement ${consistencyOf(problem)}`]
        : []),
      ...(latencyMs === undefined ? [`latency_ms ${ONE_WAY_MS_DEFAULT}`] : []),
      ...(cutOff === undefined ? [`partition_probability ${PARTITION_PROBABILITY_DEFAULT}`] : []),
    ],
  };
}

/** Counted, or the sum over the sites. */
export function nodesOf({ nodes, sites }: DistributedProblem): number | undefined {
  return nodesAtSites(sites, nodes, 'nodes');
}

export function faultModelOf({ network_assumptions: network }: DistributedProblem): Requirements['faultModel'] {
  return network?.byzantine_tolerance === true ? 'byzantine' : 'crash';
}

/**
 * A question about conflicts implies that they can happen; otherwise the default is the model with the fewest
 * surprises.
 */
export function consistencyOf({
  problem_type: type,
  consistency_requirement: asked,
}: Pick<DistributedProblem, 'problem_type' | 'consistency_requirement'>): Consistency {
  if (asked === undefined) return type === 'conflict' ? 'eventual' : 'linearizable';
  return asked === 'strong' ? 'linearizable' : asked;
}

/** As many as these nodes can lose and keep a quorum, within reason. */
function failuresAssumed(problem: DistributedProblem): number {
  const { problem_type: type } = problem;
  const nodes = nodesOf(problem);
  if (nodes === undefined) return FAILURES_DEFAULT;
  const faultModel = faultModelOf(problem);
  const most = type === 'partitioning' ? FAILURES_OF_PARTITIONS_ASSUMED : FAILURES_ASSUMED_MAX;
  const spared = Math.min(most, quorumSizes({ faultModel, nodeCount: nodes }).failureTolerance);
  // Replicas that need not agree continue as long as one is left.
  const areIndependent =
    (type === 'replication' || type === 'conflict') &&
    consistencyOf(problem) !== 'linearizable' &&
    faultModel === 'crash';
  return areIndependent ? Math.max(spared, Math.min(FAILURES_DEFAULT, nodes - 1)) : spared;
}
