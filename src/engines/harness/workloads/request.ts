/** The requests that a workload generates. */

import type { Prng } from '../../../kernel/prng.ts';
import type { Outcome, Value } from '../../histories/history.ts';
import type { Deployment } from '../deployment.ts';
import type { Body } from '../message.ts';
import type { Role } from '../roles.ts';
import type { Step } from '../scenario.ts';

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
  /** The error codes that show that the value differed from the expected one. */
  readonly mismatchCodes?: readonly number[];
  /** The request does not continue the earlier ones of its client, so the history gives it a new process. */
  readonly startsProcess?: true;
  /** Classifies a response, instead of Maelstrom's conventions. `usual` is the outcome by those conventions. */
  readonly classify?: (response: Body, usual: Outcome) => { readonly outcome: Outcome; readonly isRejected: boolean };
  /** Maps the node that a client would use to the receiver that the request names. */
  readonly route?: (node: number) => number;
  /** The number of the session that generated the request. */
  readonly session?: number;
  /** Called when the request is sent, with a view of its operation that shows the outcome later. */
  readonly onSend?: (operation: OperationSummary) => void;
  /** Called when a response of any kind has been recorded. */
  readonly onResponse?: (response: Body) => void;
}

/** The request that a session or a script sends next. */
export interface NextRequest {
  readonly request: Request;
  /** The time to wait before it, counted from the previous response. */
  readonly delayMs: number;
}

/** A generator of requests that depend on earlier responses. */
export interface Script {
  /** Undefined once the generator has ended. */
  readonly next: NextRequest | undefined;
  /** The generator ended because it did not catch the failure of a request. */
  readonly isAborted: boolean;
  /** Continues with the outcome of `next`. */
  resume(operation: OperationSummary, response?: Body): void;
}

export type SessionState =
  | { readonly kind: 'ready'; readonly request: Request; readonly dueMs: number }
  | { readonly kind: 'waiting' | 'ended' };

/** Numbered scripts that run concurrently. The requests of one depend only on its number and on its responses. */
export interface Sessions {
  /** Starts the session if its number is new. */
  stateOf(session: number): SessionState;
  has(session: number): boolean;
  /** The sessions that have started and not ended. */
  open(): number[];
}

/** The phases before and after the workload, in which each request is repeated until it succeeds. */
export type Phase = 'setup' | 'final';

/**
 * Generates requests. It tracks earlier writes and reads, so that values are unique and compare-and-sets can succeed.
 */
export interface RequestSource {
  next(client: number): Request;
  readonly sessions?: Sessions;
  /** Starts the script of a phase; undefined if the workload has none. */
  readonly script?: (phase: Phase) => Script | undefined;
  /** The workload's own check, given the history and the successful operations of the final script. */
  readonly check?: (operations: readonly TimedOperation[], final: readonly TimedOperation[]) => CheckResult;
  /** The request with this body, for scenarios; undefined if the workload has no such request. */
  readonly requestFor: (body: Body) => Request | undefined;
  /** A write that shows whether a node serves, and leaves the data of a scenario alone. */
  readonly probe?: () => Request;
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
  readonly error?: string | undefined;
  /** The response came after the session had treated the request as timed out. */
  isTimedOut?: true;
}

export interface TimedOperation extends OperationSummary {
  readonly node: number;
  readonly session?: number | undefined;
  readonly startMs: number;
  readonly endMs?: number | undefined;
}

export interface CheckResult {
  /** `operation` is an index into the history. */
  readonly violation?: { readonly text: string; readonly operation?: number | undefined };
  /** Whether the check read the outcome or the response of any operation. */
  readonly hasExamined: boolean;
}

export interface WorkloadOptions {
  readonly rng: Prng;
  readonly clients: number;
  readonly nodes: readonly string[];
  readonly roles?: readonly Role[] | undefined;
  readonly deployment?: Deployment | undefined;
  readonly nowMs: () => number;
  /** A session treats a request as indeterminate after this time. */
  readonly timeoutMs: number;
  /** The requests go to the client programs of servers, not to Maelstrom nodes. */
  readonly forServers?: boolean;
  /** The scenario, whose elements the generated requests must not add again. */
  readonly steps?: readonly Step[] | undefined;
  readonly keys?: number | undefined;
  readonly operationsPerTransactionMax?: number | undefined;
  readonly writesPerKeyMax?: number | undefined;
}

/** The key of probes, above those that people choose. */
export const PROBE_KEY = 1_000;

export function plainRequest(f: string, input: Value, body: Body): Request {
  return { f, input, body, outputOf: () => null };
}
