/** The difference between a project and an earlier revision, and what its processes did with the changed files. */

export interface CodeChange {
  readonly commit: string;
  /** The root of the repository, to which all paths are relative. */
  readonly root: string;
  readonly files: readonly ChangedFile[];
  /** The files that git tracks, or would track. */
  readonly sources: readonly string[];
}

export interface ChangedFile {
  readonly path: string;
  /** It lists or pins dependencies, so it takes effect without being read. */
  readonly isManifest: boolean;
  /** Without blank lines and comments. */
  readonly edits: readonly LineEdit[];
}

/** A line of the current file is new or changed, or else the `removed` lines followed it. */
export interface LineEdit {
  readonly line: number;
  readonly removed?: readonly string[];
  readonly isImport?: boolean;
}

export interface FunctionRange {
  readonly file: string;
  readonly name: string;
  /** The first line includes the decorators. */
  readonly from: number;
  readonly to: number;
  /** The number of blanks before its first line. */
  readonly indent: number;
}

export interface CodeUsage {
  /** The functions of each changed file that a process has loaded as code. */
  readonly functions: ReadonlyMap<string, readonly FunctionRange[]>;
  /** The other changed files that a process or the migration may depend on. */
  readonly inputs: readonly string[];
}

/** Follows the changed files in the processes of one testbed, from their first start. */
export interface ChangeTracer {
  /** Returns the functions that have run since the last call. */
  takeCalls(): Promise<readonly FunctionRange[]>;
  /** Ends the tracing. */
  finish(): Promise<CodeUsage>;
}
