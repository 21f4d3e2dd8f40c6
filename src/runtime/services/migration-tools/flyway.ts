/** Flyway 11. Its settings come from the `FLYWAY_` variables of the test, and from the `.conf` file of a script. */
import { basename, dirname, join } from 'node:path';
import { NON_TRANSACTIONAL, statementsOf } from '../stores/postgres/dump.ts';
import {
  byVersion,
  type Folder,
  type MigrationFile,
  type Parsed,
  readIfPresent,
  type Source,
  type Tool,
  toLatin1,
  versioned,
} from './tool.ts';

const VERSIONED = /(?:^|\/)V(\d+(?:[._]\d+)*)(?:__[^/]*)?\.(?:sql|SQL)$/;
const PLACEHOLDER = /\$\{([^}]*)\}/g;
const OUTSIDE_TRANSACTION: Readonly<Record<string, RegExp>> = {
  postgres: NON_TRANSACTIONAL,
  sqlite: /^pragma foreign_keys\b/i,
};
const DEFAULT_SCHEMAS: Readonly<Record<string, string>> = { postgres: 'public', mysql: 'app', sqlite: 'main' };

export const FLYWAY: Tool = {
  title: 'Flyway',
  naming: 'a name such as V2__add_plan.sql',
  recognizer: () => (name) => /^V\d/.test(basename(name)),
  list,
  parse,
  auxiliary: /(?:^|\/)(?:before|after)(?!EachMigrate__)[A-Z][^/]*$/,
  code: /(?:^|\/)V\d[^/]*\.(?:java|kt)$/,
  byteOrderMark: 'any',
};

/** Flyway searches subfolders, and reads an underscore in a version as a dot and in a description as a space. */
function list({ names }: Folder): MigrationFile[] {
  const migrations = versioned(names, VERSIONED).map(({ path, version = '' }) => ({
    path,
    version: version.replaceAll('_', '.').replace(/(?:\.0+)+$/, ''),
  }));
  const descriptionOf = (name: string): string => basename(name, '.sql').replaceAll('_', ' ');
  const matching = (pattern: RegExp, repeats: MigrationFile['repeats']): MigrationFile[] =>
    names
      .filter((name) => name.endsWith('.sql') && pattern.test(basename(name)))
      .sort((a, b) => (descriptionOf(a) < descriptionOf(b) ? -1 : 1))
      .map((path) => ({ path, repeats }));
  return [
    ...matching(/^beforeMigrate(?:__|\.)/, 'always'),
    ...migrations.sort(byVersion),
    ...matching(/^R__/, 'on change'),
    ...matching(/^afterMigrate(?:__|\.)/, 'always'),
  ];
}

function parse(source: Source): Parsed {
  const { path, text, store, dialect, env } = source;
  const setting = (name: string): string | undefined =>
    new RegExp(`^\\s*${name}\\s*=\\s*(true|false)`, 'm').exec(readIfPresent(`${path}.conf`))?.[1];
  const statements = statementsOf(text, dialect);
  const outside = statements.map((each) => OUTSIDE_TRANSACTION[store]?.test(each) === true);
  const isTransactional = (setting('executeInTransaction') ?? String(!outside.includes(true))) === 'true';
  let refusal: string | undefined;
  if (new Set(outside).size > 1 && env.FLYWAY_MIXED !== 'true' && setting('executeInTransaction') === undefined)
    refusal = 'it mixes transactional and non-transactional statements. Split it, or set FLYWAY_MIXED: true in env';
  if (
    store === 'sqlite' &&
    [/^begin ?;/i, /^commit\b/i].every((pattern) => statements.some((each) => pattern.test(each)))
  )
    refusal = 'Flyway reads its BEGIN as the start of a block. Remove BEGIN and COMMIT';
  const replaces = (setting('placeholderReplacement') ?? env.FLYWAY_PLACEHOLDER_REPLACEMENT) !== 'false';
  const sql = withCallbacks(source).replace(PLACEHOLDER, (match, name: string) => {
    if (!replaces) return match;
    const variable = `FLYWAY_PLACEHOLDERS_${name.toUpperCase()}`;
    const value = env[variable] ?? builtInPlaceholders(source)[name.toLowerCase()];
    if (value !== undefined) return toLatin1(value);
    refusal ??= `${match} has no value. Set ${variable} or FLYWAY_PLACEHOLDER_REPLACEMENT in env as in production`;
    return match;
  });
  return { sections: [{ sql, scope: isTransactional ? 'file' : 'statement' }], refusal };
}

/** These callbacks share the transaction of each migration. */
function withCallbacks({ path, text }: Source): string {
  if (!/^[VR]/.test(basename(path))) return text;
  const callback = (time: string): string => readIfPresent(join(dirname(path), `${time}EachMigrate.sql`));
  return [callback('before'), text, callback('after')].filter(Boolean).join('\n;\n');
}

function builtInPlaceholders({ path, store }: Source): Record<string, string | undefined> {
  return {
    'flyway:defaultschema': DEFAULT_SCHEMAS[store],
    'flyway:user': store === 'postgres' ? 'postgres' : 'app',
    'flyway:database': 'app',
    'flyway:filename': basename(path),
    'flyway:table': 'flyway_schema_history',
    // A fixed time keeps the result repeatable.
    'flyway:timestamp': '2020-01-01 00:00:00',
  };
}
