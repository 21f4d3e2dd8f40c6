/** Reads the query of a check, which a user has written in the dialect of any store. */
import { blankSql, type Dialect, POSTGRES, piecesOf, replaceCode } from './dialect.ts';
import { unquote } from './literals.ts';
import { tokenize } from './tokens.ts';

const NO_COLUMNS = /^\s*select\s+(?=from\b)/gi;

export interface CheckQuery {
  readonly sql: string;
  /** That of the store that runs it. A query without one has only standard strings. */
  readonly dialect?: Dialect | undefined;
}

export interface Literal {
  readonly text: string;
  /** The literal selects a field of a JSON value. */
  readonly isField: boolean;
}

/** The base names of the tables that a query reads. Undefined if it may read others, through a view or a function. */
export function tablesOf(query: CheckQuery, tables: readonly string[]): string[] | undefined {
  const own = codeOf(query)
    .replaceAll(/quorate\.\w+/g, '()')
    .replaceAll(/(?:distinct|extract\s*\(\s*\w+)\s+from/g, '');
  const captured = (pattern: RegExp): string[] =>
    [...own.matchAll(pattern)].map((match) => match[1]?.replace(/.*\./, '') ?? '');
  const read = [...new Set(captured(/([\p{L}\w]+)/gu))].filter((word) => tables.includes(word));
  const known = [...read, ...captured(/(\w+)\s+as\s*\(/g)];
  const sources = [
    ...captured(/\b(?:from|join)\s+([\p{L}\w.]+)/gu),
    ...captured(/\bfrom\s+[\w.]+(?:\s+\w+){0,2}\s*,\s*([\w.]+)/g),
  ];
  return /\bfrom\b/.test(own) && sources.every((name) => known.includes(name)) ? read : undefined;
}

/** Whether the query names this view of the schema `quorate`. */
export function namesView(query: CheckQuery, view: string): boolean {
  return new RegExp(`quorate\\W+${view}\\b`, 'i').test(codeOf(query));
}

/** The query in lowercase, without strings, comments and the quotes of names. */
function codeOf({ sql, dialect = POSTGRES }: CheckQuery): string {
  return piecesOf(sql, dialect)
    .map((piece) => (piece.kind === 'code' ? piece.text : piece.kind === 'name' ? unquote(piece, dialect) : ' '))
    .join('')
    .toLowerCase();
}

/** Omits `LIKE` patterns and the parts of a concatenation, which match no value exactly. */
export function literalsIn({ sql, dialect = POSTGRES }: CheckQuery): Literal[] {
  const code = blankSql(sql, dialect);
  return tokenize(sql, dialect).flatMap(({ kind, value, start, end }) => {
    if (kind !== 'string') return [];
    const [before, after] = [code.slice(0, start), code.slice(end)];
    const hasArrow = /->>?\s*$/.test(before);
    if (!hasArrow && (/(?:\|\|\s*|concat\([^)]*)$/i.test(before) || /^\s*\|\|/.test(after))) return [];
    const isPath = /^\$(?:\.\w+)+$/.test(value);
    const text = isPath ? value.slice(value.lastIndexOf('.') + 1) : value;
    return text === '' || text.includes('%') ? [] : { text, isField: isPath || hasArrow };
  });
}

export function hasNoColumns({ sql, dialect = POSTGRES }: CheckQuery): boolean {
  return blankSql(sql, dialect).search(NO_COLUMNS) === 0;
}

/** Undefined if the query aggregates its rows. */
export function withAllColumns({ sql, dialect = POSTGRES }: CheckQuery): string | undefined {
  if (/\bhaving\b/i.test(blankSql(sql, dialect))) return undefined;
  return replaceCode(sql, dialect, NO_COLUMNS, () => 'select * ');
}
