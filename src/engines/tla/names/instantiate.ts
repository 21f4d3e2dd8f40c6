/**
 * INSTANCE M WITH x <- e: the definitions of M with e substituted for x. Each definition is copied on first reference,
 * so the evaluator needs no substitution. A definition that depends on no constant or variable is not copied.
 *
 * Substitution does not distribute over ENABLED, and therefore not over WF and SF: an ENABLED in M chooses the next
 * values of M's own variables (Specifying Systems, section 17.8). So each e is tagged with the variable that it
 * replaces, and each ENABLED lists the variables of its enclosing instances.
 */

import { mapChildren } from '../syntax/children.ts';
import { nameOf } from '../syntax/nodes.ts';
import { ProblemError } from '../syntax/problem.ts';
import type {
  Constant,
  Declaration,
  Definition,
  Expression,
  InstanceVariable,
  Let,
  Name,
  Parameter,
  Variable,
} from '../syntax/syntax-tree.ts';
import { levelName, levelOf, levelOfDeclaration, STATE, syntheticDefinition } from './levels.ts';

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

/** Maps declarations to their replacements. */
export type Replacements = ReadonlyMap<Declaration, Declaration>;

/** Instantiation state that all modules share. */
export interface Instances {
  /** Definitions that depend on a constant or a variable, and so must be copied for each instance. */
  readonly open: Set<Definition>;
  /** Maps each copy to its original definition. */
  readonly originals: Map<Definition, Definition>;
}

/** Nested instances can multiply the number of definitions exponentially. */
const COPIES_MAX = 20_000;

export class Instantiation {
  readonly #copies = new Map<Definition, Definition>();
  readonly #prefix: string;
  readonly #parameters: readonly Parameter[];
  readonly #values: ReadonlyMap<Constant | Variable, Expression>;
  readonly #variables = new Map<Declaration, InstanceVariable>();
  readonly #instances: Instances;
  readonly #onCopy: (copy: Definition) => void;

  /** `parameters` are the parameters of I(x) == INSTANCE M. They are prepended to the parameters of every copy. */
  constructor(
    prefix: string,
    parameters: readonly Parameter[],
    values: ReadonlyMap<Constant | Variable, Expression>,
    instances: Instances,
    onCopy: (copy: Definition) => void,
  ) {
    this.#prefix = prefix;
    this.#parameters = parameters;
    this.#values = values;
    this.#instances = instances;
    this.#onCopy = onCopy;
    for (const [declared, value] of values) {
      // With x <- x, the instance reuses the outer variable. Overrides in the outer module rely on that.
      const isSame = value.kind === 'name' && value.to?.kind === 'variable' && value.to.name === declared.name;
      if (declared.kind === 'variable' && !isSame)
        this.#variables.set(declared, { kind: 'instance-variable', name: declared.name });
    }
  }

  definition(original: Definition): Definition {
    if (!this.#instances.open.has(original)) return original;
    const existing = this.#copies.get(original);
    if (existing !== undefined) return existing;
    if (this.#instances.originals.size > COPIES_MAX) {
      const message = `instantiation exceeds ${COPIES_MAX} definitions at "${original.name}"`;
      throw new ProblemError({ at: original.at, message, expected: 'fewer nested instances' });
    }
    const copy: Writable<Definition> = {
      ...original,
      name: this.#prefix + original.name,
      parameters: [...this.#parameters, ...original.parameters],
    };
    this.#copies.set(original, copy);
    this.#instances.open.add(copy);
    this.#instances.originals.set(copy, this.#instances.originals.get(original) ?? original);
    copy.body = this.#copy(original.body, new Map());
    // Unlike the resolver, `levelOf` also counts actions that occur only under an ENABLED in an operator or LET.
    const highest = Math.max(levelOfDeclaration(original), STATE, ...[...this.#values.values()].map(levelOf));
    copy.level = levelName(Math.min(levelOf(copy.body), highest));
    this.#onCopy(copy);
    return copy;
  }

  /** The expression substituted for a constant or variable of the module. */
  valueOf(declared: Constant | Variable): Expression | undefined {
    return this.#values.get(declared);
  }

  /** `locals` maps LET definitions to their copies. */
  #copy(expression: Expression, locals: Replacements): Expression {
    if (expression.kind === 'name') return this.#copyName(expression, locals);
    if (expression.kind === 'let') return copyLet(expression, locals, (part, inner) => this.#copy(part, inner));
    const copy = mapChildren(expression, (part) => this.#copy(part, locals));
    if (copy.kind !== 'fairness' && !(copy.kind === 'unary' && copy.operator === 'ENABLED')) return copy;
    return { ...copy, instanceVariables: [...(copy.instanceVariables ?? []), ...this.#variables.values()] };
  }

  #copyName(name: Name, locals: Replacements): Expression {
    const { to } = name;
    const args = name.arguments.map((each) => this.#copy(each, locals));
    if (to?.kind === 'constant' || to?.kind === 'variable') {
      const value = this.#values.get(to);
      if (value === undefined) return { ...name, arguments: args };
      const variable = this.#variables.get(to);
      return variable === undefined ? applyOperator(value, name, args) : { ...name, to: variable, arguments: [value] };
    }
    if (to?.kind !== 'definition') return { ...name, arguments: args };
    const local = locals.get(to);
    if (local !== undefined) return { ...name, to: local, arguments: args };
    const copy = this.definition(to);
    return { ...name, to: copy, arguments: copy === to ? args : [...this.#parameters.map(nameOf), ...args] };
  }
}

/** Copies a LET and its definitions. `locals` maps the enclosing LET definitions to their copies. */
export function copyLet(
  expression: Let,
  locals: Replacements,
  copy: (part: Expression, locals: Replacements) => Expression,
): Expression {
  const copies = expression.definitions.map((each): Writable<Definition> => ({ ...each }));
  const inner = new Map(locals);
  for (const [index, each] of expression.definitions.entries()) inner.set(each, copies[index] as Definition);
  for (const each of copies) {
    each.body = copy(each.body, inner);
    each.level = levelName(levelOf(each.body));
  }
  return { ...expression, definitions: copies, body: copy(expression.body, inner) };
}

/** Applies the operator that is substituted for a constant operator such as Less(_, _). */
function applyOperator(operator: Expression, name: Name, args: readonly Expression[]): Expression {
  if (args.length === 0) return operator;
  if (operator.kind === 'name') return { ...operator, at: name.at, arguments: args };
  if (operator.kind !== 'lambda') return operator;
  // Builds LET Op(a) == body IN Op(args), because the body may use names that are bound around the instance.
  const to = syntheticDefinition(name.name, operator.body, operator.parameters);
  const body: Name = { ...name, to, arguments: args };
  return { kind: 'let', at: name.at, definitions: [to], instances: [], recursive: [], body };
}
