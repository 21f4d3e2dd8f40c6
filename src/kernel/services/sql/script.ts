/** Reads from the SQL of a migration which statements run, and which of them can delete or overwrite existing values. */

import type { Catalog, Column } from '../migration.ts';
import type { Dialect } from './dialect.ts';
import { bareName } from './expressions.ts';
import { isIdentifier, isKeyword, literalsByColumn, type Token, tokenize, wordsOf } from './tokens.ts';

/** After these words, UPDATE, DELETE and TRUNCATE name an event, a privilege or a lock. */
const NO_COMMAND = ['on', 'for', 'before', 'after', 'of', 'or', 'grant', 'revoke', ',', '.'];
const MODIFIERS = ['only', 'table', 'ignore', 'low_priority', 'or', 'replace', 'abort', 'fail', 'rollback'];
const ROUTINES = ['function', 'procedure', 'trigger', 'rule', 'event'];
const DYNAMIC_SQL = /^\s*(?:alter|create|delete|drop|insert|truncate|update|with)\s/i;
/** A statement with one of these words may compare columns with literals. */
const CONDITIONS = ['select', 'update', 'delete', 'using', 'where'];
const STRICT_TYPE = /^(?:(?:small|big)?int|numeric|decimal|double|real|float|bool|json|uuid|date|time|inet)/;

/** All names are in lowercase. */
export interface SqlStatement {
  /** On one line, and without comments. */
  readonly sql: string;
  /** Its identifiers. */
  readonly names: ReadonlySet<string>;
  /** Its identifiers, and the names in its strings. */
  readonly words: ReadonlySet<string>;
  readonly isSchemaChange: boolean;
  /** It changes the definition of an existing object. */
  readonly isAlteration: boolean;
  readonly isRename: boolean;
  /** It drops or copies something. */
  readonly mayReplaceColumns: boolean;
  readonly usesAllColumns: boolean;
  readonly changes: readonly DataChange[];
  /** The target and the source of a statement that copies only some rows. */
  readonly filteredCopy: readonly string[];
  /** Its casts to a type that refuses some text. */
  readonly casts: readonly { readonly column: string; readonly type: string }[];
  /** The literals with which its conditions compare each of these columns. */
  readonly literalsOf: (columns: readonly Column[]) => ReadonlyMap<string, readonly string[]>;
}

/** A deletion from a table, or an assignment to one of its columns. Names are as written, in lowercase. */
export interface DataChange {
  readonly sql: string;
  /** Empty if the statement computes the name. */
  readonly table: string;
  readonly column?: string;
}

/** Splits scripts in their order. It expands blocks, dynamic SQL and calls, and omits the body of a routine that nothing calls. */
export class StatementReader {
  private readonly routines = new Map<string, string>();

  constructor(catalog: Catalog) {
    for (const [label, { body }] of catalog) if (body) this.routines.set(bareName(label), body);
  }

  read(source: string, dialect: Dialect): SqlStatement[] {
    return splitStatements(tokenize(source, dialect)).flatMap((tokens) => {
      const strings = tokens.flatMap(({ kind, value }) => (kind === 'string' ? value : []));
      const keyword = routineKeyword(tokens);
      if (keyword >= 0) {
        const open = tokens.findIndex((token, index) => index > keyword && isKeyword(token, '('));
        const quoted = tokens.find(({ kind }, index) => kind === 'string' && isKeyword(tokens[index - 1], 'as'));
        if (isKeyword(tokens[keyword], 'function', 'procedure'))
          this.routines.set(
            tokens[open - 1]?.value ?? '',
            quoted?.value ?? source.slice(tokens[open]?.start, tokens.at(-1)?.end),
          );
        return [];
      }
      if (isKeyword(tokens[0], 'do')) return strings.flatMap((body) => this.read(body, dialect));
      const isDynamic = tokens.some((token) => isKeyword(token, 'execute', 'prepare', '@', ':'));
      const inner = [
        ...(isDynamic ? strings.filter((text) => DYNAMIC_SQL.test(text)) : []),
        ...this.takeCalled(tokens),
      ];
      return [describe(source, tokens), ...inner.flatMap((body) => this.read(body, dialect))];
    });
  }

  /** Each body is returned once, which also ends a recursion. */
  private takeCalled(tokens: readonly Token[]): string[] {
    if (isKeyword(tokens[0], 'drop', 'grant', 'revoke', 'comment', 'alter', 'create')) return [];
    return tokens.flatMap(({ value }, index) => {
      const body =
        isKeyword(tokens[index + 1], '(') || isKeyword(tokens[index - 1], 'call')
          ? this.routines.get(value)
          : undefined;
      if (body !== undefined) this.routines.delete(value);
      return body ?? [];
    });
  }
}

