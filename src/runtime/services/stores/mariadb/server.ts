/** A private MariaDB server in a temporary folder, for services that use MySQL's protocol. */

import { chmodSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type Connection, createConnection, type QueryError } from 'mysql2/promise';
import { invariant } from '../../../../kernel/invariant.ts';
import type { Relation } from '../../../../kernel/services/migration.ts';
import { blankSql, MYSQL, replaceCode } from '../../../../kernel/services/sql/dialect.ts';
import { hasCompoundBody } from '../../../../kernel/services/sql/script.ts';
import type { Revert } from '../../../../kernel/services/testbed.ts';
import { Inconclusive, type Observations, type Row, type Table } from '../../../../kernel/services/testbed.ts';
import { failOnExit, type Variables } from '../../host/launcher.ts';
import { ServerPort } from '../../host/server-port.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { Protocol } from '../../proxy/protocol.ts';
import { DiskServer } from '../disk-server.ts';
import type { Login } from '../login.ts';
import { type Script, sqlOf } from '../script.ts';
import {
  type Database,
  type ExportedTable,
  installedProgram,
  OBSTACLES,
  programVersion,
  type ScriptClient,
  type StoreContext,
  tracked,
  withArguments,
} from '../store.ts';
import { ROWS_MAX, viewColumns } from '../views.ts';
import { describeCatalog } from './describe-catalog.ts';
import { adaptScripts, unsupportedCollation, unsupportedStatement } from './dump.ts';
import { exportTables } from './export-tables.ts';
import { mysqlLogin, resolveDatabase } from './login.ts';
import { probeMariaDbWrites } from './probe-writes.ts';
import { loadMysqlCodec } from './protocol.ts';
import { type Baseline, copyMigratedTables, Rewinder, readMigrated } from './rewind.ts';
import { allColumns, NAME, quote, type Run } from './schema.ts';

const INSTALLATION = {
  product: 'MariaDB 10.5 or newer',
  folders: ['/usr/sbin', '/usr/libexec'],
  install: 'Debian: apt install mariadb-server; Fedora: dnf install mariadb-server',
};
const SETTINGS = [
  '--skip-name-resolve',
  '--character-set-server=utf8mb4',
  '--innodb-log-file-size=8M',
  '--innodb-buffer-pool-size=32M',
  '--innodb-flush-log-at-trx-commit=0',
  '--innodb-flush-method=nosync',
  '--innodb-file-per-table=0',
  '--debug-no-sync',
  '--innodb-buffer-pool-load-at-startup=0',
  '--aria-pagecache-buffer-size=8M',
  '--key-buffer-size=1M',
  // A thread that waits for asynchronous I/O would look idle.
  '--innodb-use-native-aio=0',
];

const BINLOG = [
  '--log-bin=binlog',
  '--binlog-format=ROW',
  '--binlog-checksum=NONE',
  '--binlog-annotate-row-events=0',
  '--log-bin-trust-function-creators',
];
/** quorate's own statements are not logged, take no shared locks, and copy values unchanged. */
const SESSION = `set sql_log_bin = 0, autocommit = 1, foreign_key_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO';
  set session transaction isolation level read committed`;
const GLOBALS = `select variable_name as name, global_value as value, variable_type rlike 'INT|DOUBLE' as isNumber
  from information_schema.system_variables where global_value_origin = 'SQL'`;
/** Sends a last statement that has no delimiter, and resets the delimiter. */
const END_OF_FILE = '\n\\g\ndelimiter ;\n';
const GLOBALS_FILE = 'globals.sql';
const SCHEMA_REMEDY =
  'The test runs MariaDB in place of MySQL, so the statement must be valid in an empty MariaDB database.';

export async function startMariaDb(context: StoreContext): Promise<Database> {
  return new MariaDb(context, await ServerPort.choose('mysql', context.activity));
}

