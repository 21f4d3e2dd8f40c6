/** Data passed to a worker thread at startup and for each part of a call. */
import type { ProgramPlace } from './find-program.ts';

/** Data for a new thread. */
export interface WorkerStart {
  /** URL of the module that the thread runs. */
  readonly script: string;
  readonly runDirectory: string;
  /** Folders in which calls may read files. */
  readonly fileRoots: readonly string[];
  /** Base of relative paths; by default the first of `fileRoots`. */
  readonly workingDirectory?: string | undefined;
  /** Folder whose programs calls may start. */
  readonly programsFolder?: string | undefined;
  /** Replaces `programsFolder` for a local sweep, whose programs are not confined to a folder. */
  readonly programPlace?: ProgramPlace | undefined;
  /** Further threads that a call may start for its parts; by default one a core. */
  readonly threadsPerCall?: number | undefined;
  /** For calls that state no time limit of their own, in place of the usual one. */
  readonly timeLimitMs?: number | undefined;
}

/** One part of a call, see `ToolDefinition.part`. */
export interface WorkerPart {
  readonly toolName: string;
  readonly partText: string;
  readonly limitMs: number;
  readonly cancelled: Int32Array;
}
