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
  /** The earlier and the current content of a YAML file, if it has changed. A new file has not. */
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
  /** The sources and the build outputs that differ in more than comments, formatting and erased types. */
  readonly files: readonly ChangedFile[];
  /** `FILE:LINE`, in the source of a build if that has a source map. */
  locate(each: ChangedFunction): string;
  /**
   * Parses the project's files among the `used` paths that have the language of one of the `targets`. Undefined if such
   * a file cannot be parsed.
   */
  readNames(used: readonly string[], targets: readonly ChangedFunction[]): Promise<NameGraph | undefined>;
  /** `used` is undefined without a trace. `hasBase` is false if the revision does not run. */
  usageOf(used: readonly string[] | undefined, hasBase: boolean): Promise<FileUsage>;
}

export interface ChangedFile {
  readonly path: string;
  /** Absent if the file could not be parsed, as in a language without a hook. */
  readonly syntax: SyntaxChange | undefined;
  /** No request needs to run a migration or an `unrelated` file. `code` includes a compiled program. */
  readonly kind: 'code' | 'data' | 'migration' | 'unrelated';
}

export interface SyntaxChange {
  /** The change outside all functions. */
  readonly edit: Edit | undefined;
  /** The edited functions, and those that enclose one. */
  readonly functions: readonly ChangedFunction[];
}

/** The change to the statements of one function or module, without those of its inner functions. */
export interface Edit {
  /** The lines of the added statements. */
  readonly lines: readonly number[];
  readonly hasShrunk: boolean;
  /** It only adds declarations under new names, or moves or removes those that have no effect by themselves. */
  readonly onlyDeclares: boolean;
}

export interface FileUsage extends Pick<VersionComparison, 'unbuilt'> {
  /** The changed files on which a process or the migration depends. */
  readonly used: readonly string[];
  /** The untested files: the changed code and data of the service that no process has read. */
  readonly unloaded: readonly string[];
  /** The changed or deleted files that no process has read, but that the loaded code names. A race may still read them. */
  readonly named: readonly string[];
  /** The other changed files, such as documentation. */
  readonly unread: readonly string[];
}

export interface FunctionRange {
  readonly name: string;
  /** The first line includes the decorators. */
  readonly from: number;
  readonly to: number;
  /** One line of JavaScript may have several functions. */
  readonly offsets?: Readonly<Record<'start' | 'body' | 'end', number>>;
}

export interface ChangedFunction extends FunctionRange {
  readonly file: string;
  readonly parent: ChangedFunction | undefined;
  readonly isNew: boolean;
  readonly edit: Edit | undefined;
}

/** A place that uses a function or its name. */
export interface Site {
  /** Absent outside all functions. */
  readonly owner?: NamedFunction | undefined;
  /** The path with which a call or a decorator registers it, and the name of that function, such as `get` or `use`. */
  readonly route?: { readonly path: string; readonly registrar: string } | undefined;
  /** The HTTP method for which a hand-written router takes its branch. */
  readonly method?: string | undefined;
  /** It is a call in the top-level code, outside all loops and error handlers, which only the startup can make. */
  readonly isStartupCall?: boolean | undefined;
  /** The name under which it is imported, exported or assigned. */
  readonly alias?: string | undefined;
}

export function asHttpMethod(text: string): string | undefined {
  return ['GET', 'PUT', 'POST', 'PATCH', 'DELETE'].find((method) => method === text);
}

export interface NamedFunction extends ChangedFunction {
  /** The uses of the definition itself, such as a callback has. */
  readonly sites: readonly Site[];
}

/** The functions of the loaded files, and the names that they use. Equal names are not told apart. */
export interface NameGraph {
  /** By file. */
  readonly functions: ReadonlyMap<string, readonly NamedFunction[]>;
  /** The uses of a name in the language of `file`. */
  mentionsOf(name: string, file: string): readonly Site[];
  find(changed: ChangedFunction): NamedFunction | undefined;
}

/** The tracers of all testbeds add to one coverage. */
export class CodeCoverage {
  /** The changed files whose calls a hook reports. */
  readonly files: Set<string> = new Set();
  readonly called: Set<ChangedFunction> = new Set();
  /** The added lines that have run, as `FILE:LINE`. */
  readonly lines: Set<string> = new Set();
}

/** Follows the changed files in the processes of one testbed. */
export interface ChangeTracer {
  /** Applies to the processes that start afterwards. */
  start(change: CodeChange, coverage: CodeCoverage): void;
  /** Also follows these functions in the processes that start afterwards, until the next call. */
  watch(others: NameGraph['functions']): void;
  /** Updates the coverage, and returns the functions that have run since the last call. */
  takeCalls(): Promise<readonly ChangedFunction[]>;
  stop(): Promise<void>;
}
