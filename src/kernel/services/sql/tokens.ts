/** Divides the SQL of any store into tokens. No single parser reads their dialects and their procedural languages. */
import type { Column } from '../migration.ts';
import { type Dialect, scanSql } from './dialect.ts';
import { unquote } from './literals.ts';

const CODE_TOKEN = /-?\d+(?:\.\d+)?(?!\w)|[\p{L}\w][\p{L}\w$]*|::|\S/gu;

export interface Token {
  /** A `name` was quoted, so it is no keyword. */
  readonly kind: 'word' | 'name' | 'string' | 'number' | 'symbol';
  /** Without quotes. Words and names are in lowercase. */
  readonly value: string;
  readonly start: number;
  readonly end: number;
  /** The number of parentheses around it. */
  readonly depth: number;
}

export function tokenize(sql: string, dialect: Dialect): Token[] {
  const tokens: Token[] = [];
  let [depth, end] = [0, 0];
  for (const piece of scanSql(sql, dialect)) {
    const [{ kind }, start] = [piece, end];
    end += piece.text.length;
    if (kind === 'string') tokens.push({ kind, value: unquote(piece, dialect), start, end, depth });
    if (kind === 'name') tokens.push({ kind, value: unquote(piece, dialect).toLowerCase(), start, end, depth });
    if (kind !== 'code') continue;
    for (const { 0: text, index } of piece.text.matchAll(CODE_TOKEN)) {
      if (text === ')') depth -= 1;
      const at = start + index;
      tokens.push({ kind: kindOf(text), value: text.toLowerCase(), start: at, end: at + text.length, depth });
      if (text === '(') depth += 1;
    }
  }
  return tokens;
}

function kindOf(code: string): Token['kind'] {
  if (/^-?\d[\d.]*$/.test(code)) return 'number';
  return /^[\p{L}\w]/u.test(code) ? 'word' : 'symbol';
}

export function isIdentifier(token: Token | undefined): boolean {
  return token?.kind === 'word' || token?.kind === 'name';
}

/** Whether the token is one of these keywords or symbols. */
export function isKeyword(token: Token | undefined, ...keywords: readonly string[]): boolean {
  return (token?.kind === 'word' || token?.kind === 'symbol') && keywords.includes(token.value);
}

export function columnAt(token: Token | undefined, columns: readonly Column[]): Column | undefined {
  return isIdentifier(token) ? columns.find(({ name }) => name.toLowerCase() === token?.value) : undefined;
}

/** The values of all tokens in lowercase. A string may name an object, as in `setval('public.ids', 1)`. */
export function wordsOf(tokens: readonly Token[]): Set<string> {
  return new Set(
    tokens.map(({ kind, value }) =>
      kind === 'string'
        ? value
            .slice(value.lastIndexOf('.') + 1)
            .replaceAll('"', '')
            .toLowerCase()
        : value,
    ),
  );
}

/** Assigns each literal to the column before it, with which it is probably compared. */
export function literalsByColumn(tokens: readonly Token[], columns: readonly Column[]): Map<string, string[]> {
  const literals = new Map<string, string[]>();
  let column: Column | undefined;
  for (const [index, token] of tokens.entries()) {
    if (isKeyword(token, ';', 'values', 'select', 'where')) column = undefined;
    else if (!isKeyword(tokens[index - 1], '::')) column = columnAt(token, columns) ?? column;
    if (column && (token.kind === 'string' || token.kind === 'number'))
      literals.set(column.name, [...new Set([...(literals.get(column.name) ?? []), token.value])]);
  }
  return literals;
}
