/**
 * The workload's clients. Each sends one request at a time and records the response and its timing. Half of them are
 * pinned to their node; the others move to the next node after a failure, and so end up at the leader.
 *
 * As soon as a write is acknowledged, a client of another node reads the key, to catch stale local reads.
 *
 * A request that times out may still take effect, so its client continues as a new process, as in Jepsen. A late
 * response is recorded with its actual time.
 */

import type { Prng } from '../../kernel/prng.ts';
import type { Programs } from '../../kernel/programs.ts';
import type { Outcome, Value } from '../histories/history.ts';
import type { Cluster, NodeResponse } from './cluster.ts';
import { type Body, isDefiniteError, KEY_ALREADY_EXISTS, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED } from './message.ts';
import type { Request, RequestSource } from './workloads/workload.ts';

export interface ClientOperation {
  /** `c3`, or `c3.2` after two indeterminate requests. */
  readonly process: string;
  readonly node: number;
  readonly f: string;
  readonly key: Value | undefined;
  readonly input: Value;
  readonly startMs: number;
  outcome: Outcome;
  output?: Value;
  endMs?: number;
  error?: string;
  /** The node processed the request and rejected it, e.g. a compare-and-set that found another value. */
  isRejected?: true;
  /** The responding node, which differs from `node` if the request was forwarded. */
  respondedBy?: number;
  /** The nodes that the request could have reached before the response was sent. */
  reachedNodes?: readonly number[];
}

export interface ClientsOptions {
  readonly cluster: Cluster;
  readonly programs: Programs;
  readonly source: RequestSource;
  readonly nodes: number;
  readonly clients: number;
  readonly ratePerSecond: number;
  readonly timeoutMs: number;
  readonly rng: Prng;
  readonly onSuccess: (operation: ClientOperation) => void;
}

/** A response that is neither the expected type nor an error. */
export interface InvalidResponse {
  readonly operation: ClientOperation;
  readonly text: string;
}

const REJECTION_CODES: ReadonlySet<unknown> = new Set([KEY_DOES_NOT_EXIST, KEY_ALREADY_EXISTS, PRECONDITION_FAILED]);
const TICK_MS = 0.001;
const INVALID_RESPONSES_MAX = 100;
const QUOTED_LENGTH_MAX = 200;

interface IdleClient {
  readonly untilMs: number;
  readonly cancel: () => void;
}

export class Clients {
  readonly operations: ClientOperation[] = [];
  readonly invalidResponses: InvalidResponse[] = [];
  /** The number of indeterminate requests of each client. */
  private readonly lostSessions = new Map<number, number>();
  private readonly nodeOf: number[];
  /** Idle clients and the times of their next requests. */
  private readonly waiting = new Map<number, IdleClient>();
  /** The node that served the last read-back. */
  private lastChecked = 0;
  private lastTimestampMs = 0;
  private readonly options: ClientsOptions;
  private isStopped = false;
  /** While true, clients send no new requests. */
  isPaused = false;

  constructor(options: ClientsOptions) {
    this.options = options;
    this.nodeOf = Array.from({ length: options.clients }, (_, client) => client % options.nodes);
  }

  start(): void {
    for (let client = 0; client < this.options.clients; client++) this.scheduleNext(client);
  }

  /** Clients finish their pending requests and send no more. */
  stop(): void {
    this.isStopped = true;
  }

