/** Determines a program's profile from a run without faults. The run is the same for every seed and every test. */

import { itemAt } from '../../../../kernel/invariant.ts';
import { NotSimulatable } from '../../../../kernel/sandbox.ts';
import { type DiskUsage, SIMULATED_TMPDIR } from '../../../../kernel/simulated-disk.ts';
import { lacksMajority } from '../../checks/minority-responses.ts';
import { activeRoles, rolesOf } from '../../checks/unused-roles.ts';
import type { ClientOperation } from '../../operation-log.ts';
import type { Packet } from './packet.ts';
import { simulatePhase } from './phases.ts';
import { isFollowed, type Profile, UNKNOWN_PROFILE } from './profile.ts';
import { recognizeProtocol } from './recognize-protocol.ts';
import { awaitReady, retry } from './recovery.ts';
import { startNodes } from './run-schedule.ts';
import { isPending } from './simulated-clients.ts';
import { createWorld, type Subject, type World } from './world.ts';

export interface Probe {
  readonly profile: Profile;
  /** Whether requests succeeded, and no node exited, hung or broke the protocol. */
  readonly isHealthy: boolean;
}

const LATENCY_MS = 0.01;
const REQUESTS_MIN = 12;
const CATCH_UP_REQUESTS = 60;
const RESPONSE_TIMEOUT_US = 2_000_000;
const FAILOVER_MAX_US = 8_000_000;
const SCALE_MIN_MS = 100;
/** Long enough for several heartbeats, and for a periodic flush to disk. */
const IDLE_MIN_US = 1_200_000;

export function probe(subject: Subject, nodes: number, directory: string): Probe {
  const first = probeWith(subject, nodes, []);
  // An earlier run with real processes may have left its state on the machine.
  const hiddenPaths = statePaths(first.usages, directory);
  const { usages, ...result } = hiddenPaths.length === 0 ? first : probeWith(subject, nodes, hiddenPaths);
  rejectSharedFiles(usages, subject.plan.nodes);
  return result;
}

function probeWith(
  subject: Subject,
  nodes: number,
  hiddenPaths: readonly string[],
): Probe & { readonly usages: DiskUsage[] } {
  const latency = { meanMs: LATENCY_MS, distribution: 'constant' } as const;
  const unknown = { ...UNKNOWN_PROFILE, hiddenPaths };
  const world = createWorld(
    { ...subject, loadInvariants: undefined },
    { seed: 0, nodes, latency, keys: undefined },
    unknown,
  );
  const { cluster, clients, plan } = world;
  try {
    const profile = { ...unknown, ...observe(world) };
    const isHealthy = profile.isResponsive && cluster.halt === undefined;
    const behavior = isHealthy ? { ...observeQuorums(world), ...observePartitions(world, profile) } : {};
    const usages = (): DiskUsage[] => cluster.nodes.map(({ disk }) => disk.usage);
    if (isHealthy) startSpares(world);
    if (isHealthy && usages().some(({ written }) => written.size > 0)) restartAll(world);
    const isDurable = usages().some(({ recoveredBytes }) => recoveredBytes > 0);
    const syncsDisk = usages().some(({ operations }) => operations.sync > 0);
    const writers = stateWriters(usages());
    const roles = {
      writing: rolesOf(plan, writers),
      active: activeRoles(plan, { operations: clients.log.operations, talkers: [...world.talkers] }),
    };
    if (isHealthy) upgradeAll(world);
    if (cluster.halt === 'overdue') throw new NotSimulatable('a run without faults took too long to simulate');
    return {
      profile: { ...profile, ...behavior, writesFiles: writers.length > 0, isDurable, syncsDisk, roles },
      isHealthy,
      usages: usages(),
    };
  } finally {
    cluster.close();
  }
}

function observe(world: World): Partial<Profile> {
  const { cluster, clients, plan } = world;
  const packets: Packet[] = [];
  cluster.packetObservers.push((packet) => {
    if (packet.to >= 0 && packet.to !== packet.from) packets.push(packet);
  });
  startNodes(world);
  if (simulatePhase('setup', world).failure !== undefined) return {};
  if (retry(world, () => clients.source.next(0)) === undefined) return {};
  const electionMs = Math.max(SCALE_MIN_MS, Math.ceil(cluster.nowUs / 1_000));
  const steadyFrom = packets.length;
  let responseMs = 0;
  for (let index = 0; index < Math.max(REQUESTS_MIN, 2 * cluster.nodes.length); index++) {
    const client = clients.idleClient(0);
    const node = itemAt(cluster.clientNodes, index % cluster.clientNodes.length);
    const operation = clients.send(node, clients.source.next(client), client);
    cluster.runUntil(() => !isPending(operation), RESPONSE_TIMEOUT_US);
    if (operation.outcome === 'ok') responseMs = Math.max(responseMs, (operation.endMs ?? 0) - operation.startMs);
  }
  cluster.advance(Math.ceil(2_000 * responseMs) + 1_000);
  const idleFrom = packets.length;
  cluster.advance(Math.max(IDLE_MIN_US, 1_000 * electionMs));
  const traffic = { all: packets, steady: packets.slice(steadyFrom), idle: packets.slice(idleFrom) };
  // A coordinator's heartbeats look like a leader's, but no other role can take its place.
  const isLeaderless = plan.workload.hasTopology === true || (plan.roles?.length ?? 1) > 1;
  const protocol = recognizeProtocol(traffic, cluster.members.length, isLeaderless);
  const completesFinal = simulatePhase('final', world).failure === undefined;
  return { ...protocol, completesFinal, isResponsive: true, electionMs, responseMs: Math.ceil(responseMs) };
}

