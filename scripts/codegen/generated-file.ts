/** A file that `npm run codegen` writes. */
export interface GeneratedFile {
  /** Path from the root of the repository. */
  readonly path: string;
  readonly content: string;
}

/** Reads a source file, given its path from the repository root. */
export type ReadSource = (path: string) => string;
