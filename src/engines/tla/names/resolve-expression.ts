/**
 * Resolves every name in an expression and checks levels top-down. `limit` is the highest level allowed at the current
 * position. In x'', for example, the outer prime requires a state expression but its operand is an action.
 */
import { childrenOf } from '../syntax/children.ts';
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
import { resolveDefinitions } from './resolve-definitions.ts';
import { resolveName } from './resolve-name.ts';
import { describeLevel, type ResolverContext, withNames } from './resolver-context.ts';

/** Returns the level of the expression. */
export function resolveExpression(context: ResolverContext, expression: Expression, limit: number): number {
  switch (expression.kind) {
    case 'number':
    case 'string':
    case 'boolean':
    case 'primitive-set':
      return CONSTANT;
    case 'name':
      return resolveName(context, expression, limit);
    case 'old-value':
      if (!context.isInUpdate) {
        context.problems.push({
          at: expression.at,
          message: 'found "@" outside the right-hand side of an EXCEPT',
          expected: 'a use as in [f EXCEPT ![key] = @ + 1]',
        });
      }
      return CONSTANT;
    case 'and':
    case 'or':
      return resolveFormula(context, expression, expression.items, limit);
    case 'if':
    case 'case':
    case 'record':
      return resolveFormula(context, expression, childrenOf(expression), limit);
    case 'unary':
      return resolveUnary(context, expression, limit);
    case 'binary':
      return resolveBinary(context, expression, limit);
    case 'let':
      return resolveDefinitions(context, expression, () => resolveExpression(context, expression.body, limit));
    case 'quantified':
      return resolveQuantified(context, expression, limit);
    case 'choose': {
      const { set, variables, body } = expression;
      const level = set === undefined ? CONSTANT : resolveValue(context, set, limit);
      const inner = withNames(context, variables, () => resolveValue(context, body, limit));
      return Math.max(level, inner);
    }
    case 'filter':
      return resolveBound(context, [expression.binder], expression.condition, Math.min(limit, ACTION));
    case 'map':
      return resolveBound(context, expression.binders, expression.value, Math.min(limit, ACTION));
    case 'function':
      return resolveBound(context, expression.binders, expression.value, limit);
    case 'except':
      return resolveExcept(context, expression, limit);
    case 'lambda':
      context.problems.push({
        at: expression.at,
        message: 'found a LAMBDA where a value is needed',
        expected: 'an expression; a LAMBDA is only allowed as the argument of a higher-order operator',
      });
      return CONSTANT;
    case 'step':
      requireLevel(context, expression, ACTION, limit);
      resolveExpression(context, expression.action, ACTION);
      resolveExpression(context, expression.subscript, STATE);
      return ACTION;
    case 'fairness':
      context.isOpen = true;
      requireLevel(context, expression, TEMPORAL, limit);
      resolveExpression(context, expression.action, ACTION);
      resolveExpression(context, expression.subscript, STATE);
      return TEMPORAL;
    default:
      return resolveValues(context, childrenOf(expression), limit);
  }
}

/** Temporal formulas are not values, so they cannot appear in a set, a tuple or a comparison. */
function resolveValue(context: ResolverContext, expression: Expression, limit: number): number {
  return resolveExpression(context, expression, Math.min(limit, ACTION));
}

function resolveValues(context: ResolverContext, expressions: readonly Expression[], limit: number): number {
  let level = CONSTANT;
  for (const each of expressions) level = Math.max(level, resolveValue(context, each, limit));
  return level;
}

/** Logical connectives accept temporal operands, but cannot combine them with a bare action. */
function resolveFormula(
  context: ResolverContext,
  parent: Expression,
  parts: readonly Expression[],
  limit: number,
): number {
  const levels = parts.map((part) => resolveExpression(context, part, limit));
  const level = levels.reduce((highest, each) => Math.max(highest, each), CONSTANT);
  const step = level === TEMPORAL ? levels.indexOf(ACTION) : -1;
  const part = parts[step];
  if (part !== undefined && parent.kind !== 'if' && parent.kind !== 'case') {
    context.problems.push({
      at: part.at,
      message: 'found an action combined with a temporal formula',
      expected: 'a temporal formula such as [][Next]_vars, or a state predicate',
    });
  }
  return level;
}

