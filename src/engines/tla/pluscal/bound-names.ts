/** The names that statements bind, in `with` statements or in expressions. */
import { childrenOf } from '../syntax/children.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import { allStatements, type Statement } from './algorithm.ts';
import { mapExpressions } from './map-expressions.ts';

export function boundNames(statements: readonly Statement[]): ReadonlySet<string> {
  const names = new Set<string>();
  const seen = new Set<Expression>();
  const visit = (expression: Expression): Expression => {
    // Expanded macros share their arguments.
    if (seen.has(expression)) return expression;
    seen.add(expression);
    for (const { name } of boundBy(expression)) names.add(name);
    for (const part of childrenOf(expression)) visit(part);
    return expression;
  };
  mapExpressions(statements, visit, (target) => target);
  for (const statement of allStatements(statements))
    if (statement.kind === 'with') for (const { name } of statement.variables) names.add(name);
  return names;
}

function boundBy(expression: Expression): readonly { readonly name: string }[] {
  switch (expression.kind) {
    case 'quantified':
      return [...expression.binders.flatMap(({ variables }) => variables), ...expression.unbounded];
    case 'map':
    case 'function':
      return expression.binders.flatMap(({ variables }) => variables);
    case 'filter':
      return expression.binder.variables;
    case 'choose':
      return expression.variables;
    case 'lambda':
      return expression.parameters;
    case 'let':
      return expression.definitions.flatMap((definition) => [definition, ...definition.parameters]);
    default:
      return [];
  }
}
