/**
 * A single-pass parser for state expressions, using precedence climbing (Richards; Clarke 1986) with the table in
 * `precedence.ts`. The grammar of operands:
 *
 *     prefix = ("not" | "-" | "!") operand | ("all" | "some") bindings ":" e | "if" e "then" e "else" e
 *                | "let" name "=" e {"," name "=" e} "in" e | postfix
 *     bindings = names "in" domain {"," names "in" domain}
 *     names = name {"," name}
 *     postfix = atom { "." name ["?"] | "[" e "]" ["?"] | "[" [e] ":" [e] "]" }
 *     atom = literal | name | function "(" e {"," e} ")" | quantifier "(" bindings [":" e] ")" | "(" e ")"
 *                | "[" [e {"," e}] "]" | "{" … "}"
 *
 * The nesting limit prevents stack overflows in the parser and in later traversals. Names are resolved in
 * `check-expression.ts`.
 */

import { closestName } from '../../../kernel/closest-name.ts';
import type {
  BinaryOperator,
  Binding,
  Expression,
  Formula,
  FunctionName,
  Quantified,
  Quantifier,
} from './expression.ts';
import { failAt } from './expression-source.ts';
import { canonicalFunction, FUNCTIONS, isFunction, isQuantifier } from './functions.ts';
import {
  BINARY_PRECEDENCE,
  COMPARISON_PRECEDENCE,
  isChainable,
  isPrefixQuantifier,
  LOWEST_PRECEDENCE,
  NEGATION_PRECEDENCE,
  NOT_PRECEDENCE,
  operandPrecedence,
  RANGE_PRECEDENCE,
} from './precedence.ts';
import {
  enclosed,
  expectName,
  expectToken,
  nested,
  peek,
  readTokens,
  type TokenReader,
  take,
  takeIf,
  unexpected,
} from './token-reader.ts';
import type { Token } from './tokens.ts';

const EXPECTED_VALUE = 'a value: a name, a number, a string, "(", "all", "some", "not", "if" or "let"';

/** Parses `text`. `path` is its path in the tool input, for error messages. */
export function parseExpression(text: string, path: string): Expression {
  const reader = readTokens({ text, path });
  const expression = parseBinary(reader, LOWEST_PRECEDENCE);
  expectEnd(reader);
  return expression;
}

function expectEnd(reader: TokenReader): void {
  const { kind, is } = peek(reader);
  if (kind === 'end') return;
  if (is === '<>') unexpected(reader, 'an operator', 'For "not equal", write "!=".');
  if (is === '~>') unexpected(reader, 'an operator', '"E leads to F" is allowed only at the top level.');
  unexpected(reader, 'an operator, such as "and", "=" or "+", or the end of the expression');
}

/** Parses an expression whose operators have at least `minPrecedence`. */
function parseBinary(reader: TokenReader, minPrecedence: number): Expression {
  let left = parsePrefix(reader, minPrecedence);
  for (;;) {
    const operator = binaryOperator(reader);
    if (operator === undefined || BINARY_PRECEDENCE[operator] < minPrecedence) return left;
    const { at } = takeOperator(reader, operator);
    const right = nested(reader, () => parseBinary(reader, operandPrecedence(operator, 'right')));
    left = { kind: 'binary', at, operator, left, right };
    if (!isChainable(operator)) rejectChain(reader, operator);
  }
}

function binaryOperator(reader: TokenReader): BinaryOperator | undefined {
  const { is } = peek(reader);
  if (is === 'not' && peek(reader, 1).is === 'in') return reader.stopsAtIn ? undefined : 'not in';
  return is === undefined || !isBinaryOperator(is) || (is === 'in' && reader.stopsAtIn) ? undefined : is;
}

function isBinaryOperator(symbol: string): symbol is BinaryOperator {
  return Object.hasOwn(BINARY_PRECEDENCE, symbol);
}

function takeOperator(reader: TokenReader, operator: BinaryOperator): Token {
  const token = take(reader);
  if (operator === 'not in' && token.is === 'not') take(reader);
  return token;
}

