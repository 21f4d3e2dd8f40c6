/** A private copy of a SQLite database. The application runs its own SQLite, under the library in native/sqlite. */

import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fail, renderReceived } from '../../../../kernel/failure.ts';
import type { Relation } from '../../../../kernel/services/migration.ts';
import type { Revert } from '../../../../kernel/services/testbed.ts';
import { Inconclusive, type Observations, type Row } from '../../../../kernel/services/testbed.ts';
import { isAllowed, isFile } from '../../../files/find-program.ts';
import { resolveUserPath } from '../../../files/user-path.ts';
import { compileC } from '../../../native/compile-c.ts';
import { programEnvironment } from '../../../processes/program-environment.ts';
import type { Launcher, Variables } from '../../host/launcher.ts';
import type { Protocol } from '../../proxy/protocol.ts';
import { type Script, sqlOf, withTransactions } from '../script.ts';
import {
  type Database,
  type ExportedTable,
  installedProgram,
  OBSTACLES,
  SCHEMA_REMEDY,
  type ScriptClient,
  type StoreContext,
} from '../store.ts';
import { layoutOf, overwriteDatabase, readCommitted, replaceDatabase } from './database-file.ts';
import { describeCatalog } from './describe-catalog.ts';
import { exportTables } from './export-tables.ts';
import { probeSqliteWrites } from './probe-writes.ts';
import { type CodecContext, SqliteProtocol } from './protocol.ts';
import { runQuery } from './query.ts';
import { SHIM_SOURCES } from './shim-sources.generated.ts';
import { compareVersions, EMPTY_VERSION, readVersion, type Version, withDatabase } from './tables.ts';

const SHIM = {
  name: 'sqlite-shim',
  sources: SHIM_SOURCES,
  args: ['-shared', '-fPIC', 'preload.c', '-ldl', '-lpthread'],
};

const SHELL = { product: 'the shell of SQLite', folders: [], install: 'Debian: apt install sqlite3' };

export async function startSqlite(context: StoreContext): Promise<Database> {
  const { launcher, activity } = context;
  const folder = realpathSync(launcher.host.dataFolder('sqlite'));
  const path = applicationPath(launcher);
  // The loader splits LD_PRELOAD at spaces, which the path of the cache may have.
  const shim = join(launcher.host.folder('sqlite-shim'), 'shim.so');
  writeFileSync(shim, readFileSync(await compileC(SHIM, programEnvironment(process.env), dirname(shim))));
  launcher.isolation.files.reserve(path, folder, (process) =>
    activity.abort(
      'service/unsupported',
      `${process} opened ${basename(path)} without SQLite's C library and its default VFS, as drivers in pure Go or WebAssembly do, so its transactions cannot be scheduled: use a native driver for this test, such as mattn/go-sqlite3, in a dynamically linked program.`,
    ),
  );
  const files = { path, shim, copy: join(folder, 'copy'), scratch: join(folder, 'scratch') };
  return new Sqlite(context, files);
}

class Sqlite implements Database, CodecContext {
  readonly name = 'sqlite';
  readonly port = 0;
  readonly version: string;
  latest = EMPTY_VERSION;
  private migrated = EMPTY_VERSION;
  private saved = EMPTY_VERSION;
  private readonly context: StoreContext;
  private readonly files: Readonly<Record<'path' | 'shim' | 'copy' | 'scratch', string>>;

  constructor(context: StoreContext, files: Sqlite['files']) {
    this.context = context;
    this.files = files;
    const { path = '', schema } = context.launcher.spec.stores.sqlite ?? {};
    // A copy of the user's file must not be reused from the migration cache.
    this.version = `sqlite ${path && schema === undefined ? files.copy : path}`;
  }

  /** The shim forwards to functions of the clock library, which newer C libraries lack. */
  variables(port: number): Variables {
    const { path, shim, copy } = this.files;
    return {
      SQLITE_PATH: path,
      SQLITE_SHIM_PATH: path,
      SQLITE_SHIM_COPY: copy,
      SQLITE_SHIM_PORT: String(port),
      LD_PRELOAD: [shim, this.context.clockVariables.LD_PRELOAD, process.env.LD_PRELOAD].filter(Boolean).join(':'),
    };
  }

  async loadCodec(): Promise<() => Protocol> {
    return () => new SqliteProtocol(this);
  }

  async initialize(): Promise<void> {
    const { path, copy } = this.files;
    if (this.context.launcher.spec.stores.sqlite?.schema === undefined && existsSync(path))
      replaceDatabase(copy, readCommitted(realpathSync(path)));
  }

  async loadSchema(scripts: readonly Script[]): Promise<void> {
    withDatabase(this.files.copy, EMPTY_VERSION.content, (database) => {
      for (const script of scripts) this.loadFile(script, (sql) => database.exec(sql));
    });
  }

  scriptClient(scripts: readonly Script[], { SQLITE_PATH = '' }: Variables): ScriptClient {
    const { command } = installedProgram(this.context, SHELL, ['sqlite3'], this.context.launcher.host.folder('shell'));
    const files = scripts.flatMap(({ sections }) => sections.map(({ sql, scope }) => ({ scope, parts: [sql] })));
    const settings = scripts[0]?.enforcesForeignKeys ? ['pragma foreign_keys = on'] : [];
    const input = [...settings, ...withTransactions(files, (sql) => [sql]), ''].join('\n;\n');
    return {
      command: [...command, '-bail', '-cmd', '.timeout 5000', SQLITE_PATH],
      input: Buffer.from(input, 'latin1'),
    };
  }

