/**
 * Forces elections by moving one node's clock ahead, so that its election timeout expires first. This is the `Timeout`
 * action of Raft's TLA+ specification, and it works on any program that waits with timers.
 */
import type { Packet } from './packet.ts';
import type { World } from './world.ts';

const JUMP_MAX_US = 120_000_000;
/** A node that has not campaigned by then cannot, and would only flood the network with its retries. */
const JUMP_MAX_FAILOVERS = 16;
const TIMERS_MAX = 10_000;
/** A node may need one attempt to learn the current term, one to win, and one for a timer to send its first heartbeat. */
const ATTEMPTS = 3;

/** Fires the node's timers early until it sends a protocol message to another node. Returns whether it did. */
export function forceTimeout({ cluster, leaders, profile, timing }: World, node: number): boolean {
  const process = cluster.processAt(node);
  let hasSent = false;
  const observer = (packet: Packet): void => {
    const isProtocol = profile.epochField === undefined || leaders.epochOf(packet) !== undefined;
    hasSent ||= packet.to >= 0 && packet.to !== node && isProtocol;
  };
  cluster.packetObservers.push(observer);
  const jumpMaxUs = profile.failoverMs === 0 ? JUMP_MAX_US : JUMP_MAX_FAILOVERS * timing.failoverUs;
  let jumpedUs = 0;
  for (let timers = 0; timers < TIMERS_MAX && !hasSent && cluster.halt === undefined; timers++) {
    if (jumpedUs + process.wakeUs - cluster.nowUs > jumpMaxUs) break;
    jumpedUs += process.jumpToTimer(cluster.nowUs);
  }
  cluster.packetObservers.splice(cluster.packetObservers.indexOf(observer), 1);
  return hasSent;
}

/** Returns as soon as the node sends its first message as leader, before that message is delivered. */
export function elect(world: World, node: number): boolean {
  const { cluster, leaders, timing } = world;
  const before = leaders.elections.length;
  const isElected = (): boolean => leaders.elections.length > before && leaders.elections.at(-1)?.node === node;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const sent = leaders.leaderMessages[node];
    if (!forceTimeout(world, node)) return isElected();
    if (isElected()) return true;
    // A leader that still sends heartbeats after a round trip has not been deposed.
    if (attempt > 0 && leaders.leaderMessages[node] !== sent) return leaders.leader === node;
    if (cluster.runUntil(isElected, timing.roundUs)) return true;
  }
  return false;
}

/** Completes "n1 …" after `elect` has failed. */
export function explainDefeat({ cluster, leaders }: World, node: number): string {
  if (leaders.actingLeaders.includes(node)) {
    return 'still acts as the leader of an earlier term, because it has not heard of the newer one';
  }
  const { network, nodes } = cluster;
  const reachable = nodes.filter(
    ({ isRunning, isPaused }, each) =>
      isRunning && !isPaused && !network.isBlocked(node, each) && !network.isBlocked(each, node),
  ).length;
  if (2 * reachable <= nodes.length) return `reaches only ${reachable} of ${nodes.length} nodes, including itself`;
  return 'did not win an election: its log may be behind, or its votes held or dropped';
}
