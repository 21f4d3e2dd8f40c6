/** Compiles binary operators: short-circuit logic, structural equality, ordering and arithmetic. */
import { requireComparable, requireKind } from './check-expression.ts';
import { compileAs } from './compile-as.ts';
import { type Context, type Evaluate, type Frame, failOn, requireLength, spend } from './evaluation.ts';
import type { ArithmeticOperator, Binary } from './expression.ts';
import { isEqual, kindOf } from './values.ts';

export function compileBinary(context: Context, expression: Binary): Evaluate {
  const { operator } = expression;
  switch (operator) {
    case 'and':
    case 'or':
    case 'implies':
    case 'iff':
      return compileLogical(context, expression);
    case '=':
      return compileEquality(context, expression);
    case '!=': {
      const equal = compileEquality(context, expression);
      return (frame) => !equal(frame);
    }
    case 'in':
      return compileMembership(context, expression);
    case 'not in': {
      const isIn = compileMembership(context, expression);
      return (frame) => !isIn(frame);
    }
    case '<':
    case '<=':
    case '>':
    case '>=':
      return compileOrder(context, expression, ORDERS[operator]);
    case '..':
      return compileRange(context, expression);
    default:
      return compileArithmetic(context, expression, ARITHMETIC[operator]);
  }
}

/** `and`, `or` and `implies` short-circuit. */
function compileLogical(context: Context, { operator, left, right }: Binary): Evaluate {
  const problem = `"${operator}" takes two conditions`;
  const a = compileAs(context, left, ['boolean'], problem);
  const b = compileAs(context, right, ['boolean'], problem);
  switch (operator) {
    case 'and':
      return (frame) => a(frame) && b(frame);
    case 'or':
      return (frame) => a(frame) || b(frame);
    case 'implies':
      return (frame) => !a(frame) || b(frame);
    default:
      return (frame) => a(frame) === b(frame);
  }
}

function compileEquality(context: Context, expression: Binary): (frame: Frame) => boolean {
  const a = context.compile(context, expression.left);
  const b = context.compile(context, expression.right);
  requireComparable(context, expression);
  return (frame) => {
    const x = a(frame);
    const y = b(frame);
    if (typeof x !== 'object' || typeof y !== 'object') return x === y;
    return isEqual(x, y, () => spend(frame, 1, context));
  };
}

function compileMembership(context: Context, { operator, left, right }: Binary): (frame: Frame) => boolean {
  const element = context.compile(context, left);
  const list = compileAs(context, right, ['list'], `"${operator}" takes a list on the right`);
  return (frame) => {
    const value = element(frame);
    return list(frame).some((item) => isEqual(item, value, () => spend(frame, 1, context)));
  };
}

type Ordered = number | string;

const ORDERS = {
  '<': (a: Ordered, b: Ordered) => a < b,
  '<=': (a: Ordered, b: Ordered) => a <= b,
  '>': (a: Ordered, b: Ordered) => a > b,
  '>=': (a: Ordered, b: Ordered) => a >= b,
} as const;

function compileOrder(context: Context, expression: Binary, isInOrder: (a: Ordered, b: Ordered) => boolean): Evaluate {
  const problem = `"${expression.operator}" compares two numbers or two strings`;
  const [a, b] = [expression.left, expression.right].map((side) => {
    const evaluate = context.compile(context, side);
    requireKind(context, side, ['number', 'string'], problem);
    return evaluate;
  }) as [Evaluate, Evaluate];
  requireComparable(context, expression);
  return (frame) => {
    const x = a(frame);
    const y = b(frame);
    if (typeof x === 'number' && typeof y === 'number') return isInOrder(x, y);
    if (typeof x === 'string' && typeof y === 'string') return isInOrder(x, y);
    return typeof x === 'number' || typeof x === 'string'
      ? failOn(context, frame, expression.right, y, { problem, expected: `a ${kindOf(x)}, to match the left operand` })
      : failOn(context, frame, expression.left, x, { problem, expected: 'a number or a string' });
  };
}

const ARITHMETIC: Readonly<Record<ArithmeticOperator, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  // The remainder has the sign of the divisor, as in TLA+ and Python: -1 % 3 is 2.
  '%': (a, b) => a - b * Math.floor(a / b),
};

function compileNumbers(context: Context, { operator, left, right }: Binary): ((frame: Frame) => number)[] {
  return [left, right].map((side) => compileAs(context, side, ['number'], `"${operator}" takes two numbers`));
}

function compileArithmetic(
  context: Context,
  expression: Binary,
  calculate: (a: number, b: number) => number,
): Evaluate {
  const [a, b] = compileNumbers(context, expression) as [(frame: Frame) => number, (frame: Frame) => number];
  return (frame) => {
    const x = a(frame);
    const y = b(frame);
    const result = calculate(x, y);
    if (Number.isFinite(result)) return result;
    const isZero = y === 0 && (expression.operator === '/' || expression.operator === '%');
    return failOn(context, frame, expression.right, y, {
      problem: isZero ? 'division by zero' : 'the result is too large',
      expected: isZero ? 'a number other than 0' : 'smaller numbers',
    });
  };
}

function compileRange(context: Context, expression: Binary): Evaluate {
  const sides = compileNumbers(context, expression);
  return (frame) => {
    const [from, to] = sides.map((side) => side(frame)) as [number, number];
    for (const [side, value] of [[expression.left, from] as const, [expression.right, to] as const])
      if (!Number.isInteger(value))
        failOn(context, frame, side, value, {
          problem: 'range bounds must be integers',
          expected: 'an integer',
        });
    const length = Math.max(0, to - from + 1);
    requireLength(length, context);
    spend(frame, length, context);
    return Array.from({ length }, (_, index) => from + index);
  };
}