/** The parts of a SELECT, of the declaration of a cursor, or of a FETCH, which has only a `cursor`. */
export function readQuery(
  sql: string,
  dialect: Dialect,
): Partial<Record<'cursor' | 'table' | 'conditions', string>> | undefined {
  const tokens = tokenize(sql, dialect);
  if (isKeyword(tokens[0], 'fetch')) return { cursor: tokens.at(-1)?.value ?? '' };
  // The FROM of a function, as in EXTRACT, has no SELECT at its depth.
  const start = tokens.findIndex(
    (token, index) =>
      isKeyword(token, 'from') &&
      nameAt(tokens, index + 1) !== '' &&
      tokens.slice(0, index).some((each) => isKeyword(each, 'select') && each.depth === token.depth),
  );
  if (start < 0 || !isKeyword(tokens[0], 'select', 'with', 'declare')) return undefined;
  return {
    ...(isKeyword(tokens[0], 'declare') && { cursor: tokens[1]?.value ?? '' }),
    table: nameAt(tokens, start + 1),
    conditions: sql.slice(tokens[start + 1]?.end),
  };
}

/** Whether the text ends outside all strings, comments, parentheses and bodies of routines. */
export function isCompleteScript(sql: string, dialect: Dialect): boolean {
  const [first, second] = splitStatements(tokenize(`${sql}\n; select`, dialect)).at(-1) ?? [];
  return second === undefined && isKeyword(first, 'select') && (first?.start ?? 0) > sql.length;
}

/** Whether the text defines a routine whose body has semicolons outside of quotes. */
export function hasCompoundBody(sql: string, dialect: Dialect): boolean {
  return splitStatements(tokenize(sql, dialect)).some((tokens) => tokens.some((token) => isKeyword(token, ';')));
}

/** The semicolons between BEGIN and END of a routine do not end its definition. */
function splitStatements(tokens: readonly Token[]): Token[][] {
  const statements: Token[][] = [];
  let [current, blocks]: [Token[], number] = [[], 0];
  for (const [index, token] of tokens.entries()) {
    if (isKeyword(token, ';') && token.depth <= 0 && (blocks <= 0 || routineKeyword(current) < 0)) {
      [current, blocks] = [[], 0];
      continue;
    }
    if (isKeyword(token, 'begin', 'case') && !isKeyword(tokens[index - 1], 'end')) blocks += 1;
    if (isKeyword(token, 'end') && !isKeyword(tokens[index + 1], 'if', 'loop', 'while', 'repeat')) blocks -= 1;
    if (current.push(token) === 1) statements.push(current);
  }
  return statements;
}

function routineKeyword(tokens: readonly Token[]): number {
  if (!isKeyword(tokens[0], 'create')) return -1;
  const index = tokens.findIndex((token) => isKeyword(token, ...ROUTINES, 'table', 'index', 'view', 'type'));
  return isKeyword(tokens[index], ...ROUTINES) ? index : -1;
}

function describe(source: string, tokens: readonly Token[]): SqlStatement {
  const has = (...keywords: string[]): boolean => tokens.some((token) => isKeyword(token, ...keywords));
  const sql = textOf(source, tokens);
  return {
    sql,
    names: wordsOf(tokens.filter(isIdentifier)),
    words: wordsOf(tokens),
    isSchemaChange: isKeyword(tokens[0], 'alter', 'create', 'drop'),
    isAlteration: has('alter'),
    isRename: has('rename'),
    mayReplaceColumns: has('drop', 'select'),
    usesAllColumns: has('*'),
    changes: dataChangesOf(tokens).map((change) => ({ ...change, sql })),
    filteredCopy: filteredCopyOf(tokens),
    casts: castsOf(tokens),
    literalsOf: (columns) => literalsByColumn(has(...CONDITIONS) ? tokens : [], columns),
  };
}

function castsOf(tokens: readonly Token[]): SqlStatement['casts'] {
  return tokens.flatMap((token, index) => {
    const [next, type = ''] = [tokens[index + 1], tokens[index + 2]?.value];
    const isCast = isKeyword(next, '::') || (isKeyword(next, 'as') && isKeyword(tokens[index - 2], 'cast'));
    if (!isCast || !isIdentifier(token) || !STRICT_TYPE.test(type)) return [];
    return { column: token.value, type };
  });
}

function textOf(source: string, tokens: readonly Token[]): string {
  return tokens
    .map(({ start, end }, index) => (start > (tokens[index - 1]?.end ?? start) ? ' ' : '') + source.slice(start, end))
    .join('');
}