function rejectChain(reader: TokenReader, operator: BinaryOperator): void {
  const next = binaryOperator(reader);
  if (next === undefined || BINARY_PRECEDENCE[next] !== BINARY_PRECEDENCE[operator]) return;
  const problem = `${JSON.stringify(operator)} and ${JSON.stringify(next)} cannot be chained`;
  const expected = '"and" between two comparisons, e.g. a <= b and b <= c, or parentheses';
  failAt(reader.source, peek(reader).at, { problem, expected });
}

function parsePrefix(reader: TokenReader, minPrecedence: number): Expression {
  const { is, at } = peek(reader);
  switch (is) {
    case 'not':
      take(reader);
      return {
        kind: 'unary',
        at,
        operator: 'not',
        operand: parseNested(reader, Math.max(NOT_PRECEDENCE, minPrecedence)),
      };
    case '-':
      take(reader);
      return { kind: 'unary', at, operator: '-', operand: parseNested(reader, NEGATION_PRECEDENCE) };
    case '!':
      return parseBang(reader);
    case 'all':
    case 'some':
      return parseQuantified(reader, is);
    case 'if':
      return parseIf(reader);
    case 'let':
      return parseLet(reader);
    case 'always':
    case 'sometimes':
    case 'eventually':
    case '<>':
      return unexpected(
        reader,
        EXPECTED_VALUE,
        '"always", "sometimes" and "eventually" are allowed only at the beginning.',
      );
    default:
      return parsePostfix(reader);
  }
}

/** Parses a full expression at the next nesting level. */
function parseSubexpression(reader: TokenReader): Expression {
  return parseNested(reader, LOWEST_PRECEDENCE);
}

function parseNested(reader: TokenReader, minPrecedence: number): Expression {
  return nested(reader, () => parseBinary(reader, minPrecedence));
}

/** `!` has high precedence in C, but TLA+'s `~` has low precedence. Expressions where this matters are rejected. */
function parseBang(reader: TokenReader): Expression {
  const { at } = take(reader);
  const operand = nested(reader, () => (peek(reader).is === '!' ? parseBang(reader) : parsePostfix(reader)));
  const next = binaryOperator(reader);
  if (next !== undefined && BINARY_PRECEDENCE[next] >= COMPARISON_PRECEDENCE) {
    failAt(reader.source, at, {
      problem: `"!" before an operand of ${JSON.stringify(next)} is ambiguous`,
      expected: 'parentheses: !(a = b), or (!a) = b',
      nextStep: 'Write "not a = b" for not (a = b), or add parentheses.',
    });
  }
  return { kind: 'unary', at, operator: 'not', operand };
}

function parseQuantified(reader: TokenReader, quantifier: 'all' | 'some'): Expression {
  const { at } = take(reader);
  const bindings = parseBindings(reader);
  expectToken(reader, ':', `and a condition, as in ${quantifier} n in nodes: n.term <= 3`);
  return { kind: 'quantified', at, quantifier, bindings, body: parseSubexpression(reader) };
}

function parseBindings(reader: TokenReader): Binding[] {
  const bindings: Binding[] = [];
  do {
    const first = expectName(reader, 'a name to bind, as in all n in nodes: …');
    const names = [first.text];
    while (takeIf(reader, ',')) names.push(expectName(reader, 'another name to bind').text);
    expectToken(reader, 'in', 'and a list, as in all n in nodes: …');
    const domain = enclosed(reader, () => parseNested(reader, RANGE_PRECEDENCE));
    bindings.push({ names, at: first.at, domain });
  } while (takeIf(reader, ','));
  return bindings;
}

function parseIf(reader: TokenReader): Expression {
  const { at } = take(reader);
  const condition = parseSubexpression(reader);
  expectToken(reader, 'then', 'after the condition of "if"');
  const then = parseSubexpression(reader);
  expectToken(reader, 'else', 'after "if … then …"');
  return { kind: 'if', at, condition, then, else: parseSubexpression(reader) };
}

function parseLet(reader: TokenReader): Expression {
  const { at } = take(reader);
  const name = expectName(reader, 'a name, as in let top = max(n in nodes: n.term) in …').text;
  expectToken(reader, '=', 'and a value, as in let top = 3 in …');
  const value = enclosed(reader, () => parseSubexpression(reader), true);
  if (takeIf(reader, ',')) {
    reader.position -= 1;
    return { kind: 'let', at, name, value, body: nested(reader, () => parseLet(reader)) };
  }
  expectToken(reader, 'in', 'and a body, as in let top = 3 in top > 2');
  return { kind: 'let', at, name, value, body: parseSubexpression(reader) };
}