  /** Sends a request as any client, including one that is not part of the workload. */
  async send(client: number, node: number, request: Request, timeoutMs?: number): Promise<ClientOperation> {
    const lost = this.lostSessions.get(client) ?? 0;
    const process = lost === 0 ? `c${client + 1}` : `c${client + 1}.${lost}`;
    const operation = await this.request(process, node, request, timeoutMs);
    if (operation.outcome === 'open') this.lostSessions.set(client, lost + 1);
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
      else void this.sendNext(client, this.options.source.next(client));
    });
    this.waiting.set(client, { untilMs, cancel });
  }

  /** Makes a client of another node, chosen round-robin, read the written key immediately. */
  private readBack(write: ClientOperation): void {
    const { source, nodes } = this.options;
    const request = source.readBack?.(write);
    if (request === undefined || this.isStopped || this.isPaused) return;
    for (let step = 1; step <= nodes; step++) {
      const node = (this.lastChecked + step) % nodes;
      const [client, waiting] = [...this.waiting].find(([each]) => this.nodeOf[each] === node) ?? [];
      if (client === undefined || waiting === undefined || node === write.respondedBy) continue;
      this.lastChecked = node;
      waiting.cancel();
      this.waiting.delete(client);
      // The read replaces the client's next request, so the rate is unchanged.
      void this.sendNext(client, request, waiting.untilMs);
      return;
    }
  }

  private async sendNext(client: number, request: Request, dueMs?: number): Promise<void> {
    const { nodes } = this.options;
    const node = this.nodeOf[client] ?? 0;
    const operation = await this.send(client, node, request);
    const isPinned = Math.floor(client / nodes) % 2 === 0;
    if (operation.outcome !== 'ok' && !isPinned) this.nodeOf[client] = (node + 1) % nodes;
    this.scheduleNext(client, Math.max(dueMs ?? 0, this.options.programs.nowMs()));
  }

  /** Resolves on the response or on the timeout. */
  private request(
    process: string,
    node: number,
    request: Request,
    timeoutMs = this.options.timeoutMs,
  ): Promise<ClientOperation> {
    const { cluster, programs } = this.options;
    const { f, key, input, body } = request;
    const operation: ClientOperation = {
      process,
      node,
      f,
      key,
      input,
      startMs: this.nextTimestampMs(),
      outcome: 'open',
    };
    this.operations.push(operation);
    return new Promise((resolve) => {
      const cancel = programs.after(timeoutMs, () => {
        operation.error = `no response within ${timeoutMs} ms`;
        resolve(operation);
      });
      cluster.request(process, node, body, (response) => {
        cancel();
        this.complete(operation, request, response);
        resolve(operation);
      });
    });
  }

  /** A strictly increasing timestamp, so that sequential events never appear concurrent. */
  private nextTimestampMs(): number {
    this.lastTimestampMs = Math.max(this.options.programs.nowMs(), this.lastTimestampMs + TICK_MS);
    return this.lastTimestampMs;
  }

  private complete(
    operation: ClientOperation,
    request: Request,
    { body, node, reachedNodes, error }: NodeResponse,
  ): void {
    const output = readResponse(request, body);
    if (output !== undefined) {
      delete operation.error;
      Object.assign(operation, {
        outcome: 'ok',
        output,
        endMs: this.nextTimestampMs(),
        respondedBy: node,
        reachedNodes,
      });
      this.options.onSuccess(operation);
      this.readBack(operation);
      return;
    }
    operation.error = (error ?? describeResponse(body)).slice(0, QUOTED_LENGTH_MAX);
    if (body.type === 'error') {
      if (!isDefiniteError(body)) return;
      const isRejected = REJECTION_CODES.has(body.code);
      const endMs = this.nextTimestampMs();
      Object.assign(operation, { outcome: 'failed', endMs, ...(isRejected && { isRejected }) });
    } else if (this.invalidResponses.length < INVALID_RESPONSES_MAX)
      this.invalidResponses.push({ operation, text: operation.error });
  }
}

/** An error is described without its message ids, so that equal errors can be counted. */
function describeResponse(body: Body): string {
  if (body.type !== 'error') return JSON.stringify(body);
  const { code = null, text } = body;
  return `error ${JSON.stringify(code)}${typeof text === 'string' && text !== '' ? `: ${text}` : ''}`;
}

/** The output of the request; undefined for an error or a malformed response. */
function readResponse({ body, outputOf, outputWithoutKey }: Request, response: Body): Value | undefined {
  if (response.type === 'error') return response.code === KEY_DOES_NOT_EXIST ? outputWithoutKey : undefined;
  return response.type === `${body.type}_ok` ? outputOf(response) : undefined;
}
