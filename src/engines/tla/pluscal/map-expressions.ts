/** Statements with other expressions in them. */
import { withMembers, withParts } from '../syntax/parts.ts';
import type { Expression, Name } from '../syntax/syntax-tree.ts';
import { type Statement, type Target, withInnerBodies } from './algorithm.ts';

const WITH_EXPRESSIONS = ['condition', 'value', 'variables', 'arguments', 'targets'];

/** `changeTarget` gets the targets of assignments after their expressions were changed. */
export function mapExpressions(
  statements: readonly Statement[],
  change: (expression: Expression) => Expression,
  changeTarget: (target: Target) => Target,
): Statement[] {
  return statements.map((outer) => {
    const inner = withInnerBodies(outer, (body) => mapExpressions(body, change, changeTarget));
    const statement = withMembers(inner, WITH_EXPRESSIONS, change);
    return statement.kind === 'assign' ? { ...statement, targets: statement.targets.map(changeTarget) } : statement;
  });
}

/** A copy in which names without arguments are replaced; `replace` says by what, if at all. */
export function renamed(expression: Expression, replace: (name: Name) => Expression | undefined): Expression {
  const change = (part: Expression): Expression => renamed(part, replace);
  if (expression.kind === 'name') {
    const isPlain = expression.arguments.length === 0 && expression.path.length === 0;
    return (isPlain ? replace(expression) : undefined) ?? withParts(expression, change);
  }
  if (expression.kind !== 'let') return withParts(expression, change);
  const definitions = expression.definitions.map((each) => ({ ...each, body: change(each.body) }));
  return { ...expression, definitions, body: change(expression.body) };
}