function dataChangesOf(tokens: readonly Token[]): Omit<DataChange, 'sql'>[] {
  return tokens.flatMap((token, index): Omit<DataChange, 'sql'>[] => {
    if (!isKeyword(token, 'replace', 'delete', 'truncate', 'update')) return [];
    const [previous, next] = [tokens[index - 1], tokens[index + 1]];
    const end = tokens.findIndex(({ depth }, at) => at > index && depth < token.depth);
    const rest = tokens.slice(index + 1, end < 0 ? undefined : end);
    // An upsert and a MERGE name their table earlier.
    const target = nameAt(tokens, tokens.findLastIndex((each, at) => at <= index + 1 && isKeyword(each, 'into')) + 1);
    if (token.value === 'replace') return isKeyword(next, 'into') ? [{ table: target }] : [];
    if (isKeyword(previous, ...NO_COMMAND) || isKeyword(next, '(')) return [];
    if (token.value === 'truncate') return splitAt(rest, token.depth, ',').map((part) => ({ table: nameAt(part, 0) }));
    if (token.value === 'delete') {
      if (isKeyword(previous, 'then') && (next === undefined || isKeyword(next, 'when'))) return [{ table: target }];
      const from = rest.findIndex((each) => isKeyword(each, 'from'));
      return from < 0 ? [] : [{ table: from > 0 ? aliasedTable(rest.slice(from + 1), next) : nameAt(rest, 1) }];
    }
    const [tables = [], assignments = []] = isKeyword(tokens[index - 2], 'duplicate')
      ? [[], rest]
      : splitAt(rest, token.depth, 'set');
    if (tables.length === 0 && rest.length === 0 && index === 0) return [{ table: '', column: '' }];
    return assignedColumns(assignments, token.depth).map(({ column, alias }) => ({
      table: tables.length === 0 ? target : aliasedTable(tables, alias),
      column,
    }));
  });
}

function filteredCopyOf(tokens: readonly Token[]): string[] {
  const find = (...words: string[]): number =>
    tokens.findIndex((token) => token.depth === 0 && isKeyword(token, ...words));
  const positions = [find('into', 'table'), find('from')];
  return [...positions, find('where', 'limit')].includes(-1) ? [] : positions.map((index) => nameAt(tokens, index + 1));
}

/** Omits an assignment that can only replace NULL. */
function assignedColumns(tokens: readonly Token[], depth: number): { column: string; alias: Token | undefined }[] {
  const [head = [], condition = []] = splitAt(tokens, depth, 'where');
  const conjuncts = conjunctsOf(condition, depth);
  const phraseOf = (part: readonly Token[]): string =>
    part
      .flatMap((token, index) =>
        isKeyword(token, '(', ')', '.') || isKeyword(part[index + 1], '.') ? [] : token.value,
      )
      .join(' ');
  return splitAt(head, depth, ',').flatMap((assignment) => {
    const [left = [], right] = splitAt(assignment, depth, '=');
    if (right === undefined) return [];
    const alias = isKeyword(left[1], '.') ? left[0] : undefined;
    const names = isKeyword(left[0], '(') ? left.filter(isIdentifier) : left.slice(alias ? 2 : 0).slice(0, 1);
    const value = splitAt(right, depth, 'from')[0] ?? [];
    const isOneCall = value.filter((token) => token.depth === depth).length === 3;
    const keepsValues = (column: string): boolean =>
      conjuncts.some((part) => phraseOf(part) === `${column} is null`) ||
      (isOneCall && ['coalesce', 'ifnull'].some((name) => phraseOf(value).startsWith(`${name} ${column} ,`)));
    return names.flatMap(({ value: column }) => (keepsValues(column) ? [] : { column, alias }));
  });
}

function conjunctsOf(condition: readonly Token[], depth: number): Token[][] {
  if (splitAt(condition, depth, 'or').length > 1) return [];
  return splitAt(condition, depth, 'and', 'limit', 'returning').flatMap((part) => {
    const isGroup = isKeyword(part[0], '(') && part.filter((token) => token.depth === depth).length === 2;
    return isGroup ? conjunctsOf(part.slice(1, -1), depth + 1) : [part];
  });
}

/** MySQL can change any table of a join. The default is the first. */
function aliasedTable(tables: readonly Token[], alias: Token | undefined): string {
  const own = splitAt(tables, tables[0]?.depth ?? 0, ',', 'join').find((part) =>
    part.some((token, index) => token.value === alias?.value && !isKeyword(part[index + 1], '.')),
  );
  return nameAt(own ?? tables, 0);
}

function nameAt(tokens: readonly Token[], index: number): string {
  const token = tokens[index];
  if (isKeyword(token, ...MODIFIERS)) return nameAt(tokens, index + 1);
  if (token === undefined || !isIdentifier(token)) return '';
  if (!isKeyword(tokens[index + 1], '.')) return token.value;
  const rest = nameAt(tokens, index + 2);
  return rest && `${token.value}.${rest}`;
}

function splitAt(tokens: readonly Token[], depth: number, ...separators: readonly string[]): Token[][] {
  const parts: Token[][] = [[]];
  for (const token of tokens)
    if (token.depth === depth && isKeyword(token, ...separators)) parts.push([]);
    else parts.at(-1)?.push(token);
  return parts;
}
