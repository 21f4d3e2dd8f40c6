/** Maps the expressions inside statements. */
import { mapChildren, mapFields } from '../syntax/children.ts';
import type { Expression, Name } from '../syntax/syntax-tree.ts';
import { type Statement, type Target, withInnerBodies } from './algorithm.ts';

const WITH_EXPRESSIONS = ['condition', 'value', 'variables', 'arguments', 'targets'];

/** `changeTarget` receives each assignment target after its expressions have been mapped. */
export function mapExpressions(
  statements: readonly Statement[],
  change: (expression: Expression) => Expression,
  changeTarget: (target: Target) => Target,
): Statement[] {
  return statements.map((outer) => {
    const inner = withInnerBodies(outer, (body) => mapExpressions(body, change, changeTarget));
    const statement = mapFields(inner, WITH_EXPRESSIONS, change);
    return statement.kind === 'assign' ? { ...statement, targets: statement.targets.map(changeTarget) } : statement;
  });
}

/** Copies an expression, replacing each argument-free name for which `replace` returns an expression. */
export function replaceNames(expression: Expression, replace: (name: Name) => Expression | undefined): Expression {
  const change = (part: Expression): Expression => replaceNames(part, replace);
  if (expression.kind === 'name') {
    const isPlain = expression.arguments.length === 0 && expression.path.length === 0;
    return (isPlain ? replace(expression) : undefined) ?? mapChildren(expression, change);
  }
  if (expression.kind !== 'let') return mapChildren(expression, change);
  const definitions = expression.definitions.map((each) => ({ ...each, body: change(each.body) }));
  return { ...expression, definitions, body: change(expression.body) };
}