class MariaDb implements Database {
  readonly name = 'mysql';
  readonly findUnsupported = unsupportedCollation;
  readonly version: string;
  private readonly context: StoreContext;
  private readonly folder: string;
  private readonly server: DiskServer;
  private connection: Connection | undefined;
  private migrated: Baseline | undefined;
  private loaded: Rewinder | undefined;

  constructor(context: StoreContext, port: ServerPort) {
    this.context = context;
    this.folder = context.launcher.host.dataFolder('mysql');
    this.server = new DiskServer(context, this.name, this.serverProgram('mariadbd'), 'pid', port);
    this.version = programVersion(this.server.program);
  }

  get port(): number {
    return this.server.port.number;
  }

  variables(port: number): Variables {
    const { password } = this.server;
    const location = `${LOOPBACK}:${port}/${NAME}`;
    return {
      DATABASE_URL: `mysql://${NAME}:${password}@${location}`,
      JDBC_DATABASE_URL: `jdbc:mysql://${location}?user=${NAME}&password=${password}`,
      MYSQL_HOST: LOOPBACK,
      MYSQL_PORT: String(port),
      MYSQL_USER: NAME,
      MYSQL_PASSWORD: password,
      MYSQL_DATABASE: NAME,
    };
  }

  loadCodec(): Promise<() => Protocol> {
    return loadMysqlCodec(
      async (sql) => (await this.run<{ name: string }>(sql)).map(({ name }) => name),
      (error) => {
        const unsupported = unsupportedCollation(error);
        if (unsupported) this.context.activity.abort(unsupported.code, unsupported.message);
      },
    );
  }

  login(): Login {
    return mysqlLogin(this.server.password, (name) => tracked(this.context, resolveDatabase(name, this.run)));
  }

  async initialize(): Promise<void> {
    const install = withArguments(this.serverProgram('mariadb-install-db'), ['--skip-test-db']);
    await this.server.initialize(SETTINGS, () =>
      this.context.launcher.prepare('mariadb-install-db', install, 'Check the installation of MariaDB.'),
    );
    const script = join(this.folder, 'init.sql');
    writeFileSync(
      script,
      `create database ${NAME};\ngrant all on *.* to ${NAME} identified by '${this.server.password}' with grant option;\n`,
    );
    // The folder is private to the server's user, who may not be ours.
    chmodSync(script, 0o644);
    await this.start([`--init-file=${script}`]);
  }

  async loadSchema(files: readonly Script[]): Promise<void> {
    const { launcher } = this.context;
    const { setup, scripts } = adaptScripts(files.map(textOf), Object.values(launcher.spec.env).map(String));
    if (setup !== undefined) await this.run(setup);
    const parts = scripts.map((script) => `${script}${END_OF_FILE}connect ${NAME}\n`);
    const spec = { ...this.clientProgram('mariadb', [NAME]), input: Buffer.from(parts.join(''), 'latin1') };
    const exit = await this.context.activity.limit('The schema', launcher.start('The schema', spec));
    if (exit.isSuccess) return;
    const { index, output } = locateError(parts, exit.output);
    const [path = '', script = ''] = [files[index]?.path, scripts[index]];
    throw (
      unsupportedStatement(path, script, output) ?? failOnExit(`The schema ${path}`, { ...exit, output }, SCHEMA_REMEDY)
    );
  }

  scriptClient(files: readonly Script[], { MYSQL_PORT, MYSQL_PASSWORD }: Variables): ScriptClient {
    const texts = files.map(textOf);
    const { command } = this.clientProgram('mariadb', [`--port=${MYSQL_PORT}`, `--password=${MYSQL_PASSWORD}`, NAME]);
    return { command, input: Buffer.from(adaptScripts(texts, []).scripts.join(END_OF_FILE), 'latin1') };
  }

  async dumpText(): Promise<string> {
    const dump = this.clientProgram('mariadb-dump', [
      '--all-databases',
      '--ignore-database=mysql',
      '--routines',
      '--result-file=dump.sql',
    ]);
    await this.context.launcher.prepare('mariadb-dump', dump, 'Check the installation of MariaDB.');
    return join(this.folder, 'dump.sql');
  }

