/** Records the clients' requests and responses as the operations of a history. */

import type { Outcome, Value } from '../histories/history.ts';
import type { NodeResponse } from './cluster.ts';
import { type Body, isDefiniteError, KEY_ALREADY_EXISTS, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED } from './message.ts';
import type { Request } from './workloads/request.ts';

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

/** A response that is neither the expected type nor an error. */
export interface InvalidResponse {
  readonly operation: ClientOperation;
  readonly text: string;
}

const REJECTION_CODES: ReadonlySet<unknown> = new Set([KEY_DOES_NOT_EXIST, KEY_ALREADY_EXISTS, PRECONDITION_FAILED]);
const TICK_MS = 0.001;
const INVALID_RESPONSES_MAX = 100;
const QUOTED_LENGTH_MAX = 200;

export class OperationLog {
  readonly operations: ClientOperation[] = [];
  readonly invalidResponses: InvalidResponse[] = [];
  /** The number of indeterminate requests of each client. */
  private readonly lostSessions = new Map<number, number>();
  private readonly nowMs: () => number;
  private lastTimestampMs = 0;

  constructor(nowMs: () => number) {
    this.nowMs = nowMs;
  }

  invoke(client: number, node: number, { f, key, input }: Request): ClientOperation {
    const lost = this.lostSessions.get(client) ?? 0;
    const process = lost === 0 ? `c${client + 1}` : `c${client + 1}.${lost}`;
    const startMs = this.nextTimestampMs();
    const operation: ClientOperation = { process, node, f, key, input, startMs, outcome: 'open' };
    this.operations.push(operation);
    return operation;
  }

  /** An indeterminate request may still take effect, so its client continues as a new process, as in Jepsen. */
  abandon(client: number): void {
    this.lostSessions.set(client, (this.lostSessions.get(client) ?? 0) + 1);
  }

  complete(operation: ClientOperation, request: Request, { body, node, reachedNodes, error }: NodeResponse): void {
    const output = readResponse(request, body);
    if (output !== undefined) {
      delete operation.error;
      const endMs = this.nextTimestampMs();
      Object.assign(operation, { outcome: 'ok', output, endMs, respondedBy: node, reachedNodes });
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

  /** A strictly increasing timestamp, so that sequential events never appear concurrent. */
  private nextTimestampMs(): number {
    this.lastTimestampMs = Math.max(this.nowMs(), this.lastTimestampMs + TICK_MS);
    return this.lastTimestampMs;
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

export function successes(operations: readonly ClientOperation[]): ClientOperation[] {
  return operations.filter(({ outcome }) => outcome === 'ok');
}