function resolveUnary(context: ResolverContext, expression: Unary, limit: number): number {
  const { operator, operand } = expression;
  switch (operator) {
    case "'":
    case 'UNCHANGED':
      requireLevel(context, expression, ACTION, limit);
      resolveExpression(context, operand, STATE);
      return ACTION;
    case 'ENABLED': {
      requireLevel(context, expression, STATE, limit);
      context.isOpen = true;
      const outer = context.isUnderEnabled;
      context.isUnderEnabled = true;
      resolveExpression(context, operand, ACTION);
      context.isUnderEnabled = outer;
      return STATE;
    }
    case '[]':
    case '<>':
      requireLevel(context, expression, TEMPORAL, limit);
      requireTemporalOperand(context, operand, operator === '[]' ? '[A]_v' : '<<A>>_v', operator === '<>');
      return TEMPORAL;
    case '~':
      return resolveExpression(context, operand, limit);
    default:
      return resolveValue(context, operand, limit);
  }
}

function resolveBinary(context: ResolverContext, expression: Binary, limit: number): number {
  const { operator, left, right } = expression;
  switch (operator) {
    case '=>':
    case '<=>':
      return resolveFormula(context, expression, [left, right], limit);
    case '~>':
    case '-+->':
      requireLevel(context, expression, TEMPORAL, limit);
      for (const each of [left, right]) requireTemporalOperand(context, each, undefined, false);
      return TEMPORAL;
    case '\\cdot':
      requireLevel(context, expression, ACTION, limit);
      return Math.max(ACTION, resolveValues(context, [left, right], limit));
    default:
      return resolveValues(context, [left, right], limit);
  }
}

/** Under a temporal operator, an action must have the stuttering-invariant form [A]_v or <<A>>_v. */
function requireTemporalOperand(
  context: ResolverContext,
  operand: Expression,
  form: string | undefined,
  changing: boolean,
): void {
  const level = resolveExpression(context, operand, TEMPORAL);
  const hasForm = form !== undefined && operand.kind === 'step' && operand.changing === changing;
  if (level !== ACTION || hasForm) return;
  context.problems.push({
    at: operand.at,
    message: 'found an action where a state predicate or temporal formula is required',
    expected: form === undefined ? 'no primed variables here' : `${form}, where v lists the variables of A`,
  });
}

function requireLevel({ problems }: ResolverContext, { at }: Expression, level: number, limit: number): void {
  if (level <= limit) return;
  problems.push({
    at,
    message: level === TEMPORAL ? 'found a temporal formula' : `found ${describeLevel(level)}`,
    expected: describeLevel(limit),
  });
}

function resolveQuantified(context: ResolverContext, expression: Quantified, limit: number): number {
  const { binders, unbounded, body, quantifier } = expression;
  const isTemporal = quantifier === '\\AA' || quantifier === '\\EE';
  if (isTemporal) requireLevel(context, expression, TEMPORAL, limit);
  const level = resolveValues(context, setsOf(binders), limit);
  const names = [...variablesOf(binders), ...unbounded];
  const inner = withNames(context, names, () => resolveExpression(context, body, limit));
  return Math.max(isTemporal ? TEMPORAL : level, inner);
}

function resolveBound(context: ResolverContext, binders: readonly Binder[], value: Expression, limit: number): number {
  const level = resolveValues(context, setsOf(binders), limit);
  const inner = withNames(context, variablesOf(binders), () => resolveExpression(context, value, limit));
  return Math.max(level, inner);
}

function variablesOf(binders: readonly Binder[]): BoundVariable[] {
  return binders.flatMap(({ variables }) => variables);
}

function setsOf(binders: readonly Binder[]): Expression[] {
  return [...new Set(binders.map(({ set }) => set))];
}

function resolveExcept(context: ResolverContext, expression: ExpressionOf<'except'>, limit: number): number {
  let level = resolveValue(context, expression.function, limit);
  const outer = context.isInUpdate;
  for (const { path, value } of expression.updates) {
    level = Math.max(level, resolveValues(context, path.flat(), limit));
    context.isInUpdate = true;
    level = Math.max(level, resolveValue(context, value, limit));
    context.isInUpdate = outer;
  }
  return level;
}
