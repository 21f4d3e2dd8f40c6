/** The threads that run deterministic simulations of one program, and the services available inside them. */
import type { InvariantFile, Sandbox } from './sandbox.ts';
import type { SimulatedDisk } from './simulated-disk.ts';
import type { UserModule } from './user-module.ts';

export interface SimulatorRequest {
  /** The tool whose `simulate` function runs the jobs. */
  readonly toolName: string;
  readonly command: readonly string[];
  /** Further commands, which may be in other languages. `NodeHost.program` numbers them from 1. */
  readonly otherCommands?: readonly (readonly string[])[] | undefined;
  /** The working directory of the commands, and the base of their paths; by default the directory of the call. */
  readonly directory?: string | undefined;
  /** The path of the user's invariant file. */
  readonly invariants?: string | undefined;
  /** The path of the user's workload module. */
  readonly workload?: string | undefined;
  /** Defaults to one per core. */
  readonly threads?: number | undefined;
  /** Closes the pool. A tool's context supplies the signal of the call. */
  readonly signal?: AbortSignal | undefined;
}

export interface SimulatorPool {
  /** `JavaScript`, `TypeScript`, `Go` or `Python`, or a list of them. */
  readonly language: string;
  /** The limits of this language's simulation, as clauses for a result's `assumptions`. */
  readonly assumptions: readonly string[];
  /** The working directory of the simulated processes. */
  readonly directory: string;
  readonly threads: number;
  /** Whether a command is a source directory, which cannot be started as a real process. */
  readonly isSourceOnly: boolean;
  /**
   * Runs the tool's `simulate` function on a free thread; jobs and results are structured clones. Rejects with
   * `NotSimulatable`, or with the job's own error.
   *
   * A job must be deterministic. If a step loops endlessly or exhausts the memory, the thread is replaced and the job is
   * run again, and that step then calls `NodeHost.hung` instead of running. Each such step costs about 3 s, and a third
   * one in the same job rejects it with `NotSimulatable`.
   */
  run(job: unknown): Promise<unknown>;
  /** Stops the threads, and rejects the unfinished jobs. */
  close(): Promise<void>;
}

/** The context of a job. */
export interface SimulatorContext {
  readonly sandbox: Sandbox;
  /**
   * Creates a disk that shows the machine's files as read-only originals, except for the `hidden` files and the contents
   * of `hidden` directories. Nothing is written to the machine.
   */
  readonly createDisk: (hidden: readonly string[]) => SimulatedDisk;
  /** Evaluates the invariant file again, so that its variables are reset. Absent if there is no such file. */
  readonly loadInvariants?: (() => InvariantFile) | undefined;
  /** The same object in every job of a thread. Absent for a built-in workload. */
  readonly workload?: UserModule | undefined;
  /**
   * Real time on the clock of `Programs.nowMs`, for ending a job at its deadline. In a repeated job, it stands still until
   * the hung step is reached.
   */
  readonly nowMs: () => number;
}
