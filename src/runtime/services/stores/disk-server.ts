/** A server that keeps its state in a folder. Restarting it on a copy of that folder resets everything in it. */

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fingerprint } from '../../../kernel/canonical-json.ts';
import type { Exit } from '../../../kernel/services/testbed.ts';
import { publishFolder, writableCache } from '../../files/user-cache.ts';
import { sendSignal } from '../../processes/servers/process-tree.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import type { ServerPort } from '../host/server-port.ts';
import { syncFolder } from './data-folder.ts';
import { requireFreeSpace } from './disk-space.ts';
import { programVersion, type StoreContext, startServer, withArguments } from './store.ts';

const PASSWORD_FILE = 'application-password';

export class DiskServer {
  /** The application's password stays with the data, because a migration may have given it to other accounts. */
  password = randomBytes(12).toString('hex');
  readonly data: string;
  readonly program: ProcessSpec;
  readonly port: ServerPort;
  private readonly context: StoreContext;
  private readonly name: string;
  private readonly pidFile: string;
  private running: { readonly pid: number; readonly exit: Promise<Exit> } | undefined;

  /** `pidFile` is relative to the data folder, which is in the working directory of `program`. */
  constructor(context: StoreContext, name: string, program: ProcessSpec, pidFile: string, port: ServerPort) {
    this.port = port;
    this.context = context;
    this.name = name;
    this.program = program;
    this.data = join(program.directory, 'data');
    this.pidFile = join(this.data, pidFile);
  }

  /** `create` makes an empty data folder. That takes seconds, so the result is cached per version and `options`. */
  async initialize(options: readonly string[], create: () => Promise<void>): Promise<void> {
    const cache = writableCache(process.env);
    const cached = cache && join(cache, `${this.name}-${fingerprint([programVersion(this.program), options])}`);
    if (cached !== undefined && existsSync(cached)) return syncFolder(cached, this.data, this.program.id);
    await create();
    if (cached !== undefined) publishFolder(cached, (draft) => syncFolder(this.data, draft));
  }

  async start<Client>(argsOf: (port: number) => readonly string[], connect: () => Promise<Client>): Promise<Client> {
    requireFreeSpace(this.data);
    const specOf = (): ProcessSpec => withArguments(this.program, argsOf(this.port.number));
    const { client, exit } = await startServer(this.context, this.name, [this.port], specOf, connect);
    this.running = { pid: Number.parseInt(readFileSync(this.pidFile, 'utf8'), 10), exit };
    void exit.then(() => {
      this.running = undefined;
    });
    return client;
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    if (this.running === undefined) return;
    sendSignal(this.running.pid, signal);
    await this.context.activity.limit(`The shutdown of ${this.name}`, this.running.exit);
  }

  save(image: string): void {
    writeFileSync(join(this.data, PASSWORD_FILE), this.password);
    renameSync(this.data, image);
  }

  load(image: string): void {
    syncFolder(image, this.data, this.program.id);
    this.password = readFileSync(join(image, PASSWORD_FILE), 'utf8');
  }
}
