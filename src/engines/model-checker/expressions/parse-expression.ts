/**
 * Reads expressions over a state: precedence climbing (Richards; Clarke 1986) over the tokens, one pass, with the
 * precedences of `precedence.ts`. The grammar of what stands between operators:
 *
 *     prefix     = ("not" | "-" | "!") operand | ("all" | "some") bindings ":" e | "if" e "then" e "else" e
 *                | "let" name "=" e {"," name "=" e} "in" e | postfix
 *     bindings   = names "in" domain {"," names "in" domain}           names = name {"," name}
 *     postfix    = atom { "." name ["?"] | "[" e "]" ["?"] | "[" [e] ":" [e] "]" }
 *     atom       = literal | name | function "(" e {"," e} ")" | quantifier "(" bindings [":" e] ")" | "(" e ")"
 *                | "[" [e {"," e}] "]" | "{" … "}"
 *
 * The nesting limit keeps it, and what walks the tree later, from overflowing the stack. Names are looked up in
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
  chains,
  isPrefixed,
  NEGATION_PRECEDENCE,
  NOT_PRECEDENCE,
  operandPrecedence,
  RANGE_PRECEDENCE,
  WEAKEST,
} from './precedence.ts';
import {
  demand,
  demandName,
  enclosed,
  nested,
  peek,
  readTokens,
  type TokenReader,
  take,
  takeIf,
  unexpected,
} from './token-reader.ts';
import type { Token } from './tokens.ts';

const A_VALUE = 'a value: a name, a number, a string, "(", "all", "some", "not", "if" or "let"';

/** The expression that `text` is; `path` says where it stands in the input. */
export function parseExpression(text: string, path: string): Expression {
  const reader = readTokens({ text, path });
  const expression = parseBinary(reader, WEAKEST);
  demandEnd(reader);
  return expression;
}

function demandEnd(reader: TokenReader): void {
  const { kind, is } = peek(reader);
  if (kind === 'end') return;
  if (is === '<>') unexpected(reader, 'an operator', 'For "differs from" write "!=".');
  if (is === '~>') unexpected(reader, 'an operator', '"E leads to F" is allowed only at the top level.');
  unexpected(reader, 'an operator, such as "and", "=" or "+", or the end');
}

/** Operators at least as strong as `weakest`, and their operands. */
function parseBinary(reader: TokenReader, weakest: number): Expression {
  let left = parsePrefix(reader, weakest);
  for (;;) {
    const operator = binaryOperator(reader);
    if (operator === undefined || BINARY_PRECEDENCE[operator] < weakest) return left;
    const { at } = takeOperator(reader, operator);
    const right = nested(reader, () => parseBinary(reader, operandPrecedence(operator, 'right')));
    left = { kind: 'binary', at, operator, left, right };
    if (!chains(operator)) refuseChain(reader, operator);
  }
}

function binaryOperator(reader: TokenReader): BinaryOperator | undefined {
  const { is } = peek(reader);
  if (is === 'not' && peek(reader, 1).is === 'in') return reader.stopsAtIn ? undefined : 'not in';
  return is === undefined || !isBinaryOperator(is) || (is === 'in' && reader.stopsAtIn) ? undefined : is;
}

function isBinaryOperator(meaning: string): meaning is BinaryOperator {
  return Object.hasOwn(BINARY_PRECEDENCE, meaning);
}

function takeOperator(reader: TokenReader, operator: BinaryOperator): Token {
  const token = take(reader);
  if (operator === 'not in' && token.is === 'not') take(reader);
  return token;
}

function refuseChain(reader: TokenReader, operator: BinaryOperator): void {
  const next = binaryOperator(reader);
  if (next === undefined || BINARY_PRECEDENCE[next] !== BINARY_PRECEDENCE[operator]) return;
  const problem = `${JSON.stringify(operator)} and ${JSON.stringify(next)} do not chain`;
  const expected = '"and" between two comparisons, e.g. a <= b and b <= c, or parentheses';
  failAt(reader.source, peek(reader).at, { problem, expected });
}

function parsePrefix(reader: TokenReader, weakest: number): Expression {
  const { is, at } = peek(reader);
  switch (is) {
    case 'not':
      take(reader);
      return { kind: 'unary', at, operator: 'not', operand: deeper(reader, Math.max(NOT_PRECEDENCE, weakest)) };
    case '-':
      take(reader);
      return { kind: 'unary', at, operator: '-', operand: deeper(reader, NEGATION_PRECEDENCE) };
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
      return unexpected(reader, A_VALUE, '"always", "sometimes" and "eventually" are allowed only at the beginning.');
    default:
      return parsePostfix(reader);
  }
}

/** A part that may hold any operator, one level deeper. */
function parseWhole(reader: TokenReader): Expression {
  return deeper(reader, WEAKEST);
}

