/** Parses statements in both the P-syntax (`end if`) and the C-syntax (braces). */

import { INFIX } from '../syntax/operators.ts';
import { parsePath } from '../syntax/parse-brackets.ts';
import { DEPTH_MAX, Parser } from '../syntax/parse-expression.ts';
import { ProblemError } from '../syntax/problem.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import type { Label, Statement, Target, VariableDeclaration } from './algorithm.ts';

/** Keywords that end a statement list in the P-syntax. */
const ENDS: ReadonlySet<string> = new Set(['end', 'else', 'elsif', 'or']);

/** Stops before `end`, `else` and similar keywords, or after the closing brace. */
export function parseStatements(reader: PlusCalReader): Statement[] {
  const statements: Statement[] = [];
  const open = reader.hasBraces ? reader.expect('{', '"{" before the statements') : undefined;
  const isAtEnd = (): boolean =>
    (reader.hasBraces ? reader.text === '}' : ENDS.has(reader.text)) || reader.type === 'end';
  while (!isAtEnd()) {
    statements.push(...parseStatement(reader));
    if (reader.takeIf(';') || isAtEnd()) continue;
    // The ";" is optional after a closing brace.
    if (!reader.hasBraces || reader.previous.text !== '}') reader.fail('";" between statements');
  }
  if (open !== undefined) reader.close('}', open);
  return joinJumps(statements);
}

function joinJumps(statements: readonly Statement[]): Statement[] {
  const joined: Statement[] = [];
  for (const statement of statements) {
    const previous = joined.at(-1);
    const isJump = (statement.kind === 'return' || statement.kind === 'goto') && statement.label === undefined;
    if (previous?.kind === 'call' && isJump) joined.splice(-1, 1, { ...previous, next: statement });
    else joined.push(statement);
  }
  return joined;
}

/** A block in braces is flattened, and its first statement gets the label. */
function parseStatement(reader: PlusCalReader): Statement[] {
  reader.enter(DEPTH_MAX);
  const statements = parseLabeled(reader);
  reader.leave();
  return statements;
}

function parseLabeled(reader: PlusCalReader): Statement[] {
  const label = parseLabel(reader);
  if (reader.hasBraces && reader.text === '{') {
    const [first, ...others] = parseStatements(reader);
    if (first === undefined) return [];
    return [label === undefined ? first : { ...first, label }, ...others];
  }
  return [parseSimpleStatement(reader, label)];
}

function parseLabel(reader: PlusCalReader): Label | undefined {
  if (reader.type !== 'identifier' || reader.peek(1) !== ':') return undefined;
  const { text: name } = reader.take();
  reader.take();
  const modifier = reader.text === '+' || reader.text === '-' ? reader.text : '';
  if (modifier !== '') reader.take();
  return { name, modifier };
}

function parseSimpleStatement(reader: PlusCalReader, label: Label | undefined): Statement {
  const { start } = reader.token;
  const base = (): { at: Statement['at']; label: Label | undefined } => ({ at: reader.spanFrom(start), label });
  switch (reader.text) {
    case 'if':
      reader.take();
      return { kind: 'if', ...parseIf(reader), ...base() };
    case 'while': {
      reader.take();
      const condition = parseCondition(reader);
      return { kind: 'while', condition, body: parseBody(reader, 'do', 'while'), ...base() };
    }
    case 'with': {
      reader.take();
      const variables = parseWithVariables(reader);
      return { kind: 'with', variables, body: parseBody(reader, 'do', 'with'), ...base() };
    }
    case 'either': {
      reader.take();
      const branches = reader.list(() => parseBranch(reader), 'or');
      if (!reader.hasBraces) parseEnd(reader, 'either');
      return { kind: 'either', branches, ...base() };
    }
    case 'await':
    case 'when':
      reader.take();
      return { kind: 'await', condition: reader.expression(), ...base() };
    case 'assert':
      reader.take();
      return { kind: 'assert', condition: reader.expression(), ...base() };
    case 'print':
      reader.take();
      return { kind: 'print', value: reader.expression(), ...base() };
    case 'skip':
    case 'return':
      return { kind: reader.take().text as 'skip' | 'return', ...base() };
    case 'goto':
      reader.take();
      return { kind: 'goto', target: reader.identifier('a label').text, ...base() };
    case 'call': {
      reader.take();
      const { text: procedure } = reader.identifier('the name of a procedure');
      return { kind: 'call', procedure, arguments: parseCallArguments(reader), next: undefined, ...base() };
    }
    default:
      return parseAssignmentOrMacro(reader, label);
  }
}

function parseAssignmentOrMacro(reader: PlusCalReader, label: Label | undefined): Statement {
  const { start, text: name } = reader.token;
  if (reader.type === 'identifier' && reader.peek(1) === '(') {
    reader.take();
    return { kind: 'macro', name, arguments: parseCallArguments(reader), at: reader.spanFrom(start), label };
  }
  const targets = reader.list(() => parseTarget(reader), '||');
  return { kind: 'assign', targets, at: reader.spanFrom(start), label };
}

