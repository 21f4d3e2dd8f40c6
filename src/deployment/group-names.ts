/** Phrases for replica groups. */

import type { ReplicaGroup } from '../../src/engines/audit/cluster.ts';
import { formatList, plural } from '../../src/kernel/format.ts';

/** `partition orders-3`, `the master quorum`, or `slots 0-5460`. */
export function nameGroup({ name, kind }: ReplicaGroup): string {
  if (name === '') return `the ${kind}`;
  return name.startsWith('slots ') ? name : `${kind} ${name}`;
}

/** `partition orders-3`, or `14 partitions and the master quorum`. */
export function countGroups(groups: readonly ReplicaGroup[]): string {
  const kinds = new Map<string, { readonly first: ReplicaGroup; count: number }>();
  for (const group of groups) {
    const tally = kinds.get(group.kind);
    if (tally === undefined) kinds.set(group.kind, { first: group, count: 1 });
    else tally.count++;
  }
  return formatList(
    [...kinds].map(([kind, { first, count }]) => (count === 1 ? nameGroup(first) : plural(count, kind))),
  );
}
