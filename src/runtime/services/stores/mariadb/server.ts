/** A private MariaDB server in a temporary folder, for services that use MySQL's protocol. */
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Connection, createConnection, type QueryError } from 'mysql2/promise';
import { groupBy } from '../../../../kernel/group-by.ts';
import { Inconclusive, type Observations, type Row, type Table } from '../../../../kernel/testbed.ts';
import { freePort } from '../../../processes/relay.ts';
import type { Variables } from '../../host/launcher.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { Protocol } from '../../proxy/protocol.ts';
import {
  type Database,
  installedProgram,
  SCHEMA_REMEDY,
  type StoreContext,
  startServer,
  withArguments,
} from '../store.ts';
import { ROWS_MAX, viewColumns } from '../views.ts';
import { loadMysqlCodec } from './protocol.ts';

const INSTALLATION = {
  product: 'MariaDB 10.5 or newer',
  folders: ['/usr/sbin', '/usr/libexec'],
  install: 'Debian: apt install mariadb-server; Fedora: dnf install mariadb-server',
};
/** The name of the user and of the database. */
const NAME = 'app';
const SETTINGS = [
  '--skip-name-resolve',
  '--character-set-server=utf8mb4',
  '--innodb-log-file-size=8M',
  '--innodb-buffer-pool-size=32M',
  '--innodb-flush-log-at-trx-commit=0',
  '--innodb-flush-method=nosync',
  '--innodb-file-per-table=0',
  '--debug-no-sync',
  // A thread that waits for asynchronous I/O would look idle.
  '--innodb-use-native-aio=0',
];

const COLUMNS = `
  select c.table_name as tableName, c.column_name as name, c.is_generated = 'NEVER' as isStored,
    c.extra like '%auto_increment%' as isSerial, c.data_type in ('timestamp', 'datetime', 'time', 'uuid') as isVolatile
  from information_schema.columns c join information_schema.tables t using (table_name)
  where c.table_schema = '${NAME}' and t.table_schema = '${NAME}' and t.table_type = 'BASE TABLE'`;
const REFERENCES = `
  select concat(table_name, '.', column_name) as source, concat(referenced_table_name, '.', referenced_column_name) as target
  from information_schema.key_column_usage where table_schema = '${NAME}'`;
const COUNTERS = `select table_name as name, auto_increment as next from information_schema.tables where table_schema = '${NAME}' and auto_increment > 0`;

type Column = Readonly<Record<'tableName' | 'name', string> & Record<'isStored' | 'isSerial' | 'isVolatile', number>>;
type Counter = Readonly<{ name: string; next: number }>;
type Server = Readonly<{ folder: string; port: number; password: string }>;

export async function startMariaDb(context: StoreContext): Promise<Database> {
  const folder = context.launcher.host.dataFolder('mysql');
  const [port, password] = [await freePort(), randomBytes(12).toString('hex')];
  writeFileSync(
    join(folder, 'init.sql'),
    `create database ${NAME};\ngrant all on *.* to ${NAME} identified by '${password}' with grant option;\n`,
  );
  const common = ['--no-defaults', `--datadir=${folder}/data`, `--tmpdir=${folder}`, ...SETTINGS];
  const program = (name: string, args: readonly string[]): ReturnType<typeof withArguments> =>
    withArguments(installedProgram(context, INSTALLATION, [name], folder), [...common, ...args]);
  await context.launcher.prepare(
    'mariadb-install-db',
    program('mariadb-install-db', ['--skip-test-db']),
    'Check the installation of MariaDB.',
  );
  const server = program('mariadbd', [
    `--port=${port}`,
    `--bind-address=${LOOPBACK}`,
    '--socket=socket',
    '--skip-ssl',
    `--init-file=${folder}/init.sql`,
  ]);
  const client = await startServer(context, 'mysql', server, () =>
    createConnection({
      host: LOOPBACK,
      port,
      user: NAME,
      password,
      multipleStatements: true,
      dateStrings: true,
      disableEval: true,
    }),
  );
  client.on('error', () => {});
  return new MariaDb(context, { folder, port, password }, client);
}

class MariaDb implements Database {
  readonly name = 'mysql';
  readonly port: number;
  private readonly context: StoreContext;
  private readonly server: Server;
  private readonly client: Connection;
  private restoreSql = '';
  private counters: readonly Counter[] = [];

  constructor(context: StoreContext, server: Server, client: Connection) {
    this.context = context;
    this.server = server;
    this.port = server.port;
    this.client = client;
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
    return loadMysqlCodec(async (sql) => (await this.run<{ name: string }>(sql)).map(({ name }) => name));
  }

  loadSchema(path: string): Promise<void> {
    return this.runClient('mariadb', [NAME], readFileSync(resolve(this.context.launcher.spec.directory, path), 'utf8'));
  }

  async time(): Promise<number> {
    return Number((await this.run('select unix_timestamp() as seconds'))[0]?.seconds);
  }

