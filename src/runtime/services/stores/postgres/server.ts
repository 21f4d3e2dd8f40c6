/** A private PostgreSQL server in a temporary folder. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { DatabaseError } from 'pg-protocol';
import type { Observations, Row, Table } from '../../../../kernel/testbed.ts';
import { freePort } from '../../../processes/relay.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import type { Variables } from '../../host/launcher.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { Protocol } from '../../proxy/protocol.ts';
import { type Database, SCHEMA_REMEDY, type StoreContext, startServer, withArguments } from '../store.ts';
import { ROWS_MAX, viewColumns } from '../views.ts';
import { type Credentials, PostgresClient } from './client.ts';
import { createCluster, postgresProgram, USER } from './cluster.ts';
import { loadPostgresCodec } from './protocol.ts';
import {
  createViews,
  DESCRIBE_TABLES,
  LIST_SEQUENCES,
  literal,
  OPEN_WRITES,
  TABLE_LOCKS,
  type TableDescription,
} from './sql.ts';

const DATABASE = 'app';
const SETTINGS = {
  listen_addresses: LOOPBACK,
  unix_socket_directories: '',
  max_connections: 300,
  shared_buffers: '32MB',
  // Files in the data folder are removed with it, unlike POSIX shared memory.
  dynamic_shared_memory_type: 'mmap',
  fsync: 'off',
  full_page_writes: 'off',
  autovacuum: 'off',
  jit: 'off',
  checkpoint_timeout: '1d',
  // The detector runs as soon as a statement blocks, so the statement that closes a cycle is always the victim.
  deadlock_timeout: '1ms',
  log_min_messages: 'fatal',
  timezone: 'UTC',
};

export async function startPostgres(context: StoreContext): Promise<Database> {
  const { folder, password } = await createCluster(context);
  const initial = { port: await freePort(), user: USER, password };
  const credentials = { ...initial, password: randomBytes(12).toString('hex') };
  const program = (name: string): ProcessSpec => postgresProgram(context, name, folder);
  const settings = Object.entries({ ...SETTINGS, port: credentials.port }).map(([name, value]) => `--${name}=${value}`);
  const server = withArguments(program('postgres'), ['-D', 'data', ...settings]);
  const admin = await startServer(context, 'postgres', server, async () => {
    const client = await PostgresClient.connect(initial, 'postgres');
    // Another server may have taken the port, and must never be changed.
    if ((await client.query('show data_directory'))[0]?.includes(basename(folder))) return client;
    client.close();
    throw new Error('the port belongs to another server');
  });
  releaseSharedMemory(join(folder, 'data'));
  // Verifying a SCRAM secret would cost each new connection several milliseconds.
  await admin.query(`set password_encryption = md5; alter user ${USER} password '${credentials.password}'`);
  await admin.query(`create database ${DATABASE}`);
  return new Postgres(context, credentials, admin, () => program('psql'));
}

/** A killed server would leave its System V segment behind. A segment that is marked for removal ends with its last user. */
function releaseSharedMemory(data: string): void {
  const id = readFileSync(join(data, 'postmaster.pid'), 'utf8').split('\n')[6]?.trim().split(/\s+/)[1];
  if (id !== undefined) execFile('ipcrm', ['-m', id], () => {});
}

class Postgres implements Database {
  readonly name = 'postgres';
  readonly port: number;
  private readonly context: StoreContext;
  private readonly credentials: Credentials;
  private readonly admin: PostgresClient;
  private readonly findPsql: () => ProcessSpec;
  private client: PostgresClient | undefined;
  private restoreSql = '';

  constructor(context: StoreContext, credentials: Credentials, admin: PostgresClient, findPsql: () => ProcessSpec) {
    this.context = context;
    this.credentials = credentials;
    this.port = credentials.port;
    this.admin = admin;
    this.findPsql = findPsql;
  }

  variables(port: number): Variables {
    const { password } = this.credentials;
    const location = `${LOOPBACK}:${port}/${DATABASE}`;
    return {
      DATABASE_URL: `postgresql://${USER}:${password}@${location}`,
      JDBC_DATABASE_URL: `jdbc:postgresql://${location}?user=${USER}&password=${password}`,
      PGHOST: LOOPBACK,
      PGPORT: String(port),
      PGUSER: USER,
      PGPASSWORD: password,
      PGDATABASE: DATABASE,
      PGSSLMODE: 'disable',
    };
  }

  loadCodec(): Promise<() => Protocol> {
    return loadPostgresCodec((sql) => this.admin.query(sql));
  }

  /** psql also reads the output of pg_dump, and reports the line of an error. */
  loadSchema(path: string): Promise<void> {
    const { launcher } = this.context;
    const { command, env } = withArguments(
      this.findPsql(),
      ['-Xq', '-v', 'ON_ERROR_STOP=1', '-f', path],
      this.variables(this.port),
    );
    return launcher.prepare('The schema', { command, env, directory: launcher.spec.directory }, SCHEMA_REMEDY);
  }