function parseTarget(reader: PlusCalReader): Target {
  const { start, text: name } = reader.identifier('a statement');
  const path = parsePath(reader);
  if (reader.text === '=') {
    throw new ProblemError({
      at: reader.spanOf(reader.token),
      message: 'found "="',
      expected: `":=" to change ${name}`,
      nextStep: '"=" compares; ":=" assigns.',
    });
  }
  reader.expect(':=', '":=" and the new value');
  const value = reader.expression();
  return { at: reader.spanFrom(start), name, path, value };
}

function parseCallArguments(reader: PlusCalReader): Expression[] {
  return parseInParentheses(reader, '"(" and the arguments', () => reader.expression());
}

/** Parses a possibly empty comma-separated list with an optional trailing comma. */
export function parseInParentheses<T>(reader: PlusCalReader, description: string, read: () => T): T[] {
  const open = reader.expect('(', description);
  const items: T[] = [];
  while (reader.text !== ')') {
    items.push(read());
    if (!reader.takeIf(',')) break;
  }
  reader.close(')', open);
  return items;
}

/** The C-syntax requires parentheses around a condition. */
function parseCondition(reader: PlusCalReader): Expression {
  if (!reader.hasBraces) return reader.expression();
  const open = reader.expect('(', '"(" before the condition');
  const condition = reader.expression();
  reader.close(')', open);
  return condition;
}

/** `do … end while`, or one statement or a list in braces. */
function parseBody(reader: PlusCalReader, opening: string, keyword: string): Statement[] {
  if (reader.hasBraces) {
    const inner = parseStatement(reader);
    return inner.length > 0 ? inner : reader.fail(`a statement inside "${keyword}"`);
  }
  reader.expect(opening);
  const body = parseStatements(reader);
  if (body.length === 0) reader.fail(`a statement inside "${keyword}"`);
  parseEnd(reader, keyword);
  return body;
}

function parseBranch(reader: PlusCalReader): Statement[] {
  if (!reader.hasBraces) return parseStatements(reader);
  const branch = parseStatement(reader);
  if (reader.text === ';' && reader.peek(1) === 'or') reader.take();
  return branch;
}

interface IfParts {
  readonly condition: Expression;
  readonly whenTrue: Statement[];
  readonly whenFalse: Statement[];
}

function parseIf(reader: PlusCalReader): IfParts {
  const condition = parseCondition(reader);
  if (reader.hasBraces) {
    const whenTrue = parseStatement(reader);
    if (reader.text === ';' && reader.peek(1) === 'else') reader.take();
    return { condition, whenTrue, whenFalse: reader.takeIf('else') ? parseStatement(reader) : [] };
  }
  reader.expect('then', '"then" after the condition of "if"');
  const whenTrue = parseStatements(reader);
  const { start } = reader.token;
  if (reader.takeIf('elsif')) {
    reader.enter(DEPTH_MAX);
    const inner = parseIf(reader);
    reader.leave();
    return {
      condition,
      whenTrue,
      whenFalse: [{ kind: 'if', ...inner, at: reader.spanFrom(start), label: undefined }],
    };
  }
  const whenFalse = reader.takeIf('else') ? parseStatements(reader) : [];
  parseEnd(reader, 'if');
  return { condition, whenTrue, whenFalse };
}

export function parseEnd(reader: PlusCalReader, keyword: string): void {
  reader.expect('end', `"end ${keyword}"`);
  reader.expect(keyword, `"end ${keyword}"`);
}

/** with x \in S, y = e do; with (x \in S; y = e). */
function parseWithVariables(reader: PlusCalReader): VariableDeclaration[] {
  const open = reader.hasBraces ? reader.expect('(', '"(" before the names of "with"') : undefined;
  const variables: VariableDeclaration[] = [];
  do {
    if (reader.text === ')' || reader.text === 'do') break;
    const variable = parseVariable(reader);
    if (variable.value === undefined) reader.fail('"\\in" and a set, or "=" and a value');
    variables.push(variable);
  } while (reader.takeIf(',') || reader.takeIf(';'));
  if (open !== undefined) reader.close(')', open);
  return variables;
}

export function parseVariable(reader: PlusCalReader): VariableDeclaration {
  const { start, text: name } = reader.identifier('the name of a variable');
  const isElement = reader.takeIf('\\in');
  const value = isElement || reader.takeIf('=') ? reader.expression() : undefined;
  return { at: reader.spanFrom(start), name, value, isElement };
}

/** Here ":=" assigns and "||" joins assignments, so expressions end before them. */
const OPERATORS = new Map([...INFIX].filter(([name]) => name !== ':=' && name !== '||'));

export class PlusCalReader extends Parser {
  /** Whether the algorithm uses the C-syntax (braces) instead of the P-syntax (`end if`). */
  hasBraces = false;
  override readonly infix = OPERATORS;
}
