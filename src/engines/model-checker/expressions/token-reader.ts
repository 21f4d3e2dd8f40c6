/** A cursor over the tokens of an expression, with error reporting for unexpected tokens. */
import {
  EXPRESSION_CHARACTERS_MAX,
  EXPRESSION_DEPTH_MAX,
  EXPRESSION_TOKENS_MAX,
  failAt,
  failOnLimit,
  type Source,
} from './expression-source.ts';
import { type Token, tokenize } from './tokens.ts';

export interface TokenReader {
  readonly source: Source;
  readonly tokens: readonly Token[];
  position: number;
  depth: number;
  /** True while parsing the value of a `let`, which `in` terminates. */
  stopsAtIn: boolean;
}

export function readTokens(source: Source): TokenReader {
  const { length } = source.text;
  if (length > EXPRESSION_CHARACTERS_MAX) {
    failOnLimit(
      source,
      `${length} characters`,
      `at most ${EXPRESSION_CHARACTERS_MAX} characters`,
      'Split the conjuncts into separate properties.',
    );
  }
  const tokens = tokenize(source);
  // Exclude the end-of-input token.
  const count = tokens.length - 1;
  if (count > EXPRESSION_TOKENS_MAX) {
    const limit = `at most ${EXPRESSION_TOKENS_MAX} tokens`;
    failOnLimit(source, `${count} tokens`, limit, 'Split the conjuncts into separate properties.');
  }
  return { source, tokens, position: 0, depth: 0, stopsAtIn: false };
}

export function peek(reader: TokenReader, ahead = 0): Token {
  const { tokens, position } = reader;
  return tokens[Math.min(position + ahead, tokens.length - 1)] as Token;
}

export function take(reader: TokenReader): Token {
  const token = peek(reader);
  reader.position += 1;
  return token;
}

/** Consumes the next token if it matches `symbol`, and returns whether it did. */
export function takeIf(reader: TokenReader, symbol: string): boolean {
  if (peek(reader).is !== symbol) return false;
  reader.position += 1;
  return true;
}

export function expectToken(reader: TokenReader, symbol: string, purpose: string): Token {
  if (peek(reader).is !== symbol) unexpected(reader, `${JSON.stringify(symbol)} ${purpose}`);
  return take(reader);
}

/** Consumes an identifier that is not a keyword. */
export function expectName(reader: TokenReader, purpose: string): Token {
  const token = peek(reader);
  if (token.kind !== 'word' || token.is !== undefined) unexpected(reader, purpose);
  return take(reader);
}

export function unexpected(reader: TokenReader, expected: string, nextStep?: string): never {
  const { kind, text, at } = peek(reader);
  const isEmpty = reader.tokens.length === 1;
  const problem = isEmpty
    ? 'the expression is empty'
    : kind === 'end'
      ? 'unexpected end of expression'
      : `unexpected ${quoted(text)}`;
  return failAt(reader.source, at, { problem, expected, ...(nextStep === undefined ? {} : { nextStep }) });
}

/** Runs `read` one level deeper. */
export function nested<T>(reader: TokenReader, read: () => T): T {
  reader.depth += 1;
  if (reader.depth > EXPRESSION_DEPTH_MAX) {
    failOnLimit(
      reader.source,
      `more than ${EXPRESSION_DEPTH_MAX} levels`,
      `at most ${EXPRESSION_DEPTH_MAX} levels of nesting`,
      'Name subexpressions with "let x = … in …", or split the expression into several properties.',
    );
  }
  const result = read();
  reader.depth -= 1;
  return result;
}

/** Runs `read` inside brackets, where `in` does not terminate an enclosing `let` value. */
export function enclosed<T>(reader: TokenReader, read: () => T, stopsAtIn = false): T {
  const before = reader.stopsAtIn;
  reader.stopsAtIn = stopsAtIn;
  const result = read();
  reader.stopsAtIn = before;
  return result;
}

const TOKEN_LENGTH_MAX = 30;

function quoted(text: string): string {
  return JSON.stringify(text.length > TOKEN_LENGTH_MAX ? `${text.slice(0, TOKEN_LENGTH_MAX)}…` : text);
}
