/** A private PostgreSQL server in a temporary folder. */

import { readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, normalize, resolve } from 'node:path';
import { DatabaseError } from 'pg-protocol';
import { invariant } from '../../../../kernel/invariant.ts';
import type { Relation } from '../../../../kernel/services/migration.ts';
import type { Observations, Revert, Row } from '../../../../kernel/services/testbed.ts';
import type { Variables } from '../../host/launcher.ts';
import { ServerPort } from '../../host/server-port.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { Protocol } from '../../proxy/protocol.ts';
import type { Login } from '../login.ts';
import { type Script, sqlOf, withTransactions } from '../script.ts';
import {
  type Database,
  type ExportedTable,
  type ForeignTable,
  programVersion,
  SCHEMA_REMEDY,
  type ScriptClient,
  type StoreContext,
  tracked,
  withArguments,
} from '../store.ts';
import { ROWS_MAX, viewColumns } from '../views.ts';
import { LIST_DEFAULT_LEVELS, LIST_PARENT_TABLES, LIST_PURE_FUNCTIONS } from './analyze-sql.ts';
import { Cluster, DATABASE } from './cluster.ts';
import { describeCatalog } from './describe-catalog.ts';
import {
  adaptScript,
  asOneQuery,
  fitsTransaction,
  hasClientCommand,
  isDump,
  isOrdinary,
  unsupportedDump,
} from './dump.ts';
import { createForeignViews, exportTables, readForeignTables } from './foreign-tables.ts';
import { PostgresLockObserver } from './locks/lock-observer.ts';
import { postgresLogin } from './login.ts';
import { rejectMissingExtension, rejectMissingObject } from './missing-object.ts';
import { pipelineClient } from './pipeline-client.ts';
import { probePostgresWrites } from './probe-writes.ts';
import { loadPostgresCodec, ServerFacts } from './protocol.ts';
import { PostgresReplica } from './replica.ts';
import { Rewinder } from './rewind.ts';
import {
  ADMIN,
  CHECKER,
  createRoles,
  dropSuperuser,
  FORCED_POLICIES,
  inheritSettings,
  setPasswords,
  USER,
} from './roles.ts';
import {
  COPY_PREFIX,
  CREATE_RESTRICTED_RUNNER,
  createViews,
  literal,
  SEEDED_TABLES,
  setHintBits,
  TABLE_LOCKS,
} from './sql.ts';
import { describeSchema, type Schema, TableReader } from './tables.ts';

const UNDEFINED_TABLE = '42P01';
const PSQL = ['-Xq', '-o', '/dev/null', '-v', 'ON_ERROR_STOP=1'];

export async function startPostgres(context: StoreContext): Promise<Database> {
  return new Postgres(context, await ServerPort.choose('postgres', context.activity));
}

class Postgres implements Database {
  readonly name = 'postgres';
  readonly findUnsupported = rejectMissingExtension;
  readonly version: string;
  readonly replica: PostgresReplica | undefined;
  readonly locks: PostgresLockObserver;
  private readonly context: StoreContext;
  private readonly cluster: Cluster;
  /** The codec's knowledge of the migrated database. */
  private readonly facts = new ServerFacts();
  private migrated: Schema | undefined;
  private loaded: { readonly rewinder: Rewinder; readonly reader: TableReader } | undefined;
  private hasRowSecurity = false;
  private foreign: readonly ForeignTable[] = [];

  constructor(context: StoreContext, port: ServerPort) {
    this.context = context;
    this.cluster = new Cluster(context, port);
    this.locks = new PostgresLockObserver(this.cluster);
    this.version = programVersion(this.cluster.server.program);
    if (context.launcher.spec.hasReadReplica)
      this.replica = new PostgresReplica(this.cluster, context.activity, (each) => this.addressVariables(each));
  }

  get port(): number {
    return this.cluster.server.port.number;
  }

  /** For a migration or a check, the address of the replica leads to the primary. */
  variables(port: number): Variables {
    return { ...this.addressVariables(port), ...this.replica?.variables(port) };
  }

  private addressVariables(port: number): Variables {
    const { password } = this.cluster.server;
    // A check command, which uses no proxy, must see all rows.
    const user = this.hasRowSecurity && port === this.port ? CHECKER : USER;
    const location = `${LOOPBACK}:${port}/${DATABASE}`;
    return {
      DATABASE_URL: `postgresql://${user}:${password}@${location}`,
      JDBC_DATABASE_URL: `jdbc:postgresql://${location}?user=${user}&password=${password}`,
      PGHOST: LOOPBACK,
      PGPORT: String(port),
      PGUSER: user,
      PGPASSWORD: password,
      PGDATABASE: DATABASE,
      PGSSLMODE: 'disable',
    };
  }

  loadCodec(): Promise<() => Protocol> {
    return loadPostgresCodec(this.facts);
  }

  login(): Login {
    return postgresLogin(this.cluster, (query) => tracked(this.context, query));
  }

