/**
 * Sets what every name in an expression leads to, and checks levels on the way down: `limit` is the highest level that
 * an expression may have where it stands. In x'', the inner prime asks for a state and finds a step.
 */
import { partsOf } from '../syntax/parts.ts';
import type {
  Binary,
  Binder,
  BoundVariable,
  Expression,
  ExpressionOf,
  Quantified,
  Unary,
} from '../syntax/syntax-tree.ts';
import { ACTION, CONSTANT, STATE, TEMPORAL } from './levels.ts';
import { linkDefinitions } from './link-definitions.ts';
import { linkName } from './link-name.ts';
import { describeLevel, type Linking, withNames } from './linking.ts';

/** Returns the level of the expression. */
export function linkExpression(linking: Linking, expression: Expression, limit: number): number {
  switch (expression.kind) {
    case 'number':
    case 'string':
    case 'boolean':
    case 'primitive-set':
      return CONSTANT;
    case 'name':
      return linkName(linking, expression, limit);
    case 'old-value':
      if (!linking.isInUpdate) {
        linking.problems.push({
          at: expression.at,
          message: 'found "@" outside of the new value in an EXCEPT',
          expected: 'a use as in [f EXCEPT ![key] = @ + 1]',
        });
      }
      return CONSTANT;
    case 'and':
    case 'or':
      return linkFormula(linking, expression, expression.items, limit);
    case 'if':
    case 'case':
    case 'record':
      return linkFormula(linking, expression, partsOf(expression), limit);
    case 'unary':
      return linkUnary(linking, expression, limit);
    case 'binary':
      return linkBinary(linking, expression, limit);
    case 'let':
      return linkDefinitions(linking, expression, () => linkExpression(linking, expression.body, limit));
    case 'quantified':
      return linkQuantified(linking, expression, limit);
    case 'choose': {
      const { set, variables, body } = expression;
      const level = set === undefined ? CONSTANT : linkValue(linking, set, limit);
      const inner = withNames(linking, variables, () => linkValue(linking, body, limit));
      return Math.max(level, inner);
    }
    case 'filter':
      return linkBound(linking, [expression.binder], expression.condition, Math.min(limit, ACTION));
    case 'map':
      return linkBound(linking, expression.binders, expression.value, Math.min(limit, ACTION));
    case 'function':
      return linkBound(linking, expression.binders, expression.value, limit);
    case 'except':
      return linkExcept(linking, expression, limit);
    case 'lambda':
      linking.problems.push({
        at: expression.at,
        message: 'found a LAMBDA where a value is needed',
        expected: 'an expression; only an operator that takes an operator takes a LAMBDA',
      });
      return CONSTANT;
    case 'step':
      demandLevel(linking, expression, ACTION, limit);
      linkExpression(linking, expression.action, ACTION);
      linkExpression(linking, expression.subscript, STATE);
      return ACTION;
    case 'fairness':
      linking.isOpen = true;
      demandLevel(linking, expression, TEMPORAL, limit);
      linkExpression(linking, expression.action, ACTION);
      linkExpression(linking, expression.subscript, STATE);
      return TEMPORAL;
    default:
      return linkValues(linking, partsOf(expression), limit);
  }
}

/** Temporal formulas are no values: none may stand in a set, a tuple or a comparison. */
function linkValue(linking: Linking, expression: Expression, limit: number): number {
  return linkExpression(linking, expression, Math.min(limit, ACTION));
}

function linkValues(linking: Linking, expressions: readonly Expression[], limit: number): number {
  let level = CONSTANT;
  for (const each of expressions) level = Math.max(level, linkValue(linking, each, limit));
  return level;
}

/** What logic joins may be temporal, but a formula about behaviours has no bare step in it. */
function linkFormula(linking: Linking, whole: Expression, parts: readonly Expression[], limit: number): number {
  const levels = parts.map((part) => linkExpression(linking, part, limit));
  const level = levels.reduce((highest, each) => Math.max(highest, each), CONSTANT);
  const step = level === TEMPORAL ? levels.indexOf(ACTION) : -1;
  const part = parts[step];
  if (part !== undefined && whole.kind !== 'if' && whole.kind !== 'case') {
    linking.problems.push({
      at: part.at,
      message: 'found an action beside a temporal formula',
      expected: 'a formula about all steps, such as [][Next]_vars, or about one state',
    });
  }
  return level;
}

