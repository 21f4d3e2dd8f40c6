/**
 * The interface between the deterministic simulation (`src/engines/harness/drivers/simulated`) and the sandboxes that run a
 * user's unchanged program (`src/runtime/sandboxes`). A node's behavior depends only on its seed, its disk, and the
 * times and lines of its steps.
 */
import type { FileCoverage } from './code-coverage.ts';
import type { FileSystem } from './simulated-disk.ts';

/** The wall-clock time at virtual time 0: 2025-01-01T00:00:00Z. */
export const VIRTUAL_EPOCH_MS = 1_735_689_600_000;

/** Asks a process to shut down: SIGTERM in JavaScript and Python, and the end of standard input in Go, which has no signals. */
export const SHUTDOWN = Symbol('shutdown');

/** A line of standard input, or the request to shut down. */
export type NodeInput = string | typeof SHUTDOWN;

/** A program that is loaded in the current thread and can be started any number of times. */
export interface Sandbox {
  /** Creates a new process, which shares no state with earlier ones. No code runs before its first step. */
  start(host: NodeHost): SandboxedNode;
  /**
   * Returns the sites of the user's files that any process ran since the previous call, even a killed one. A file in which
   * nothing ran may be absent.
   */
  takeCoverage?(): readonly FileCoverage[];
  /**
   * Ignores the code that runs until the returned function is called. A process that crashes during a step finishes it
   * with a disk that fails every call, which must not count as a test of its error handling.
   */
  suspendCoverage?(): () => void;
  /** Returns the deviations from a real process since the previous call, as clauses for a result's `assumptions`. */
  takeAssumptions?(): readonly string[];
  close(): void;
}

/** The environment of one process. The callbacks are called during a step, in program order with its disk operations. */
export interface NodeHost {
  /** The node's index. At most one process per index is running, so a sandbox may cache resources by it. */
  readonly index: number;
  /** The index of the process's command, if the sandbox has loaded several. Defaults to 0. */
  readonly program?: number;
  /** A 32-bit seed for all randomness in the process, including thread scheduling. */
  readonly seed: number;
  readonly files: FileSystem;
  /** The error of the wall clock, read at the start of each step. It may be negative. Monotonic clocks and timers ignore it. */
  readonly wallOffsetUs?: () => number;
  /** Receives a line of standard output, without the newline. */
  readonly send: (line: string) => void;
  /** Receives a line of standard error. */
  readonly log: (line: string) => void;
  /** Called at most once, e.g. with `exit code 1`. The process gets no further steps. */
  readonly exited: (reason: string) => void;
  /** Called instead of `exited` if a step never ends, e.g. with `ran for 3 s without waiting`. */
  readonly hung: (reason: string) => void;
}

export interface SandboxedNode {
  /**
   * Sets the clock to `nowUs`, fires the timers that are due, delivers `input`, and runs the process
   * until all of it is waiting. Returns the time of its next timer, or Infinity. Times are integer microseconds.
   *
   * Computation takes no virtual time, except that each clock read is at least 1 µs after the previous one. The returned
   * time is after `nowUs`. Throws `NotSimulatable` if the program uses something that the sandbox does not provide.
   */
  step(nowUs: number, input?: NodeInput): number;
  /** Kills the process without running any of its code. Never called during a step. */
  stop(): void;
}

/** The program cannot be simulated. The message completes "The program cannot be simulated, because …". */
export class NotSimulatable extends Error {
  override readonly name = 'NotSimulatable';
}

/** The exports of a user's invariant file. A hook reports a violation by throwing, or by returning a string or an error. */
export interface InvariantHooks {
  readonly onMessage?: (message: unknown, cluster: unknown) => unknown;
  readonly onState?: (node: string, state: unknown, cluster: unknown) => unknown;
  readonly onCrash?: (node: string, cluster: unknown) => unknown;
}

export const HOOK_NAMES = ['onMessage', 'onState', 'onCrash'] as const satisfies readonly (keyof InvariantHooks)[];

export interface InvariantFile extends InvariantHooks {
  /** The exported functions that are not hooks, and that no hook refers to. */
  readonly unusedExports?: readonly string[] | undefined;
}
