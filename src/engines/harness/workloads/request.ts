/** The requests that a workload generates. */

import type { Prng } from '../../../kernel/prng.ts';
import type { Outcome, Value } from '../../histories/history.ts';
import type { Body } from '../message.ts';

/** A request, both as a history operation and as a message body. */
export interface Request {
  readonly f: string;
  readonly key?: Value;
  readonly input: Value;
  readonly body: Body;
  /** Extracts the output from a response; undefined if a field is missing or has the wrong type. */
  readonly outputOf: (response: Body) => Value | undefined;
  /** The output for a key-does-not-exist error. If absent, that error is a rejection. */
  readonly outputWithoutKey?: Value;
}

/**
 * Generates requests. It tracks earlier writes and reads, so that values are unique and compare-and-sets can succeed.
 */
export interface RequestSource {
  next(client: number): Request;
  /** The request with this body, for scenarios; undefined if the workload has no such request. */
  readonly requestFor: (body: Body) => Request | undefined;
  /** Requests that show progress and read back the state after a simulated schedule, if there is no `finalRead`. */
  readonly closingRequests?: (operations: readonly OperationSummary[]) => readonly Request[];
  /** Requests that together read all data of a server. Absent if the workload leaves no data. */
  readonly readAll?: (operations: readonly OperationSummary[]) => readonly Request[];
  /** A read of the key that was just written; undefined if the operation wrote nothing. */
  readonly readBack?: (write: AcknowledgedWrite) => Request | undefined;
  /** The final read, which is sent to each node after the workload ends. */
  readonly finalRead?: (node: number) => Request;
  /** Each final read continues where the previous one ended, so no convergence delay is needed between them. */
  readonly isPaged?: true;
  /** Whether the final reads, one per node, are complete. They are repeated until they are. */
  readonly isComplete?: (responses: readonly Value[], operations: readonly OperationSummary[]) => boolean;
}

/** An operation that was acknowledged. */
export interface AcknowledgedWrite {
  readonly f: string;
  readonly key: Value | undefined;
}

/** The fields of a history operation that workloads need. */
export interface OperationSummary {
  readonly f: string;
  readonly key?: Value | undefined;
  readonly input: Value;
  readonly output?: Value | undefined;
  readonly outcome: Outcome;
}

export interface WorkloadOptions {
  readonly rng: Prng;
  readonly clients: number;
  /** The requests go to the client programs of servers, not to Maelstrom nodes. */
  readonly forServers?: boolean;
  readonly keys?: number | undefined;
  readonly operationsPerTransactionMax?: number | undefined;
  readonly writesPerKeyMax?: number | undefined;
}

export function plainRequest(f: string, input: Value, body: Body): Request {
  return { f, input, body, outputOf: () => null };
}
