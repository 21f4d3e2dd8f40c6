/**
 * Runs the steps of a recovery on an emulated cluster of etcd after an outage, and looks at what comes of it: whether all
 * members are back, whether writes went on where they could, and which acknowledged writes are lost.
 */
import * as z from 'zod';
import { hasQuorum, type Machine, originalMember, settle, voters } from './etcd-cluster.ts';
import { type Done, LOOKS, runCommand, type Shell } from './etcd-commands.ts';

const revision = z.int().min(1);

export const outageSchema = z.strictObject({
  /** By name, the last write that each has; absent for those whose disks are lost for good. */
  members: z.array(z.strictObject({ name: z.string().min(1), revision: revision.optional() })).min(1),
  /** Saved before the outage, with the last write in it. */
  files: z.array(z.strictObject({ on: z.string().min(1), path: z.string().min(1), revision })).default([]),
});

export type Outage = z.output<typeof outageSchema>;

export interface Attempt {
  /** Why it is no recovery; empty if it is one. */
  readonly complaints: readonly string[];
  /** Steps that only look, and sentences between them. */
  readonly ignored: readonly string[];
}

export function peerUrlOf(name: string): string {
  return `http://${name}:2380`;
}

export function tryRecovery(outage: Outage, steps: readonly string[]): Attempt {
  const shell = clusterAfter(outage);
  const wasWritable = isWritable(shell);
  const refusals: string[] = [];
  const passedOver: Record<'looks' | 'unknown', string[]> = { looks: [], unknown: [] };
  let stoppedAt: string | undefined;
  for (const step of steps.flatMap(singleCommands)) {
    const done = runStep(shell, step);
    if ('passedOver' in done) passedOver[done.passedOver].push(step);
    else if (done.refusal !== undefined) refusals.push(`“${step}” is refused: ${done.refusal}`);
    if (wasWritable && !isWritable(shell)) stoppedAt ??= step;
  }
  const faults = faultsOf(outage, shell);
  const pause = stoppedAt === undefined ? [] : [`writes stop at “${stoppedAt}”`];
  // Nobody knows what it would have done, and the question has a list of those that there are.
  const unknown = passedOver.unknown.slice(0, 1).map((step) => `“${step}” is none of the commands that there are`);
  const complaints = [...unknown, ...pause, ...faults];
  return {
    complaints: complaints.length === 0 ? [] : [...complaints, ...refusals.slice(0, 1)],
    ignored: passedOver.looks,
  };
}

/** `a: systemctl start etcd` */
export function runStep(shell: Shell, step: string): Done {
  const [, on = '', command = ''] = STEP.exec(step) ?? [];
  const machine = shell.machines.get(on);
  const done: Done = machine === undefined ? LOOKS : runCommand(shell, machine, command);
  settle(shell.machines);
  return done;
}

const STEP = /^\s*([\w.-]+)\s*[:$#>]\s*(.*)$/s;

export function clusterAfter({ members, files }: Outage): Shell {
  const cluster = { members: members.map(({ name }) => originalMember(name, peerUrlOf(name))), isMixed: false };
  const initial = members.map(({ name }) => `${name}=${peerUrlOf(name)}`).join(',');
  const machines = members.map(({ name, revision: last }, index): Machine => {
    const member = cluster.members[index];
    const own = files.filter(({ on }) => on === name).map((file) => [file.path, file.revision] as const);
    return {
      name,
      peerUrl: peerUrlOf(name),
      isRunning: last !== undefined,
      files: new Map(own),
      settings: { ETCD_INITIAL_CLUSTER: initial, ETCD_INITIAL_CLUSTER_STATE: 'new' },
      data: last === undefined || member === undefined ? undefined : { cluster, member, revision: last },
    };
  });
  return { machines: new Map(machines.map((each) => [each.name, each])), restored: new Map() };
}

const LOOP = /\bfor (\w+) in ([^;]*);\s*do\s+(.*?);?\s*done\b/gs;

/** `a: first && second` is two commands on a, and `a: for X in b c; do stop $X; done` as well. */
function singleCommands(step: string): string[] {
  const [, on, text = ''] = STEP.exec(step) ?? [];
  if (on === undefined) return [step];
  const commands = text.replaceAll(LOOP, (_, variable: string, values: string, body: string) =>
    values
      .trim()
      .split(/\s+/)
      .map((value) => body.replaceAll(new RegExp(`\\$(?:${variable}\\b|\\{${variable}\\})`, 'g'), value))
      .join('; '),
  );
  return commands
    .split(/\s*(?:&&|;|\n)\s*/)
    .filter((command) => command !== '')
    .map((command) => `${on}: ${command.trim()}`);
}

function isWritable({ machines }: Shell): boolean {
  return [...machines.values()].some(({ isRunning, data }) => isRunning && data && hasQuorum(machines, data.cluster));
}

function faultsOf({ members }: Outage, { machines }: Shell): string[] {
  const newest = Math.max(...members.map(({ revision: last = 0 }) => last));
  const all = [...machines.values()];
  const down = all.filter(({ isRunning }) => !isRunning).map(({ name }) => name);
  if (down.length > 0) return [`etcd does not run on ${down.join(', ')} in the end`];
  const clusters = new Set(all.map(({ data }) => data?.cluster));
  const [cluster] = clusters;
  if (clusters.size > 1 || cluster === undefined) return ['the members do not form one cluster in the end'];
  if (cluster.isMixed) return ['members were restored from different files, so their keys differ'];
  if (cluster.members.length !== members.length || voters(cluster).length !== members.length) {
    return [`${voters(cluster).length} members have a vote in the end, expected ${members.length} and nobody else`];
  }
  const last = Math.min(...all.map(({ data }) => data?.revision ?? 0));
  return last >= newest ? [] : [`${newest - last} acknowledged writes are lost, the last of them ${newest}`];
}
