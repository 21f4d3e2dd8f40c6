/** Expressions: operators by their precedences, junction lists by their columns. Brackets and words: `parse-operand.ts`. */
import { isEmptyList, likelyMeant } from './likely-meant.ts';
import { bindsTighter, INFIX, type Operator, POSTFIX, PREFIX } from './operators.ts';
import { parseArguments, parseOperand } from './parse-operand.ts';
import { ProblemError } from './problem.ts';
import type { Place } from './source.ts';
import type { BinaryOperator, Declaration, Expression, Name, UnaryOperator } from './syntax-tree.ts';
import type { TokenReader } from './token-reader.ts';

/** Most expressions inside each other: as deep as every walk over the tree can go. */
export const DEPTH_MAX = 400;

/** Operators of the language itself, which no module defines. */
const BINARY: ReadonlySet<string> = new Set(
  '=> <=> = # \\in \\notin \\subseteq \\cup \\cap \\ ~> -+-> \\cdot'.split(' '),
);

export function parseExpression(reader: TokenReader): Expression {
  reader.enter(DEPTH_MAX);
  const expression = parseOperation(reader, undefined);
  reader.leave();
  return expression;
}

/** Reads what the operator `earlier`, which stands before it, takes: in `a + b * c = d`, `+` takes `b * c`. */
function parseOperation(reader: TokenReader, earlier: Operator | undefined): Expression {
  const { start } = reader.token;
  let left = parsePrefixed(reader, start);
  for (let length = 0; ; length += 1) {
    const later = reader.type === 'symbol' ? reader.infix.get(reader.text) : undefined;
    if (later === undefined) return left;
    if (earlier !== undefined) {
      const tighter = bindsTighter(later, earlier);
      if (tighter === 'conflict') failOnConflict(reader, earlier, later);
      if (!tighter) return left;
    }
    if (length === DEPTH_MAX) reader.fail(`at most ${DEPTH_MAX} operators in a row`);
    left = parseInfix(reader, left, later, start);
  }
}

function parseInfix(reader: TokenReader, left: Expression, operator: Operator, start: number): Expression {
  const { name } = operator;
  const operands = [left];
  const isList = name === '/\\' || name === '\\/' || name === '\\X';
  do {
    reader.take();
    operands.push(parseOperation(reader, operator));
  } while (isList && reader.text === name);
  return infixNode(reader.placeFrom(start), name, operands);
}

/** What an infix operator makes of its operands: more than two only in a list of equal ones. */
export function infixNode(at: Place, name: string, operands: readonly Expression[]): Expression {
  if (name === '\\X') return { kind: 'product', at, sets: operands };
  if (name === '/\\' || name === '\\/') return { kind: name === '/\\' ? 'and' : 'or', at, items: operands };
  const [left, right] = operands as [Expression, Expression];
  return BINARY.has(name)
    ? { kind: 'binary', at, operator: name as BinaryOperator, left, right }
    : nameNode(at, name, operands);
}

export function nameNode(at: Place, name: string, given: readonly Expression[] = []): Name {
  return { kind: 'name', at, name, arguments: given, path: [], to: undefined };
}

/** A use of what is declared. */
export function nameOf(to: Extract<Declaration, { readonly at: Place }>): Name {
  return { ...nameNode(to.at, to.name), to };
}

function parsePrefixed(reader: TokenReader, start: number): Expression {
  const { text } = reader;
  if (reader.type !== 'symbol' && reader.type !== 'keyword') return parsePostfixed(reader, start);
  if (text === '/\\' || text === '\\/') return parseJunctionList(reader, text);
  if (isEmptyList(reader)) reader.fail('a value');
  const operator = PREFIX.get(text === '-' ? '-.' : text);
  if (operator === undefined) {
    const isCalled = INFIX.has(text) && reader.peek(1) === '(';
    return isCalled ? parseCalledInfix(reader, start) : parsePostfixed(reader, start);
  }
  reader.take();
  reader.enter(DEPTH_MAX);
  const operand = parseOperation(reader, operator);
  reader.leave();
  const at = reader.placeFrom(start);
  return operator.name === '-.'
    ? nameNode(at, '-.', [operand])
    : { kind: 'unary', at, operator: operator.name as UnaryOperator, operand };
}

/** <(a, b) is a < b. */
function parseCalledInfix(reader: TokenReader, start: number): Expression {
  const { text } = reader.take();
  const operands = parseArguments(reader);
  if (operands.length !== 2) reader.fail(`two operands before this, for "${text}"`);
  return infixNode(reader.placeFrom(start), text, operands);
}

/** Bullets of one list stand in one column; whatever stands further left, or is a bullet there, ends an item. */
function parseJunctionList(reader: TokenReader, bullet: string): Expression {
  const { start, column } = reader.token;
  const items: Expression[] = [];
  while (reader.text === bullet && reader.token.column === column) {
    reader.take();
    items.push(reader.inItem(column, () => parseExpression(reader)));
  }
  return { kind: bullet === '/\\' ? 'and' : 'or', at: reader.placeFrom(start), items };
}

/** f[a].b' and the like, from left to right. */
function parsePostfixed(reader: TokenReader, start: number): Expression {
  let expression = parseOperand(reader);
  for (let length = 0; reader.type === 'symbol'; length += 1) {
    const { text } = reader;
    if (text === '[') {
      const items = reader.enclosed(']', () => reader.list(() => parseExpression(reader)));
      expression = { kind: 'apply', at: reader.placeFrom(start), function: expression, arguments: items };
    } else if (text === '.') {
      reader.take();
      const { text: name } = reader.fieldName();
      expression = { kind: 'field', at: reader.placeFrom(start), record: expression, name };
    } else if (text === "'") {
      reader.take();
      expression = { kind: 'unary', at: reader.placeFrom(start), operator: "'", operand: expression };
    } else if (POSTFIX.has(text)) {
      reader.take();
      expression = nameNode(reader.placeFrom(start), text, [expression]);
    } else {
      break;
    }
    if (length === DEPTH_MAX) reader.fail(`at most ${DEPTH_MAX} operators in a row`);
  }
  return expression;
}

function failOnConflict(reader: TokenReader, earlier: Operator, later: Operator): never {
  const nextStep = likelyMeant(reader, '');
  const [first, second] = [earlier, later].map(({ name }) => (name === '-.' ? '-' : name));
  throw new ProblemError({
    at: reader.placeOf(reader.token),
    message: `"${first}" and "${second}" bind equally tightly, so it is open which comes first`,
    expected: 'parentheses around one of them',
    ...(nextStep === undefined ? {} : { nextStep }),
  });
}
