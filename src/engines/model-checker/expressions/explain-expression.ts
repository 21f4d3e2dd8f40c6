/**
 * Explains why an expression is false (or true) in a state by listing the relevant values: `n = n2: n.role is "leader",
 * n.term is 3`.
 *
 * Only the deciding parts are reported: the first false conjunct, the first failing element of `all`, both operands of
 * a comparison. Subexpressions are re-evaluated as needed, which is cheap because only reported states are explained.
 */
import { attempt } from '../../../kernel/failure.ts';
import type { StateDescription } from '../transition-system.ts';
import { compileExpression } from './compile-expression.ts';
import { compileBindings } from './compile-quantified.ts';
import { type Context, type Frame, frameOf } from './evaluation.ts';
import type { Binary, Expression, Quantified } from './expression.ts';
import { renderExpression } from './render-expression.ts';
import { identityOf, isList, labelOf, renderValue } from './values.ts';

const EXAMPLES_MAX = 4;
const SUBEXPRESSION_LENGTH_MAX = 80;

export function explainExpression(context: Context, expression: Expression, state: StateDescription): string {
  const frame = frameOf(state);
  const result = attempt(() => explain(context, frame, expression, evaluate(context, frame, expression) === true));
  const facts = result.ok ? distinct(result.value) : [];
  return facts.length > 0 ? facts.join(', ') : `no further explanation for ${truncate(renderExpression(expression))}`;
}

/** The facts that give `expression` the value `truth`. */
function explain(context: Context, frame: Frame, expression: Expression, truth: boolean): readonly string[] {
  switch (expression.kind) {
    case 'binary':
      return explainBinary(context, frame, expression, truth);
    case 'unary':
      return explain(context, frame, expression.operand, !truth);
    case 'quantified':
      return explainQuantified(context, frame, expression, truth);
    case 'if': {
      const isThen = evaluate(context, frame, expression.condition) === true;
      const branch = isThen ? expression.then : expression.else;
      return [...explain(context, frame, expression.condition, isThen), ...explain(context, frame, branch, truth)];
    }
    case 'let': {
      const value = evaluate(context, frame, expression.value);
      frame.slots[context.scope.length] = value;
      const inner = { ...context, scope: [...context.scope, expression.name] };
      return [`${expression.name} is ${formatValue(value)}`, ...explain(inner, frame, expression.body, truth)];
    }
    default:
      return factsOf(context, frame, expression);
  }
}

function explainBinary(context: Context, frame: Frame, expression: Binary, truth: boolean): readonly string[] {
  const { operator, left, right } = expression;
  const explainPart = (part: Expression, partTruth: boolean): readonly string[] =>
    explain(context, frame, part, partTruth);
  const isTrue = (part: Expression): boolean => evaluate(context, frame, part) === true;
  switch (operator) {
    case 'and':
      if (truth) return [...explainPart(left, true), ...explainPart(right, true)];
      return isTrue(left) ? explainPart(right, false) : explainPart(left, false);
    case 'or':
      if (!truth) return [...explainPart(left, false), ...explainPart(right, false)];
      return isTrue(left) ? explainPart(left, true) : explainPart(right, true);
    case 'implies':
      if (!truth) return [...explainPart(left, true), ...explainPart(right, false)];
      return isTrue(left) ? explainPart(right, true) : explainPart(left, false);
    case 'iff':
      return [...explainPart(left, isTrue(left)), ...explainPart(right, isTrue(right))];
    default:
      return [...factsOf(context, frame, left), ...factsOf(context, frame, right)];
  }
}

function explainQuantified(context: Context, frame: Frame, expression: Quantified, truth: boolean): readonly string[] {
  const { quantifier, body } = expression;
  if (quantifier !== 'all' && quantifier !== 'some') return factsOf(context, frame, expression);
  // A true `some` or a false `all` has a single witness. The other cases concern every combination.
  const hasWitness = truth === (quantifier === 'some');
  const { inner, each } = compileBindings(context, expression);
  const condition = compileExpression(inner, body);
  const examples: string[] = [];
  let count = 0;
  each(frame, () => {
    count += 1;
    if (hasWitness && condition(frame) !== truth) return true;
    if (examples.length < EXAMPLES_MAX) examples.push(describeExample(inner, context, frame, body, truth));
    return !hasWitness;
  });
  if (hasWitness) return examples;
  if (count === 0) return [`${expression.bindings.map(({ domain }) => renderExpression(domain)).join(', ')} is empty`];
  return count > examples.length ? [...examples, `and ${count - examples.length} more`] : examples;
}

/** `a = n1, b = n2: a.term is 1, b.term is 2`. */
function describeExample(inner: Context, outer: Context, frame: Frame, body: Expression, truth: boolean): string {
  const bound = inner.scope.slice(outer.scope.length).map((name, index) => {
    return `${name} = ${labelOf(frame.slots[outer.scope.length + index])}`;
  });
  // Nested quantifiers use higher slots, so these bindings are not overwritten.
  const facts = distinct(explain(inner, frame, body, truth)).filter(
    (fact) => !bound.includes(fact.replace(' is ', ' = ')),
  );
  return `${bound.join(', ')}${facts.length === 0 ? '' : `: ${facts.join(', ')}`}`;
}

/** Returns `x is 3` for each state-dependent subexpression: paths, calls and counts. */
function factsOf(context: Context, frame: Frame, expression: Expression): readonly string[] {
  switch (expression.kind) {
    case 'literal':
      return [];
    case 'list':
      return expression.items.flatMap((item) => factsOf(context, frame, item));
    case 'unary':
      return factsOf(context, frame, expression.operand);
    case 'binary':
      return [...factsOf(context, frame, expression.left), ...factsOf(context, frame, expression.right)];
    case 'quantified':
      return [`${truncate(renderExpression(expression))} is ${formatQuantifiedValue(context, frame, expression)}`];
    default:
      return [`${truncate(renderExpression(expression))} is ${formatValue(evaluate(context, frame, expression))}`];
  }
}

/** `2 (n1, n3)` for a count. */
function formatQuantifiedValue(context: Context, frame: Frame, expression: Quantified): string {
  const value = evaluate(context, frame, expression);
  if (expression.quantifier !== 'count') return formatValue(value);
  const { inner, each } = compileBindings(context, expression);
  const condition = compileExpression(inner, expression.body);
  const counted: string[] = [];
  each(frame, () => {
    if (condition(frame) === true)
      counted.push(frame.slots.slice(context.scope.length, inner.scope.length).map(labelOf).join(' with '));
    return counted.length <= EXAMPLES_MAX;
  });
  if (counted.length === 0) return formatValue(value);
  const names = counted.length > EXAMPLES_MAX ? [...counted.slice(0, EXAMPLES_MAX), '…'] : counted;
  return `${formatValue(value)} (${names.join(', ')})`;
}

function evaluate(context: Context, frame: Frame, expression: Expression): unknown {
  return compileExpression(context, expression)(frame);
}

function formatValue(value: unknown): string {
  if (isList(value) && value.length > 0 && value.every((item) => identityOf(item) !== undefined)) {
    return `[${value.slice(0, EXAMPLES_MAX).map(labelOf).join(', ')}${value.length > EXAMPLES_MAX ? ', …' : ''}]`;
  }
  return identityOf(value) ?? renderValue(value);
}

function truncate(text: string): string {
  return text.length <= SUBEXPRESSION_LENGTH_MAX ? text : `${text.slice(0, SUBEXPRESSION_LENGTH_MAX)}…`;
}

function distinct(facts: readonly string[]): string[] {
  return [...new Set(facts)];
}
