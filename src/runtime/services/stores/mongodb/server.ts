/** A private MongoDB replica set with one member. It runs in real time, so its own timers are switched off. */

import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { deserialize, serialize } from 'node:v8';
import type { Catalog } from '../../../../kernel/services/migration.ts';
import type { Revert, Row } from '../../../../kernel/services/testbed.ts';
import type { Variables } from '../../host/launcher.ts';
import { ServerPort } from '../../host/server-port.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { CreateProtocol } from '../../proxy/protocol.ts';
import {
  installedProgram,
  programVersion,
  type Store,
  type StoreContext,
  type StoreTimer,
  startServer,
  withArguments,
} from '../store.ts';
import { MongoClient } from './client.ts';
import { type Collection, Collections, definitionOf, type State } from './collections.ts';
import { toJson } from './commands.ts';
import { describeCatalog } from './describe-catalog.ts';
import { Operations } from './operations.ts';
import { MongoProtocol } from './protocol.ts';
import { deleteExpired } from './ttl-monitor.ts';
import { createUsers } from './users.ts';
import { parseDocument } from './wire.ts';

const INSTALLATION = {
  product: 'MongoDB',
  folders: [],
  install: "conda install -c conda-forge mongodb; or mongodb-org-server from MongoDB's repository",
};
const REPLICA_SET = 'rs0';
const ELECTION_POLL_MS = 20;
const OPTIONS = [
  `--bind_ip=${LOOPBACK}`,
  `--replSet=${REPLICA_SET}`,
  '--nounixsocket',
  '--quiet',
  '--slowms=100000',
  '--oplogSize=256',
  '--networkMessageCompressors=disabled',
  '--wiredTigerCacheSizeGB=0.5',
  '--wiredTigerEngineConfigString=log=(prealloc=false,file_max=10MB)',
  ...[
    'diagnosticDataCollectionEnabled=false',
    'ttlMonitorEnabled=false',
    'disableLogicalSessionCacheRefresh=true',
    'transactionLifetimeLimitSeconds=86400',
    'minSnapshotHistoryWindowInSeconds=30',
  ].map((parameter) => `--setParameter=${parameter}`),
];

export async function startMongoDb(context: StoreContext): Promise<Store> {
  const folder = context.launcher.host.dataFolder('mongodb');
  const port = await ServerPort.choose('mongodb', context.activity);
  const program = installedProgram(context, INSTALLATION, ['mongod'], folder);
  const specOf = () => withArguments(program, [`--port=${port.number}`, `--dbpath=${folder}`, ...OPTIONS]);
  const realTime = { ...context, clockVariables: {} };
  const { client } = await startServer(realTime, 'mongodb', [port], specOf, async () => {
    const candidate = new MongoClient(port.number);
    // Another server may have taken the port, and its data must never be dropped.
    const options = await candidate.run('admin', { getCmdLineOpts: 1 }).catch(() => undefined);
    if (options?.parsed.storage?.dbPath === folder) return candidate;
    candidate.close();
    throw new Error('the server does not listen yet');
  });
  await context.activity.limit('The election in MongoDB', initiate(client, port.number));
  return new MongoDb(context, client, { port: port.number, folder, version: programVersion(program) });
}

async function initiate(client: MongoClient, port: number): Promise<void> {
  await client.run('admin', {
    replSetInitiate: { _id: REPLICA_SET, members: [{ _id: 0, host: `${LOOPBACK}:${port}` }] },
  });
  while (!(await client.run('admin', { hello: 1 })).isWritablePrimary) await setTimeout(ELECTION_POLL_MS);
}

class MongoDb implements Store {
  readonly name = 'mongodb';
  readonly port: number;
  readonly version: string;
  private readonly folder: string;
  private readonly context: StoreContext;
  private readonly client: MongoClient;
  private readonly collections: Collections;
  private readonly operations: Operations;
  private readonly rows = new WeakMap<Collection, Row[]>();
  private saved: State = new Map();
  /** Each testbed creates these users itself, so an image does not need them. */
  private redirectedUsers = 0;

