import type { Relay } from './relay.ts';
import type { LaunchOptions, ServerServices } from './server-services.ts';
import type { IsolatedTestbeds, TestbedServices } from './services/testbed.ts';
import type { SimulatorPool, SimulatorRequest } from './simulator-pool.ts';
import type { UserModule } from './user-module.ts';

/** Process management for the programs that the operator allows, and the clock that they run on. */
export interface Programs {
  /** A monotonic clock. */
  nowMs(): number;
  /** Writes a line of the log. Present only at the levels `debug` and `trace`. */
  readonly debug?: ((fields: object, message: string) => void) | undefined;
  /** Start time of the command or call. */
  readonly calledMs: number;
  /** Speed of this clock relative to real time. */
  readonly clockSpeed: number;
  /** Schedules `callback` once and returns a function that cancels it. */
  after(delayMs: number, callback: () => void): () => void;
  /**
   * Starts a command in its own process group, which is killed no later than this process exits. Temporary files go to
   * `temporaryFolder`, if set. `clockSpeed` accelerates the program's clock.
   */
  start(
    command: readonly string[],
    listener: ProgramListener,
    temporaryFolder?: string,
    clockSpeed?: number,
    options?: LaunchOptions,
  ): RunningProgram;
  /** Present if the platform, not a permission, is the reason why `servers` is absent. */
  readonly failOnPlatform?: () => never;
  /** Absent if servers cannot be started. */
  readonly servers?: ServerServices | undefined;
  /** Replaces `servers` on a system that can simulate programs, but cannot `start` them. */
  readonly simulationOnly?: Pick<ServerServices, 'readTestFile'> | undefined;
  readonly testbeds?: TestbedServices | undefined;
  /** Present if another call is likely to follow. */
  readonly warm?: WarmStore | undefined;
  /**
   * Prepares a command for deterministic simulation, under the same rules as `start`, except that its first word need not
   * be executable and may be a directory. Rejects with `NotSimulatable`. The pool is closed at the end of the call.
   */
  openSimulator(request: SimulatorRequest): Promise<SimulatorPool>;
  /** Loads a workload module, which must be in a place from which programs may be started. */
  loadWorkload(path: string): Promise<UserModule>;
  /** Finds an unused port. */
  freePort(): Promise<number>;
  /** Whether a server could bind the port now. Absent if no other program shares the network. */
  readonly isPortFree?: ((port: number) => Promise<boolean>) | undefined;
  /** Creates an empty temporary directory, which is removed at the end of the call. */
  folder(name: string): string;
  /**
   * Starts a TCP proxy to a program's port. A connection is forwarded while `isOpen` returns true for the program that
   * opened it.
   */
  relay(
    toPort: number,
    isOpen: (from: () => RunningProgram | undefined) => boolean,
    latencyMs: () => number,
  ): Promise<Relay>;
}

export interface ProgramListener {
  /** Called for each line of standard output. */
  readonly line: (text: string) => void;
  /** Called for each line of standard error. */
  readonly log: (text: string) => void;
  /** Called once, for example with `exit code 1` or `cannot be started: no such file`. A signal has the code 128 plus its number. */
  readonly ended: (reason: string, code?: number) => void;
}

export interface RunningProgram {
  /** Absent unless the program is a process of the operating system. */
  readonly pid?: number | undefined;
  /** Writes a line to standard input. */
  write(line: string): void;
  /** Suspends the process group until `resume`. */
  pause(): void;
  resume(): void;
  /** Kills all processes of the program. With a signal, asks only its main process to shut down. */
  kill(signal?: StopSignal): void;
}

export const STOP_SIGNALS = ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP', 'SIGUSR1', 'SIGUSR2'] as const;
export type StopSignal = (typeof STOP_SIGNALS)[number];

export interface WarmEntry {
  readonly testbeds: IsolatedTestbeds;
  /** Stops its processes, and never rejects. */
  close(): Promise<void>;
}

/** Keeps the running processes of one entry from one call to the next. Its owner serves one call at a time. */
export interface WarmStore {
  /** Creates programs that outlive the call. */
  createPrograms(): Programs & { close(): void };
  /** Removes the entry, and returns it if it has this key. Any other entry is closed. */
  take<Entry extends WarmEntry>(key: string): Promise<Entry | undefined>;
  keep(key: string, entry: WarmEntry): void;
}