function deeper(reader: TokenReader, weakest: number): Expression {
  return nested(reader, () => parseBinary(reader, weakest));
}

/** `!` binds tightly in C and loosely as TLA+'s `~`: where that matters it is refused. */
function parseBang(reader: TokenReader): Expression {
  const { at } = take(reader);
  const operand = nested(reader, () => (peek(reader).is === '!' ? parseBang(reader) : parsePostfix(reader)));
  const next = binaryOperator(reader);
  if (next !== undefined && BINARY_PRECEDENCE[next] >= COMPARISON_PRECEDENCE) {
    failAt(reader.source, at, {
      problem: `"!" before an operand of ${JSON.stringify(next)} can be read in two ways`,
      expected: 'parentheses: !(a = b), or (!a) = b',
      nextStep: 'Write "not a = b" for not (a = b), or set parentheses.',
    });
  }
  return { kind: 'unary', at, operator: 'not', operand };
}

function parseQuantified(reader: TokenReader, quantifier: 'all' | 'some'): Expression {
  const { at } = take(reader);
  const bindings = parseBindings(reader);
  demand(reader, ':', `and what holds, as in ${quantifier} n in nodes: n.term <= 3`);
  return { kind: 'quantified', at, quantifier, bindings, body: parseWhole(reader) };
}

function parseBindings(reader: TokenReader): Binding[] {
  const bindings: Binding[] = [];
  do {
    const first = demandName(reader, 'a name to bind, as in all n in nodes: …');
    const names = [first.text];
    while (takeIf(reader, ',')) names.push(demandName(reader, 'another name to bind').text);
    demand(reader, 'in', 'and a list, as in all n in nodes: …');
    const domain = enclosed(reader, () => deeper(reader, RANGE_PRECEDENCE));
    bindings.push({ names, at: first.at, domain });
  } while (takeIf(reader, ','));
  return bindings;
}

function parseIf(reader: TokenReader): Expression {
  const { at } = take(reader);
  const condition = parseWhole(reader);
  demand(reader, 'then', 'after the condition of "if"');
  const then = parseWhole(reader);
  demand(reader, 'else', 'after "if … then …"');
  return { kind: 'if', at, condition, then, else: parseWhole(reader) };
}

function parseLet(reader: TokenReader): Expression {
  const { at } = take(reader);
  const name = demandName(reader, 'a name, as in let top = max(n in nodes: n.term) in …').text;
  demand(reader, '=', 'and a value, as in let top = 3 in …');
  const value = enclosed(reader, () => parseWhole(reader), true);
  if (takeIf(reader, ',')) {
    reader.position -= 1;
    return { kind: 'let', at, name, value, body: nested(reader, () => parseLet(reader)) };
  }
  demand(reader, 'in', 'and what the name is for, as in let top = 3 in top > 2');
  return { kind: 'let', at, name, value, body: parseWhole(reader) };
}

/** Whether a token can begin a value: tells `[] E` from an empty list. */
function beginsValue({ kind, is }: Token): boolean {
  if (kind === 'end') return false;
  if (is === undefined) return true;
  return ['(', '[', '{', '!', 'not', 'all', 'some', 'if', 'let', 'true', 'false', 'null'].includes(is);
}

/** What operators stand between: values with their members and items, lists, calls. */
function parsePostfix(reader: TokenReader): Expression {
  let of = parseAtom(reader);
  for (;;) {
    const { at } = peek(reader);
    if (takeIf(reader, '.')) {
      const token = peek(reader);
      if (token.kind !== 'word' || token.text.startsWith('\\'))
        unexpected(reader, 'the name of a member, as in n.term');
      take(reader);
      of = { kind: 'member', at, of, name: token.text, isSafe: takeIf(reader, '?') };
    } else if (takeIf(reader, '[')) {
      of = nested(reader, () => enclosed(reader, () => parseBracket(reader, of, at)));
    } else {
      return of;
    }
  }
}

/** After `[`: an index or a slice. */
function parseBracket(reader: TokenReader, of: Expression, at: number): Expression {
  const first = peek(reader).is === ':' ? undefined : parseBinary(reader, WEAKEST);
  if (takeIf(reader, ':')) {
    const to = peek(reader).is === ']' ? undefined : parseBinary(reader, WEAKEST);
    demand(reader, ']', 'after a slice');
    return { kind: 'slice', at, of, from: first, to };
  }
  demand(reader, ']', 'after an index, or ":" as in log[1:3]');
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
    const inner = enclosed(reader, () => parseWhole(reader));
    demand(reader, ')', 'to close "("');
    return inner;
  }
  if (is === '[' || is === '{') return parseList(reader, is === '[' ? ']' : '}');
  if (kind !== 'word' || is !== undefined) return unexpected(reader, A_VALUE);
  if (peek(reader, 1).is === '(') return parseCall(reader);
  take(reader);
  return { kind: 'name', at, name: text };
}

