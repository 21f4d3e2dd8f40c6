/** Symbol tables for name resolution. */
import type { Span } from '../syntax/source.ts';
import type { Assumption, Constant, Declaration, Instance, Variable } from '../syntax/syntax-tree.ts';
import type { Instantiation } from './instantiate.ts';

export type Entry = Declaration | InstanceEntry;

/** A named instance, in which I!Op is looked up. */
export interface InstanceEntry {
  readonly kind: 'instance';
  readonly instance: Instance;
  readonly module: ResolvedModule;
  /** The instantiations to apply to its definitions, in order. A nested instance has several. */
  readonly instantiations: readonly Instantiation[];
}

export interface ResolvedModule {
  readonly name: string;
  /** The names that EXTENDS and INSTANCE import: everything that is not LOCAL. */
  readonly exports: ReadonlyMap<string, Entry>;
  /** The constants and variables that an INSTANCE substitutes, including those of extended modules. */
  readonly declared: readonly (Constant | Variable)[];
  readonly assumptions: readonly Assumption[];
  /** All names visible inside the module. */
  readonly scope: Scope;
}

export class Scope {
  readonly #entries: Map<string, Entry>;

  constructor(outer?: Scope) {
    this.#entries = new Map(outer === undefined ? [] : outer.#entries);
  }

  find(name: string): Entry | undefined {
    return this.#entries.get(name);
  }

  names(): Iterable<string> {
    return this.#entries.keys();
  }

  set(name: string, entry: Entry): void {
    this.#entries.set(name, entry);
  }

  /** Leaves a nested scope by restoring the entries that `find` returned before it was entered. */
  restore(earlier: readonly (readonly [name: string, entry: Entry | undefined])[]): void {
    for (const [name, entry] of earlier) {
      if (entry === undefined) this.#entries.delete(name);
      else this.#entries.set(name, entry);
    }
  }
}

export function spanOfEntry(entry: Entry): Span | undefined {
  if (entry.kind === 'instance') return entry.instance.at;
  return 'at' in entry ? entry.at : undefined;
}
