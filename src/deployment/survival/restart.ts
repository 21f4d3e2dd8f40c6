/** The restart plan as it appears in the results of `audit_cluster` and `analyze_quorum`. */

import type { Cluster } from '../../engines/audit/cluster.ts';
import type { RestartPlan } from '../../engines/audit/restart-batches.ts';
import type { RestartReport } from '../../runtime/schemas/cluster.ts';
import type { DeployedProduct } from '../deployment.ts';

export function describeRestart(
  { nodes }: Cluster,
  { batches, lowerBound, blocked }: RestartPlan,
  products: readonly DeployedProduct[],
): RestartReport {
  const namesOf = (indices: readonly number[]): string[] => indices.map((index) => nodes[index]?.name ?? '');
  const switchovers = products.flatMap((product) => product.switchover?.(product) ?? []);
  const isMinimal = batches.length === lowerBound;
  return {
    batch_count: batches.length,
    proven_minimal: isMinimal,
    ...(isMinimal ? {} : { lower_bound: lowerBound }),
    batches: batches.map(namesOf),
    ...(switchovers.length > 0 && batches.length > 0 && { before_leader: switchovers.join(' ') }),
    ...(blocked.size === 0 ? {} : { blocked: namesOf([...blocked.keys()].sort((a, b) => a - b)) }),
  };
}