/** Sends a write and two reads to each node of a register, and sees how many nodes they reach. */
function observeQuorums({ cluster, clients, plan }: World): Partial<Profile> {
  if (!plan.workload.isRegister) return {};
  const send = (node: number, type: string): ClientOperation[] => {
    const request = clients.source.requestFor({ type, key: 0, value: 0 });
    const sent = request === undefined ? [] : [clients.send(node, request)];
    cluster.runUntil(() => !sent.some(isPending), RESPONSE_TIMEOUT_US);
    return sent;
  };
  const writes = cluster.clientNodes.flatMap((node) => send(node, 'write'));
  const reads = cluster.clientNodes.map((node) => [...send(node, 'read'), ...send(node, 'read')]);
  const isLocal = (read: ClientOperation): boolean => lacksMajority(plan, read) && read.reachedNodes?.length === 1;
  return {
    hasSmallQuorums: writes.some((write) => lacksMajority(plan, write)),
    readsLocally: reads.some((atNode) => atNode.every(isLocal)),
  };
}

/** Isolates a follower and then the leader, which shows the messages of catch-up and failover, such as a snapshot. */
function observePartitions({ cluster, clients }: World, profile: Profile): Partial<Profile> {
  const { leaderTypes, electionMs } = profile;
  if (leaderTypes.length === 0 || cluster.nodes.length < 3) return {};
  const types = new Set(profile.messageTypes);
  let leader = 0;
  cluster.packetObservers.push(({ from, to, type, body }) => {
    if (leaderTypes.includes(type) && isFollowed(profile, body)) leader = from;
    if (to >= 0) types.add(type);
  });
  const isolate = (node: number): unknown => cluster.network.block((from, to) => from === node || to === node);
  cluster.advance(Math.max(IDLE_MIN_US, 500 * electionMs));
  isolate((leader + 1) % cluster.nodes.length);
  clients.startLoad(CATCH_UP_REQUESTS, 500 * electionMs, leader);
  cluster.advance(500 * electionMs);
  cluster.network.heal();
  cluster.advance(500 * electionMs);
  const [isolated, isolatedUs] = [leader, cluster.nowUs];
  isolate(isolated);
  const isReplaced = cluster.runUntil(() => leader !== isolated, FAILOVER_MAX_US);
  cluster.network.heal();
  return { messageTypes: [...types], failoverMs: isReplaced ? Math.ceil((cluster.nowUs - isolatedUs) / 1_000) : 0 };
}

/** The nodes that sync, or write a file of their own. A file that several nodes write is a log, not a node's state. */
function stateWriters(usages: readonly DiskUsage[]): number[] {
  const isPrivate = (path: string): boolean => usages.filter(({ written }) => written.has(path)).length === 1;
  return usages.flatMap(({ written, operations }, node) =>
    operations.sync > 0 || [...written].some(isPrivate) ? node : [],
  );
}

function restartAll(world: World): void {
  const { cluster, clients } = world;
  for (let node = 0; node < cluster.nodes.length; node++) cluster.crash(node, false);
  awaitReady(world);
  retry(world, () => clients.source.next(0));
}

/** Spare nodes and upgrade commands may use further files, or something that cannot be simulated. */
function startSpares(world: World): void {
  const { cluster } = world;
  if (cluster.members.length === cluster.nodes.length) return;
  for (const node of cluster.nodes.keys()) cluster.join(node);
  exercise(world);
}

function upgradeAll(world: World): void {
  const { cluster } = world;
  for (const [node, process] of cluster.nodes.entries()) {
    if (cluster.halt !== undefined || !process.canUpgrade) continue;
    cluster.stop(node);
    process.isUpgraded = true;
    exercise(world);
  }
}

function exercise(world: World): void {
  awaitReady(world);
  world.clients.startLoad(REQUESTS_MIN, RESPONSE_TIMEOUT_US / 10, undefined);
  world.cluster.advance(RESPONSE_TIMEOUT_US / 5);
}

/** The written files, and their directories unless those also hold other things: the project, or `/tmp`. */
function statePaths(usages: readonly DiskUsage[], directory: string): string[] {
  const paths = usages
    .flatMap(({ written }) => [...written])
    .filter((path) => !path.startsWith(`${SIMULATED_TMPDIR}/`));
  const hidden = paths.map((path) => {
    const parent = path.slice(0, path.lastIndexOf('/'));
    return `${directory}/`.startsWith(`${parent}/`) || parent.lastIndexOf('/') === 0 ? path : parent;
  });
  return [...new Set(hidden)].sort();
}

/** Every simulated node has its own disk, so nodes that communicate through a file would seem to lose data. */
function rejectSharedFiles(usages: readonly DiskUsage[], names: readonly string[]): void {
  for (const [writer, { written }] of usages.entries()) {
    for (const path of written) {
      const reader = usages.findIndex(({ read }, node) => node !== writer && read.has(path));
      if (reader < 0) continue;
      const file = path.replace(SIMULATED_TMPDIR, '$TMPDIR');
      throw new NotSimulatable(
        `${names[reader]} reads ${file}, which ${names[writer]} writes, and simulated nodes share no disk; put the node id in the file name`,
      );
    }
  }
}
