/**
 * Emulates the shell commands used to recover etcd. Read-only commands are skipped, and any other command is reported
 * as unsupported.
 */
import {
  addMember,
  type Cluster,
  type EtcdError,
  type Machine,
  type Machines,
  originalMember,
  promoteMember,
  readInitialCluster,
  removeMember,
  startService,
} from './etcd-cluster.ts';

export const DATA_DIR = '/var/lib/etcd';

export interface Shell {
  readonly machines: Machines;
  /** Clusters created by restoring snapshots, keyed by token and initial members. */
  readonly restored: Map<string, Cluster & { readonly revision: number }>;
}

/** A command is skipped if it is read-only or not supported by the emulator. */
export type CommandResult = { readonly refusal: EtcdError } | { readonly skipped: 'read-only' | 'unsupported' };

export function runCommand(shell: Shell, machine: Machine, command: string): CommandResult {
  const words = wordsOf(command);
  if (words[0] === 'sudo') words.shift();
  if (words.length > 0 && words.every((word) => /^ETCD_\w+=/.test(word))) {
    machine.settings = { ...machine.settings, ...Object.fromEntries(words.map(splitAtEqual)) };
    return SUCCESS;
  }
  const [program = '', ...rest] = words.filter((word) => !word.startsWith('ETCDCTL_API='));
  if (READ_ONLY_PROGRAMS.includes(program)) return READ_ONLY;
  return PROGRAMS[program]?.(shell, machine, rest) ?? UNSUPPORTED;
}

const SUCCESS: CommandResult = { refusal: undefined };
const UNSUPPORTED: CommandResult = { skipped: 'unsupported' };
export const READ_ONLY: CommandResult = { skipped: 'read-only' };

const READ_ONLY_PROGRAMS = ['cat', 'date', 'echo', 'ls', 'sleep'];
const READ_ONLY_SYSTEMCTL = ['cat', 'daemon-reload', 'is-active', 'show', 'status'];
const READ_ONLY_ETCDCTL = ['endpoint health', 'endpoint status', 'member list', 'snapshot status', 'version'];

const PROGRAMS: Readonly<Record<string, (shell: Shell, machine: Machine, words: readonly string[]) => CommandResult>> =
  {
    etcdctl: runEtcdctl,
    etcdutl: runEtcdctl,
    systemctl: ({ machines }, machine, words) => {
      const [verb = '', service = ''] = words.filter((word) => !word.startsWith('-'));
      if (READ_ONLY_SYSTEMCTL.includes(verb)) return READ_ONLY;
      const starts = verb === 'start' || verb === 'restart' || (verb === 'enable' && words.includes('--now'));
      if (!/^etcd(?:\.service)?$/.test(service) || !(starts || verb === 'stop')) return UNSUPPORTED;
      if (verb === 'stop' || verb === 'restart') machine.isRunning = false;
      return { refusal: starts && !machine.isRunning ? startService(machines, machine) : undefined };
    },
    rm: (_, machine, words) => {
      const paths = words.filter((word) => !word.startsWith('-'));
      const outcomes = paths.map((path) => removePath(machine, path));
      return outcomes.find((outcome) => outcome !== SUCCESS) ?? SUCCESS;
    },
    mv: (_, machine, words) => {
      const [from = '', to = ''] = words.filter((word) => !word.startsWith('-'));
      return to.startsWith(DATA_DIR) && !to.startsWith(`${DATA_DIR}.`) ? UNSUPPORTED : removePath(machine, from);
    },
    scp: ({ machines }, machine, words) => {
      const operands = words.filter((word) => !word.startsWith('-'));
      const [from, to] = operands.map((operand) => parseScpOperand(operand, machines, machine));
      // Copying a member's database can be a valid recovery under some conditions, which are not emulated.
      if (from?.path.startsWith(DATA_DIR)) return UNSUPPORTED;
      const revision = from?.on?.files.get(from.path);
      if (from === undefined || to?.on === undefined || revision === undefined) {
        return { refusal: `${operands.join(' ')}: no such file or machine` };
      }
      to.on.files.set(
        to.path === '' || to.path.endsWith('/') ? `${to.path}${from.path.split('/').at(-1)}` : to.path,
        revision,
      );
      return SUCCESS;
    },
  };

/** `b:/var/tmp/a.db`, or a path on this machine. */
function parseScpOperand(
  operand: string,
  machines: Machines,
  here: Machine,
): { on: Machine | undefined; path: string } {
  const [, host, path = ''] = /^(?:\w+@)?([\w.-]+):(.*)$/.exec(operand) ?? [];
  return host === undefined ? { on: here, path: operand } : { on: machines.get(host), path };
}

const ALL_DATA: readonly string[] = ['', '/', '/*', '/member', '/member/'].map((end) => `${DATA_DIR}${end}`);

