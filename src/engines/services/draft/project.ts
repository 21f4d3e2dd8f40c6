/** The facts about a project from which a test file is drafted. */
import type { StoreTraits } from '../../../kernel/testbed.ts';

export interface Guess {
  readonly value: string;
  /** The file that suggested the value. */
  readonly source: string;
}

export interface StoreKind extends StoreTraits {
  readonly name: string;
  readonly address: { readonly pattern: RegExp; readonly prefix: string };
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
  readonly images: readonly Guess[];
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
