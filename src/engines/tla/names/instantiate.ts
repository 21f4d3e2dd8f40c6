/**
 * INSTANCE M WITH x <- e: definitions of M with e in place of x. Each is copied when a name first leads to it, so
 * evaluation needs no substitutions. A definition that depends on no constant or variable is not copied.
 *
 * Substitution does not distribute over ENABLED, and so not over WF and SF: ENABLED in the text of M chooses the next
 * values of M's own variables (Specifying Systems, section 17.8). So each e is marked with the variable that it replaces,
 * and each ENABLED lists the variables of the instances that it came through.
 */
import { nameOf } from '../syntax/nodes.ts';
import { withParts } from '../syntax/parts.ts';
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
import { definitionNamed, levelNamed, levelOf, levelOfDeclaration, STATE } from './levels.ts';

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

/** What names lead to instead. */
export type Renamed = ReadonlyMap<Declaration, Declaration>;

/** What is known of definitions across modules. */
export interface Instances {
  /** Those that depend on a constant or a variable, so that an instance needs a copy. */
  readonly open: Set<Definition>;
  /** Copies, and what they were made of. */
  readonly originals: Map<Definition, Definition>;
}

/** Instances of instances grow fast. */
const COPIES_MAX = 20_000;

export class Instantiation {
  readonly #copies = new Map<Definition, Definition>();
  readonly #prefix: string;
  readonly #parameters: readonly Parameter[];
  readonly #values: ReadonlyMap<Constant | Variable, Expression>;
  readonly #variables = new Map<Declaration, InstanceVariable>();
  readonly #instances: Instances;
  readonly #onCopy: (copy: Definition) => void;

  /** `parameters` are those of I(x) == INSTANCE M: every copy gets them before its own. */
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
      // With x <- x, the outer variable serves as the instance's own; overrides written outside rely on that.
      const isSame = value.kind === 'name' && value.to?.kind === 'variable' && value.to.name === declared.name;
      if (declared.kind === 'variable' && !isSame)
        this.#variables.set(declared, { kind: 'instance-variable', name: declared.name });
    }
  }

  definition(original: Definition): Definition {
    if (!this.#instances.open.has(original)) return original;
    const known = this.#copies.get(original);
    if (known !== undefined) return known;
    if (this.#instances.originals.size > COPIES_MAX) {
      const message = `the instances lead to more than ${COPIES_MAX} definitions, as of "${original.name}"`;
      throw new ProblemError({ at: original.at, message, expected: 'fewer instances inside each other' });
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
    // `levelOf` also counts actions that stand only under an ENABLED in an operator or LET; linking does not.
    const highest = Math.max(levelOfDeclaration(original), STATE, ...[...this.#values.values()].map(levelOf));
    copy.level = levelNamed(Math.min(levelOf(copy.body), highest));
    this.#onCopy(copy);
    return copy;
  }

  /** What replaces a constant or variable of the module. */
  valueOf(declared: Constant | Variable): Expression | undefined {
    return this.#values.get(declared);
  }

  /** `locals` leads from the definitions of a LET to their copies. */
  #copy(expression: Expression, locals: Renamed): Expression {
    if (expression.kind === 'name') return this.#copyName(expression, locals);
    if (expression.kind === 'let') return copiedLet(expression, locals, (part, inner) => this.#copy(part, inner));
    const copy = withParts(expression, (part) => this.#copy(part, locals));
    if (copy.kind !== 'fairness' && !(copy.kind === 'unary' && copy.operator === 'ENABLED')) return copy;
    return { ...copy, instanceVariables: [...(copy.instanceVariables ?? []), ...this.#variables.values()] };
  }

  #copyName(name: Name, locals: Renamed): Expression {
    const { to } = name;
    const given = name.arguments.map((each) => this.#copy(each, locals));
    if (to?.kind === 'constant' || to?.kind === 'variable') {
      const value = this.#values.get(to);
      if (value === undefined) return { ...name, arguments: given };
      const variable = this.#variables.get(to);
      return variable === undefined ? applied(value, name, given) : { ...name, to: variable, arguments: [value] };
    }
    if (to?.kind !== 'definition') return { ...name, arguments: given };
    const local = locals.get(to);
    if (local !== undefined) return { ...name, to: local, arguments: given };
    const copy = this.definition(to);
    return { ...name, to: copy, arguments: copy === to ? given : [...this.#parameters.map(nameOf), ...given] };
  }
}

/** A LET with definitions of its own; `locals` leads from those around it to their copies. */
export function copiedLet(
  expression: Let,
  locals: Renamed,
  copy: (part: Expression, locals: Renamed) => Expression,
): Expression {
  const copies = expression.definitions.map((each): Writable<Definition> => ({ ...each }));
  const inner = new Map(locals);
  for (const [index, each] of expression.definitions.entries()) inner.set(each, copies[index] as Definition);
  for (const each of copies) {
    each.body = copy(each.body, inner);
    each.level = levelNamed(levelOf(each.body));
  }
  return { ...expression, definitions: copies, body: copy(expression.body, inner) };
}

/** An operator that replaces a constant such as Less(_, _), applied where the constant was. */
function applied(operator: Expression, name: Name, given: readonly Expression[]): Expression {
  if (given.length === 0) return operator;
  if (operator.kind === 'name') return { ...operator, at: name.at, arguments: given };
  if (operator.kind !== 'lambda') return operator;
  // LET Op(a) == body IN Op(given): the body may name what is bound around the instance.
  const to = definitionNamed(name.name, operator.body, operator.parameters);
  const body: Name = { ...name, to, arguments: given };
  return { kind: 'let', at: name.at, definitions: [to], instances: [], recursive: [], body };
}
