/**
 * The liveness checks. At the end of every simulated run all faults heal, and the cluster must serve requests again and return
 * everything that it has acknowledged.
 */

import { itemAt } from '../../../../kernel/invariant.ts';
import type { Finding } from '../../checks/finding.ts';
import { isOneGroup } from '../../deployment.ts';
import { separateQuorum } from '../../faults/connectivity.ts';
import type { ClientOperation } from '../../operation-log.ts';
import type { Request } from '../../workloads/request.ts';
import { isPending } from './simulated-clients.ts';
import type { World } from './world.ts';

export interface Recovery {
  readonly finalReads: readonly ClientOperation[];
  /** Present if the cluster never served a request again. */
  readonly stall: Finding | undefined;
}

/** Generous, because simulated time is cheap and programs back off exponentially. */
const RECOVERY_MIN_US = 60_000_000;
const RECOVERY_WAIT_TIMEOUTS = 3;
const INIT_TIMEOUT_US = 20_000_000;
const FINAL_READ_TIMEOUT_US = 10_000_000;
const CONVERGENCE_POLL_US = 50_000;
/** A program may spread or return the backlog of a long run in small batches. */
const CONVERGENCE_PER_REQUEST_US = 400_000;
/** The number of the first client that sends only final reads. */
const FIRST_READER = 1_000;
const RETRY_BACKOFF = 1.5;
const RETRY_INTERVAL_MAX_US = 1_000_000;

/** Starts the nodes that are down, and reports a node that does not respond to `init`. */
export function awaitReady({ cluster }: World): void {
  for (let node = 0; node < cluster.nodes.length; node++) cluster.start(node);
  if (cluster.runUntil(() => cluster.nodes.every(({ isReady, isSpare }) => isReady || isSpare), INIT_TIMEOUT_US))
    return;
  const node = cluster.nodes.findIndex(({ isReady, isSpare }) => !isReady && !isSpare);
  const text = `did not respond to "init" within ${INIT_TIMEOUT_US / 1e6} s of simulated time`;
  if (cluster.halt === undefined) cluster.fail('not-ready', node, text);
}

export function recover(world: World): Recovery {
  const { cluster, clients } = world;
  if (cluster.halt !== undefined) return { finalReads: [], stall: undefined };
  cluster.heal();
  for (const process of cluster.nodes) process.setDrift(cluster.nowUs, 0);
  for (let node = 0; node < cluster.nodes.length; node++) cluster.resume(node);
  awaitReady(world);
  cluster.network.release({});
  cluster.advance(Math.max(0, clients.loadEndUs - cluster.nowUs));
  const { source } = clients;
  // A session's request may rightly be refused forever, so only the final script tests liveness.
  if (source.sessions !== undefined) return { finalReads: [], stall: undefined };
  if (source.finalRead !== undefined)
    return { finalReads: awaitConvergence(world, source.finalRead), stall: undefined };
  const requests = source.closingRequests?.(clients.log.operations) ?? [source.next(0)];
  return {
    finalReads: [],
    stall: requireProgress(
      world,
      requests.map((request) => () => request),
      cluster.clientNodes,
      'after all faults had healed',
    ),
  };
}

/** Sends the requests to the given nodes in turn, and returns a finding if one of them never succeeds. */
export function requireProgress(
  world: World,
  requests: readonly (() => Request)[],
  nodes: readonly number[],
  condition: string,
): Finding | undefined {
  const { cluster, clients, profile } = world;
  const atMs = cluster.nowUs / 1_000;
  const isStalled = requests.some((nextRequest) => retry(world, nextRequest, nodes) === undefined);
  if (!isStalled || cluster.halt !== undefined || !profile.isResponsive) return undefined;
  const operation = clients.log.operations.at(-1);
  const text =
    `the nodes stopped making progress: no ${operation?.f} succeeded for ` +
    `${Math.round(limitUs(world) / 1e6)} s ${condition} (${operation?.error ?? 'no response'})`;
  return { kind: 'no-progress', atMs, text, operation, nodes, others: 0 };
}

