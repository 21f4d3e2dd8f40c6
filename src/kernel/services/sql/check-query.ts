/** Reads the query of a check, which a user has written in the dialect of any store. */

const LITERAL_OR_COMMENT = /(->>?\s*)?'((?:[^']|'')*)'|--.*/g;
const NO_COLUMNS = /^\s*select\s+(?=from\b)/i;

export interface Literal {
  readonly text: string;
  /** The literal selects a field of a JSON value. */
  readonly isField: boolean;
}

/** The base names of the tables that a query reads. Undefined if it may read others, through a view or a function. */
export function tablesOf(sql: string, tables: readonly string[]): string[] | undefined {
  const code = sql.replace(LITERAL_OR_COMMENT, ' ').replaceAll(/["`]/g, '').toLowerCase();
  const own = code.replaceAll(/quorate\.\w+/g, '()').replaceAll(/(?:distinct|extract\s*\(\s*\w+)\s+from/g, '');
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

/** Omits `LIKE` patterns and the parts of a concatenation, which match no value exactly. */
export function literalsIn(sql: string): Literal[] {
  return [...sql.matchAll(LITERAL_OR_COMMENT)].flatMap((match) => {
    const [whole, arrow, quoted = ''] = match;
    const [before, after] = [match.input.slice(0, match.index), match.input.slice(match.index + whole.length)];
    if (arrow === undefined && (/(?:\|\|\s*|concat\([^)]*)$/i.test(before) || /^\s*\|\|/.test(after))) return [];
    const isPath = /^\$(?:\.\w+)+$/.test(quoted);
    const text = isPath ? quoted.slice(quoted.lastIndexOf('.') + 1) : quoted.replaceAll("''", "'");
    return text === '' || text.includes('%') ? [] : { text, isField: isPath || arrow !== undefined };
  });
}

export function hasNoColumns(sql: string): boolean {
  return NO_COLUMNS.test(sql);
}

/** Undefined if the query aggregates its rows. */
export function withAllColumns(sql: string): string | undefined {
  return /\bhaving\b/i.test(sql) ? undefined : sql.replace(NO_COLUMNS, 'select * ');
}