/** Whether a token can start a value. Distinguishes `[] E` from an empty list. */
function beginsValue({ kind, is }: Token): boolean {
  if (kind === 'end') return false;
  if (is === undefined) return true;
  return ['(', '[', '{', '!', 'not', 'all', 'some', 'if', 'let', 'true', 'false', 'null'].includes(is);
}

/** Parses an atom followed by field accesses, indexes and slices. */
function parsePostfix(reader: TokenReader): Expression {
  let of = parseAtom(reader);
  for (;;) {
    const { at } = peek(reader);
    if (takeIf(reader, '.')) {
      const token = peek(reader);
      if (token.kind !== 'word' || token.text.startsWith('\\')) unexpected(reader, 'a field name, as in n.term');
      take(reader);
      of = { kind: 'field', at, of, name: token.text, isSafe: takeIf(reader, '?') };
    } else if (takeIf(reader, '[')) {
      of = nested(reader, () => enclosed(reader, () => parseBracket(reader, of, at)));
    } else {
      return of;
    }
  }
}

/** After `[`: an index or a slice. */
function parseBracket(reader: TokenReader, of: Expression, at: number): Expression {
  const first = peek(reader).is === ':' ? undefined : parseBinary(reader, LOWEST_PRECEDENCE);
  if (takeIf(reader, ':')) {
    const to = peek(reader).is === ']' ? undefined : parseBinary(reader, LOWEST_PRECEDENCE);
    expectToken(reader, ']', 'after a slice');
    return { kind: 'slice', at, of, from: first, to };
  }
  expectToken(reader, ']', 'after an index, or ":" as in log[1:3]');
  return { kind: 'item', at, of, index: first as Expression, isSafe: takeIf(reader, '?') };
}

function parseAtom(reader: TokenReader): Expression {
  const { kind, is, at, value, text } = peek(reader);
  if (value !== undefined) {
    take(reader);
    return { kind: 'literal', at, value };
  }
  if (is === 'true' || is === 'false' || is === 'null') {
    take(reader);
    return { kind: 'literal', at, value: is === 'null' ? null : is === 'true' };
  }
  if (is === '(') {
    take(reader);
    const inner = enclosed(reader, () => parseSubexpression(reader));
    expectToken(reader, ')', 'to close "("');
    return inner;
  }
  if (is === '[' || is === '{') return parseList(reader, is === '[' ? ']' : '}');
  if (kind !== 'word' || is !== undefined) return unexpected(reader, EXPECTED_VALUE);
  if (peek(reader, 1).is === '(') return parseCall(reader);
  take(reader);
  return { kind: 'name', at, name: text };
}

function parseList(reader: TokenReader, close: string): Expression {
  const { at } = take(reader);
  const items = peek(reader).is === close ? [] : parseItems(reader);
  expectToken(reader, close, 'to close the list, or ","');
  return { kind: 'list', at, items };
}

function parseItems(reader: TokenReader): Expression[] {
  return enclosed(reader, () => {
    const items = [parseSubexpression(reader)];
    while (takeIf(reader, ',')) items.push(parseSubexpression(reader));
    return items;
  });
}

function parseCall(reader: TokenReader): Expression {
  const { text, at } = take(reader);
  take(reader);
  const name = canonicalFunction(text);
  const isBinder = isQuantifier(name) && !isPrefixQuantifier(name);
  if (isBinder && (!isFunction(name) || looksLikeBindings(reader))) return parseAggregate(reader, name, at);
  if (!isFunction(name)) {
    return failOnFunction(reader, text, at);
  }
  return parseArguments(reader, name, at);
}

function failOnFunction({ source }: TokenReader, text: string, at: number): never {
  const names = [...Object.keys(FUNCTIONS), ...Object.keys(AGGREGATE_EXAMPLES)];
  const closest = closestName(text, names);
  return failAt(source, at, {
    problem: `unknown function ${JSON.stringify(text)}`,
    expected: `one of ${[...new Set(names)].join(', ')}`,
    ...(closest === undefined ? {} : { nextStep: `Did you mean ${closest}?` }),
  });
}

