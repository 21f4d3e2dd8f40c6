/** The data that the simulator pool and its threads exchange. */
import { type Failure, FailureError } from '../../kernel/failure.ts';
import { NotSimulatable } from '../../kernel/sandbox.ts';
import type { PreparedProgram } from './languages.ts';

/** The programs and settings that every thread of a pool loads. */
export interface SimulatorSetup {
  readonly programs: readonly PreparedProgram[];
  /** URL of the module that the thread runs; it calls `startSimulatorThread`. */
  readonly script: string;
  readonly toolName: string;
  /** The absolute path of the invariant file. */
  readonly invariants: string | undefined;
  readonly workload: string | undefined;
}

/** The `workerData` of a simulator thread. */
export interface SimulatorStart extends SimulatorSetup {
  readonly isSimulator: true;
  /** Shared with the watchdog, and indexed by the slots below. */
  readonly activity: Int32Array;
  /** The value of `process.hrtime` at time 0 of the pool's clock. */
  readonly originMs: number;
}

/** The number of the running step within its job, or 0 between steps. */
export const STEP_SLOT = 0;
/** See `HungStep.fingerprint`. */
export const FINGERPRINT_SLOT = 1;
/** The number of the running call into the invariant file, or 0. Such a call may be nested in a step. */
export const HOOK_SLOT = 2;
export const SLOTS = 3;

/** A step that an earlier attempt at the job did not survive. */
export interface HungStep {
  readonly number: number;
  /** Derived from the node's seed and the time, so that a job that diverges does not blame another step. */
  readonly fingerprint: number;
  /** The argument of `NodeHost.hung`. */
  readonly reason: string;
}

export interface JobRequest {
  readonly job: unknown;
  readonly hungSteps: readonly HungStep[];
  /** The start of the first attempt. */
  readonly startedMs: number;
}

export type PoolMessage = JobRequest | 'close';

export type ThreadMessage =
  /** Sent first; see `currentThreadPath`. */
  | { readonly thread: string | undefined }
  | { readonly result: unknown; readonly heapBytes: number }
  | { readonly error: EncodedError };

/** A structured clone would drop the class and the fields of an error. */
export type EncodedError =
  | { readonly failure: Failure }
  | { readonly notSimulatable: string }
  | { readonly name: string; readonly message: string; readonly stack: string | undefined };

export function encodeError(error: unknown): EncodedError {
  if (error instanceof FailureError) return { failure: error.failure };
  if (error instanceof NotSimulatable) return { notSimulatable: error.message };
  const { name, message, stack } = error instanceof Error ? error : new Error(String(error));
  return { name, message, stack };
}

export function decodeError(encoded: EncodedError): Error {
  if ('failure' in encoded) return new FailureError(encoded.failure);
  if ('notSimulatable' in encoded) return new NotSimulatable(encoded.notSimulatable);
  return Object.assign(new Error(encoded.message), encoded);
}

/** A monotonic clock that has the same origin in all threads. */
export function processClockMs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1e3 + nanoseconds / 1e6;
}