  seal(): Promise<void> {
    return this.runClient('mariadb-dump', [
      '--routines',
      '--hex-blob',
      '--add-drop-database',
      '--result-file=migrated.sql',
      '--databases',
      NAME,
    ]);
  }

  async recreate(): Promise<void> {
    await this.runClient('mariadb', [], readFileSync(join(this.server.folder, 'migrated.sql'), 'utf8'));
    await this.run(
      `use ${NAME}; create or replace database quorate; set foreign_key_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO'`,
    );
  }

  async snapshot(): Promise<void> {
    for (const [name, columns] of viewColumns(this.context.launcher.spec)) {
      const definitions = Object.entries(columns).map(
        ([column, type]) => `${quote(column)} ${type.replace(/jsonb|text/, 'longtext')}`,
      );
      await this.run(`create table quorate.${name} (${definitions.join(', ')}) engine = MyISAM`);
    }
    this.restoreSql = 'do 0;';
    for (const [index, [table, columns]] of [...(await this.columnsByTable())].entries()) {
      const names = columns
        .filter(({ isStored }) => isStored)
        .map(({ name }) => quote(name))
        .join(', ');
      await this.run(`create table quorate.seed_${index} engine = MyISAM as select ${names} from ${quote(table)}`);
      this.restoreSql += `delete from ${quote(table)}; insert into ${quote(table)} (${names}) select * from quorate.seed_${index};`;
    }
    this.counters = await this.run<Counter>(COUNTERS);
  }

  async restore(): Promise<void> {
    await this.run(this.restoreSql);
    const current = await this.run<Counter>(COUNTERS);
    for (const { name, next } of this.counters)
      if (current.some((each) => each.name === name && each.next !== next))
        await this.run(`alter table ${quote(name)} auto_increment = ${next}`);
  }

  /** Any transaction blocks ALTER TABLE, and MariaDB can neither turn triggers off nor reset a sequence with its table. */
  async canRestore(hasTransaction: boolean): Promise<boolean> {
    const obstacles = `select 1 from information_schema.triggers where event_object_schema = '${NAME}'
      union select 1 from information_schema.tables where table_schema = '${NAME}' and table_type not in ('BASE TABLE', 'VIEW')`;
    return !hasTransaction && (await this.run(obstacles)).length === 0;
  }

  async isLocked(): Promise<boolean> {
    return (await this.run(`show open tables from ${NAME} where in_use > 0`)).length > 0;
  }

  async tables(): Promise<Record<string, Table>> {
    const byTable = await this.columnsByTable();
    const idOf = ({ tableName, name }: Column): string => `${tableName}.${name}`;
    const serials = [...byTable.values()]
      .flat()
      .filter(({ isSerial }) => isSerial)
      .map(idOf);
    const references = await this.run<Record<'source' | 'target', string>>(REFERENCES);
    const numbered = [
      ...serials,
      ...references.filter(({ target }) => serials.includes(target)).map(({ source }) => source),
    ];
    const tables: Record<string, Table> = {};
    for (const [table, columns] of byTable) {
      const generated = columns
        .filter((column) => column.isVolatile || numbered.includes(idOf(column)))
        .map(({ name }) => name);
      tables[table] = {
        generated,
        rows: JSON.parse(JSON.stringify(await this.run(`select * from ${quote(table)}`))) as Row[],
      };
    }
    return tables;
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
    const query = `(${sql.replaceAll(/\bselect\s+(?=from\b|where\b)/gi, 'select 1 ')}\n) limit ${ROWS_MAX}`;
    return this.run(query).catch((error: Error) =>
      error instanceof Inconclusive ? Promise.reject(error) : error.message,
    );
  }

  private async columnsByTable(): Promise<Map<string, Column[]>> {
    return groupBy(await this.run<Column>(COLUMNS), ({ tableName }) => tableName);
  }

  private runClient(name: string, args: readonly string[], input = ''): Promise<void> {
    const { folder, port, password } = this.server;
    const login = [
      '--no-defaults',
      `--host=${LOOPBACK}`,
      `--port=${port}`,
      `--user=${NAME}`,
      '--skip-ssl',
      '--default-character-set=utf8mb4',
    ];
    const spec = withArguments(installedProgram(this.context, INSTALLATION, [name], folder), [...login, ...args], {
      MYSQL_PWD: password,
    });
    return this.context.launcher.prepare('The schema', { ...spec, input }, SCHEMA_REMEDY);
  }

  private async run<Result = Row>(sql: string): Promise<Result[]> {
    const [rows] = await this.context.activity.limit('A query', this.client.query(sql)).catch((error: QueryError) => {
      throw error.fatal ? new Inconclusive(`The private MariaDB server failed: ${error.message}.`) : error;
    });
    return rows as Result[];
  }
}

function quote(identifier: string): string {
  return `\`${identifier.replaceAll('`', '``')}\``;
}
