/** Opens testbeds with one store in a temporary project, and connects real clients to them. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Redis } from 'ioredis';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import type { Exit, StoreSpec, Testbed, Testbeds } from '../../../../kernel/testbed.ts';
import { createPrograms } from '../../../programs/programs.ts';
import { STORES, type StoreName } from '../catalog.ts';

export interface Client {
  run(command: string): Promise<unknown>;
  close(): void;
}

export const NO_OBSERVATIONS = { calls: [], responses: [] };

export const CLIENTS: Record<StoreName, (url: string) => Promise<Client>> = {
  postgres: async (url) => {
    const client = new pg.Client(url).on('error', () => {});
    await client.connect();
    return { run: async (sql) => [await client.query(sql)].flat().at(-1)?.rows, close: () => client.connection.stream.destroy() };
  },
  mysql: async (uri) => {
    const client = (await createConnection({ uri, multipleStatements: true, supportBigNumbers: true })).on('error', () => {});
    return { run: async (sql) => (await client.query(sql))[0], close: () => client.destroy() };
  },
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
  private stop = (): void => {};

  write(name: string, text: string): void {
    mkdirSync(dirname(join(this.directory, name)), { recursive: true });
    writeFileSync(join(this.directory, name), text);
  }

  /** Ends the previous run. */
  async startRun(name: StoreName, schema?: StoreSpec['schema']): Promise<Testbeds> {
    this.stop();
    const { directory } = this;
    const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
    const stores = { [name]: { ...STORES[name], isExposed: true, schema } };
    const testbeds = await programs.testbeds!.openTestbeds({ directory, actors: ['A'], commands: [], env: {}, stores, stubs: {}, timeoutMs: 300_000 });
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

export async function proxiedUrl(testbed: Testbed, name: StoreName): Promise<string> {
  return (await new Promise<Exit>((resolve) => testbed.start('A', ['printenv', STORES[name].urlVariable], resolve))).stdout.trim();
}
