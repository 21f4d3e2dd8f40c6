/** The process of a private PostgreSQL cluster, and quorate's own connections to it. */

import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { hasPasswdEntry } from '../../../files/user-account.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import type { ServerPort } from '../../host/server-port.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import { DiskServer } from '../disk-server.ts';
import { installedProgram, type StoreContext, withArguments } from '../store.ts';
import { PostgresClient } from './client.ts';
import { ADMIN, USE_APPLICATION_SEARCH_PATH } from './roles.ts';
import { COPY_PREFIX, identifier, LIST_DATABASES } from './sql.ts';

export const DATABASE = 'app';
const MAINTENANCE_DATABASE = 'postgres';
const PASSWORD_FILE = 'password';
const INSTALLATION = {
  product: 'PostgreSQL 13 or newer',
  folders: ['/usr/lib/postgresql/*/bin', '/usr/local/pgsql/bin', '/usr/*/bin'],
  install: 'Debian: apt install postgresql; Fedora: dnf install postgresql-server; conda install postgresql',
};
const INITDB = [
  '--pgdata=data',
  `--username=${ADMIN}`,
  `--pwfile=${PASSWORD_FILE}`,
  '--auth=password',
  '--encoding=UTF8',
  '--locale=C.UTF-8',
  '--no-sync',
  '--wal-segsize=1',
];
const REMEDY =
  'It needs the locale C.UTF-8. As root, quorate runs it as the user nobody, who needs access to the installation and to TMPDIR.';
const PASSWD_REMEDY = `It needs an entry in /etc/passwd for the current user. As root, or in the image, run: useradd --create-home --uid ${process.getuid?.()} quorate`;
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
  max_wal_size: '256MB',
  wal_recycle: 'off',
  // The log must name every changed page, including those in which only a hint bit changed.
  wal_log_hints: 'on',
  // Both would vary the order of rows between schedules.
  synchronize_seqscans: 'off',
  max_parallel_workers_per_gather: 0,
  // The detector runs as soon as a statement blocks, so the statement that closes a cycle is always the victim.
  deadlock_timeout: '1ms',
  log_min_messages: 'fatal',
  timezone: 'UTC',
};

export class Cluster {
  readonly server: DiskServer;
  private readonly context: StoreContext;
  private readonly folder: string;
  private readonly clients = new Map<string, PostgresClient>();

  constructor(context: StoreContext, port: ServerPort) {
    this.context = context;
    this.folder = context.launcher.host.dataFolder('postgres');
    writeFileSync(join(this.folder, PASSWORD_FILE), randomBytes(12).toString('hex'));
    this.server = new DiskServer(context, 'postgres', this.program('postgres'), 'postmaster.pid', port);
  }

  program(name: string): ProcessSpec {
    return installedProgram(this.context, INSTALLATION, [name], this.folder);
  }

  initialize(): Promise<void> {
    return this.server.initialize(INITDB, async () => {
      const remedy = hasPasswdEntry() ? REMEDY : PASSWD_REMEDY;
      await this.context.launcher.prepare('initdb', withArguments(this.program('initdb'), INITDB), remedy);
      renameSync(join(this.folder, PASSWORD_FILE), join(this.server.data, PASSWORD_FILE));
    });
  }

  /** Only quorate uses this password, which belongs to the data folder. */
  adminPassword(): string {
    return readFileSync(join(this.server.data, PASSWORD_FILE), 'utf8');
  }

  async start(): Promise<void> {
    const argsOf = (port: number): string[] => [
      '-D',
      'data',
      ...Object.entries({ ...SETTINGS, port }).map(([name, value]) => `--${name}=${value}`),
    ];
    const admin = await this.server.start(argsOf, async () => {
      const client = await this.connect(MAINTENANCE_DATABASE);
      // Another server may have taken the port, and must never be changed.
      if ((await client.query('show data_directory'))[0]?.includes(basename(this.folder))) return client;
      client.close();
      throw new Error('the port belongs to another server');
    });
    this.clients.set(MAINTENANCE_DATABASE, admin);
    releaseSharedMemory(this.server.data);
  }

  /** An immediate shutdown leaves the data folder inconsistent. */
  stop(mode: 'fast' | 'immediate'): Promise<void> {
    for (const database of this.clients.keys()) this.disconnect(database);
    return this.server.stop(mode === 'fast' ? 'SIGINT' : 'SIGQUIT');
  }

  admin(sql: string): Promise<string[]> {
    return this.query(MAINTENANCE_DATABASE, sql);
  }

  async query(database: string, sql: string): Promise<string[]> {
    const known = this.clients.get(database);
    const client = known?.isOpen ? known : await this.connect(database);
    this.clients.set(database, client);
    try {
      return await this.context.activity.limit('A query', client.query(sql));
    } finally {
      // A connection would keep the application from dropping or copying a database that it created.
      if (![DATABASE, MAINTENANCE_DATABASE].includes(database) && !database.startsWith(COPY_PREFIX))
        this.disconnect(database);
    }
  }

  async queryJson<Value>(database: string, sql: string): Promise<Value[]> {
    return (await this.query(database, sql)).map((row) => JSON.parse(row) as Value);
  }

  /** Lists the databases other than templates. */
  databases(): Promise<{ readonly name: string; readonly oid: string; readonly hasCopy: boolean }[]> {
    return this.queryJson(MAINTENANCE_DATABASE, LIST_DATABASES);
  }

  async copyDatabase(from: string, to: string): Promise<void> {
    if (from !== MAINTENANCE_DATABASE) this.disconnect(from);
    // The copy sleeps for 100 ms if a backend has not yet exited.
    await this.context.activity.idle(['postgres']);
    const strategy = Number(await this.admin('show server_version_num')) >= 150_000 ? 'strategy file_copy' : '';
    await this.admin(`create database ${to} template ${identifier(from)} ${strategy}`);
  }

  /** Writes the buffers to their files. Only the checkpoint before a copy of a database includes unlogged tables. */
  async checkpoint(includesUnlogged: boolean): Promise<void> {
    if (includesUnlogged) await this.copyDatabase('template0', `${COPY_PREFIX}flush`);
    await this.admin(includesUnlogged ? `drop database ${COPY_PREFIX}flush` : 'checkpoint');
  }

  private disconnect(database: string): void {
    this.clients.get(database)?.close();
    this.clients.delete(database);
  }

  /** The caller closes the connection. */
  async connect(database: string): Promise<PostgresClient> {
    const credentials = { port: this.server.port.number, user: ADMIN, password: this.adminPassword() };
    const client = await PostgresClient.connect(credentials, database);
    await client.query(USE_APPLICATION_SEARCH_PATH);
    return client;
  }
}

/** A killed server would leave its System V segment behind. A segment that is marked for removal ends with its last user. */
function releaseSharedMemory(data: string): void {
  const id = readFileSync(join(data, 'postmaster.pid'), 'utf8').split('\n')[6]?.trim().split(/\s+/)[1];
  if (id !== undefined) execFile('ipcrm', ['-m', id], () => {});
}