  constructor(context: StoreContext, client: MongoClient, server: { port: number; folder: string; version: string }) {
    this.port = server.port;
    this.folder = server.folder;
    this.version = server.version;
    this.context = context;
    this.client = client;
    this.collections = new Collections(client);
    this.operations = new Operations(context, client);
  }

  variables(port: number): Variables {
    const url = `mongodb://${LOOPBACK}:${port}/app`;
    return { MONGODB_URL: url, MONGODB_URI: url, MONGODB_HOST: LOOPBACK, MONGODB_PORT: String(port) };
  }

  async loadCodec(): Promise<CreateProtocol> {
    return ({ port }) => {
      const protocol = new MongoProtocol(this.operations, `${LOOPBACK}:${port}`);
      // Replies end a step, so the socket has no owner whose threads would have to be idle.
      protocol.server = this.context.activity
        .watch(connect(this.port, LOOPBACK), '')
        .on('close', () => this.operations.onClosed(protocol));
      return protocol;
    };
  }

  async acceptCredentials(values: readonly string[]): Promise<void> {
    this.redirectedUsers += await createUsers(this.client, values);
  }

  timers(): StoreTimer[] {
    return this.operations.timers();
  }

  /** An open transaction could block the deletion, so that waits for a later jump. */
  async onAdvance(ms: number): Promise<void> {
    if (ms > 0 && this.operations.transactions.size === 0)
      await deleteExpired(this.client, await this.collections.read(), this.context.wallMs());
  }

  async dumpText(): Promise<string> {
    if ((await this.client.run('admin', { count: 'system.users' })).n > this.redirectedUsers)
      throw new Error('an image has no users');
    const path = `${this.folder}/dump.json`;
    writeFileSync(path, (await this.readView()).map(toJson).join('\n'));
    return path;
  }

  async seal(image: string): Promise<void> {
    writeFileSync(image, serialize(await this.collections.read()));
  }

  async recreate(image: string): Promise<void> {
    // The codec has not seen a transaction whose first reply was cut off.
    await this.client.run('admin', { killAllSessions: [] });
    await this.load(deserialize(readFileSync(image)) as State);
  }

  async snapshot(): Promise<void> {
    this.saved = await this.collections.read();
  }

  async keepSnapshot(): Promise<Revert | undefined> {
    const { saved } = this;
    if ((await this.findRedefined()) !== undefined) return undefined;
    return () => {
      this.saved = saved;
    };
  }

  /** A process creates its indexes only once, so it must restart if they are dropped. */
  async restore(): Promise<string | undefined> {
    const redefined = await this.findRedefined();
    if (redefined !== undefined) return `a schedule changed the indexes or options of ${redefined.name}`;
    await this.load(this.saved);
    return undefined;
  }

  async readView(): Promise<Row[]> {
    return [...(await this.collections.read()).values()].flatMap((collection) => {
      const rows = this.rows.get(collection) ?? rowsOf(collection);
      this.rows.set(collection, rows);
      return rows;
    });
  }

  async describeCollections(): Promise<Catalog> {
    return describeCatalog(await this.collections.read());
  }

  private async findRedefined(): Promise<Collection | undefined> {
    return [...(await this.collections.read())].find(
      ([namespace, collection]) => definitionOf(collection) !== definitionOf(this.saved.get(namespace)),
    )?.[1];
  }

  /** The writes that an open transaction has blocked must finish before the data is replaced. */
  private async load(state: State): Promise<void> {
    const { activity } = this.context;
    await this.operations.abort();
    await activity.idle();
    await activity.limit('The reset of MongoDB', this.collections.write(state));
  }
}

function rowsOf({ database, name, documents }: Collection): Row[] {
  return documents.map((bytes) => ({
    db: database,
    collection: name,
    document: JSON.parse(toJson(parseDocument(bytes))) as Row,
  }));
}
