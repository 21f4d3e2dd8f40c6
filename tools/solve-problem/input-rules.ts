/** Adjusts problems whose `system` is a protocol, or whose model does not fit the problem. */

import { findProduct, isUnmodeledProduct, substitutionNote } from '../../src/catalog/products/catalog.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import { assumedRedisLayout } from '../analyze-quorum/product-rules.ts';
import { nodesOf } from '../design/solution/requirements.ts';

type Adjusted = Adjustment<DistributedProblem> | undefined;

export function omitProtocolName({ system }: DistributedProblem): Adjusted {
  if (system === undefined || !isUnmodeledProduct(system, 'replication')) return undefined;
  if (!/^(?:generic|raft|(?:multi.?)?paxos|pbft)$/i.test(system)) return undefined;
  return {
    change: { system: undefined, settings: undefined },
    conditions: [
      text`${system} is not a product, so ${arg('system')} and ${arg('settings')} had no effect: the requirements determine the protocol.`,
    ],
  };
}

export function declineUnmodeledProduct({ system }: DistributedProblem): Adjusted {
  if (system === undefined || !isUnmodeledProduct(system, 'replication')) return undefined;
  return {
    change: {},
    remedy: text`Omit ${arg('system')} for a generic design.`,
    undecided: { reason: `${system} is not modeled, so there is no design for it.` },
  };
}

const REDIS_MASTERS_MIN = 3;

/** Plain `redis` resolves to Sentinel, which does not partition data. Settings may be those of Sentinel. */
export function partitionRedisAsCluster(problem: DistributedProblem): Adjusted {
  const { problem_type: type, system, settings } = problem;
  if (type !== 'partitioning' || system === undefined || settings !== undefined) return undefined;
  const isPlainRedis =
    findProduct(system, 'replication')?.id === 'redis-sentinel' && substitutionNote(system, 'replication') !== '';
  if (!isPlainRedis || (nodesOf(problem) ?? REDIS_MASTERS_MIN) < REDIS_MASTERS_MIN) return undefined;
  return { change: { system: 'redis-cluster' }, conditions: [`The model of Redis Cluster is used for ${system}.`] };
}

export function completeRedisCluster(problem: DistributedProblem): Adjusted {
  const nodes = nodesOf(problem);
  const layout = assumedRedisLayout(problem, nodes);
  if (layout === undefined) return undefined;
  return {
    change: nodes === undefined ? { nodes: layout.nodeCount } : { settings: layout.settings },
    conditions: [layout.note],
  };
}