/**
 * The running nodes that form a majority and are undisturbed: they reach each other and no other node. Under a partial
 * partition or a message rule, even a correct protocol may make no progress. The quorums of a cluster with several roles
 * or spare nodes are unknown, so it needs all of its members.
 */
export function healthyMajority({ cluster, plan, crashes }: World): number[] | undefined {
  const { network, nodes } = cluster;
  if (network.hasRules || (crashes.isRecovering && network.hasFaults)) return undefined;
  const up = nodes.flatMap(({ isRunning, isPaused }, node) => (isRunning && !isPaused ? [node] : []));
  const quorum = isOneGroup(plan) ? (nodes.length >> 1) + 1 : cluster.members.length;
  return separateQuorum(up, quorum, (from, to) => network.isBlocked(from, to));
}

/** Sends a request to one node after another, beginning with the leader, and returns the operation that succeeded. */
export function retry(
  world: World,
  nextRequest: () => Request,
  nodes: readonly number[] = world.cluster.clientNodes,
): ClientOperation | undefined {
  const { cluster, clients, leaders, timing } = world;
  const endUs = cluster.nowUs + limitUs(world);
  let turn = Math.max(0, nodes.indexOf(leaders.leader ?? clients.lastAcknowledged ?? 0));
  let success: ClientOperation | undefined;
  const onSuccess = (operation: ClientOperation): void => {
    success ??= operation;
  };
  for (let waitUs = timing.responseUs; cluster.nowUs < endUs && cluster.halt === undefined; waitUs *= RETRY_BACKOFF) {
    const leader = leaders.leader;
    clients.send(itemAt(nodes, turn % nodes.length), nextRequest(), undefined, onSuccess);
    const isOver = (): boolean => success !== undefined || leaders.leader !== leader;
    cluster.runUntil(isOver, Math.round(Math.min(waitUs, RETRY_INTERVAL_MAX_US)));
    if (success !== undefined) break;
    const elected = leaders.leader === leader ? -1 : nodes.indexOf(leaders.leader ?? -1);
    turn = elected < 0 ? turn + 1 : elected;
  }
  return success;
}

/** Repeats the final read on every node until the results are complete or the time limit expires. */
function awaitConvergence(world: World, finalRead: (node: number) => Request): readonly ClientOperation[] {
  const { cluster, clients, timing } = world;
  const { isComplete, isPaged } = clients.source;
  cluster.advance(timing.responseUs);
  const endUs = cluster.nowUs + Math.max(limitUs(world), CONVERGENCE_PER_REQUEST_US * clients.log.operations.length);
  for (
    let pollUs = CONVERGENCE_POLL_US;
    cluster.halt === undefined;
    pollUs = Math.min(2 * pollUs, RETRY_INTERVAL_MAX_US)
  ) {
    // Each node has its own reader, because a paged read continues where the same client left off.
    const reads = cluster.clientNodes.map((node) =>
      clients.send(node, finalRead(node), clients.idleClient(FIRST_READER + node)),
    );
    cluster.runUntil(() => !reads.some(isPending), FINAL_READ_TIMEOUT_US);
    const isAnswered = reads.every(({ outcome }) => outcome === 'ok');
    const outputs = reads.map(({ output = null }) => output);
    const isDone = isAnswered && isComplete?.(outputs, clients.log.operations) !== false;
    if (cluster.halt === undefined && (isDone || cluster.nowUs >= endUs)) return reads;
    cluster.advance(isPaged && isAnswered ? pollUs / 10 : pollUs);
  }
  return [];
}

function limitUs({ timing }: World): number {
  return Math.max(RECOVERY_MIN_US, RECOVERY_WAIT_TIMEOUTS * timing.waitTimeoutUs);
}