  async time(): Promise<number> {
    return Number((await this.run('select unix_timestamp() as seconds'))[0]?.seconds);
  }

  async seal(image: string): Promise<void> {
    await copyMigratedTables(this.run);
    // SET GLOBAL does not survive a restart.
    const globals = (await this.run<{ name: string; value: string; isNumber: number }>(GLOBALS)).map(
      ({ name, value, isNumber }) => `set global ${name} = ${isNumber ? value : this.client.escape(value)};`,
    );
    writeFileSync(join(this.server.data, GLOBALS_FILE), globals.join(''));
    await this.stop('SIGTERM');
    this.server.save(image);
  }

  async recreate(image: string): Promise<void> {
    await this.stop('SIGKILL');
    // In /dev/shm, InnoDB maps its redo log, and such writes do not change the modification time.
    rmSync(join(this.server.data, 'ib_logfile0'), { force: true });
    this.server.load(image);
    await this.start(BINLOG);
    await this.run(
      `${readFileSync(join(image, GLOBALS_FILE), 'utf8')} set collation_server = default; create database quorate`,
    );
    this.migrated ??= await readMigrated(this.run);
    this.loaded = new Rewinder(this.run, join(this.server.data, 'binlog.000001'), this.migrated);
  }

  async snapshot(): Promise<void> {
    for (const [name, columns] of viewColumns(this.context.launcher.spec)) {
      const definitions = Object.entries(columns).map(
        ([column, type]) => `${quote(column)} ${type.replace(/jsonb|text/, 'longtext')}`,
      );
      await this.run(`create table if not exists quorate.${name} (${definitions.join(', ')}) engine = MyISAM`);
    }
    await this.rewinder.snapshot();
  }

  keepSnapshot(): Promise<Revert | undefined> {
    return this.rewinder.keepSnapshot();
  }

  /** Any transaction blocks the ALTER TABLE that resets a counter. */
  async restore(hasTransaction: boolean): Promise<string | undefined> {
    return hasTransaction ? OBSTACLES.transaction : this.rewinder.restore();
  }

  async isLocked(): Promise<boolean> {
    return (await this.run('show open tables where in_use > 0')).length > 0;
  }

  async tables(names?: readonly string[]): Promise<Record<string, Table>> {
    const tables: [string, Table][] = [];
    for (const { label, quoted, type, traits, columns } of (await this.rewinder.schema()).values()) {
      if (type === 'SEQUENCE' || names?.includes(label) === false) continue;
      tables.push([
        label,
        {
          ...traits,
          rows: JSON.parse(JSON.stringify(await this.run(`select ${allColumns(columns)} from ${quoted}`))) as Row[],
        },
      ]);
    }
    return Object.fromEntries(tables);
  }

  catalog(): ReturnType<Database['catalog']> {
    return describeCatalog(this.run);
  }

  write(_: Relation, sql: string): ReturnType<Database['write']> {
    return this.run(`set statement sql_mode = 'STRICT_ALL_TABLES' for ${sql}`).then(
      (rows) => (Array.isArray(rows) ? rows.length : 0),
      (error: Error) => (error instanceof Inconclusive ? Promise.reject(error) : error.message),
    );
  }

  probeWrites(table: Relation): ReturnType<Database['probeWrites']> {
    return probeMariaDbWrites(this.run, table);
  }

  changes(): ReturnType<Database['changes']> {
    return this.rewinder.changes();
  }

  async exportTables(): Promise<ExportedTable[]> {
    return exportTables(await this.rewinder.schema(), this.run);
  }

