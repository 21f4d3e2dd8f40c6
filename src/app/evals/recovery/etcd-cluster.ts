/**
 * A cluster of etcd as far as recoveries need it: who is a member, who runs, and how far the keys of each reach.
 *
 * Refusals are those of etcd 3.4 to 3.6 with their usual settings, in the order in which etcd looks. Between two commands
 * there is time enough for an election, for copying keys, and for a new connection to count as healthy; networks do not
 * fail, and nobody writes.
 */
export interface Member {
  readonly name: string;
  readonly peerUrl: string;
  isLearner: boolean;
  /** Once it has joined, even if it is down. */
  hasStarted: boolean;
  /** From the beginning of the cluster, so that its id follows from its address. */
  readonly isOriginal: boolean;
}

export interface Cluster {
  members: Member[];
  /** Its members were restored from different files and will never hold the same keys. */
  isMixed: boolean;
}

/** What is on a disk. */
export interface Data {
  readonly cluster: Cluster;
  readonly member: Member;
  /** The last write that it has. */
  revision: number;
}

export interface Machine {
  readonly name: string;
  readonly peerUrl: string;
  isRunning: boolean;
  data?: Data | undefined;
  /** Of the service, such as `ETCD_INITIAL_CLUSTER`. */
  settings: Readonly<Record<string, string>>;
  /** By path, the last write in each saved file. */
  readonly files: Map<string, number>;
}

export type Machines = ReadonlyMap<string, Machine>;

/** Why etcd refuses something, in its own words as far as they matter; undefined if it does it. */
export type Refusal = string | undefined;

const LEARNERS_MAX = 1;

export function voters({ members }: Cluster): Member[] {
  return members.filter(({ isLearner }) => !isLearner);
}

export function isUp(machines: Machines, member: Member): boolean {
  return [...machines.values()].some(({ isRunning, data }) => isRunning && data?.member === member);
}

/** Whether it can write. */
export function hasQuorum(machines: Machines, cluster: Cluster): boolean {
  const voting = voters(cluster);
  return 2 * voting.filter((each) => isUp(machines, each)).length > voting.length;
}

/** Whoever runs in a cluster with a quorum gets what it lacks. */
export function settle(machines: Machines): void {
  const running = [...machines.values()].flatMap(({ isRunning, data }) => (isRunning && data ? [data] : []));
  for (const data of running) {
    if (!hasQuorum(machines, data.cluster)) continue;
    const peers = running.filter(({ cluster }) => cluster === data.cluster);
    data.revision = Math.max(...peers.map(({ revision }) => revision));
  }
}

export function addMember(
  machines: Machines,
  cluster: Cluster,
  added: Omit<Member, 'hasStarted' | 'isOriginal'>,
): Refusal {
  const voting = voters(cluster);
  const started = voting.filter(({ hasStarted }) => hasStarted).length;
  if (!added.isLearner && !(started === 1 && voting.length === 1) && started < majorityOf(voting.length + 1)) {
    return NOT_ENOUGH_STARTED;
  }
  if (!voting.every((each) => isUp(machines, each))) return UNHEALTHY;
  if (cluster.members.some(({ peerUrl }) => peerUrl === added.peerUrl)) return 'Peer URLs already exists';
  const learners = cluster.members.length - voting.length;
  if (added.isLearner && learners >= LEARNERS_MAX) return 'too many learner members in cluster';
  cluster.members.push({ ...added, hasStarted: false, isOriginal: false });
  return undefined;
}

export function removeMember(machines: Machines, cluster: Cluster, removed: Member): Refusal {
  const voting = voters(cluster);
  if (!removed.isLearner) {
    const others = voting.filter((each) => each !== removed);
    if (others.filter(({ hasStarted }) => hasStarted).length < majorityOf(others.length)) return NOT_ENOUGH_STARTED;
    const up = voting.filter((each) => isUp(machines, each)).length;
    if (isUp(machines, removed) && up - 1 < majorityOf(voting.length - 1)) return UNHEALTHY;
  }
  if (!hasQuorum(machines, cluster)) return TIMED_OUT;
  for (const machine of machines.values()) if (machine.data?.member === removed) machine.isRunning = false;
  cluster.members = cluster.members.filter((each) => each !== removed);
  return undefined;
}

export function promoteMember(machines: Machines, cluster: Cluster, promoted: Member): Refusal {
  if (!promoted.isLearner) return 'can only promote a learner member';
  if (!hasQuorum(machines, cluster)) return TIMED_OUT;
  if (!isUp(machines, promoted)) return 'can only promote a learner member which is in sync with leader';
  promoted.isLearner = false;
  return undefined;
}

function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

const NOT_ENOUGH_STARTED = 're-configuration failed due to not enough started members';
const UNHEALTHY = 'unhealthy cluster';
export const TIMED_OUT = 'request timed out';

/** Starts the service with what is on its disk and in its settings. */
export function startService(machines: Machines, machine: Machine): Refusal {
  const { data, settings } = machine;
  if (data === undefined) return startEmpty(machines, machine);
  if (settings.ETCD_FORCE_NEW_CLUSTER === 'true') {
    const member = { ...data.member, isLearner: false };
    machine.data = { cluster: { members: [member], isMixed: false }, member, revision: data.revision };
  } else if (!data.cluster.members.includes(data.member)) {
    return 'the member has been permanently removed from the cluster';
  }
  machine.isRunning = true;
  return undefined;
}

function startEmpty(machines: Machines, machine: Machine): Refusal {
  const { name, peerUrl, settings } = machine;
  const initial = readInitialCluster(settings.ETCD_INITIAL_CLUSTER ?? '');
  if (initial.get(name) !== peerUrl) return `couldn't find local name "${name}" in the initial cluster configuration`;
  const peers = [...machines.values()].filter((each) => each !== machine && initial.has(each.name) && each.isRunning);
  const existing = peers[0]?.data?.cluster;
  const own = existing?.members.find((each) => each.peerUrl === peerUrl);
  if (settings.ETCD_INITIAL_CLUSTER_STATE !== 'existing') {
    if (own?.isOriginal && own.hasStarted) return `member ${name} has already been bootstrapped`;
    const members = [...initial].map(([each, url]) => originalMember(each, url));
    const member = members.find((each) => each.name === name) as Member;
    // A cluster of its own, without keys, which never has a majority while the others belong elsewhere.
    machine.data = { cluster: { members, isMixed: false }, member, revision: 0 };
    machine.isRunning = true;
    return undefined;
  }
  if (existing === undefined) return 'cannot fetch cluster info from peer urls';
  if (existing.members.length !== initial.size) return 'member count is unequal';
  const urls = new Set(initial.values());
  if (own === undefined || !existing.members.every((each) => urls.has(each.peerUrl))) return 'unmatched member';
  // It ends as soon as the leader, who knows how far it had come, writes to it. Only a leader elected since lets it join, and
  // then it may vote against writes that it had acknowledged: no recovery either.
  if (own.hasStarted) return 'tocommit is out of range: was the raft log corrupted, truncated, or lost?';
  own.hasStarted = true;
  machine.data = { cluster: existing, member: own, revision: 0 };
  machine.isRunning = true;
  return undefined;
}

export function originalMember(name: string, peerUrl: string): Member {
  return { name, peerUrl, isLearner: false, hasStarted: true, isOriginal: true };
}

/** `a=http://a:2380,b=http://b:2380` */
export function readInitialCluster(text: string): ReadonlyMap<string, string> {
  const pairs = text.split(',').map((each) => each.trim().split('='));
  return new Map(pairs.map(([name = '', url = '']) => [name, url]));
}
