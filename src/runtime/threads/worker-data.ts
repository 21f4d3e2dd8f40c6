/** Data passed to a worker thread at startup and for each part of a call. */

import type { ProgramScope } from '../files/find-program.ts';
import type { ResultForm } from '../registry/call-tool.ts';
import type { SourcesOptions } from '../sources/telemetry-sources.ts';

/** Startup data for a new thread. */
export interface WorkerStart {
  /** URL of the module that the thread runs. */
  readonly script: string;
  readonly runDirectory: string;
  /** Directories in which calls may read files. */
  readonly fileRoots: readonly string[];
  /** Base of relative paths; by default the first of `fileRoots`. */
  readonly workingDirectory?: string | undefined;
  /** Directory from which calls may start programs. */
  readonly programsFolder?: string | undefined;
  /** The telemetry stores from which calls may fetch. */
  readonly sources?: SourcesOptions | undefined;
  /** The recipes that calls may run. */
  readonly stores?: readonly string[] | undefined;
  /** Overrides `programsFolder` for a sweep, whose local jobs are not confined. */
  readonly programScope?: ProgramScope | undefined;
  /** Extra threads that a call may start for its parts; defaults to one per core. */
  readonly threadsPerCall?: number | undefined;
  /** The default and the limit of `context.threads`, if lower than one per core and `threadsPerCall`. */
  readonly toolThreads?: { readonly defaultCount: number; readonly countMax: number };
  /** Overrides the default time limit for calls that do not set their own. */
  readonly timeLimitMs?: number | undefined;
  /** Default `limited`. */
  readonly form?: ResultForm | undefined;
}

/** One part of a call, see `ToolDefinition.part`. */
export interface WorkerPart {
  readonly toolName: string;
  readonly partText: string;
  /** The part's share of the time. */
  readonly availableMs: number;
  /** The time limit of the whole call, which a result names. */
  readonly limitMs: number;
  readonly cancelled: Int32Array;
}
