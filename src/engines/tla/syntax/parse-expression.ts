/** Expressions: operators by their precedences, junction lists by their columns. Brackets and words: `parse-operand.ts`. */
import { isEmptyList, likelyMeant } from './likely-meant.ts';
import { infixNode, nameNode } from './nodes.ts';
import { bindsTighter, INFIX, type Operator, POSTFIX, PREFIX } from './operators.ts';
import { parseArguments } from './parse-arguments.ts';
import { parseOperand } from './parse-operand.ts';
import { ProblemError } from './problem.ts';
import type { Expression, UnaryOperator } from './syntax-tree.ts';
import type { ExpressionReader } from './token-reader.ts';
import { TokenReader } from './token-reader.ts';

/** Most expressions inside each other: as deep as every walk over the tree can go. */
export const DEPTH_MAX = 400;

export class Parser extends TokenReader implements ExpressionReader {
  expression(): Expression {
    this.enter(DEPTH_MAX);
    const expression = parseOperation(this, undefined);
    this.leave();
    return expression;
  }

  operand(): Expression {
    return parseOperand(this);
  }
}

/** Reads what the operator `earlier`, which stands before it, takes: in `a + b * c = d`, `+` takes `b * c`. */
function parseOperation(reader: ExpressionReader, earlier: Operator | undefined): Expression {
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

function parseInfix(reader: ExpressionReader, left: Expression, operator: Operator, start: number): Expression {
  const { name } = operator;
  const operands = [left];
  const isList = name === '/\\' || name === '\\/' || name === '\\X';
  do {
    reader.take();
    operands.push(parseOperation(reader, operator));
  } while (isList && reader.text === name);
  return infixNode(reader.placeFrom(start), name, operands);
}

function parsePrefixed(reader: ExpressionReader, start: number): Expression {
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
function parseCalledInfix(reader: ExpressionReader, start: number): Expression {
  const { text } = reader.take();
  const operands = parseArguments(reader);
  if (operands.length !== 2) reader.fail(`two operands before this, for "${text}"`);
  return infixNode(reader.placeFrom(start), text, operands);
}

/** Bullets of one list stand in one column; whatever stands further left, or is a bullet there, ends an item. */
function parseJunctionList(reader: ExpressionReader, bullet: string): Expression {
  const { start, column } = reader.token;
  const items: Expression[] = [];
  while (reader.text === bullet && reader.token.column === column) {
    reader.take();
    items.push(reader.inItem(column, () => reader.expression()));
  }
  return { kind: bullet === '/\\' ? 'and' : 'or', at: reader.placeFrom(start), items };
}

/** f[a].b' and the like, from left to right. */
function parsePostfixed(reader: ExpressionReader, start: number): Expression {
  let expression = parseOperand(reader);
  for (let length = 0; reader.type === 'symbol'; length += 1) {
    const { text } = reader;
    if (text === '[') {
      const items = reader.enclosed(']', () => reader.list(() => reader.expression()));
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

function failOnConflict(reader: ExpressionReader, earlier: Operator, later: Operator): never {
  const nextStep = likelyMeant(reader, '');
  const [first, second] = [earlier, later].map(({ name }) => (name === '-.' ? '-' : name));
  throw new ProblemError({
    at: reader.placeOf(reader.token),
    message: `"${first}" and "${second}" bind equally tightly, so it is open which comes first`,
    expected: 'parentheses around one of them',
    ...(nextStep === undefined ? {} : { nextStep }),
  });
}
