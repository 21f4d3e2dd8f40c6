/**
 * Runs recovery steps on an emulated etcd cluster after an outage. Checks that all members are restored, that writes
 * stayed available if they were at the start, and that no acknowledged write is lost.
 */
import * as z from 'zod';
import { hasQuorum, type Machine, originalMember, settle, voters } from './etcd-cluster.ts';
import { type CommandResult, READ_ONLY, runCommand, type Shell } from './etcd-commands.ts';

const revision = z.int().min(1);

export const outageSchema = z.strictObject({
  /** Each member's latest revision, which is absent if its disk is permanently lost. */
  members: z.array(z.strictObject({ name: z.string().min(1), revision: revision.optional() })).min(1),
  /** Snapshots saved before the outage, with their revisions. */
  files: z.array(z.strictObject({ on: z.string().min(1), path: z.string().min(1), revision })).default([]),
});

export type Outage = z.output<typeof outageSchema>;

export interface RecoveryResult {
  /** The reasons why the recovery failed; empty if it succeeded. */
  readonly problems: readonly string[];
  /** Read-only steps, and prose between the steps. */
  readonly ignored: readonly string[];
}

export function peerUrlOf(name: string): string {
  return `http://${name}:2380`;
}

export function checkRecovery(outage: Outage, steps: readonly string[]): RecoveryResult {
  const shell = clusterAfter(outage);
  const wasWritable = isWritable(shell);
  const rejections: string[] = [];
  const skipped: Record<'read-only' | 'unsupported', string[]> = { 'read-only': [], unsupported: [] };
  let stoppedAt: string | undefined;
  for (const step of steps.flatMap(singleCommands)) {
    const result = runStep(shell, step);
    if ('skipped' in result) skipped[result.skipped].push(step);
    else if (result.refusal !== undefined) rejections.push(`“${step}” is rejected: ${result.refusal}`);
    if (wasWritable && !isWritable(shell)) stoppedAt ??= step;
  }
  const finalStateErrors = checkFinalState(outage, shell);
  const downtimeErrors = stoppedAt === undefined ? [] : [`writes stop at “${stoppedAt}”`];
  // An unsupported command has an unknown effect, and the question lists the supported commands.
  const unsupportedErrors = skipped.unsupported.slice(0, 1).map((step) => `“${step}” is not a supported command`);
  const problems = [...unsupportedErrors, ...downtimeErrors, ...finalStateErrors];
  return {
    problems: problems.length === 0 ? [] : [...problems, ...rejections.slice(0, 1)],
    ignored: skipped['read-only'],
  };
}

/** Runs a step such as `a: systemctl start etcd`. */
export function runStep(shell: Shell, step: string): CommandResult {
  const [, on = '', command = ''] = STEP.exec(step) ?? [];
  const machine = shell.machines.get(on);
  const result: CommandResult = machine === undefined ? READ_ONLY : runCommand(shell, machine, command);
  settle(shell.machines);
  return result;
}

const STEP = /^\s*([\w.-]+)\s*[:$#>]\s*(.*)$/s;

export function clusterAfter({ members, files }: Outage): Shell {
  const cluster = { members: members.map(({ name }) => originalMember(name, peerUrlOf(name))), isMixed: false };
  const initial = members.map(({ name }) => `${name}=${peerUrlOf(name)}`).join(',');
  const machines = members.map(({ name, revision: last }, index): Machine => {
    const member = cluster.members[index];
    const localFiles = files.filter(({ on }) => on === name).map((file) => [file.path, file.revision] as const);
    return {
      name,
      peerUrl: peerUrlOf(name),
      isRunning: last !== undefined,
      files: new Map(localFiles),
      settings: { ETCD_INITIAL_CLUSTER: initial, ETCD_INITIAL_CLUSTER_STATE: 'new' },
      data: last === undefined || member === undefined ? undefined : { cluster, member, revision: last },
    };
  });
  return { machines: new Map(machines.map((each) => [each.name, each])), restored: new Map() };
}

const LOOP = /\bfor (\w+) in ([^;]*);\s*do\s+(.*?);?\s*done\b/gs;

/** Splits a step into single commands, expanding `a: first && second` and `a: for X in b c; do stop $X; done`. */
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

function checkFinalState({ members }: Outage, { machines }: Shell): string[] {
  const newest = Math.max(...members.map(({ revision: last = 0 }) => last));
  const all = [...machines.values()];
  const down = all.filter(({ isRunning }) => !isRunning).map(({ name }) => name);
  if (down.length > 0) return [`etcd is not running on ${down.join(', ')} at the end`];
  const clusters = new Set(all.map(({ data }) => data?.cluster));
  const [cluster] = clusters;
  if (clusters.size > 1 || cluster === undefined) return ['the members do not form one cluster at the end'];
  if (cluster.isMixed) return ['members were restored from different files, so their keys differ'];
  if (cluster.members.length !== members.length || voters(cluster).length !== members.length) {
    return [
      `${voters(cluster).length} members can vote at the end, expected exactly ${members.length} members, all voting`,
    ];
  }
  const last = Math.min(...all.map(({ data }) => data?.revision ?? 0));
  return last >= newest ? [] : [`${newest - last} acknowledged writes are lost, up to revision ${newest}`];
}
