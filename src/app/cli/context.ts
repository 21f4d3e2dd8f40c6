/** The dependencies that commands receive. */
import type { RunReader, RunWriter } from '../../runtime/registry/define-tool.ts';
import type { ToolRegistry } from '../../runtime/registry/tool-registry.ts';
import type { ToolExecutor } from '../../runtime/runs/tool-executor.ts';
import type { WorkerStart } from '../../runtime/runs/worker-data.ts';
import type { JobRunner } from '../../runtime/sweeps/job-runner.ts';
import type { Installation } from '../setup/start-command.ts';
import type { ServeOptions } from './commands/serve-options.ts';
import type { ExitCode } from './exit-code.ts';
import type { Terminal } from './terminal.ts';

/** What a command needs; tests pass their own terminal. */
export interface CommandLine {
  readonly version: string;
  readonly registry: ToolRegistry;
  readonly terminal: Terminal;
  /**
   * Calls tools in this thread, or in a worker if the call has an `interruption`. Calls may read files in the
   * working directory and in `fileRoots`, which the user named. They may take `timeLimitMs`, even if a host would not
   * wait that long.
   */
  readonly createExecutor: (fileRoots?: readonly string[], timeLimitMs?: number) => ToolExecutor;
  /** Calls tools as the server does, in threads. */
  readonly createPooledExecutor: (fileRoots?: readonly string[], programsFolder?: string) => ToolExecutor;
  /** Runs the jobs of sweeps, each on a thread. `access` says which files they may read and where programs start. */
  readonly createJobRunner: (
    threads: number,
    access?: Pick<WorkerStart, 'fileRoots' | 'programScope'>,
  ) => Promise<JobRunner>;
  /** Stores what is too long for an answer. */
  readonly runs: RunWriter & RunReader;
  /** Aborted when the user interrupts; after this call, the first interrupt no longer ends the process. */
  readonly interruption: () => AbortSignal;
  readonly stateDirectory: string;
  readonly nodeVersion: string;
  readonly installation: Installation;
  /** Serves MCP until the client leaves or the process is told to end. */
  readonly serve: (options: ServeOptions) => Promise<void>;
}

/** For the commands: the command line, and how one says with which code the process ends. */
export interface Session extends CommandLine {
  readonly setExitCode: (code: ExitCode) => void;
}