function parseList(reader: TokenReader, close: string): Expression {
  const { at } = take(reader);
  const items = peek(reader).is === close ? [] : parseItems(reader);
  demand(reader, close, 'to close the list, or ","');
  return { kind: 'list', at, items };
}

function parseItems(reader: TokenReader): Expression[] {
  return enclosed(reader, () => {
    const items = [parseWhole(reader)];
    while (takeIf(reader, ',')) items.push(parseWhole(reader));
    return items;
  });
}

function parseCall(reader: TokenReader): Expression {
  const { text, at } = take(reader);
  take(reader);
  const name = canonicalFunction(text);
  const isBinder = isQuantifier(name) && !isPrefixed(name);
  if (isBinder && (!isFunction(name) || looksLikeBindings(reader))) return parseCounted(reader, name, at);
  if (!isFunction(name)) {
    return failOnFunction(reader, text, at);
  }
  return parseArguments(reader, name, at);
}

function failOnFunction({ source }: TokenReader, text: string, at: number): never {
  const known = [...Object.keys(FUNCTIONS), ...Object.keys(FUNCTIONS_OF_EACH)];
  const closest = closestName(text, known);
  return failAt(source, at, {
    problem: `there is no function ${JSON.stringify(text)}`,
    expected: `one of ${[...new Set(known)].join(', ')}`,
    ...(closest === undefined ? {} : { nextStep: `Did you mean ${closest}?` }),
  });
}

/** `name {, name} in`: then it is `sum(n in nodes: …)`, else `sum(list)`. */
function looksLikeBindings(reader: TokenReader): boolean {
  for (let ahead = 0; ; ahead += 2) {
    const { kind, is } = peek(reader, ahead);
    if (kind !== 'word' || is !== undefined) return false;
    const next = peek(reader, ahead + 1).is;
    if (next !== ',') return next === 'in';
  }
}

/** The rest of `count(n in nodes: …)`. */
function parseCounted(reader: TokenReader, quantifier: Exclude<Quantifier, 'all' | 'some'>, at: number): Quantified {
  return enclosed(reader, () => {
    const bindings = parseBindings(reader);
    demand(reader, ':', `and a value for each, as in ${FUNCTIONS_OF_EACH[quantifier]}`);
    const body = parseWhole(reader);
    demand(reader, ')', `to close "${quantifier}("`);
    return { kind: 'quantified', at, quantifier, bindings, body };
  });
}

const FUNCTIONS_OF_EACH: Readonly<Record<Exclude<Quantifier, 'all' | 'some'>, string>> = {
  count: 'count(n in nodes: n.role = "leader")',
  sum: 'sum(n in nodes: len(n.log))',
  min: 'min(n in nodes: n.term)',
  max: 'max(n in nodes: n.term)',
  filter: 'filter(n in nodes: n.term = 3)',
  map: 'map(n in nodes: n.term)',
};

function parseArguments(reader: TokenReader, name: FunctionName, at: number): Expression {
  const items = peek(reader).is === ')' ? [] : parseItems(reader);
  demand(reader, ')', `to close "${name}(", or ","`);
  const { takesMany } = FUNCTIONS[name];
  if (items.length === 0 || (items.length > 1 && takesMany !== true)) {
    const expected = takesMany === true ? 'at least 1' : '1';
    failAt(reader.source, at, { problem: `"${name}" got ${items.length} arguments`, expected });
  }
  return { kind: 'call', at, function: name, arguments: items };
}

/**
 * Reads a property: `always E`, `sometimes E`, `eventually E`, `E leads to F`, or a bare E, which is `always E`. TLA+
 * writes `[] E`, `<> E` and `E ~> F`. Temporal forms do not nest: the checker decides these and no others.
 */
export function parseFormula(text: string, path: string): Formula {
  const reader = readTokens({ text, path });
  const kind = takeTemporal(reader);
  const body = parseBinary(reader, WEAKEST);
  const target = takeLeadsTo(reader, kind);
  demandEnd(reader);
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

/** The formula after `leads to`, if that comes next. */
function takeLeadsTo(reader: TokenReader, kind: string | undefined): Expression | undefined {
  const isSymbol = peek(reader).is === '~>';
  if (!isSymbol && peek(reader).text !== 'leads') return undefined;
  if (kind !== undefined) unexpected(reader, 'the end', `Write "E leads to F" without "${kind}".`);
  take(reader);
  if (!isSymbol && take(reader).text !== 'to') {
    reader.position -= 1;
    unexpected(reader, '"to", as in E leads to F');
  }
  return parseBinary(reader, WEAKEST);
}
