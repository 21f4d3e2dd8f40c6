/** What a configuration says, whether it came as a .cfg file or as arguments: nothing is looked up yet. */
import type { Place, Source } from '../syntax/source.ts';
import type { Expression } from '../syntax/syntax-tree.ts';

/** What a configuration names once. */
export type SingleSection = 'specification' | 'init' | 'next' | 'symmetry' | 'view' | 'alias' | 'postcondition';
/** What it lists. */
export type ListSection = 'invariants' | 'properties' | 'constraints' | 'actionConstraints';

export interface Configuration
  extends Readonly<Record<SingleSection, Expression | undefined>>,
    Readonly<Record<ListSection, readonly Expression[]>> {
  readonly source: Source;
  readonly constants: readonly Setting[];
  readonly checkDeadlock: boolean;
}

/** N = 3 and Server = {s1, s2} give a value; Nat <- SmallNat puts a definition in the place of a name. */
export interface Setting {
  readonly at: Place;
  readonly name: string;
  /** Op <- [M] Other: the name is looked up in the module M instead of the root module. */
  readonly module: string | undefined;
  readonly kind: 'value' | 'definition';
  /** In a value, names that nothing bears are model values; in a .cfg file, all are. */
  readonly value: Expression;
}
