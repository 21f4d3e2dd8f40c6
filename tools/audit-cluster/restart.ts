/** The restart plan as it appears in the results of `audit_cluster` and `analyze_quorum`. */

import * as z from 'zod';
import { findProduct } from '../../src/catalog/products/catalog.ts';
import type { Cluster } from '../../src/engines/audit/cluster.ts';
import type { RestartPlan } from '../../src/engines/audit/restart-batches.ts';

const names = z.array(z.string());
const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

export const restartSchema = z.object({
  batch_count: count.describe('Number of batches.'),
  proven_minimal: z.boolean().describe('Whether no plan has fewer batches.'),
  lower_bound: count.optional().describe('If not proven minimal: no plan has fewer batches than this.'),
  batches: z
    .array(names)
    .describe('Nodes that can be down together, in order. All replicas must catch up before the next batch.'),
  before_leader: z.string().optional().describe('The steps without which the restart of a leader can lose writes.'),
  blocked: names.optional().describe('Running nodes whose restart stops reads or writes, even one at a time.'),
});

export type RestartReport = z.output<typeof restartSchema>;

export function describeRestart(
  { nodes }: Cluster,
  { batches, lowerBound, blocked }: RestartPlan,
  systems: readonly string[],
): RestartReport {
  const namesOf = (indices: readonly number[]): string[] => indices.map((index) => nodes[index]?.name ?? '');
  const switchovers = systems.flatMap((system) => {
    const product = findProduct(system, 'replication');
    return product?.switchover?.(product) ?? [];
  });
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
