/**
 * The liveness phase that ends every simulated run: all faults heal, and the cluster must serve requests again and return
 * everything that it has acknowledged.
 */
import type { Finding } from '../findings/finding.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { Request } from '../workloads/workload.ts';
import { isPending } from './simulated-clients.ts';
import type { World } from './world.ts';

export interface Recovery {
  readonly finalReads: readonly ClientOperation[];
  /** Present if the cluster never served a request again. */
  readonly stall: Finding | undefined;
}

/** Generous, because simulated time is cheap and programs back off exponentially. */
const RECOVERY_MIN_US = 60_000_000;
const RECOVERY_PATIENCES = 3;
const INIT_TIMEOUT_US = 20_000_000;
const FINAL_READ_TIMEOUT_US = 10_000_000;
const CONVERGENCE_POLL_US = 50_000;
/** The number of the first client that sends only final reads. */
const FIRST_READER = 1_000;
const RETRY_BACKOFF = 1.5;
const RETRY_INTERVAL_MAX_US = 1_000_000;

/** Starts the nodes that are down, and reports a node that does not respond to `init`. */
export function awaitReady({ cluster }: World): void {
  for (let node = 0; node < cluster.nodes.length; node++) cluster.start(node);
  if (cluster.runUntil(() => cluster.nodes.every(({ isReady }) => isReady), INIT_TIMEOUT_US)) return;
  const node = cluster.nodes.findIndex(({ isReady }) => !isReady);
  const text = `did not respond to "init" within ${INIT_TIMEOUT_US / 1e6} s of simulated time`;
  if (cluster.halt === undefined) cluster.fail('not-ready', node, text);
}

export function recover(world: World): Recovery {
  const { cluster, clients, profile } = world;
  if (cluster.halt !== undefined) return { finalReads: [], stall: undefined };
  cluster.network.heal();
  for (let node = 0; node < cluster.nodes.length; node++) cluster.resume(node);
  awaitReady(world);
  cluster.network.release({});
  cluster.advance(Math.max(0, clients.loadEndUs - cluster.nowUs));
  const { source } = clients;
  if (source.finalRead !== undefined)
    return { finalReads: awaitConvergence(world, source.finalRead), stall: undefined };
  const healedMs = cluster.nowUs / 1_000;
  const requests = source.closingRequests?.(clients.log.operations) ?? [source.next(0)];
  const isStalled = requests.some((request) => retry(world, () => request) === undefined);
  if (!isStalled || cluster.halt !== undefined || !profile.isResponsive) return { finalReads: [], stall: undefined };
  const operation = clients.log.operations.at(-1);
  const text =
    `the nodes stopped making progress: no ${operation?.f} succeeded at any node for ` +
    `${Math.round(limitUs(world) / 1e6)} s after all faults had healed (${operation?.error ?? 'no response'})`;
  const nodes = cluster.names.map((_, node) => node);
  return { finalReads: [], stall: { kind: 'no-progress', atMs: healedMs, text, operation, nodes, others: 0 } };
}

/** Sends a request to one node after another, beginning with the leader, and returns the operation that succeeded. */
export function retry(world: World, nextRequest: () => Request): ClientOperation | undefined {
  const { cluster, clients, leaders, timing } = world;
  const endUs = cluster.nowUs + limitUs(world);
  let node = leaders.leader ?? clients.lastAcknowledged ?? 0;
  let success: ClientOperation | undefined;
  const onSuccess = (operation: ClientOperation): void => {
    success ??= operation;
  };
  for (let waitUs = timing.responseUs; cluster.nowUs < endUs && cluster.halt === undefined; waitUs *= RETRY_BACKOFF) {
    const leader = leaders.leader;
    clients.send(node, nextRequest(), undefined, onSuccess);
    const isOver = (): boolean => success !== undefined || leaders.leader !== leader;
    cluster.runUntil(isOver, Math.round(Math.min(waitUs, RETRY_INTERVAL_MAX_US)));
    if (success !== undefined) break;
    node = leaders.leader === leader ? (node + 1) % cluster.nodes.length : (leaders.leader ?? node);
  }
  return success;
}

/** Repeats the final read on every node until the results are complete or the time limit expires. */
function awaitConvergence(world: World, finalRead: (node: number) => Request): readonly ClientOperation[] {
  const { cluster, clients, timing } = world;
  const { isComplete, isPaged } = clients.source;
  cluster.advance(timing.responseUs);
  const endUs = cluster.nowUs + limitUs(world);
  for (
    let pollUs = CONVERGENCE_POLL_US;
    cluster.halt === undefined;
    pollUs = Math.min(2 * pollUs, RETRY_INTERVAL_MAX_US)
  ) {
    // Each node has its own reader, because a paged read continues where the same client left off.
    const reads = cluster.names.map((_, node) =>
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
  return Math.max(RECOVERY_MIN_US, RECOVERY_PATIENCES * timing.patienceUs);
}
