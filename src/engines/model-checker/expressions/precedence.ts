/**
 * Operator precedence, from lowest to highest:
 *
 *     iff < implies (right-associative) < or < and < not < comparisons < .. < + - < * / % < unary - < . [ ]
 *
 * `all`, `some`, `if` and `let` extend as far right as possible, so they have the lowest precedence as operands.
 */
import type { BinaryOperator, Expression } from './expression.ts';

export const LOWEST_PRECEDENCE = 0;
export const NOT_PRECEDENCE = 5;
export const COMPARISON_PRECEDENCE = 6;
export const RANGE_PRECEDENCE = 7;
export const NEGATION_PRECEDENCE = 10;
export const POSTFIX_PRECEDENCE = 11;

export const BINARY_PRECEDENCE: Readonly<Record<BinaryOperator, number>> = {
  iff: 1,
  implies: 2,
  or: 3,
  and: 4,
  '=': COMPARISON_PRECEDENCE,
  '!=': COMPARISON_PRECEDENCE,
  '<': COMPARISON_PRECEDENCE,
  '<=': COMPARISON_PRECEDENCE,
  '>': COMPARISON_PRECEDENCE,
  '>=': COMPARISON_PRECEDENCE,
  in: COMPARISON_PRECEDENCE,
  'not in': COMPARISON_PRECEDENCE,
  '..': RANGE_PRECEDENCE,
  '+': 8,
  '-': 8,
  '*': 9,
  '/': 9,
  '%': 9,
};

/**
 * The minimum precedence of an operand that needs no parentheses. For `a - b`, it is one higher on the right than on
 * the left.
 */
export function operandPrecedence(operator: BinaryOperator, side: 'left' | 'right'): number {
  const precedence = BINARY_PRECEDENCE[operator];
  if (!isChainable(operator)) return precedence + 1;
  return side === (operator === 'implies' ? 'right' : 'left') ? precedence : precedence + 1;
}

/** Comparisons and ranges are non-associative: `a < b < c` and `1..2..3` are errors. */
export function isChainable(operator: BinaryOperator): boolean {
  const precedence = BINARY_PRECEDENCE[operator];
  return precedence !== COMPARISON_PRECEDENCE && precedence !== RANGE_PRECEDENCE;
}

export function precedenceOf(expression: Expression): number {
  switch (expression.kind) {
    case 'binary':
      return BINARY_PRECEDENCE[expression.operator];
    case 'unary':
      return expression.operator === 'not' ? NOT_PRECEDENCE : NEGATION_PRECEDENCE;
    case 'quantified':
      return isPrefixQuantifier(expression.quantifier) ? LOWEST_PRECEDENCE : POSTFIX_PRECEDENCE;
    case 'if':
    case 'let':
      return LOWEST_PRECEDENCE;
    default:
      return POSTFIX_PRECEDENCE;
  }
}

export function isPrefixQuantifier(quantifier: string): quantifier is 'all' | 'some' {
  return quantifier === 'all' || quantifier === 'some';
}