function linkUnary(linking: Linking, expression: Unary, limit: number): number {
  const { operator, operand } = expression;
  switch (operator) {
    case "'":
    case 'UNCHANGED':
      demandLevel(linking, expression, ACTION, limit);
      linkExpression(linking, operand, STATE);
      return ACTION;
    case 'ENABLED': {
      demandLevel(linking, expression, STATE, limit);
      linking.isOpen = true;
      const outer = linking.isUnderEnabled;
      linking.isUnderEnabled = true;
      linkExpression(linking, operand, ACTION);
      linking.isUnderEnabled = outer;
      return STATE;
    }
    case '[]':
    case '<>':
      demandLevel(linking, expression, TEMPORAL, limit);
      demandFormula(linking, operand, operator === '[]' ? '[A]_v' : '<<A>>_v', operator === '<>');
      return TEMPORAL;
    case '~':
      return linkExpression(linking, operand, limit);
    default:
      return linkValue(linking, operand, limit);
  }
}

function linkBinary(linking: Linking, expression: Binary, limit: number): number {
  const { operator, left, right } = expression;
  switch (operator) {
    case '=>':
    case '<=>':
      return linkFormula(linking, expression, [left, right], limit);
    case '~>':
    case '-+->':
      demandLevel(linking, expression, TEMPORAL, limit);
      for (const each of [left, right]) demandFormula(linking, each, undefined, false);
      return TEMPORAL;
    case '\\cdot':
      demandLevel(linking, expression, ACTION, limit);
      return Math.max(ACTION, linkValues(linking, [left, right], limit));
    default:
      return linkValues(linking, [left, right], limit);
  }
}

/** Below a temporal operator, steps stand only in the form that says what else may happen. */
function demandFormula(linking: Linking, operand: Expression, form: string | undefined, changing: boolean): void {
  const level = linkExpression(linking, operand, TEMPORAL);
  const hasForm = form !== undefined && operand.kind === 'step' && operand.changing === changing;
  if (level !== ACTION || hasForm) return;
  linking.problems.push({
    at: operand.at,
    message: 'found an action where a formula about states or behaviours stands',
    expected: form === undefined ? 'no primed variables here' : `${form}, with the variables v that A is about`,
  });
}

function demandLevel({ problems }: Linking, { at }: Expression, level: number, limit: number): void {
  if (level <= limit) return;
  problems.push({
    at,
    message: level === TEMPORAL ? 'found a temporal formula' : `found ${describeLevel(level)}`,
    expected: describeLevel(limit),
  });
}

function linkQuantified(linking: Linking, expression: Quantified, limit: number): number {
  const { binders, unbounded, body, quantifier } = expression;
  const isTemporal = quantifier === '\\AA' || quantifier === '\\EE';
  if (isTemporal) demandLevel(linking, expression, TEMPORAL, limit);
  const level = linkValues(linking, setsOf(binders), limit);
  const names = [...variablesOf(binders), ...unbounded];
  const inner = withNames(linking, names, () => linkExpression(linking, body, limit));
  return Math.max(isTemporal ? TEMPORAL : level, inner);
}

function linkBound(linking: Linking, binders: readonly Binder[], value: Expression, limit: number): number {
  const level = linkValues(linking, setsOf(binders), limit);
  const inner = withNames(linking, variablesOf(binders), () => linkExpression(linking, value, limit));
  return Math.max(level, inner);
}

function variablesOf(binders: readonly Binder[]): BoundVariable[] {
  return binders.flatMap(({ variables }) => variables);
}

function setsOf(binders: readonly Binder[]): Expression[] {
  return [...new Set(binders.map(({ set }) => set))];
}

function linkExcept(linking: Linking, expression: ExpressionOf<'except'>, limit: number): number {
  let level = linkValue(linking, expression.function, limit);
  const outer = linking.isInUpdate;
  for (const { path, value } of expression.updates) {
    level = Math.max(level, linkValues(linking, path.flat(), limit));
    linking.isInUpdate = true;
    level = Math.max(level, linkValue(linking, value, limit));
    linking.isInUpdate = outer;
  }
  return level;
}