  async time(): Promise<number> {
    return Number(await this.admin.query('select extract(epoch from now())'));
  }

  async seal(): Promise<void> {
    await this.admin.query(`alter database ${DATABASE} rename to migrated`);
  }

  async recreate(): Promise<void> {
    this.client?.close();
    this.client = undefined;
    // A drop sleeps for 100 ms if a backend has not yet exited.
    this.context.activity.notify(this.name);
    await this.context.activity.idle();
    await this.admin.query(`drop database if exists ${DATABASE} with (force)`);
    await this.admin.query(`create database ${DATABASE} template migrated`);
    // A copy does not inherit the settings that a migration made with ALTER DATABASE.
    const oid = (name: string): string => `(select oid from pg_database where datname = '${name}')`;
    await this.admin.query(
      `insert into pg_db_role_setting select ${oid(DATABASE)}, setrole, setconfig from pg_db_role_setting where setdatabase = ${oid('migrated')}`,
    );
  }

  /** DELETE and INSERT are much faster than TRUNCATE or a new database, and the application keeps its connections. */
  async snapshot(): Promise<void> {
    const tables = await this.describeTables();
    const isSeeded = await this.run(tables.map(({ name }) => `select exists (select from only ${name});`).join(''));
    const seeded = tables.filter((_, index) => isSeeded[index] === 't');
    await this.run(
      createViews(viewColumns(this.context.launcher.spec)) +
        seeded
          .map(
            ({ name, columns }, index) => `create table quorate.seed_${index} as select ${columns} from only ${name};`,
          )
          .join(''),
    );
    const sequences = (await this.run(LIST_SEQUENCES)).map(
      (name) => `select format('select setval(%L, %s, %L)', ${literal(name)}, last_value, is_called) from ${name};`,
    );
    this.restoreSql = [
      // This setting turns triggers and foreign keys off.
      'set local session_replication_role = replica',
      ...tables.map(({ name }) => `delete from only ${name}`),
      ...seeded.map(
        ({ name, columns }, index) =>
          `insert into ${name} (${columns}) overriding system value table quorate.seed_${index}`,
      ),
      ...(await this.run(sequences.join(''))),
    ].join(';');
  }

  async restore(): Promise<void> {
    await this.run(this.restoreSql);
  }

  async checkTimeouts({ backend }: Protocol): Promise<void> {
    if (backend !== undefined) this.context.activity.signal(backend, 'SIGALRM');
  }

  async canRestore(hasTransaction: boolean): Promise<boolean> {
    return !hasTransaction || (await this.run(OPEN_WRITES)).length === 0;
  }

  async isLocked(): Promise<boolean> {
    return (await this.run(TABLE_LOCKS)).length > 0;
  }

  async tables(): Promise<Record<string, Table>> {
    const tables = await this.describeTables();
    const rows = await this.run(
      tables.map(({ name }) => `select coalesce(json_agg(t.*), '[]') from only ${name} t;`).join(''),
    );
    return Object.fromEntries(
      tables.map(({ name, generated }, index) => [
        name.replaceAll('"', ''),
        { generated, rows: JSON.parse(rows[index] ?? '[]') as Row[] },
      ]),
    );
  }

  async query(sql: string, observations: Observations): Promise<Row[] | string> {
    const settings = Object.entries(observations).map(
      ([name, rows]) => `set local quorate.${name} = ${literal(toJsonb(rows))};`,
    );
    try {
      const rows = await this.run(
        `set transaction read only; ${settings.join('')} select to_json(q.*) from (${sql}\n) q limit ${ROWS_MAX}`,
      );
      return rows.map((row) => JSON.parse(row) as Row);
    } catch (error) {
      if (!(error instanceof DatabaseError)) throw error;
      return [error.message, error.hint].filter(Boolean).join('. ');
    }
  }

  private async describeTables(): Promise<TableDescription[]> {
    return (await this.run(DESCRIBE_TABLES)).map((row) => JSON.parse(row) as TableDescription);
  }

  private async run(sql: string): Promise<string[]> {
    this.client ??= await PostgresClient.connect(this.credentials, DATABASE);
    return this.context.activity.limit('A query', this.client.query(sql));
  }
}

/** jsonb has no NUL characters and no lone surrogates, which are the only ones that JSON.stringify escapes. */
function toJsonb(rows: readonly Row[]): string {
  return JSON.stringify(rows).replaceAll(/\\(?:\\|u0000|ud[89a-f]\w\w)/g, (match) =>
    match === '\\\\' ? match : '\uFFFD',
  );
}
