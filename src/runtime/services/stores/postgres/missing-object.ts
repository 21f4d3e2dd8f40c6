/** Names an extension or an object that production has, and that the private server lacks. */
import { fail } from '../../../../kernel/failure.ts';
import { excerptOf } from '../../../../kernel/services/output-excerpt.ts';

const EXTENSION = /extension "([\w-]+)" is not available|extension control file "[^"]*\/([\w-]+)\.control"/;
const OBJECT = /ERROR: +(schema|relation|function|type|role|publication) "?([^"\n]+)"? does not exist/;
const SUPABASE_SCHEMA = /^(?:auth|storage|realtime|vault|cron|net|supabase_functions)\b/;
/** The suffixes of Debian's packages, which begin with postgresql-VERSION. */
const PACKAGES: Readonly<Record<string, string>> = {
  vector: 'pgvector',
  postgis: 'postgis-3',
  pg_cron: 'cron',
  pg_partman: 'partman',
  pg_repack: 'repack',
  ...Object.fromEntries(['hll', 'hypopg', 'ip4r', 'pgaudit', 'pgrouting', 'pgtap', 'rum'].map((name) => [name, name])),
};

export function rejectMissingExtension(output: string): undefined {
  const name = EXTENSION.exec(output)?.slice(1).find(Boolean);
  if (name === undefined) return undefined;
  const prefix = `postgresql-${/postgresql\/(\d+)\//.exec(output)?.[1] ?? 'VERSION'}`;
  const command = PACKAGES[name] ? `apt install ${prefix}-${PACKAGES[name]}` : `apt search ${prefix} ${name}`;
  return fail('program/not_started', {
    message: `the schema needs the extension ${name}, which the installed PostgreSQL lacks`,
    path: 'field postgres',
    received: excerptOf(output),
    nextStep: `Install its package (Debian with PostgreSQL's apt repository: ${command}).`,
  });
}

/** In a new migration, any object but Supabase's may be missing in production too. */
export function rejectMissingObject(output: string, sql: string, scope: 'any' | 'supabase' = 'any'): undefined {
  const [, kind, name] = OBJECT.exec(output) ?? [];
  if (name === undefined || (scope === 'supabase' && !SUPABASE_SCHEMA.test(name))) return undefined;
  const names = sql.replaceAll(/"|--.*/g, '').match(/\b\w+\.\w+/g) ?? [];
  const members = [...new Set(names)].filter((each) => kind === 'schema' && each.startsWith(`${name}.`));
  return fail('program/not_started', {
    message: `the schema needs ${members.join(', ') || `the ${kind} ${name}`}, which no earlier statement creates`,
    path: 'field postgres',
    received: excerptOf(output),
    nextStep:
      'If your platform provides it, create a stand-in in a SQL file that runs first, as in postgres: { schema: migrations/, before: platform.sql }. Otherwise, fix the statement.',
  });
}
