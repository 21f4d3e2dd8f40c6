/**
 * Adapts the output of pg_dump and pg_dumpall to an empty cluster, which lacks the roles, databases, tablespaces and
 * locales of the original, and may be older. Every statement keeps its line number.
 */
import { DATABASE } from './cluster.ts';
import { ADMIN, USER } from './roles.ts';

const DUMP = /^-- PostgreSQL database (?:cluster )?dump|^SELECT pg_catalog\.set_config\('search_path', '', false\)/m;
const NAME = String.raw`(?:(?:"[^"]*")+|[\w$]+)`;
const NAMES = `${NAME}(?:, ${NAME})*`;
const ROLE_LISTS = [
  `^ALTER .* OWNER TO (${NAME});$`,
  `^GRANT .* TO (${NAMES})`,
  `^REVOKE .* FROM (${NAMES})`,
  `^ALTER DEFAULT PRIVILEGES FOR ROLE (${NAME}) .* (?:TO|FROM) (${NAMES})`,
  String.raw`^CREATE POLICY ${NAME} ON ${NAME}(?:\.${NAME})?(?: AS \w+)?(?: FOR \w+)? TO (${NAMES})`,
  `^(?:CREATE USER MAPPING FOR|(?:CREATE|ALTER) ROLE|SET SESSION AUTHORIZATION) (${NAME}|'[^']*')`,
].map((source) => new RegExp(source, 's'));
const BUILT_IN_ROLE = /^(?:PUBLIC|DEFAULT|CURRENT_USER|"?pg_.*)$/;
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

/** Returns undefined if the text is not a dump. */
export function adaptDump(text: string): string | undefined {
  if (!DUMP.test(text)) return undefined;
  const parts = [...splitScript(text)];
  // The database of pg_dump --create becomes the one in DATABASE_URL.
  const created = parts
    .flatMap((part) => CREATE_DATABASE.exec(part)?.[1] ?? [])
    .filter((name) => !/^"?(?:postgres|template1)"?$/.test(name));
  const renamed = created.length === 1 ? created[0]?.replaceAll('"', '') : undefined;
  const roles = [...new Set(parts.flatMap(rolesOf))].map((role) =>
    tolerate(`CREATE ROLE ${role} LOGIN;`, 'duplicate_object'),
  );
  const adapted = parts.map((part) => adaptStatement(renamed === undefined ? part : renameDatabase(part, renamed)));
  return roles.join('') + adapted.join('');
}

/** Yields statements, psql commands, comments and white space. A COPY includes its data. */
function* splitScript(text: string): Generator<string> {
  const between = /\s+|--.*|\\.*/y;
  const token = /;|--.*|\bE'(?:[^'\\]|\\[\s\S])*'|'[^']*'|"[^"]*"|(?<![\w$])(\$(?:[A-Za-z_]\w*)?\$)[\s\S]*?\1|$/g;
  const endOfData = /^\\\.$|(?![\s\S])/gm;
  const endOf = (pattern: RegExp, start: number): number => {
    pattern.lastIndex = start;
    return pattern.test(text) ? pattern.lastIndex : start;
  };
  for (let start = 0, end = 0; start < text.length; start = end) {
    end = endOf(between, start);
    if (end === start) {
      token.lastIndex = start;
      while ((token.exec(text)?.[0].length ?? 0) > 1);
      end = token.lastIndex;
      if (/^COPY .* FROM stdin;$/s.test(text.slice(start, end))) end = endOf(endOfData, end);
    }
    yield text.slice(start, end);
  }
}

function rolesOf(statement: string): string[] {
  return ROLE_LISTS.flatMap((pattern) => pattern.exec(statement)?.slice(1) ?? [])
    .flatMap((list) => list.replace(/^'(.*)'$/, '"$1"').match(new RegExp(NAME, 'g')) ?? [])
    .filter((role) => !BUILT_IN_ROLE.test(role));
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

function adaptStatement(statement: string): string {
  if (OMITTED.test(statement)) return '';
  if (OPTIONAL.test(statement)) return tolerate(statement.replace(/^SELECT/, 'PERFORM'), TOLERATED);
  if (statement.startsWith('ALTER ROLE ')) return statement.replace(/ (?:PASSWORD|VALID UNTIL) '[^']*'/g, '');
  if (statement.startsWith('GRANT ')) return statement.replace(new RegExp(` GRANTED BY ${NAME};$`), ';');
  // With --use-set-session-authorization, the owners create their objects, which they need the right to do.
  if (/^SET SESSION AUTHORIZATION '/.test(statement))
    return `RESET SESSION AUTHORIZATION; ${rolesOf(statement)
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
