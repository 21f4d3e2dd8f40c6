/**
 * Finds variables that are missing from the subscript of [][Next]_v. The formula lets them change arbitrarily in steps
 * that leave v unchanged, but the search, like TLC's, takes only the steps of Next.
 */
import { childrenOf } from '../syntax/children.ts';
import type { Problem } from '../syntax/problem.ts';
import type { Definition, Expression, Variable } from '../syntax/syntax-tree.ts';
import { reachableFrom } from './reachable.ts';
import type { CheckedFormulas } from './specification.ts';

export function subscriptWarnings({ behavior }: CheckedFormulas, variables: readonly Variable[]): Problem[] {
  const subscript = behavior?.kind === 'formula' ? subscriptIn(behavior.formula.body, new Set()) : undefined;
  if (subscript === undefined) return [];
  const named = reachableFrom(subscript.expression);
  const hasParameter = [...named].some((each) => each.kind === 'parameter');
  const passed = hasParameter ? subscript.arguments.flatMap((each) => [...reachableFrom(each)]) : [];
  const missing = variables.filter((each) => !named.has(each) && !passed.includes(each)).map(({ name }) => name);
  if (missing.length === 0) return [];
  const names = missing.join(', ');
  const message = `the subscript of the next-state relation omits ${names}, and steps outside that relation that change only ${names} were not explored`;
  return [{ at: subscript.expression.at, message }];
}

interface Subscript {
  readonly expression: Expression;
  /** The arguments of the definitions that were expanded to reach the subscript. */
  readonly arguments: readonly Expression[];
}

function subscriptIn(formula: Expression, seen: Set<Definition>): Subscript | undefined {
  if (formula.kind === 'unary' && formula.operator === '[]' && formula.operand.kind === 'step')
    return { expression: formula.operand.subscript, arguments: [] };
  if (formula.kind === 'let') return subscriptIn(formula.body, seen);
  if (formula.kind === 'and')
    return childrenOf(formula)
      .map((part) => subscriptIn(part, seen))
      .find((each) => each !== undefined);
  if (formula.kind !== 'name' || formula.to?.kind !== 'definition' || seen.has(formula.to)) return undefined;
  seen.add(formula.to);
  const found = subscriptIn(formula.to.body, seen);
  return found && { ...found, arguments: [...formula.arguments, ...found.arguments] };
}
