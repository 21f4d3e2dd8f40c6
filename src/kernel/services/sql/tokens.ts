/** A tokenizer for the SQL of all stores. No single parser reads their dialects and their procedural languages. */
import type { Column } from '../migration.ts';

const TOKEN =
  /--.*|^[ \t]*#\s.*|\/\*(?!!)[\s\S]*?\*\/|\b[Ee]'(?:[^'\\]|\\[\s\S]|'')*'|'(?:[^']|'')*'|(\$(?:[A-Za-z_]\w*)?\$)[\s\S]*?\1|"(?:[^"]|"")*"|`[^`]*`|(?<![\w)\]])\[[A-Za-z_][\w ]*\]|-?\d+(?:\.\d+)?(?!\w)|[\p{L}\w][\p{L}\w$]*|::|\S/gmu;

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

export function tokenize(sql: string): Token[] {
  const tokens: Token[] = [];
  let depth = 0;
  for (const { 0: text, 1: tag, index: start } of sql.matchAll(TOKEN)) {
    if (/^(?:--|\/\*|\s*#\s)/.test(text)) continue;
    if (text === ')') depth -= 1;
    tokens.push({ ...readToken(text, tag), start, end: start + text.length, depth });
    if (text === '(') depth += 1;
  }
  return tokens;
}

function readToken(text: string, tag: string | undefined): Pick<Token, 'kind' | 'value'> {
  if (tag) return { kind: 'string', value: text.slice(tag.length, -tag.length) };
  if (/^e?'./is.test(text))
    return { kind: 'string', value: text.slice(text.indexOf("'") + 1, -1).replaceAll("''", "'") };
  if (/^["`[]./s.test(text)) return { kind: 'name', value: text.slice(1, -1).replaceAll('""', '"').toLowerCase() };
  if (/^-?\d[\d.]*$/.test(text)) return { kind: 'number', value: text };
  return { kind: /^[\p{L}\w]/u.test(text) ? 'word' : 'symbol', value: text.toLowerCase() };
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