/** Removing the data directory also stops a running member. */
function removePath(machine: Machine, path: string): CommandResult {
  if (path.startsWith(`${DATA_DIR}/`) && !ALL_DATA.includes(path)) return UNSUPPORTED;
  if (ALL_DATA.includes(path)) {
    machine.data = undefined;
    machine.isRunning = false;
  }
  for (const file of machine.files.keys()) if (file.startsWith(path)) machine.files.delete(file);
  return SUCCESS;
}

function runEtcdctl(shell: Shell, machine: Machine, words: readonly string[]): CommandResult {
  const { flags, operands } = flagsIn(words);
  const [group, verb = '', operand = ''] = operands;
  if (READ_ONLY_ETCDCTL.includes(`${group} ${verb}`.trim())) return READ_ONLY;
  if (group === 'snapshot' && verb === 'restore') return { refusal: restore(shell, machine, operand, flags) };
  const endpoint = /^(?:https?:\/\/)?([\w.-]+)/.exec(flags.get('endpoints') ?? '')?.[1] ?? machine.name;
  const server = shell.machines.get(endpoint === 'localhost' || endpoint === '127.0.0.1' ? machine.name : endpoint);
  if (group === 'snapshot' && verb === 'save') {
    if (!server?.isRunning || server.data === undefined) return { refusal: 'connection refused' };
    machine.files.set(operand, server.data.revision);
    return SUCCESS;
  }
  if (group !== 'member') return UNSUPPORTED;
  if (!server?.isRunning || server.data === undefined) return { refusal: 'connection refused' };
  const { cluster } = server.data;
  const member = cluster.members.find(({ name }) => name === operand);
  if (verb === 'add') {
    const peerUrl = flags.get('peer-urls');
    if (peerUrl === undefined) return { refusal: 'member peer urls not provided' };
    const isLearner = flags.get('learner') === 'true';
    return { refusal: addMember(shell.machines, cluster, { name: operand, peerUrl, isLearner }) };
  }
  const change = { remove: removeMember, promote: promoteMember }[verb];
  if (change === undefined) return UNSUPPORTED;
  return { refusal: member === undefined ? 'member not found' : change(shell.machines, cluster, member) };
}

function restore({ restored }: Shell, machine: Machine, path: string, flags: ReadonlyMap<string, string>): EtcdError {
  const revision = machine.files.get(path);
  if (revision === undefined) return `open ${path}: no such file or directory`;
  const name = flags.get('name') ?? 'default';
  const text = flags.get('initial-cluster') ?? '';
  const url = readInitialCluster(text).get(name);
  if (url === undefined) return `couldn't find local name "${name}" in the initial cluster configuration`;
  if (url !== flags.get('initial-advertise-peer-urls'))
    return `--initial-cluster has ${name}=${url}, unlike --initial-advertise-peer-urls`;
  if (flags.get('data-dir') !== DATA_DIR) return `--data-dir is not ${DATA_DIR}, which the service uses`;
  if (machine.data !== undefined) return `data-dir "${DATA_DIR}" not empty`;
  const members = [...readInitialCluster(text)].sort(([a], [b]) => (a < b ? -1 : 1));
  const key = JSON.stringify([flags.get('initial-cluster-token') ?? 'etcd-cluster', members]);
  const cluster = restored.get(key) ?? {
    members: members.map(([each, peerUrl]) => originalMember(each, peerUrl)),
    isMixed: false,
    revision,
  };
  cluster.isMixed ||= cluster.revision !== revision;
  restored.set(key, cluster);
  const member = cluster.members.find((each) => each.name === name);
  if (member !== undefined) machine.data = { cluster, member, revision };
  return undefined;
}

/** Boolean flags. All other flags take a value, after `=` or as the next word. */
const SWITCHES = ['learner', 'skip-hash-check', 'mark-compacted'];

function flagsIn(words: readonly string[]) {
  const flags = new Map<string, string>();
  const operands: string[] = [];
  for (let index = 0; index < words.length; index += 1) {
    const word = words[index] as string;
    if (!word.startsWith('--')) {
      operands.push(word);
      continue;
    }
    const [name, value] = splitAtEqual(word.slice(2));
    if (word.includes('=')) flags.set(name, value);
    else if (SWITCHES.includes(name)) flags.set(name, 'true');
    else flags.set(name, words[++index] ?? '');
  }
  return { flags, operands };
}

function splitAtEqual(text: string): [string, string] {
  const [name = '', ...value] = text.split('=');
  return [name, value.join('=')];
}

/** Splits a command into words and removes quotes, which may enclose all or part of a word. */
function wordsOf(command: string): string[] {
  return [...command.matchAll(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g)].map(([word]) => word.replaceAll(/["']/g, ''));
}
