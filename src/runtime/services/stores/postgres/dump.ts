/**
 * Adapts the output of pg_dump and pg_dumpall to an empty cluster, which lacks the roles, databases, tablespaces and
 * locales of the original, and may be older. Other scripts only get their missing roles. Every statement keeps its line number.
 */

import {
  blankSql,
  type Dialect,
  maskSql,
  POSTGRES,
  replaceCode,
  scanSql,
} from '../../../../kernel/services/sql/dialect.ts';
import { unquote } from '../../../../kernel/services/sql/literals.ts';
import { Unsupported } from '../../../../kernel/services/testbed.ts';
import { collapse } from '../sql-statement.ts';
import { DATABASE } from './cluster.ts';
import { ADMIN, USER } from './roles.ts';
import { identifier, literal } from './sql.ts';

const DUMP = /^-- PostgreSQL database (?:cluster )?dump|^SELECT pg_catalog\.set_config\('search_path', '', false\)/m;
const NAME = String.raw`(?:(?:"[^"]*")+|[\w$\x80-\xff]+)`;
const NAMES = String.raw`${NAME}(?:\s*,\s*${NAME})*`;
const ROLE_LISTS = [
  String.raw`^ALTER .* OWNER TO (${NAME})\s*;?$`,
  `^(?:ALTER DEFAULT PRIVILEGES (?:.* )?)?(?:GRANT .* TO|REVOKE .* FROM) (${NAMES})`,
  `^ALTER DEFAULT PRIVILEGES FOR (?:ROLE|USER) (${NAMES})`,
  `^GRANT (${NAMES}) TO `,
  `^CREATE SCHEMA (?:.* )?AUTHORIZATION (${NAME})`,
  String.raw`^(?:CREATE|ALTER) POLICY ${NAME} ON ${NAME}(?:\.${NAME})?(?: AS \w+)?(?: FOR \w+)? TO (${NAMES})`,
  `^(?:CREATE USER MAPPING FOR|(?:CREATE|ALTER) ROLE|SET SESSION AUTHORIZATION) (${NAME})`,
].map((source) => new RegExp(source.replaceAll(' ', String.raw`\s+`), 'is'));
const BUILT_IN_ROLE = /^(?:"?PUBLIC"?|DEFAULT|ALL|GROUP|CURRENT_ROLE|(?:CURRENT_|SESSION_)?USER|"?pg_.*)$/i;
const CREATE_SCHEMA = new RegExp(`^CREATE SCHEMA (${NAME})`, 'i');
const CREATE_RELATION = new RegExp(String.raw`^CREATE (?:\w+ )?(?:TABLE|SEQUENCE|VIEW) (${NAME})\.`);
const CREATE_DATABASE = new RegExp(`^CREATE DATABASE (${NAME})`);
const DATABASE_REFERENCE = new RegExp(
  `^((?:ALTER|(?:COMMENT|GRANT [A-Z, ]+|REVOKE [A-Z, ]+) ON|ALTER ROLE ${NAME} IN) DATABASE) ${NAME}`,
);
const OMITTED = new RegExp(
  String.raw`^(?:\\(?:un)?restrict |DROP (?:DATABASE|ROLE) |CREATE ROLE |ALTER ROLE "?(?:${USER}|${ADMIN})"? WITH |SET default_tablespace |` +
    String.raw`(?:CREATE|ALTER|DROP|[A-Z, ]+ ON) TABLESPACE |CREATE DATABASE "?(?:${DATABASE}|postgres|template1)"?[ ;]|UPDATE pg_catalog\.pg_database )`,
);
/** The statements of --clean, and settings that a newer server may have added. */
const OPTIONAL = /^(?:DROP |ALTER TABLE .* DROP |SELECT pg_catalog\.lo_unlink|SET \w+ = |CREATE SCHEMA "?public"?;)/;
const TOLERATED =
  'undefined_object or undefined_table or undefined_function or invalid_schema_name or duplicate_schema';
export const NON_TRANSACTIONAL =
  /^(?:(?:create|drop) (?:database|tablespace|subscription|(?:unique )?index concurrently)|alter system|vacuum|discard all|reindex (?:.* )?(?:schema|database|system|concurrently))\b/i;
/** A transaction cannot use the enum value that it adds. The other statements cannot run in one. */
const NEEDS_COMMIT = /^(?:alter type .* add value|alter table .* concurrently|do .*\bcommit|call)\b/i;
const ORDINARY = /^(?:(?:create|alter|drop) (?:table|(?:unique )?index|view)|insert|update|delete) /i;
/** The body of this block is code, although it is an ordinary string. */
const QUOTED_BLOCK = /^do\s+(?:language\s+\w+\s+)?e?'/i;
const SET_STRING_MODE = /^(?:RE)?SET\s+(?:SESSION\s+)?standard_conforming_strings\b(?:\s+TO\b)?\W*(\w*)/i;

/** A part of a script, with the dialect that the statements before it have set. */
interface Part {
  readonly sql: string;
  readonly dialect: Dialect;
}

export function isDump(text: string): boolean {
  return DUMP.test(text);
}

/** A script may create roles in any way, so a missing one is created only before the statement that needs it. */
export function adaptScript(text: string): string {
  const parts = [...splitScript(text)];
  if (isDump(text)) return adaptDump(parts);
  return parts
    .map((part) => (/^CREATE\s+ROLE\b/i.test(part.sql) ? '' : rolesOf(part).map(ensureRole).join('')) + part.sql)
    .join('');
}

/** The statements of a script, each on one line, without comments and with `?` for each string. */
export function statementsOf(text: string, dialect = POSTGRES): string[] {
  return [...splitScript(text, dialect)]
    .filter(isStatement)
    .map(({ sql, dialect: own }) => collapse(QUOTED_BLOCK.test(sql) ? sql : maskSql(sql, own)));
}

export function rawStatementsOf(text: string): string[] {
  return [...splitScript(text)].filter(isStatement).map(({ sql }) => sql);
}

export function fitsTransaction(text: string): boolean {
  return !statementsOf(text).some((sql) => NON_TRANSACTIONAL.test(sql) || NEEDS_COMMIT.test(sql));
}

/** Whether the script is one statement that behaves the same inside and outside a transaction block. */
export function isSingleTransaction(text: string): boolean {
  const [only = '', other] = statementsOf(text);
  return other === undefined && ORDINARY.test(only) && fitsTransaction(only);
}

/** Such a script leaves no open transaction, and changes no default of a new session. */
export function isOrdinary(text: string): boolean {
  return !hasClientCommand(text) && statementsOf(text).every((sql) => ORDINARY.test(sql));
}

/** Whether the script has a command of psql that matches the pattern. */
export function hasClientCommand(text: string, pattern = /^\\/): boolean {
  return text.includes('\\') && [...splitScript(text)].some(({ sql }) => pattern.test(sql));
}

/** psql sends statements that end with `\;` together with the next one. */
export function asOneQuery(text: string): string {
  const parts = [...splitScript(text)];
  const last = parts.findLastIndex(isStatement);
  return parts
    .map((part, index) => (index < last && isStatement(part) ? part.sql.replace(/;$/, '\\;') : part.sql))
    .join('');
}

function isStatement({ sql, dialect }: Part): boolean {
  const [first] = scanSql(sql, dialect);
  return first?.kind !== 'comment' && !/^[\s\\]/.test(sql);
}

/** Returns undefined if the script itself may be wrong. The original server has accepted every statement of a whole dump. */
export function unsupportedDump(file: string, text: string, output: string): Unsupported | undefined {
  const [, line, error] = /:(\d+): ERROR: +(.*)/.exec(output) ?? [];
  if (error === undefined || !/^-- PostgreSQL database (?:cluster )?dump complete/m.test(text)) return undefined;
  return new Unsupported(
    `The dump ${file} needs something that the test's PostgreSQL lacks (line ${line}: ${error})`,
    error.endsWith('does not exist')
      ? 'pg_dump omits dependencies with -t, -n or --data-only, so dump the whole schema, or create them in an earlier file of a schema folder'
      : 'install the version and the extensions of the original server',
  );
}

function adaptDump(parts: readonly Part[]): string {
  // The database of pg_dump --create becomes the one in DATABASE_URL.
  const created = parts
    .flatMap(({ sql }) => CREATE_DATABASE.exec(sql)?.[1] ?? [])
    .filter((name) => !/^"?(?:postgres|template1)"?$/.test(name));
  const renamed = created.length === 1 ? created[0]?.replaceAll('"', '') : undefined;
  const roles = [...new Set(parts.flatMap(rolesOf))].map(ensureRole);
  // pg_dump -t omits the schemas of its tables.
  const schemas = new Set(parts.flatMap(({ sql }) => CREATE_RELATION.exec(sql)?.[1] ?? []));
  for (const { sql } of parts) schemas.delete(CREATE_SCHEMA.exec(sql)?.[1] ?? '');
  const missing = [...schemas].map((name) => tolerate(`CREATE SCHEMA ${name};`, 'duplicate_schema or reserved_name'));
  const adapted = parts.map((part) =>
    adaptStatement(renamed === undefined ? part : { ...part, sql: renameDatabase(part.sql, renamed) }),
  );
  return [...roles, ...missing, ...adapted].join('');
}

/** Yields statements, psql commands, comments and white space. A COPY includes its data. */
function* splitScript(text: string, initial = POSTGRES): Generator<Part> {
  const between = /\s+|\\.*/y;
  const endOfData = /^\\\.$|(?![\s\S])/gm;
  const endOf = (pattern: RegExp, start: number): number => {
    pattern.lastIndex = start;
    return pattern.test(text) ? pattern.lastIndex : start;
  };
  let dialect = initial;
  for (let start = 0, end = 0; start < text.length; start = end) {
    end = endOf(between, start);
    if (end === start) end = endOfStatement(text, start, dialect);
    const sql = text.slice(start, end);
    if (/^\\?COPY\b/i.test(sql) && /\sFROM\s+stdin\b/i.test(blankSql(sql, dialect))) end = endOf(endOfData, end);
    yield { sql: text.slice(start, end), dialect };
    const mode = SET_STRING_MODE.exec(sql)?.[1];
    if (mode !== undefined) dialect = { ...dialect, hasEscapes: /^(?:off|false|no|0)$/i.test(mode) };
  }
}

/** A comment before a statement is a part of its own. */
function endOfStatement(text: string, start: number, dialect: Dialect): number {
  let end = start;
  for (const piece of scanSql(text, dialect, start)) {
    const isLast = piece.kind === 'comment' ? end === start : piece.kind === 'code' && piece.text.endsWith(';');
    end += piece.text.length;
    if (isLast) break;
  }
  return end;
}

function rolesOf({ sql, dialect }: Part): string[] {
  if (!/^(?:ALTER|CREATE|GRANT|REVOKE|SET)\b/i.test(sql)) return [];
  // Only SET names a role in a string.
  const code = maskSql(sql, dialect, (text) =>
    /^SET/i.test(sql) ? identifier(unquote({ kind: 'string', text }, dialect)) : '?',
  );
  return ROLE_LISTS.flatMap((pattern) => pattern.exec(code)?.slice(1) ?? [])
    .flatMap((list) => list.match(new RegExp(NAME, 'g')) ?? [])
    .filter((role) => !BUILT_IN_ROLE.test(role));
}

function ensureRole(role: string): string {
  return tolerate(
    `IF pg_catalog.to_regrole(${literal(role)}) IS NULL THEN CREATE ROLE ${role} LOGIN; END IF;`,
    'insufficient_privilege',
  );
}

function renameDatabase(statement: string, name: string): string {
  const isRenamed = (text: string): boolean =>
    [` ${name}`, `='${name}'`].some((end) => text.replaceAll('"', '').endsWith(end));
  if (statement.startsWith('\\connect ') && isRenamed(statement)) return `\\connect ${DATABASE}`;
  if (CREATE_DATABASE.test(statement)) return '';
  return statement.replace(DATABASE_REFERENCE, (match, prefix: string) =>
    isRenamed(match) ? `${prefix} ${DATABASE}` : match,
  );
}

function adaptStatement(part: Part): string {
  const { sql: statement, dialect } = part;
  if (OMITTED.test(statement)) return '';
  if (OPTIONAL.test(statement)) return tolerate(statement.replace(/^SELECT/, 'PERFORM'), TOLERATED);
  if (statement.startsWith('ALTER ROLE '))
    return replaceCode(statement, dialect, / (?:PASSWORD|VALID UNTIL) '+/g, () => '');
  if (statement.startsWith('GRANT ')) return statement.replace(new RegExp(` GRANTED BY ${NAME};$`), ';');
  // With --use-set-session-authorization, the owners create their objects, which they need the right to do.
  if (/^SET SESSION AUTHORIZATION '/.test(statement))
    return `RESET SESSION AUTHORIZATION; ${rolesOf(part)
      .map((role) =>
        tolerate(
          `GRANT CREATE ON DATABASE ${DATABASE} TO ${role}; GRANT CREATE ON SCHEMA public TO ${role};`,
          TOLERATED,
        ),
      )
      .join('')} ${statement}`;
  return CREATE_DATABASE.exec(statement)?.[0].concat(';') ?? statement;
}

function tolerate(statement: string, conditions: string): string {
  return `DO $quorate$ BEGIN ${statement} EXCEPTION WHEN ${conditions} THEN NULL; END $quorate$;`;
}
