/**
 * The commands by which people recover etcd, on an emulated machine. Of any other it is said that nobody knows what it
 * would do here, unless it only looks.
 */
import {
  addMember,
  type Cluster,
  type Machine,
  type Machines,
  originalMember,
  promoteMember,
  type Refusal,
  readInitialCluster,
  removeMember,
  startService,
} from './etcd-cluster.ts';

export const DATA_DIR = '/var/lib/etcd';

export interface Shell {
  readonly machines: Machines;
  /** Begun by restoring files, by their token and first members. */
  readonly restored: Map<string, Cluster & { readonly revision: number }>;
}

/** `passedOver`: nothing was done, because the command only looks, or because the emulation does not have it. */
export type Done = { readonly refusal: Refusal } | { readonly passedOver: 'looks' | 'unknown' };

export function runCommand(shell: Shell, machine: Machine, command: string): Done {
  const words = wordsOf(command);
  if (words[0] === 'sudo') words.shift();
  if (words.length > 0 && words.every((word) => /^ETCD_\w+=/.test(word))) {
    machine.settings = { ...machine.settings, ...Object.fromEntries(words.map(splitAtEqual)) };
    return DONE;
  }
  const [program = '', ...rest] = words.filter((word) => !word.startsWith('ETCDCTL_API='));
  if (LOOKING_PROGRAMS.includes(program)) return LOOKS;
  return PROGRAMS[program]?.(shell, machine, rest) ?? UNKNOWN;
}

const DONE: Done = { refusal: undefined };
const UNKNOWN: Done = { passedOver: 'unknown' };
export const LOOKS: Done = { passedOver: 'looks' };

const LOOKING_PROGRAMS = ['cat', 'date', 'echo', 'ls', 'sleep'];
const LOOKING_SYSTEMCTL = ['cat', 'daemon-reload', 'is-active', 'show', 'status'];
const LOOKING_ETCDCTL = ['endpoint health', 'endpoint status', 'member list', 'snapshot status', 'version'];

const PROGRAMS: Readonly<Record<string, (shell: Shell, machine: Machine, words: readonly string[]) => Done>> = {
  etcdctl: runEtcdctl,
  etcdutl: runEtcdctl,
  systemctl: ({ machines }, machine, words) => {
    const [verb = '', service = ''] = words.filter((word) => !word.startsWith('-'));
    if (LOOKING_SYSTEMCTL.includes(verb)) return LOOKS;
    const starts = verb === 'start' || verb === 'restart' || (verb === 'enable' && words.includes('--now'));
    if (!/^etcd(?:\.service)?$/.test(service) || !(starts || verb === 'stop')) return UNKNOWN;
    if (verb === 'stop' || verb === 'restart') machine.isRunning = false;
    return { refusal: starts && !machine.isRunning ? startService(machines, machine) : undefined };
  },
  rm: (_, machine, words) => {
    const paths = words.filter((word) => !word.startsWith('-'));
    const outcomes = paths.map((path) => takeAway(machine, path));
    return outcomes.find((outcome) => outcome !== DONE) ?? DONE;
  },
  mv: (_, machine, words) => {
    const [from = '', to = ''] = words.filter((word) => !word.startsWith('-'));
    return to.startsWith(DATA_DIR) && !to.startsWith(`${DATA_DIR}.`) ? UNKNOWN : takeAway(machine, from);
  },
  scp: ({ machines }, machine, words) => {
    const operands = words.filter((word) => !word.startsWith('-'));
    const [from, to] = operands.map((operand) => placeOf(operand, machines, machine));
    // The database of a member, perhaps, which can be restored under conditions.
    if (from?.path.startsWith(DATA_DIR)) return UNKNOWN;
    const revision = from?.on?.files.get(from.path);
    if (from === undefined || to?.on === undefined || revision === undefined) {
      return { refusal: `${operands.join(' ')}: no such file, or no such machine` };
    }
    to.on.files.set(
      to.path === '' || to.path.endsWith('/') ? `${to.path}${from.path.split('/').at(-1)}` : to.path,
      revision,
    );
    return DONE;
  },
};

/** `b:/var/tmp/a.db`, or a path on this machine. */
function placeOf(operand: string, machines: Machines, here: Machine): { on: Machine | undefined; path: string } {
  const [, host, path = ''] = /^(?:\w+@)?([\w.-]+):(.*)$/.exec(operand) ?? [];
  return host === undefined ? { on: here, path: operand } : { on: machines.get(host), path };
}

const ALL_DATA: readonly string[] = ['', '/', '/*', '/member', '/member/'].map((end) => `${DATA_DIR}${end}`);

/** Whoever loses its data while it runs is lost as well. */
function takeAway(machine: Machine, path: string): Done {
  if (path.startsWith(`${DATA_DIR}/`) && !ALL_DATA.includes(path)) return UNKNOWN;
  if (ALL_DATA.includes(path)) {
    machine.data = undefined;
    machine.isRunning = false;
  }
  for (const file of machine.files.keys()) if (file.startsWith(path)) machine.files.delete(file);
  return DONE;
}

function runEtcdctl(shell: Shell, machine: Machine, words: readonly string[]): Done {
  const { flags, operands } = flagsIn(words);
  const [group, verb = '', operand = ''] = operands;
  if (LOOKING_ETCDCTL.includes(`${group} ${verb}`.trim())) return LOOKS;
  if (group === 'snapshot' && verb === 'restore') return { refusal: restore(shell, machine, operand, flags) };
  const endpoint = /^(?:https?:\/\/)?([\w.-]+)/.exec(flags.get('endpoints') ?? '')?.[1] ?? machine.name;
  const server = shell.machines.get(endpoint === 'localhost' || endpoint === '127.0.0.1' ? machine.name : endpoint);
  if (group === 'snapshot' && verb === 'save') {
    if (!server?.isRunning || server.data === undefined) return { refusal: 'connection refused' };
    machine.files.set(operand, server.data.revision);
    return DONE;
  }
  if (group !== 'member') return UNKNOWN;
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
  if (change === undefined) return UNKNOWN;
  return { refusal: member === undefined ? 'member not found' : change(shell.machines, cluster, member) };
}

function restore({ restored }: Shell, machine: Machine, path: string, flags: ReadonlyMap<string, string>): Refusal {
  const revision = machine.files.get(path);
  if (revision === undefined) return `open ${path}: no such file or directory`;
  const name = flags.get('name') ?? 'default';
  const text = flags.get('initial-cluster') ?? '';
  const url = readInitialCluster(text).get(name);
  if (url === undefined) return `couldn't find local name "${name}" in the initial cluster configuration`;
  if (url !== flags.get('initial-advertise-peer-urls'))
    return `--initial-cluster has ${name}=${url}, unlike --initial-advertise-peer-urls`;
  if (flags.get('data-dir') !== DATA_DIR) return `--data-dir is not ${DATA_DIR}, where the service looks`;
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

/** These stand alone; all others have a value, after `=` or as the next word. */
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

/** Without quotes, which may stand around a word or its end. */
function wordsOf(command: string): string[] {
  return [...command.matchAll(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g)].map(([word]) => word.replaceAll(/["']/g, ''));
}
