/** Determines a program's profile from a run without faults. The run is the same for every seed and every test. */

import { itemAt } from '../../../../kernel/invariant.ts';
import { NotSimulatable } from '../../../../kernel/sandbox.ts';
import { type DiskUsage, SIMULATED_TMPDIR } from '../../../../kernel/simulated-disk.ts';
import { activeRoles, rolesOf } from '../../checks/unused-roles.ts';
import type { Packet } from './packet.ts';
import { simulatePhase } from './phases.ts';
import { type MessageType, type Profile, UNKNOWN_PROFILE } from './profile.ts';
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
    const rareTypes = isHealthy ? findCatchUpTypes(world, profile) : [];
    const usages = (): DiskUsage[] => cluster.nodes.map(({ disk }) => disk.usage);
    if (isHealthy) startSpares(world);
    if (isHealthy && usages().some(({ written }) => written.size > 0)) restartAll(world);
    const isDurable = usages().some(({ recoveredBytes }) => recoveredBytes > 0);
    const syncsDisk = usages().some(({ syncs }) => syncs > 0);
    const messageTypes = [...profile.messageTypes, ...rareTypes];
    const rolesWith = (isMatch: (usage: DiskUsage) => boolean): string[] =>
      rolesOf(
        plan,
        usages().flatMap((usage, node) => (isMatch(usage) ? node : [])),
      );
    const roles = {
      durable: rolesWith(({ recoveredBytes }) => recoveredBytes > 0),
      syncing: rolesWith(({ syncs }) => syncs > 0),
      active: activeRoles(plan, { operations: clients.log.operations, talkers: [...world.talkers] }),
    };
    if (isHealthy) upgradeAll(world);
    if (cluster.halt === 'overdue') throw new NotSimulatable('a run without faults took too long to simulate');
    return { profile: { ...profile, messageTypes, isDurable, syncsDisk, roles }, isHealthy, usages: usages() };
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

/** The types that a leader sends only to a follower that has fallen far behind, such as a snapshot. */
function findCatchUpTypes(world: World, { leaderTypes, messageTypes, epochField, electionMs }: Profile): MessageType[] {
  const { cluster, clients } = world;
  if (leaderTypes.length === 0 || cluster.nodes.length < 3) return [];
  const types = new Map(messageTypes.map((each) => [each.type, each]));
  let leader = 0;
  cluster.packetObservers.push(({ from, to, type, body }) => {
    if (leaderTypes.includes(type)) leader = from;
    if (to >= 0 && !types.has(type)) types.set(type, { type, hasEpoch: typeof body[epochField ?? ''] === 'number' });
  });
  cluster.advance(500 * electionMs);
  const follower = (leader + 1) % cluster.nodes.length;
  cluster.network.block((from, to) => from === follower || to === follower);
  clients.startLoad(CATCH_UP_REQUESTS, 500 * electionMs, leader);
  cluster.advance(500 * electionMs);
  cluster.network.heal();
  cluster.advance(500 * electionMs);
  return [...types.values()].slice(messageTypes.length);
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
