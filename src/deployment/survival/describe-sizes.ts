/** Phrases for the quorum sizes and the failure tolerance of a cluster. */

import { voters } from '../../catalog/products/voting.ts';
import { plural } from '../../kernel/format.ts';
import type { Quorums } from '../../runtime/schemas/cluster.ts';
import type { OutageFindings } from './further-losses.ts';

/** E.g. "5 nodes: quorums of 3". */
export function describeSizes({ model, structure }: Pick<OutageFindings, 'model' | 'structure'>): string {
  const { read_quorums: reads, write_quorums: writes } = structure;
  const n = model.system.nodes.length;
  const layout = model.product?.rules.layout;
  const sizes =
    layout ??
    (reads.smallest === writes.smallest
      ? `quorums of ${writes.smallest}${haveOneSize(reads) && haveOneSize(writes) ? '' : ' or more'}`
      : `reads need at least ${reads.smallest}, writes at least ${writes.smallest}`);
  const voting = model.product === undefined || layout !== undefined ? n : voters(model.product.members).length;
  return `${plural(n, 'node')}${voting < n ? `, ${voting} voting` : ''}: ${sizes}`;
}

/** Checks only the listed quorums, which are the smallest. */
function haveOneSize({ smallest, minimal }: Quorums): boolean {
  return minimal.every((quorum) => quorum.length === smallest);
}

/** A predicate, e.g. "survives 2 failures". */
export function describeTolerance({ model, structure, now }: OutageFindings): string {
  const { failure_tolerance: tolerance, resilience } = structure;
  // A change happens during the outage, so its tolerance with all members up would mislead.
  if (model.membership !== undefined && now?.further_failures !== undefined)
    return now.writes
      ? `survives ${plural(Math.min(now.further_failures, tolerance ?? 0), 'more failure')}`
      : 'has too few members up';
  if (tolerance === undefined) return 'has an undecided failure tolerance';
  const crashes = resilience.overall ?? tolerance;
  const crashOnly = crashes > tolerance ? ` (${crashes} if they only crash)` : '';
  return `survives ${plural(tolerance, 'failure')}${crashOnly}`;
}
