/** The difference between a project and its base revision, and what its processes did with the changed files. */
import type { OldVersion, VersionComparison } from './versions.ts';

export interface ChangeRequest {
  /** Absent if the revision could not be prepared. */
  readonly old: OldVersion | undefined;
  /** Git pathspecs of files that the service does not run, relative to the folder of the test. */
  readonly unrelated: readonly string[];
  /** The test files, the recording and the reports, which belong to neither revision. */
  readonly ownFiles: readonly string[];
}

/** The merge base of the work tree and a revision. */
export interface BaseRevision {
  readonly commit: string;
  /** The earlier and the current content of a YAML file, if it has changed. */
  versionsOf(path: string): Promise<readonly [unknown, unknown] | undefined>;
  readChange(request: ChangeRequest): Promise<CodeChange>;
  /** `key` has all else on which the value depends, apart from files and variables. */
  cacheEntry<Value>(key: string, old: OldVersion): CacheEntry<Value>;
}

export interface CacheEntry<Value> {
  /** Undefined if there is no value, or one of its inputs has changed. */
  read(): Promise<Value | undefined>;
  /** `used` adds to the inputs of the value that was read. */
  write(value: Value, used: readonly string[]): Promise<void>;
}

export interface CodeChange {
  /** The root of the repository, to which all paths are relative. */
  readonly root: string;
  /** The sources and the build outputs that differ. */
  readonly files: readonly ChangedFile[];
  /** `used` is undefined without a trace. `hasBase` is false if the revision does not run. */
  usageOf(used: readonly string[] | undefined, hasBase: boolean): Promise<FileUsage>;
}

export interface ChangedFile {
  readonly path: string;
  /** Only for the languages with a hook, and without blank lines and comments. */
  readonly edits: readonly LineEdit[];
}

/** An added line, or a removed one that followed `line` of the current file. */
export interface LineEdit {
  readonly line: number;
  readonly text: string;
  readonly isRemoved: boolean;
}

export interface FileUsage extends Pick<VersionComparison, 'unbuilt'> {
  /** The changed files on which a process or the migration depends. */
  readonly used: readonly string[];
  /** The changed code of the service that nothing has loaded. */
  readonly unloaded: readonly string[];
  /** The other changed files. */
  readonly unread: readonly string[];
}

export interface FunctionRange {
  readonly file: string;
  readonly name: string;
  /** The first line includes the decorators. */
  readonly from: number;
  readonly to: number;
  /** The number of blanks before its first line. */
  readonly indent: number;
  /** Its first and last line have no other code, as in Python. */
  readonly ownsLines: boolean;
}

/** The tracers of all testbeds add to one coverage. Equal ranges are the same object. */
export class CodeCoverage {
  /** The functions of each changed file that a hook has seen. */
  readonly functions: Map<string, FunctionRange[]> = new Map();
  readonly called: Set<FunctionRange> = new Set();
  /** The added lines that have run, as `FILE:LINE`. */
  readonly lines: Set<string> = new Set();
}

/** Follows the changed files in the processes of one testbed. */
export interface ChangeTracer {
  /** Applies to the processes that start afterwards. */
  start(change: CodeChange, coverage: CodeCoverage): void;
  /** Updates the coverage, and returns the functions that have run since the last call. */
  takeCalls(): Promise<readonly FunctionRange[]>;
  stop(): Promise<void>;
}
