/** The faults that damage the data folders of a minority of the servers. */

import { DAMAGE_KINDS, type DamageKind } from '../../../../kernel/disks.ts';
import { itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { Target } from '../../faults/target.ts';
import type { DiskEffect, InjectedFault } from '../../test-record.ts';
import type { ServerGroup } from './server-group.ts';

export function isDamage(kind: string): kind is DamageKind {
  return DAMAGE_KINDS.some((each) => each === kind);
}

/** Kills the servers and damages their folders. From now on they may refuse to run. */
export async function damageData(
  kind: DamageKind,
  nodes: readonly number[],
  { group, rng }: { readonly group: ServerGroup; readonly rng: Prng },
): Promise<DiskEffect> {
  for (const node of nodes) group.mayExit.add(node);
  await Promise.all(nodes.map((node) => group.killAndWait(node)));
  const changes = nodes.flatMap((node) => group.disks.damage(group.folderOf(node), kind, rng) ?? []);
  return { text: changes.join('; ') || 'no data', hasData: changes.length > 0 };
}

/** Keeps the damage of a whole run within a minority of `members`, since a damaged server may never regain its data. */
export function limitToMinority(target: Target, earlier: readonly InjectedFault[], members: readonly number[]): Target {
  const damaged = earlier.flatMap((fault) => (isDamage(fault.kind) ? fault.target.processes : []));
  const minority = [...new Set([...damaged, ...target.processes])]
    .filter((node) => members.includes(node))
    .slice(0, Math.floor((members.length - 1) / 2));
  const allowed = target.processes.filter((node) => minority.includes(node));
  const processes = allowed.length > 0 ? allowed : minority.slice(0, 1);
  if (processes.includes(target.targetNode)) return { ...target, processes };
  return { ...target, processes, targetNode: itemAt(processes, 0), isFollower: true };
}
