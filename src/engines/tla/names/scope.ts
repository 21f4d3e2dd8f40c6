/** What each name means at the place that is being linked. */
import type { Place } from '../syntax/source.ts';
import type { Assumption, Constant, Declaration, Instance, Variable } from '../syntax/syntax-tree.ts';
import type { Instantiation } from './instantiate.ts';

export type Entry = Declaration | InstanceEntry;

/** A named instance: what I!Op is looked up in. */
export interface InstanceEntry {
  readonly kind: 'instance';
  readonly instance: Instance;
  readonly module: LinkedModule;
  /** Through which its definitions go, one after another: more than one for an instance inside an instance. */
  readonly instantiations: readonly Instantiation[];
}

export interface LinkedModule {
  readonly name: string;
  /** What EXTENDS and INSTANCE bring: everything that is not LOCAL. */
  readonly exports: ReadonlyMap<string, Entry>;
  /** Its constants and variables, and those of the modules that it extends: what an INSTANCE replaces. */
  readonly declared: readonly (Constant | Variable)[];
  readonly assumptions: readonly Assumption[];
  /** What names mean inside it. */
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

  /** Leaves a part of an expression in which names meant something else: gives them back what `find` told before. */
  restore(earlier: readonly (readonly [name: string, entry: Entry | undefined])[]): void {
    for (const [name, entry] of earlier) {
      if (entry === undefined) this.#entries.delete(name);
      else this.#entries.set(name, entry);
    }
  }
}

export function placeOfEntry(entry: Entry): Place | undefined {
  if (entry.kind === 'instance') return entry.instance.at;
  return 'at' in entry ? entry.at : undefined;
}
