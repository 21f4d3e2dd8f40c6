/** Prints an expression in canonical syntax with minimal parentheses. Parsing the output gives the same AST. */
import type { Expression } from './expression.ts';
import {
  isPrefixQuantifier,
  LOWEST_PRECEDENCE,
  NEGATION_PRECEDENCE,
  NOT_PRECEDENCE,
  operandPrecedence,
  POSTFIX_PRECEDENCE,
  precedenceOf,
  RANGE_PRECEDENCE,
} from './precedence.ts';

export function renderExpression(expression: Expression): string {
  switch (expression.kind) {
    case 'literal':
      return JSON.stringify(expression.value);
    case 'name':
      return expression.name;
    case 'list':
      return `[${renderAll(expression.items)}]`;
    case 'field':
      return `${renderOperand(expression.of, POSTFIX_PRECEDENCE)}.${expression.name}${expression.isSafe ? '?' : ''}`;
    case 'item': {
      const index = renderExpression(expression.index);
      return `${renderOperand(expression.of, POSTFIX_PRECEDENCE)}[${index}]${expression.isSafe ? '?' : ''}`;
    }
    case 'slice': {
      const [from, to] = [expression.from, expression.to].map((each) =>
        each === undefined ? '' : renderExpression(each),
      );
      return `${renderOperand(expression.of, POSTFIX_PRECEDENCE)}[${from}:${to}]`;
    }
    case 'unary':
      return expression.operator === 'not'
        ? `not ${renderOperand(expression.operand, NOT_PRECEDENCE)}`
        : `-${renderOperand(expression.operand, NEGATION_PRECEDENCE)}`;
    case 'binary': {
      const { operator, left, right } = expression;
      const space = operator === '..' ? '' : ' ';
      return `${renderOperand(left, operandPrecedence(operator, 'left'))}${space}${operator}${space}${renderOperand(right, operandPrecedence(operator, 'right'))}`;
    }
    case 'call':
      return `${expression.function}(${renderAll(expression.arguments)})`;
    case 'quantified': {
      const { quantifier, bindings, body } = expression;
      const names = bindings.map(
        (each) => `${each.names.join(', ')} in ${renderOperand(each.domain, RANGE_PRECEDENCE)}`,
      );
      const inner = `${names.join(', ')}: ${renderExpression(body)}`;
      return isPrefixQuantifier(quantifier) ? `${quantifier} ${inner}` : `${quantifier}(${inner})`;
    }
    case 'if':
      return `if ${renderExpression(expression.condition)} then ${renderExpression(expression.then)} else ${renderExpression(expression.else)}`;
    case 'let':
      return `let ${expression.name} = ${renderOperand(expression.value, RANGE_PRECEDENCE)} in ${renderExpression(expression.body)}`;
  }
}

function renderAll(expressions: readonly Expression[]): string {
  return expressions.map(renderExpression).join(', ');
}

/** Adds parentheses if the expression's precedence is below `minPrecedence`. */
function renderOperand(expression: Expression, minPrecedence: number): string {
  const text = renderExpression(expression);
  return minPrecedence > LOWEST_PRECEDENCE && precedenceOf(expression) < minPrecedence ? `(${text})` : text;
}
