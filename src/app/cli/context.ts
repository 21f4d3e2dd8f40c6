/** The dependencies that commands receive. */

import type { Command } from 'commander';
import type { ResultForm } from '../../runtime/registry/call-tool.ts';
import type { RunReader, RunWriter } from '../../runtime/registry/define-tool.ts';
import type { FindTool, ToolListing } from '../../runtime/registry/tool-registry.ts';
import type { SourcesOptions } from '../../runtime/sources/telemetry-sources.ts';
import type { JobRunner } from '../../runtime/sweeps/job-runner.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import type { WorkerStart } from '../../runtime/threads/worker-data.ts';
import type { Installation } from '../setup/start-command.ts';
import type { CommandOutlines } from './command-outline.ts';
import type { ServeOptions } from './commands/serve-options.ts';
import type { ExitCode } from './exit-code.ts';
import type { Terminal } from './terminal.ts';

export interface CliContext {
  readonly version: string;
  readonly registry: ToolListing;
  /** Replaces the commands that do not run. If absent, all commands are loaded. */
  readonly commandOutlines?: CommandOutlines | undefined;
  readonly findTool: FindTool;
  readonly terminal: Terminal;
  /**
   * Creates an executor that runs tools on this thread, or in a worker if the call has an `interruption`. Calls may
   * read files in the working directory and in the user-specified `fileRoots`. `timeLimitMs` may exceed a host's
   * timeout. The file of the `sources` defaults to `QUORATE_SOURCES`.
   */
  readonly createExecutor: (
    fileRoots?: readonly string[],
    timeLimitMs?: number,
    form?: ResultForm,
    sources?: Partial<Pick<SourcesOptions, 'file' | 'saveFolder'>>,
  ) => ToolExecutor;
  /** Lets the calls of later executors leave processes running for each other, until `clear`. */
  readonly keepWarm: () => Promise<{ clear(): Promise<void> }>;
  /** Creates an executor that runs tools in a worker pool, as the server does. */
  readonly createPooledExecutor: (
    fileRoots?: readonly string[],
    programsFolder?: string,
    sourcesFile?: string,
  ) => ToolExecutor;
  /**
   * Creates a runner for sweep jobs, one per thread. `access` limits the files that jobs may read and the programs that
   * they may start.
   */
  readonly createJobRunner: (
    threads: number,
    access?: Pick<WorkerStart, 'fileRoots' | 'programScope'>,
  ) => Promise<JobRunner>;
  /** Stores data that is too long for a result. */
  readonly runs: RunWriter & RunReader;
  /** Returns a signal that aborts on SIGINT, SIGTERM or SIGHUP. After this call, the first one no longer terminates the process. */
  readonly interruption: () => AbortSignal;
  readonly stateDirectory: string;
  readonly nodeVersion: string;
  readonly installation: Installation;
  /** Present in a forwarded command. Relays a port of the user's machine to `origin`, and returns the origin there. */
  readonly publish?: (origin: string, port: number) => Promise<string>;
  /** Serves MCP until the client disconnects or the process receives a termination signal. */
  readonly serve: (options: ServeOptions) => Promise<void>;
}

/** The CLI context plus access to the command that is running. */
export interface CommandContext extends CliContext {
  readonly setExitCode: (code: ExitCode) => void;
  readonly runningCommand: () => Command;
}
