/** Recognizes error flags: variables that an action assigns, and that a property requires to keep one value. */
import { CONSTANT, levelOf } from '../names/levels.ts';
import { childrenOf } from '../syntax/children.ts';
import type { Expression, Variable } from '../syntax/syntax-tree.ts';
import type { Model } from './model.ts';

export function errorFlags({ specification: { checked }, behavior }: Model): ReadonlySet<Variable> {
  const always = checked.properties
    .flatMap(({ body }) => conjunctsOf(body))
    .flatMap((each) => (each.kind === 'unary' && each.operator === '[]' ? each.operand : []));
  const invariants = [...checked.invariants.map(({ body }) => body), ...always];
  const assigned = behavior === undefined ? [] : primedVariables(behavior.next.expression);
  const pinned = invariants.flatMap(conjunctsOf).map(pinnedVariable);
  return new Set(assigned.filter((variable) => pinned.includes(variable)));
}

function conjunctsOf(expression: Expression): readonly Expression[] {
  if (expression.kind === 'and') return expression.items.flatMap(conjunctsOf);
  if (expression.kind === 'quantified' && expression.quantifier === '\\A') return conjunctsOf(expression.body);
  // An operator with arguments may be recursive.
  const to = expression.kind === 'name' && expression.arguments.length === 0 ? expression.to : undefined;
  return to?.kind === 'definition' ? conjunctsOf(to.body) : [expression];
}

/** The variable in `v`, `~v` or `v = constant`. */
function pinnedVariable(conjunct: Expression): Variable | undefined {
  if (conjunct.kind === 'unary' && conjunct.operator === '~') return variableOf(conjunct.operand);
  if (conjunct.kind !== 'binary' || conjunct.operator !== '=') return variableOf(conjunct);
  const [side, another] = [conjunct.left, conjunct.right].filter((each) => levelOf(each) > CONSTANT);
  return side !== undefined && another === undefined ? variableOf(side) : undefined;
}

/** The variable in `v` or `v[i]`. */
function variableOf(expression: Expression): Variable | undefined {
  if (expression.kind === 'name') return expression.to?.kind === 'variable' ? expression.to : undefined;
  const [applied] = expression.kind === 'apply' ? childrenOf(expression) : [];
  return applied && variableOf(applied);
}

function primedVariables(next: Expression): Variable[] {
  // The set grows while it is iterated.
  const reached = new Set([next]);
  for (const expression of reached) {
    if (expression.kind === 'name' && expression.to?.kind === 'definition') reached.add(expression.to.body);
    for (const part of childrenOf(expression)) reached.add(part);
  }
  return [...reached].flatMap(
    (each) => (each.kind === 'unary' && each.operator === "'" && variableOf(each.operand)) || [],
  );
}