  private loadFile(script: Script, execute: (sql: string) => void): void {
    // The output of .schema includes this internal table, which no statement may create.
    const sql = sqlOf(script, 'utf8').replace(/^CREATE TABLE sqlite_sequence\(name,seq\);/m, '');
    try {
      execute(sql);
    } catch (error) {
      fail('input/invalid', {
        message: `${script.path} did not load into SQLite`,
        path: 'field sqlite',
        received: (error as Error).message,
        expected: 'SQL without dot-commands; extensions other than FTS5 need a migration command',
        nextStep: SCHEMA_REMEDY,
      });
    }
  }

  async dumpText(): Promise<string> {
    const path = `${this.files.scratch}.json`;
    writeFileSync(path, [...this.committed().tables.values()].flatMap(({ rows }) => rows).join('\n'));
    return path;
  }

  async seal(image: string): Promise<void> {
    writeFileSync(image, this.committed().content);
  }

  async recreate(image: string): Promise<void> {
    replaceDatabase(this.files.copy, readFileSync(image));
    this.migrated = this.committed();
  }

  async snapshot(): Promise<void> {
    this.saved = this.committed();
  }

  async keepSnapshot(): Promise<Revert | undefined> {
    const { saved } = this;
    if (layoutOf(this.committed().content) !== layoutOf(saved.content)) return undefined;
    return () => {
      this.saved = saved;
    };
  }

  async restore(hasTransaction: boolean): Promise<string | undefined> {
    if (hasTransaction) return OBSTACLES.transaction;
    const { content } = this.saved;
    if (layoutOf(this.committed().content) !== layoutOf(content))
      return 'a schedule changed the schema or the journal mode';
    if (content.length > 0) overwriteDatabase(this.files.copy, content);
    this.latest = this.saved;
    return undefined;
  }

  async isLocked(): Promise<boolean> {
    return false;
  }

  async tables(names?: readonly string[]): ReturnType<Database['tables']> {
    const tables = [...this.committed().tables].filter(([name]) => names?.includes(name) ?? true);
    return Object.fromEntries(
      tables.map(([name, { columns, rows }]) => [
        name,
        { ...columns, rows: rows.map((row) => JSON.parse(row) as Row) },
      ]),
    );
  }

  async catalog(): ReturnType<Database['catalog']> {
    return withDatabase(this.files.scratch, this.committed().content, describeCatalog);
  }

  async write(_: Relation, sql: string): ReturnType<Database['write']> {
    const { copy, scratch } = this.files;
    const content = readCommitted(copy);
    try {
      const { length } = withDatabase(scratch, content, (database) => database.all(sql));
      replaceDatabase(copy, readFileSync(scratch));
      return length;
    } catch (error) {
      return (error as Error).message;
    }
  }

  probeWrites(table: Relation): ReturnType<Database['probeWrites']> {
    return probeSqliteWrites(this.files.scratch, readCommitted(this.files.copy), table);
  }

  async changes(): ReturnType<Database['changes']> {
    return compareVersions(this.migrated, this.committed());
  }

  async exportTables(): Promise<ExportedTable[]> {
    return withDatabase(this.files.scratch, this.committed().content, (database) =>
      exportTables(database, () => this.committed()),
    );
  }

  async query(sql: string, observations: Observations): Promise<Row[] | string> {
    const { launcher, wallMs } = this.context;
    return withDatabase(this.files.scratch, this.committed().content, (database) =>
      runQuery(database, sql, observations, { spec: launcher.spec, wallMs: wallMs() }),
    );
  }

  committed(): Version {
    const { copy, scratch } = this.files;
    try {
      const content = readCommitted(copy);
      if (!content.equals(this.latest.content))
        this.latest = withDatabase(scratch, content, (database) => readVersion(database, content, this.latest));
      return this.latest;
    } catch (error) {
      throw new Inconclusive(
        'service/unsupported',
        `The SQLite database could not be read (${(error as Error).message}): it must be unencrypted, in UTF-8, and readable without extensions.`,
      );
    }
  }

  abort(reason: string): void {
    this.context.activity.abort('service/unsupported', reason);
  }
}

/** Without a path in the test file, the application gets one at which no file exists. */
function applicationPath({ spec, host }: Launcher): string {
  const declared = spec.stores.sqlite?.path;
  const path = resolveUserPath(spec.directory, declared ?? join(host.folder('sqlite-path'), 'app.db'));
  const isUrl = /^(?::memory:|file:|sqlite\w*:)/.test(declared ?? '');
  if (isUrl || (existsSync(path) && !(isFile(path) && isAllowed(path, host.scope))))
    fail('input/invalid', {
      message: `the path is not that of a database file${host.scope.isConfined ? ' in the directory that the operator allowed' : ''}`,
      path: 'field sqlite.path',
      received: renderReceived(declared),
      expected: 'the file that the service opens, relative to the test file; it need not exist',
      nextStep: 'For example: sqlite: { path: data/app.db, schema: schema.sql }',
    });
  return withRealFolder(path);
}

function withRealFolder(path: string): string {
  const folder = dirname(path);
  return join(existsSync(folder) ? realpathSync(folder) : withRealFolder(folder), basename(path));
}
