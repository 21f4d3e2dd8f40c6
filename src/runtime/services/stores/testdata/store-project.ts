/** Opens testbeds with one store in a temporary project, and connects real clients to them. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Redis } from 'ioredis';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import type { Exit, StoreSpec, Testbed, Testbeds } from '../../../../kernel/services/testbed.ts';
import { createPrograms } from '../../../programs/programs.ts';
import { STORES, type StoreName } from '../catalog.ts';
import { connectKafka } from '../kafka/testdata/contract.ts';
import { connectMongoDb } from '../mongodb/testdata/contract.ts';
import { type Client, type Connect, scriptClient } from './script-client.ts';
import { connectRabbitMq } from '../rabbitmq/testdata/contract.ts';

export type { Client };

export const NO_OBSERVATIONS = { calls: [], responses: [] };

export const CLIENTS: Record<StoreName, Connect> = {
  postgres: async (url) => {
    const client = new pg.Client(url).on('error', () => {});
    await client.connect();
    return { run: async (sql) => [await client.query(sql)].flat().at(-1)?.rows, close: () => client.connection.stream.destroy() };
  },
  mysql: async (uri) => {
    const client = (await createConnection({ uri, multipleStatements: true, supportBigNumbers: true })).on('error', () => {});
    return { run: async (sql) => (await client.query(sql))[0], close: () => client.destroy() };
  },
  sqlite: scriptClient(process.execPath, new URL('../sqlite/testdata/client.cjs', import.meta.url)),
  mongodb: connectMongoDb,
  rabbitmq: connectRabbitMq,
  kafka: connectKafka,
  redis: async (url) => {
    const client = new Redis(url, { lazyConnect: true, retryStrategy: null }).on('error', () => {});
    await client.connect();
    const call = ([name = '', ...args]: string[]): Promise<unknown> => client.call(name, args);
    return { run: (text) => Promise.all(text.split(/;\s*/).map((command) => call(command.split(' ')))), close: () => client.disconnect() };
  },
};

export class StoreProject {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-store-')));
  readonly directory = join(this.root, 'project');
  readonly writablePaths: string[] = [];
  private stop = (): void => {};

  write(name: string, text: string | Buffer): void {
    mkdirSync(dirname(join(this.directory, name)), { recursive: true });
    writeFileSync(join(this.directory, name), text);
  }

  /** Ends the previous run. */
  async startRun(name: StoreName, schema?: StoreSpec['schema'], path?: string): Promise<Testbeds> {
    this.stop();
    const { directory } = this;
    const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
    const stores = { [name]: { ...STORES[name], isExposed: true, schema, path } };
    const isolation = { ports: [], hosts: [], sockets: [], expectedRefusals: [], writablePaths: this.writablePaths };
    const testbeds = await programs.testbeds!.openTestbeds({ directory, actors: ['A'], commands: [], env: {}, stores, stubs: {}, timeoutMs: 300_000, isolation });
    this.stop = () => {
      testbeds.close();
      programs.close();
    };
    return testbeds;
  }

  async open(name: StoreName, schema: string | undefined): Promise<Testbed> {
    this.write('schema.sql', schema ?? '');
    const testbed = await (await this.startRun(name, schema === undefined ? undefined : { file: 'schema.sql' })).open();
    await testbed.recreate();
    return testbed;
  }

  close(): void {
    this.stop();
    rmSync(this.root, { recursive: true });
  }
}

export async function directUrl(testbed: Testbed, name: StoreName): Promise<string> {
  return (await testbed.runCheck(['printenv', STORES[name].urlVariable], NO_OBSERVATIONS)).stdout.trim();
}

/** The environments of a check, which uses no proxy, and of an actor. */
export async function environmentsOf(testbed: Testbed): Promise<Record<'direct' | 'proxied', NodeJS.ProcessEnv>> {
  const parse = ({ stdout }: Exit): NodeJS.ProcessEnv => Object.fromEntries([...stdout.matchAll(/^(\w+)=(.*)$/gm)].map((match) => match.slice(1)));
  return {
    direct: parse(await testbed.runCheck(['printenv'], NO_OBSERVATIONS)),
    proxied: parse(await new Promise<Exit>((resolve) => testbed.start('A', ['printenv'], resolve))),
  };
}

export async function proxiedUrl(testbed: Testbed, name: StoreName): Promise<string> {
  return (await new Promise<Exit>((resolve) => testbed.start('A', ['printenv', STORES[name].urlVariable], resolve))).stdout.trim();
}