/** Looks ahead for `name {, name} in`, which distinguishes `sum(n in nodes: …)` from `sum(list)`. */
function looksLikeBindings(reader: TokenReader): boolean {
  for (let ahead = 0; ; ahead += 2) {
    const { kind, is } = peek(reader, ahead);
    if (kind !== 'word' || is !== undefined) return false;
    const next = peek(reader, ahead + 1).is;
    if (next !== ',') return next === 'in';
  }
}

/** Parses the rest of a call-style quantifier such as `count(n in nodes: …)`. */
function parseAggregate(reader: TokenReader, quantifier: Exclude<Quantifier, 'all' | 'some'>, at: number): Quantified {
  return enclosed(reader, () => {
    const bindings = parseBindings(reader);
    expectToken(reader, ':', `and an expression, as in ${AGGREGATE_EXAMPLES[quantifier]}`);
    const body = parseSubexpression(reader);
    expectToken(reader, ')', `to close "${quantifier}("`);
    return { kind: 'quantified', at, quantifier, bindings, body };
  });
}

const AGGREGATE_EXAMPLES: Readonly<Record<Exclude<Quantifier, 'all' | 'some'>, string>> = {
  count: 'count(n in nodes: n.role = "leader")',
  sum: 'sum(n in nodes: len(n.log))',
  min: 'min(n in nodes: n.term)',
  max: 'max(n in nodes: n.term)',
  filter: 'filter(n in nodes: n.term = 3)',
  map: 'map(n in nodes: n.term)',
};

function parseArguments(reader: TokenReader, name: FunctionName, at: number): Expression {
  const items = peek(reader).is === ')' ? [] : parseItems(reader);
  expectToken(reader, ')', `to close "${name}(", or ","`);
  const { isVariadic } = FUNCTIONS[name];
  if (items.length === 0 || (items.length > 1 && isVariadic !== true)) {
    const expected = isVariadic === true ? 'at least 1' : '1';
    failAt(reader.source, at, { problem: `"${name}" got ${items.length} arguments`, expected });
  }
  return { kind: 'call', at, function: name, arguments: items };
}

/**
 * Parses a property: `always E`, `sometimes E`, `eventually E`, `E leads to F`, or a bare E, which means `always E`.
 * The TLA+ spellings are `[] E`, `<> E` and `E ~> F`. Temporal operators cannot be nested, because the checker supports
 * only these forms.
 */
export function parseFormula(text: string, path: string): Formula {
  const reader = readTokens({ text, path });
  const kind = takeTemporal(reader);
  const body = parseBinary(reader, LOWEST_PRECEDENCE);
  const target = takeLeadsTo(reader, kind);
  expectEnd(reader);
  if (target !== undefined) return { kind: 'leads_to', from: body, to: target };
  return { kind: kind ?? 'always', body };
}

function takeTemporal(reader: TokenReader): 'always' | 'sometimes' | 'eventually' | undefined {
  const { is } = peek(reader);
  if (is === 'always' || is === 'sometimes' || is === 'eventually') {
    take(reader);
    return is;
  }
  if (takeIf(reader, '<>')) return 'eventually';
  if (is !== '[' || peek(reader, 1).is !== ']' || !beginsValue(peek(reader, 2))) return undefined;
  reader.position += 2;
  return 'always';
}

/** Parses the expression after `leads to`, if that operator comes next. */
function takeLeadsTo(reader: TokenReader, kind: string | undefined): Expression | undefined {
  const isSymbol = peek(reader).is === '~>';
  if (!isSymbol && peek(reader).text !== 'leads') return undefined;
  if (kind !== undefined) unexpected(reader, 'the end of the expression', `Write "E leads to F" without "${kind}".`);
  take(reader);
  if (!isSymbol && take(reader).text !== 'to') {
    reader.position -= 1;
    unexpected(reader, '"to", as in E leads to F');
  }
  return parseBinary(reader, LOWEST_PRECEDENCE);
}
