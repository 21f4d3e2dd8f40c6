/** The files on which a stored result depends. */

/** A signature for each path. For a folder, it covers its existence; with `/`, its list; and with `/.`, its times. */
export type Inputs = readonly (readonly [
  path: string,
  signature: string,
  outline?: Outline | undefined,
  digest?: string,
])[];

/** A Python file without the bodies of the functions that did not run. */
export interface Outline {
  readonly hash: string;
  /** For each omitted body: the number of lines since the previous one, and the indentation of its `def`. */
  readonly gaps: readonly (readonly [lines: number, indent: number])[];
}

/** Nothing is traced without isolation, so a fingerprint of the whole `tree` then replaces the inputs. */
export type Dependencies = { readonly inputs: Inputs } | { readonly tree: string };

export interface ProjectState {
  /** The version of quorate. */
  readonly version: string;
  /** Adds the paths that a test has used to its `earlier` dependencies. Undefined if the tree has too many files. */
  readonly dependencies: (used: readonly string[] | undefined, earlier?: Dependencies) => Dependencies | undefined;
  /** Names something that has changed. */
  readonly findChanged: (dependencies: Dependencies) => string | undefined;
  /** A fingerprint of the variables that its processes inherit. */
  readonly environment: string;
  /** The paths that quorate itself writes, which are no dependencies. */
  readonly outputs: readonly string[];
}
