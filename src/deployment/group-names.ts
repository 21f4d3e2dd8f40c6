/** Phrases for replica groups. */

import type { Effect, ReplicaGroup } from '../engines/audit/cluster.ts';
import { formatList, plural } from '../kernel/format.ts';

export const EFFECT_PHRASES: Readonly<Record<Effect, string>> = {
  loses_data: 'leaves no up-to-date copy of',
  stops_reads: 'stops reads and writes of',
  stops_writes: 'stops writes to',
  may_lose_writes: 'stops nothing, but can lose the latest writes to',
};

/** `partition orders-3`, `the master quorum`, or `slots 0-5460`. */
export function nameGroup({ name, kind }: ReplicaGroup): string {
  if (name === '' || name.startsWith('of ')) return `the ${kind} ${name}`.trimEnd();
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
