/** The faults on the data folders of servers: power loss, and damage to a minority. */

import { DAMAGE_KINDS, type DamageKind, type Disks, parsePowerLossReport } from '../../../../kernel/disks.ts';
import { plural } from '../../../../kernel/format.ts';
import { invariant, itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { Programs } from '../../../../kernel/programs.ts';
import type { Target } from '../../faults/target.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { DiskEffect, InjectedFault } from '../../test-record.ts';
import type { ServerGroup } from './server-group.ts';

/** The supervisor only kills processes and restores pages, so this limit detects a hang. */
const ROLLBACK_TIMEOUT_MS = 20_000;

export function isDamage(kind: string): kind is DamageKind {
  return DAMAGE_KINDS.some((each) => each === kind);
}

/** Runs the servers under the power-loss supervisor if the plan needs it. Must be called before they start. */
export async function prepareDiskFaults({ faults }: TestPlan, group: ServerGroup, programs: Programs): Promise<void> {
  if (!faults.some((fault) => (typeof fault === 'string' ? fault : fault.kind) === 'power-loss')) return;
  const supervisor = await disksOf(programs).powerLossSupervisor();
  group.wrapperOf = (_, folder) => [supervisor, folder];
}

/** Stops the servers at the same time, and drops their unsynced writes. */
export async function losePower(nodes: readonly number[], group: ServerGroup, programs: Programs): Promise<DiskEffect> {
  const startMs = programs.nowMs();
  const running = nodes.filter((node) => group.isRunning(node));
  const timers: (() => void)[] = [];
  await Promise.all(
    running.map((node) =>
      group.killAndWait(node, (program) => {
        program.write('power-loss');
        // An overlapping fault may have paused the supervisor.
        program.resume();
        timers.push(programs.after(ROLLBACK_TIMEOUT_MS, () => program.kill()));
      }),
    ),
  );
  for (const cancel of timers) cancel();
  const reports = group.journal.log.flatMap(({ atMs, node, text }) =>
    atMs >= startMs && running.includes(node) ? (parsePowerLossReport(text) ?? []) : [],
  );
  const sum = (field: 'writes' | 'files' | 'bytes' | 'exempt'): number =>
    reports.reduce((total, report) => total + report[field], 0);
  const limitation = [
    ...reports.map(({ declined }) => declined),
    sum('exempt') > 0 && `${plural(sum('exempt'), 'file')} exceeded a size limit, such as 8 MiB for a writable mapping`,
    reports.length < timers.length && 'a server was killed before its files were rolled back',
  ].find((text): text is string => text !== false && text !== '');
  const text =
    sum('bytes') === 0
      ? 'no unsynced data'
      : `${plural(sum('bytes'), 'unsynced byte')} of ${plural(sum('files'), 'file')} dropped`;
  return { text, hasData: sum('writes') > 0, limitation };
}

/** Kills the servers and damages their folders. From now on they may refuse to run. */
export async function damageData(
  kind: DamageKind,
  nodes: readonly number[],
  { group, programs, rng }: { readonly group: ServerGroup; readonly programs: Programs; readonly rng: Prng },
): Promise<DiskEffect> {
  for (const node of nodes) group.mayExit.add(node);
  await Promise.all(nodes.map((node) => group.killAndWait(node)));
  const changes = nodes.flatMap((node) => disksOf(programs).damage(group.folderOf(node), kind, rng) ?? []);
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

function disksOf({ servers }: Programs): Disks {
  invariant(servers !== undefined, 'servers can be started');
  return servers.disks;
}
