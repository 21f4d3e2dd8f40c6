/** A specification whose names are linked: what the evaluator and the checker get. */
import type { ListSection, SingleSection } from '../configuration/configuration.ts';
import type { Problem } from '../syntax/problem.ts';
import type { Assumption, Definition, Variable } from '../syntax/syntax-tree.ts';

export interface Specification {
  /** The name of its root module. */
  readonly name: string;
  /** The state, in the order of declaration. */
  readonly variables: readonly Variable[];
  /** ASSUME of all its modules. */
  readonly assumptions: readonly Assumption[];
  /** Every operator that can be named from outside, e.g. to evaluate it alone. */
  readonly definitions: ReadonlyMap<string, Definition>;
  readonly checked: Checked;
  /**
   * Strings and model values as they first appear in the configuration and then in the modules. TLC orders them by
   * that, so CHOOSE and the order of exploration depend on it.
   */
  readonly appearance: readonly string[];
  /** What was done to read it and should be told, such as labels added to an algorithm. */
  readonly notes: readonly Problem[];
  /** Input that had no effect, or probably not the intended one. The summary names each. */
  readonly warnings: readonly Problem[];
}

/** What the configuration asks to check. The definitions have no parameters. */
export interface Checked
  extends Readonly<Record<ListSection, readonly Definition[]>>,
    Readonly<Record<Exclude<SingleSection, 'specification' | 'init' | 'next'>, Definition | undefined>> {
  /** SPECIFICATION, a temporal formula; or else INIT and NEXT. Neither where only assumptions are checked. */
  readonly behavior:
    | { readonly kind: 'formula'; readonly formula: Definition }
    | { readonly kind: 'init-next'; readonly init: Definition; readonly next: Definition }
    | undefined;
  readonly checkDeadlock: boolean;
}
