/** The facts about a project from which a test file is drafted. */

export interface Guess {
  readonly value: string;
  /** The file that suggested the value. */
  readonly source: string;
}

/** A container of the compose file, whose value is its image. */
export interface Container extends Guess {
  /** Its name, and each port that it publishes, as in `localhost:5433`. */
  readonly addresses: readonly string[];
}

export interface StoreKind {
  readonly name: string;
  readonly urlVariable: string;
  readonly isSql: boolean;
  readonly isEmbedded?: true;
  readonly address: { readonly pattern: RegExp; readonly prefix: string; readonly port?: number };
}

export interface Project {
  readonly directory: string;
  /** The stores that a test file can have. */
  readonly storeKinds: readonly StoreKind[];
  /** Relative paths, the shallowest first. */
  readonly files: readonly string[];
  readonly unreadableFiles: ReadonlySet<string>;
  readonly scripts: Readonly<Record<string, string>>;
  /** The text of each manifest, without comments. */
  readonly manifests: readonly Guess[];
  readonly images: readonly Container[];
  /** The variables of the example file, and those of the application's containers. */
  readonly variables: ReadonlyMap<string, Guess>;
  /** The variables of `.env`. */
  localVariables(): Readonly<Record<string, string | undefined>>;
  has(path: string): boolean;
  /** A missing file is empty. */
  read(path: string): string;
  find(name: RegExp, content?: RegExp): string | undefined;
  /** Returns the manifest that names the package. */
  dependsOn(pattern: RegExp): string | undefined;
}
