/** The clients of a simulated run. Each has at most one request in flight; more clients are added when all are busy. */

import { itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { Body } from '../../message.ts';
import { type ClientOperation, OperationLog } from '../../operation-log.ts';
import type { Request, RequestSource } from '../../workloads/request.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

export interface SimulatedClientsOptions {
  readonly cluster: SimulatedCluster;
  readonly source: RequestSource;
  readonly clients: number;
  readonly timeoutUs: number;
  readonly rng: Prng;
}

export interface LoadRequest {
  readonly atUs: number;
  readonly node: number;
  readonly body: Body;
  readonly session: number | undefined;
}

export class SimulatedClients {
  readonly log: OperationLog;
  readonly source: RequestSource;
  readonly timeoutUs: number;
  /** The node that last acknowledged a write. */
  lastAcknowledged: number | undefined;
  /** The simulated time of the last scheduled request of the background load. */
  loadEndUs = 0;
  /** The requests that the background load has sent, in order. */
  readonly load: LoadRequest[] = [];
  /** The last operation of each client. */
  private readonly latest: (ClientOperation | undefined)[] = [];
  private readonly options: SimulatedClientsOptions;

  constructor(options: SimulatedClientsOptions) {
    this.options = options;
    this.source = options.source;
    this.timeoutUs = options.timeoutUs;
    this.log = new OperationLog(() => options.cluster.nowUs / 1_000);
  }

  send(
    node: number,
    request: Request,
    client = this.idleClient(0),
    onSuccess?: (operation: ClientOperation) => void,
  ): ClientOperation {
    const operation = this.log.invoke(client, request.route?.(node) ?? node, request);
    this.latest[client] = operation;
    this.options.cluster.request(operation.process, operation.node, request.body, (response) => {
      this.log.complete(operation, request, response);
      if (operation.outcome !== 'ok') return;
      if (operation.f !== 'read') this.lastAcknowledged = response.node;
      onSuccess?.(operation);
    });
    return operation;
  }

  /** Schedules `count` requests of the workload at random times within the duration, to `node` or to random nodes. */
  startLoad(count: number, durationUs: number, node: number | undefined): void {
    const { cluster, rng, clients, source } = this.options;
    const anyNode = (): number => itemAt(cluster.clientNodes, rng.nextInt(cluster.clientNodes.length));
    const send: SimulatedClients['send'] = (to, request, ...rest) => {
      this.load.push({ atUs: cluster.nowUs, node: to, body: request.body, session: request.session });
      return this.send(to, request, ...rest);
    };
    // A read at another node right after a write exposes stale local reads.
    const readBack = (write: ClientOperation): void => {
      const read = source.readBack?.(write);
      if (read !== undefined && rng.nextInt(2) === 0) cluster.after(0, () => send(anyNode(), read));
    };
    for (let index = 0; index < count; index++) {
      cluster.after(Math.floor(rng.nextFloat() * durationUs), () => {
        const client = this.idleClient(rng.nextInt(clients));
        send(node ?? anyNode(), source.next(client), client, readBack);
      });
    }
    this.loadEndUs = Math.max(this.loadEndUs, cluster.nowUs + durationUs);
  }

  /** The first client from `first` on whose last request has completed or timed out. */
  idleClient(first: number): number {
    const { cluster, timeoutUs } = this.options;
    for (let client = first; ; client++) {
      const operation = this.latest[client];
      if (operation?.outcome !== 'open') return client;
      if (isPending(operation) && cluster.nowUs - operation.startMs * 1_000 < timeoutUs) continue;
      this.log.abandon(client);
      this.latest[client] = undefined;
      return client;
    }
  }
}

/** Whether the request has had no response of any kind. */
export function isPending({ outcome, error }: ClientOperation): boolean {
  return outcome === 'open' && error === undefined;
}
