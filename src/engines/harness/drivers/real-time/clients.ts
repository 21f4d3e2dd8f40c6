/**
 * The workload's clients. Each sends one request at a time and records the response and its timing. Half of them are
 * pinned to their node; the others move to the next node after a failure, and so end up at the leader.
 *
 * As soon as a write is acknowledged, a client of another node reads the key, to catch stale local reads.
 *
 * A response that arrives after the timeout is recorded with its actual time.
 */

import { itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { Programs } from '../../../../kernel/programs.ts';
import type { Cluster } from '../../cluster.ts';
import { type ClientOperation, OperationLog } from '../../operation-log.ts';
import type { Request, RequestSource } from '../../workloads/request.ts';

export interface ClientsOptions {
  readonly cluster: Cluster;
  readonly programs: Programs;
  readonly source: RequestSource;
  /** The nodes that serve clients. */
  readonly nodes: readonly number[];
  readonly clients: number;
  readonly ratePerSecond: number;
  readonly timeoutMs: number;
  readonly rng: Prng;
  readonly onSuccess: (operation: ClientOperation) => void;
  /** Receives an error of the workload, which no timer callback may throw. */
  readonly onError: (error: unknown) => void;
}

interface IdleClient {
  readonly untilMs: number;
  readonly cancel: () => void;
}

export class Clients {
  readonly log: OperationLog;
  private readonly nodeOf: number[];
  /** Idle clients and the times of their next requests. */
  private readonly waiting = new Map<number, IdleClient>();
  /** The position in `nodes` of the node that served the last read-back. */
  private lastChecked = 0;
  private readonly options: ClientsOptions;
  private isStopped = false;
  /** While true, clients send no new requests. */
  isPaused = false;

  constructor(options: ClientsOptions) {
    this.options = options;
    this.log = new OperationLog(() => options.programs.nowMs());
    this.nodeOf = Array.from({ length: options.clients }, (_, client) =>
      itemAt(options.nodes, client % options.nodes.length),
    );
  }

  start(): void {
    for (let client = 0; client < this.options.clients; client++) this.scheduleNext(client);
  }

  /** Clients finish their pending requests and send no more. */
  stop(): void {
    this.isStopped = true;
  }

  /** Sends a request as any client, including one that is not part of the workload. Resolves on response or timeout. */
  async send(
    client: number,
    node: number,
    request: Request,
    timeoutMs = this.options.timeoutMs,
  ): Promise<ClientOperation> {
    const { cluster, programs, onSuccess } = this.options;
    const operation = this.log.invoke(client, request.route?.(node) ?? node, request);
    await new Promise<void>((resolve) => {
      const cancel = programs.after(timeoutMs, () => {
        operation.error = `no response within ${timeoutMs} ms`;
        resolve();
      });
      cluster.request(operation.process, operation.node, request.body, (response) => {
        cancel();
        this.log.complete(operation, request, response);
        if (operation.outcome === 'ok') {
          onSuccess(operation);
          this.readBack(operation);
        }
        resolve();
      });
    });
    if (operation.outcome === 'open') this.log.abandon(client);
    return operation;
  }

  private scheduleNext(client: number, fromMs = this.options.programs.nowMs()): void {
    const { clients, ratePerSecond, rng, programs } = this.options;
    const meanMs = (1_000 * clients) / ratePerSecond;
    const untilMs = fromMs - meanMs * Math.log(1 - rng.nextFloat());
    const cancel = programs.after(Math.max(0, untilMs - programs.nowMs()), () => {
      this.waiting.delete(client);
      if (this.isStopped) return;
      if (this.isPaused) this.scheduleNext(client);
      else this.sendGenerated(client);
    });
    this.waiting.set(client, { untilMs, cancel });
  }

  private sendGenerated(client: number): void {
    try {
      void this.sendNext(client, this.options.source.next(client));
    } catch (error) {
      this.stop();
      this.options.onError(error);
    }
  }

  /** Makes a client of another node, chosen round-robin, read the written key immediately. */
  private readBack(write: ClientOperation): void {
    const { source, nodes } = this.options;
    const request = source.readBack?.(write);
    if (request === undefined || this.isStopped || this.isPaused) return;
    for (let step = 1; step <= nodes.length; step++) {
      const node = itemAt(nodes, (this.lastChecked + step) % nodes.length);
      const [client, waiting] = [...this.waiting].find(([each]) => this.nodeOf[each] === node) ?? [];
      if (client === undefined || waiting === undefined || node === write.respondedBy) continue;
      this.lastChecked = nodes.indexOf(node);
      waiting.cancel();
      this.waiting.delete(client);
      // The read replaces the client's next request, so the rate is unchanged.
      void this.sendNext(client, request, waiting.untilMs);
      return;
    }
  }

  private async sendNext(client: number, request: Request, dueMs?: number): Promise<void> {
    const { nodes, cluster } = this.options;
    const members = nodes.filter((each) => cluster.isSpare?.(each) !== true);
    const home = itemAt(this.nodeOf, client);
    const node = members.includes(home) ? home : itemAt(members, client % members.length);
    const operation = await this.send(client, node, request);
    const isPinned = Math.floor(client / nodes.length) % 2 === 0;
    if (operation.outcome !== 'ok' && !isPinned)
      this.nodeOf[client] = itemAt(nodes, (nodes.indexOf(node) + 1) % nodes.length);
    this.scheduleNext(client, Math.max(dueMs ?? 0, this.options.programs.nowMs()));
  }
}
