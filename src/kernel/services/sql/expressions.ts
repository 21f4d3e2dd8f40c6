/** Answers questions about the expressions and definitions of a catalog, so that engines need not read SQL. */
import type { Column, Relation } from '../migration.ts';
import { type Dialect, replaceCode } from './dialect.ts';
import { columnAt, isKeyword, literalsByColumn, tokenize, wordsOf } from './tokens.ts';

/** The columns to look for, and the dialect of their store. */
export type ColumnScope = Pick<Relation, 'columns' | 'dialect'>;

export function columnsIn(expression: string, { columns, dialect }: ColumnScope): string[] {
  const used = tokenize(expression, dialect).map((token) => columnAt(token, columns));
  return columns.flatMap((column) => (used.includes(column) ? column.name : []));
}

/** The literals with which checks or partition bounds compare each column. The modulus of a hash is no such value. */
export function literalsIn(expressions: readonly string[], { columns, dialect }: ColumnScope): Map<string, string[]> {
  const sql = replaceCode(expressions.join('\n;'), dialect, /WITH \(.*?\)/g, () => '');
  return literalsByColumn(tokenize(sql, dialect), columns);
}

/** Whether the text names the object, in any schema and with any arguments. */
export function mentions(text: string, label: string, dialect: Dialect): boolean {
  const name = bareName(label);
  return text.toLowerCase().includes(name) && wordsOf(tokenize(text, dialect)).has(name);
}

/** The name in lowercase, without its schema, its arguments and quotes. */
export function bareName(label: string): string {
  return label.replaceAll(/\(.*|[^(]*\.|"/g, '').toLowerCase();
}

/** Returns undefined if a column of the expression has no counterpart. */
export function renameColumns(
  expression: string,
  { columns, dialect }: ColumnScope,
  counterpartOf: (column: Column) => Column | undefined,
): string | undefined {
  const tokens = tokenize(expression, dialect);
  let result = expression;
  for (const [index, token] of [...tokens.entries()].reverse()) {
    const column = columnAt(token, columns);
    if (!column || isKeyword(tokens[index - 1], '::') || isKeyword(tokens[index + 1], '(')) continue;
    const other = counterpartOf(column);
    if (other === undefined) return undefined;
    if (other.name !== column.name) result = result.slice(0, token.start) + other.sql + result.slice(token.end);
  }
  return result;
}

/** Ignores quotes, case and spacing, which SQLite keeps as written, and PostgreSQL's casts from varchar to text. */
export function normalize(expression: string, dialect: Dialect): string {
  return tokenize(
    replaceCode(expression, dialect, /::text/g, () => ''),
    dialect,
  )
    .map(({ value }) => value)
    .join(' ');
}

/** The columns that may have caused an error. It names a constraint, a column or a type, depending on the store. */
export function columnsBlamedBy(error: string, relation: Relation): string[] {
  const { constraints, columns, partitioning } = relation;
  const words: readonly string[] = error.match(/[\p{L}\w$]+/gu) ?? [];
  const usedBy = (list: typeof constraints): string[] =>
    columnsIn(list.flatMap(({ expressions }) => expressions).join(), relation);
  const candidates = [
    usedBy(constraints.filter(({ name }) => name !== undefined && words.includes(name))),
    error.includes('partition') ? columnsIn(partitioning ?? '', relation) : [],
    columns.flatMap(({ name, type }) => (words.includes(name) || error.includes(`type ${type}`) ? name : [])),
    /check/i.test(error) ? usedBy(constraints.filter(({ kind }) => kind === 'check')) : [],
  ];
  return candidates.find((names) => names.length > 0) ?? columns.map(({ name }) => name);
}