  async initialize(): Promise<void> {
    const { cluster } = this;
    await cluster.initialize();
    await cluster.start();
    await cluster.admin(createRoles(cluster.adminPassword(), cluster.server.password));
    await cluster.admin(`create database ${DATABASE} owner ${USER}`);
  }

  /** These files have been applied in production, so one that cannot run in a transaction gets none. Each has its own session. */
  async loadSchema(scripts: readonly Script[]): Promise<void> {
    const files: Record<'path' | 'text' | 'copy', string>[] = [];
    const args: string[] = [];
    let needsNewSession = false;
    for (const script of scripts) {
      // A new session costs more than a typical file, because its catalog caches are cold.
      if (args.length > 0) args.push(...asCommand(needsNewSession ? `\\connect ${DATABASE} ${USER}` : 'discard all'));
      needsNewSession = false;
      for (const section of script.sections) {
        const text = await this.unpack(script.path, section.sql);
        const copy = this.adaptedCopy(script, text);
        const scope = section.scope !== 'statement' && fitsTransaction(text) ? 'file' : 'statement';
        needsNewSession ||= !isOrdinary(text);
        files.push({ path: script.path, text, copy });
        args.push(...withTransactions([{ scope, parts: ['-f', copy] }], asCommand));
      }
    }
    await this.runClient('psql', [...PSQL, ...args], (output) => {
      const { path = '', text = '' } = files.findLast(({ copy }) => output.includes(`${normalize(copy)}:`)) ?? {};
      return unsupportedDump(path, text, output) ?? rejectMissingExtension(output) ?? rejectMissingObject(output, text);
    });
  }

  scriptClient(scripts: readonly Script[], variables: Variables): ScriptClient {
    if (scripts[0]?.sections[0]?.scope === 'pipeline')
      return pipelineClient(
        scripts.map((each) => sqlOf(each)),
        variables,
      );
    const { DATABASE_URL = '' } = variables;
    const files = scripts.flatMap((script) =>
      script.sections.map(({ sql, scope }) => ({
        scope,
        parts: ['-f', this.adaptedCopy(script, sql, scope === 'query')],
      })),
    );
    const args = [...PSQL, '-d', DATABASE_URL, ...withTransactions(files, asCommand)];
    return { command: [...this.cluster.program('psql').command, ...args] };
  }

  private async unpack(path: string, text: string): Promise<string> {
    // The custom, directory and tar formats of pg_dump.
    if (!/^(?:PGDMP|toc\.dat\0)/.test(text)) return text;
    const copy = this.pathOfCopy(path);
    await this.runClient('pg_restore', ['-f', copy, '--', basename(path) === 'toc.dat' ? dirname(path) : path]);
    return readFileSync(copy, 'latin1');
  }

  /** Returns the path itself if psql can read that. */
  private adaptedCopy({ path, isShared }: Script, text: string, isOneQuery = false): string {
    const adapted = Buffer.from(isOneQuery ? asOneQuery(adaptScript(text)) : adaptScript(text), 'latin1');
    // psql resolves these includes from the folder of the file.
    const hasIncludes = hasClientCommand(text, /^\\(?:ir|include_relative)\s/) && /\.sql$/i.test(path) && !isDump(text);
    const isUnchanged = !isShared && adapted.equals(readFileSync(resolve(this.context.launcher.spec.directory, path)));
    if (hasIncludes || isUnchanged) return path;
    const copy = this.pathOfCopy(path);
    writeFileSync(copy, adapted);
    return copy;
  }

  private pathOfCopy(path: string): string {
    const { host, isolation } = this.context.launcher;
    return join(isolation.files.addStoreFolder(host.folder('schema')), basename(path));
  }

  async dumpText(): Promise<string> {
    const { host, isolation } = this.context.launcher;
    const path = join(isolation.files.addStoreFolder(host.folder('dump')), 'dump.sql');
    await this.runClient('pg_dumpall', ['--no-sync', '-f', path]);
    return path;
  }

  async time(): Promise<number> {
    return Number(await this.cluster.admin('select extract(epoch from now())'));
  }

  async seal(image: string): Promise<void> {
    const { cluster } = this;
    await cluster.admin(`${setPasswords(cluster.server.password)}; ${inheritSettings(ADMIN)}`);
    for (const { name, oid } of await cluster.databases()) {
      if ((await cluster.query(name, `${setHintBits('true')}; ${SEEDED_TABLES}`)).length === 0) continue;
      const copy = COPY_PREFIX + oid;
      await cluster.copyDatabase(name, copy);
      // Lists of databases usually omit templates. A copy does not inherit the settings of ALTER DATABASE.
      await cluster.admin(`alter database ${copy} is_template true; insert into pg_db_role_setting
        select oid, setrole, setconfig from pg_db_role_setting, pg_database where setdatabase = ${oid} and datname = '${copy}'`);
    }
    await cluster.stop('fast');
    cluster.server.save(image);
  }