  async query(sql: string, observations: Observations): Promise<Row[] | string> {
    const loads = viewColumns(this.context.launcher.spec).map(([view, columns]) => {
      const rows = (observations[view] ?? []).map((row) =>
        Object.entries(columns).map(([column, type]) => (type === 'jsonb' ? JSON.stringify(row[column]) : row[column])),
      );
      return `delete from quorate.${view};${rows.length === 0 ? '' : `insert into quorate.${view} values ${this.client.escape(rows)};`}`;
    });
    await this.run(loads.join(''));
    // MySQL needs a column after SELECT.
    const query = `(${replaceCode(sql, MYSQL, /\bselect\s+(?=from\b|where\b)/gi, () => 'select 1 ')}\n) limit ${ROWS_MAX}`;
    return this.run(query).catch((error: Error) =>
      error instanceof Inconclusive ? Promise.reject(error) : error.message,
    );
  }

  private get client(): Connection {
    invariant(this.connection !== undefined, 'the server has started');
    return this.connection;
  }

  private get rewinder(): Rewinder {
    invariant(this.loaded !== undefined, 'the server has loaded its image');
    return this.loaded;
  }

  private serverProgram(name: string): ReturnType<typeof withArguments> {
    const { context, folder } = this;
    return withArguments(installedProgram(context, INSTALLATION, [name], folder), [
      '--no-defaults',
      `--datadir=${folder}/data`,
      `--tmpdir=${folder}`,
      ...SETTINGS,
    ]);
  }

  private async start(args: readonly string[]): Promise<void> {
    const { server } = this;
    const listen = [`--bind-address=${LOOPBACK}`, '--socket=socket', '--pid-file=pid', '--skip-ssl'];
    const argsOf = (port: number): string[] => [`--port=${port}`, ...listen, ...args];
    this.connection = await server.start(argsOf, async () => {
      const login = { host: LOOPBACK, port: this.port, user: NAME, password: server.password, database: NAME };
      const client = await createConnection({
        ...login,
        multipleStatements: true,
        dateStrings: true,
        disableEval: true,
      });
      client.on('error', () => {});
      // Another server may have taken the port, and must never be changed.
      if (JSON.stringify((await client.query('select @@datadir'))[0]).includes(basename(this.folder))) return client;
      client.destroy();
      throw new Error('the port belongs to another server');
    });
    await this.run(SESSION);
  }

  private stop(signal: NodeJS.Signals): Promise<void> {
    this.connection?.destroy();
    return this.server.stop(signal);
  }

  private clientProgram(name: string, args: readonly string[]): ReturnType<typeof withArguments> {
    const { folder, port, server } = this;
    const login = [
      '--no-defaults',
      `--host=${LOOPBACK}`,
      `--port=${port}`,
      `--user=${NAME}`,
      '--skip-ssl',
      '--default-character-set=utf8mb4',
    ];
    return withArguments(installedProgram(this.context, INSTALLATION, [name], folder), [...login, ...args], {
      MYSQL_PWD: server.password,
    });
  }

  private readonly run: Run = async <Result>(sql: string) => {
    const [rows] = await this.context.activity.limit('A query', this.client.query(sql)).catch((error: QueryError) => {
      throw error.fatal
        ? new Inconclusive('store/failed', `The private MariaDB server failed: ${error.message}.`)
        : error;
    });
    return rows as Result[];
  };
}

/** The client splits the body of a routine at its semicolons, whereas a tool sends the text to the server as it is. */
function textOf(script: Script): string {
  const sql = sqlOf(script);
  if (!/\bbegin\b/i.test(sql) || /^\s*delimiter\s/im.test(blankSql(sql, MYSQL)) || !hasCompoundBody(sql, MYSQL))
    return sql;
  return `delimiter $quorate$\n${script.sections.map((section) => section.sql).join('\n$quorate$\n')}`;
}

/** Finds the part of the client's input that failed, and makes the line number in the output relative to it. */
function locateError(parts: readonly string[], output: string): { readonly index: number; readonly output: string } {
  const position = /(?<=^ERROR[^:]* at line )\d+/m;
  let line = Number(position.exec(output)?.[0]);
  for (const [index, part] of parts.entries()) {
    const count = part.split('\n').length - 1;
    if (line <= count) return { index, output: output.replace(position, String(line)) };
    line -= count;
  }
  return { index: 0, output };
}
