/**
 * Reads constants from an invariant: the bounds that make Nat or Seq(S) finite, such as Len(queue) <= 3, and the integers
 * near which a sample is most likely to find a counterexample.
 */
import { stepBudget } from '../../../kernel/budget.ts';
import { bodyOf, type Part, predicateConjuncts, usesBuiltIn } from '../check/formula-parts.ts';
import { resolveAlias } from '../compile/aliases.ts';
import { bindVariables } from '../compile/binders.ts';
import { lookUp, type Machine, type Scope } from '../compile/machine.ts';
import { withLazySlots } from '../compile/references.ts';
import { CONSTANT, levelOf } from '../names/levels.ts';
import { reachableExpressions } from '../names/reachable.ts';
import { childrenOf } from '../syntax/children.ts';
import { operatorOf } from '../syntax/nodes.ts';
import type { Declaration, Expression } from '../syntax/syntax-tree.ts';
import { LimitError } from '../values/meter.ts';
import { evaluationError } from '../values/value-error.ts';

export interface Bound {
  readonly subject: Declaration;
  /** The bounded part of the subject. A step is a record field, or the set of a \A over the arguments of a function. */
  readonly path: readonly (string | number)[];
  readonly isLength: boolean;
  readonly min: number;
  readonly max: number;
}

/** The offsets from c of the least and the greatest x that satisfy `x OPERATOR c`. */
const OFFSETS: ReadonlyMap<string | undefined, readonly [min: number, max: number]> = new Map([
  ['<', [Number.NEGATIVE_INFINITY, -1]],
  ['<=', [Number.NEGATIVE_INFINITY, 0]],
  ['=', [0, 0]],
  ['>=', [0, Number.POSITIVE_INFINITY]],
  ['>', [1, Number.POSITIVE_INFINITY]],
]);
const CONSTANT_STEPS_MAX = 500;

/** The sets of the enclosing \A, by the slot of their variable. */
type Domains = ReadonlyMap<number, number>;

export function boundsIn(machine: Machine, predicate: Part, scope: Scope, domains: Domains = new Map()): Bound[] {
  return predicateConjuncts(machine, predicate, scope).flatMap((conjunct) => {
    const part = bodyOf(machine, conjunct, scope);
    const { expression } = part;
    if (expression.kind !== 'quantified' || expression.quantifier !== '\\A')
      return comparisonBounds(machine, part, scope, domains);
    const innerDomains = new Map(domains);
    let { names } = part;
    for (const { set, variables, isTuple } of expression.binders) {
      const domain = constantOf(machine, { ...part, expression: set }, scope);
      if (isTuple || domain === undefined || domain === machine.store.EMPTY_SET) return [];
      const bound = bindVariables(machine, variables, { ...scope, names });
      names = bound.scope.names;
      innerDomains.set(bound.first, domain);
    }
    return boundsIn(machine, { ...part, expression: expression.body, names }, scope, innerDomains);
  });
}

function comparisonBounds(machine: Machine, part: Part, scope: Scope, domains: Domains): Bound[] {
  const offsets = OFFSETS.get(operatorOf(part.expression));
  if (offsets === undefined) return [];
  const operands = childrenOf(part.expression);
  return operands.flatMap((operand, side) => {
    const isLength = operatorOf(operand) === 'Len';
    const target = targetOf(
      { ...part, expression: isLength ? (childrenOf(operand)[0] as Expression) : operand },
      domains,
    );
    const limit = target && integerOf(machine, { ...part, expression: operands[1 - side] as Expression }, scope);
    if (target === undefined || limit === undefined) return [];
    const [below, above] = side === 0 ? offsets : [-offsets[1], -offsets[0]];
    return [{ ...target, isLength, min: limit + below, max: limit + above }];
  });
}

function targetOf(part: Part, domains: Domains): Pick<Bound, 'subject' | 'path'> | undefined {
  const { expression, names } = resolveAlias(part);
  const select = (from: Expression, step: string | number, rest: Domains): ReturnType<typeof targetOf> => {
    const outer = targetOf({ ...part, expression: from, names }, rest);
    return outer && { ...outer, path: [...outer.path, step] };
  };
  if (expression.kind === 'name') return expression.to && { subject: expression.to, path: [] };
  if (expression.kind === 'field') return select(expression.record, expression.name, domains);
  if (expression.kind !== 'apply') return undefined;
  const [argument, another] = expression.arguments;
  const binding = argument?.kind === 'name' && argument.to !== undefined ? lookUp(names, argument.to) : undefined;
  if (binding?.kind !== 'slot' || another !== undefined) return undefined;
  const domain = domains.get(binding.slot);
  // A variable counts once: f[n][n] bounds only the diagonal.
  const rest = new Map([...domains].filter(([slot]) => slot !== binding.slot));
  return domain === undefined ? undefined : select(expression.function, domain, rest);
}

/** The bounds that apply to one part of a value. */
export function boundsAt(bounds: readonly Bound[], step: string | number | undefined): Bound[] {
  return bounds.flatMap((bound) =>
    step !== undefined && bound.path[0] === step ? [{ ...bound, path: bound.path.slice(1) }] : [],
  );
}

/** The tightest bounds on a value itself, or on its length. */
export function rangeOf(bounds: readonly Bound[], isLength: boolean): Pick<Bound, 'min' | 'max'> {
  const own = bounds.filter((bound) => bound.path.length === 0 && bound.isLength === isLength);
  return { min: Math.max(...own.map(({ min }) => min)), max: Math.min(...own.map(({ max }) => max)) };
}

/** The distinct values of the constant integer subexpressions. */
export function integerConstantsIn(machine: Machine, parts: readonly Part[], scope: Scope): readonly number[] {
  const candidates = parts
    .flatMap(({ expression }) => reachableExpressions(expression))
    .filter((each) => ['number', 'name', 'apply', 'field'].includes(each.kind) && levelOf(each) === CONSTANT);
  return [
    ...new Set(
      candidates.flatMap(
        (expression) => integerOf(machine, { expression, names: undefined, lazySlots: [] }, scope) ?? [],
      ),
    ),
  ];
}

function integerOf(machine: Machine, part: Part, scope: Scope): number | undefined {
  const value = constantOf(machine, part, scope);
  return value !== undefined && machine.store.isInteger(value) ? machine.store.integerOf(value) : undefined;
}

/** Undefined unless the expression is constant, cheap and free of effects, and has a value. */
export function constantOf(machine: Machine, part: Part, scope: Scope): number | undefined {
  const { expression, names, lazySlots } = part;
  const isOperator =
    expression.kind === 'name' &&
    expression.to?.kind === 'built-in' &&
    expression.arguments.length < expression.to.arity;
  if (isOperator || usesBuiltIn([part], /^(?:Print|TLC[GS]et|Random)|Deserialize/)) return undefined;
  const { store, reads: outerReads } = machine;
  const { depth } = store;
  // The caller does not keep this code, so its reads must not count.
  machine.reads = new Set();
  try {
    return store.meter.limited(stepBudget(CONSTANT_STEPS_MAX), Number.POSITIVE_INFINITY, () => {
      const evaluate = machine.compileValue(expression, { ...scope, names });
      return machine.reads.size === 0 ? withLazySlots(machine, lazySlots, evaluate)() : undefined;
    });
  } catch (error) {
    if (!(error instanceof LimitError)) evaluationError(error);
    store.depth = depth;
    return undefined;
  } finally {
    machine.reads = outerReads;
  }
}