  /** Copying a template database would be faster than a restart, but would keep the roles and settings of the last run. */
  async recreate(image: string): Promise<void> {
    const { cluster } = this;
    await cluster.stop('immediate');
    cluster.server.load(image);
    await cluster.start();
    this.hasRowSecurity = false;
    if (this.migrated === undefined)
      for (const name of await this.run(LIST_PURE_FUNCTIONS)) this.facts.pureFunctions.add(name);
    this.migrated ??= await describeSchema(cluster, true);
    const rewinder = await Rewinder.open(cluster, image);
    this.loaded = { rewinder, reader: new TableReader(cluster, rewinder, this.migrated) };
  }

  /** The application is a superuser until here, because its startup and the setup may migrate and seed too. */
  async snapshot(): Promise<void> {
    const { cluster } = this;
    const { rewinder } = this.running;
    if (rewinder.snapshots > 0) return rewinder.snapshot();
    this.facts.parentTables = new Map(await cluster.queryJson<[string, string[]]>(DATABASE, LIST_PARENT_TABLES));
    this.facts.defaultLevels = await cluster.queryJson(DATABASE, LIST_DEFAULT_LEVELS);
    await this.run(createViews(viewColumns(this.context.launcher.spec)) + createForeignViews(this.foreign));
    if (this.context.launcher.spec.restrictsQueries) await this.run(CREATE_RESTRICTED_RUNNER);
    for (const { name } of await cluster.databases())
      this.hasRowSecurity ||= (await cluster.query(name, FORCED_POLICIES)).length > 0;
    if (this.hasRowSecurity) await cluster.admin(dropSuperuser(cluster.server.password));
    return rewinder.snapshot();
  }

  keepSnapshot(): Promise<Revert | undefined> {
    return this.running.rewinder.keepSnapshot();
  }

  restore(): Promise<string | undefined> {
    return this.running.rewinder.restore();
  }

  async checkTimeouts({ backend }: Protocol): Promise<void> {
    if (backend !== undefined) this.context.activity.signal(backend, 'SIGALRM');
  }

  async isLocked(): Promise<boolean> {
    return (await this.run(TABLE_LOCKS)).length > 0;
  }

  tables(names?: readonly string[]): ReturnType<Database['tables']> {
    return this.running.reader.tables(names);
  }

  catalog(): ReturnType<Database['catalog']> {
    return describeCatalog(this.cluster);
  }

  async write({ database = DATABASE }: Relation, sql: string): ReturnType<Database['write']> {
    try {
      return (await this.cluster.query(database, sql)).length;
    } catch (error) {
      if (!(error instanceof DatabaseError)) throw error;
      return error.message;
    }
  }

  probeWrites(table: Relation): ReturnType<Database['probeWrites']> {
    return probePostgresWrites(this.cluster, table);
  }

  changes(): ReturnType<Database['changes']> {
    return this.running.reader.changes();
  }

  exportTables(): Promise<ExportedTable[]> {
    return exportTables(this.cluster);
  }

  importTables(tables: readonly ForeignTable[]): void {
    if (this.running.rewinder.snapshots === 0) this.foreign = tables;
  }

  async query(sql: string, observations: Observations): Promise<Row[] | string> {
    const settings = Object.entries({ ...observations, ...(await readForeignTables(this.foreign, sql)) }).map(
      ([name, rows]) => `set local quorate.${name} = ${literal(toJsonb(rows))};`,
    );
    const query = `select to_json(q.*) from (${sql}\n) q limit ${ROWS_MAX}`;
    try {
      const select = this.context.launcher.spec.restrictsQueries ? `select quorate.run(${literal(query)})` : query;
      const rows = await this.run(`set transaction read only; ${settings.join('')} ${select}`);
      return rows.map((row) => JSON.parse(row) as Row);
    } catch (error) {
      if (!(error instanceof DatabaseError)) throw error;
      const names = this.foreign.map(({ schema, name }) => `${schema}.${name}`).join(', ');
      const hint = names && error.code === UNDEFINED_TABLE ? `The services have ${names.slice(0, 500)}` : error.hint;
      return [error.message, hint].filter(Boolean).join('. ');
    }
  }

  private get running(): NonNullable<Postgres['loaded']> {
    invariant(this.loaded !== undefined, 'the server has loaded its image');
    return this.loaded;
  }

  /** The client runs as the caller, who can read the project. */
  private runClient(
    name: string,
    args: readonly string[],
    findUnsupported?: Database['findUnsupported'],
  ): Promise<void> {
    const { launcher } = this.context;
    const { command, env } = withArguments(this.cluster.program(name), args, this.variables(this.port));
    return launcher.prepare(
      'The schema',
      { command, env, directory: launcher.spec.directory },
      SCHEMA_REMEDY,
      findUnsupported,
    );
  }

  private run(sql: string): Promise<string[]> {
    return this.cluster.query(DATABASE, sql);
  }
}

function asCommand(command: string): string[] {
  return ['-c', command];
}

/** jsonb has no NUL characters and no lone surrogates, which are the only ones that JSON.stringify escapes. */
function toJsonb(rows: readonly Row[]): string {
  return JSON.stringify(rows).replaceAll(/\\(?:\\|u0000|ud[89a-f]\w\w)/g, (match) =>
    match === '\\\\' ? match : '\uFFFD',
  );
}
