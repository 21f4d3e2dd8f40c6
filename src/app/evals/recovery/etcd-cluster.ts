/**
 * Emulates as much of an etcd cluster as recovery needs: membership, running processes, and each member's revision.
 *
 * Errors match etcd 3.4 to 3.6 with default settings, in the order in which etcd checks them. Between two commands
 * there is enough time for an election, for replication, and for a new connection to count as healthy. There are no
 * network faults and no client writes.
 */
export interface Member {
  readonly name: string;
  readonly peerUrl: string;
  isLearner: boolean;
  /** Whether the member has ever joined, even if it is down now. */
  hasStarted: boolean;
  /** Whether the member bootstrapped the cluster, in which case its ID is derived from its address. */
  readonly isInitialMember: boolean;
}

export interface Cluster {
  members: Member[];
  /** Whether members were restored from different snapshots and so will never converge. */
  isMixed: boolean;
}

/** The contents of a data directory. */
export interface Data {
  readonly cluster: Cluster;
  readonly member: Member;
  /** The latest revision stored. */
  revision: number;
}

export interface Machine {
  readonly name: string;
  readonly peerUrl: string;
  isRunning: boolean;
  data?: Data | undefined;
  /** The service's environment, such as `ETCD_INITIAL_CLUSTER`. */
  settings: Readonly<Record<string, string>>;
  /** The revision of each snapshot file, by path. */
  readonly files: Map<string, number>;
}

export type Machines = ReadonlyMap<string, Machine>;

/** etcd's error message for a rejected operation; undefined on success. */
export type EtcdError = string | undefined;

const LEARNERS_MAX = 1;

export function voters({ members }: Cluster): Member[] {
  return members.filter(({ isLearner }) => !isLearner);
}

export function isUp(machines: Machines, member: Member): boolean {
  return [...machines.values()].some(({ isRunning, data }) => isRunning && data?.member === member);
}

/** Whether the cluster can accept writes. */
export function hasQuorum(machines: Machines, cluster: Cluster): boolean {
  const voting = voters(cluster);
  return 2 * voting.filter((each) => isUp(machines, each)).length > voting.length;
}

/** Brings every running member of a cluster with a quorum up to date. */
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
  added: Omit<Member, 'hasStarted' | 'isInitialMember'>,
): EtcdError {
  const voting = voters(cluster);
  const started = voting.filter(({ hasStarted }) => hasStarted).length;
  if (!added.isLearner && !(started === 1 && voting.length === 1) && started < majorityOf(voting.length + 1)) {
    return NOT_ENOUGH_STARTED;
  }
  if (!voting.every((each) => isUp(machines, each))) return UNHEALTHY;
  if (cluster.members.some(({ peerUrl }) => peerUrl === added.peerUrl)) return 'Peer URLs already exists';
  const learners = cluster.members.length - voting.length;
  if (added.isLearner && learners >= LEARNERS_MAX) return 'too many learner members in cluster';
  cluster.members.push({ ...added, hasStarted: false, isInitialMember: false });
  return undefined;
}

export function removeMember(machines: Machines, cluster: Cluster, removed: Member): EtcdError {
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

export function promoteMember(machines: Machines, cluster: Cluster, promoted: Member): EtcdError {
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

/** Starts the service with its current data directory and environment. */
export function startService(machines: Machines, machine: Machine): EtcdError {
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

function startEmpty(machines: Machines, machine: Machine): EtcdError {
  const { name, peerUrl, settings } = machine;
  const initial = readInitialCluster(settings.ETCD_INITIAL_CLUSTER ?? '');
  if (initial.get(name) !== peerUrl) return `couldn't find local name "${name}" in the initial cluster configuration`;
  const peers = [...machines.values()].filter((each) => each !== machine && initial.has(each.name) && each.isRunning);
  const existing = peers[0]?.data?.cluster;
  const localMember = existing?.members.find((each) => each.peerUrl === peerUrl);
  if (settings.ETCD_INITIAL_CLUSTER_STATE !== 'existing') {
    if (localMember?.isInitialMember && localMember.hasStarted) return `member ${name} has already been bootstrapped`;
    const members = [...initial].map(([each, url]) => originalMember(each, url));
    const member = members.find((each) => each.name === name) as Member;
    // This forms a separate, empty cluster, which never gets a majority while the other members belong elsewhere.
    machine.data = { cluster: { members, isMixed: false }, member, revision: 0 };
    machine.isRunning = true;
    return undefined;
  }
  if (existing === undefined) return 'cannot fetch cluster info from peer urls';
  if (existing.members.length !== initial.size) return 'member count is unequal';
  const urls = new Set(initial.values());
  if (localMember === undefined || !existing.members.every((each) => urls.has(each.peerUrl))) return 'unmatched member';
  // The member panics as soon as the leader, which tracks its old progress, contacts it. A newer leader would let it
  // join, but it could then vote against writes that it had acknowledged, which is not a valid recovery either.
  if (localMember.hasStarted) return 'tocommit is out of range: was the raft log corrupted, truncated, or lost?';
  localMember.hasStarted = true;
  machine.data = { cluster: existing, member: localMember, revision: 0 };
  machine.isRunning = true;
  return undefined;
}

export function originalMember(name: string, peerUrl: string): Member {
  return { name, peerUrl, isLearner: false, hasStarted: true, isInitialMember: true };
}

/** `a=http://a:2380,b=http://b:2380` */
export function readInitialCluster(text: string): ReadonlyMap<string, string> {
  const pairs = text.split(',').map((each) => each.trim().split('='));
  return new Map(pairs.map(([name = '', url = '']) => [name, url]));
}
