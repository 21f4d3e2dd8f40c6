/** A testbed without stores in a temporary project, and loopback servers that stand in for the user's own. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { invariant } from '../../../../../kernel/invariant.ts';
import type { Exit, IsolationSpec, ServiceCommand, Testbed } from '../../../../../kernel/services/testbed.ts';
import { createPrograms } from '../../../../programs/programs.ts';

interface Project {
  readonly testbed: Testbed;
  readonly run: (command: ServiceCommand, actor?: string) => Promise<Exit>;
  readonly read: (name: string) => string;
  /** Each escape as `KIND TARGET`. */
  readonly escapes: () => string[];
}

export function folderWith(files: Readonly<Record<string, string>> = {}): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-isolation-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  return root;
}

export async function openProject(directory: string, listed: Partial<IsolationSpec> = {}, hasSnapshot = true): Promise<Project> {
  const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
  onTestFinished(() => programs.close());
  invariant(programs.testbeds !== undefined, 'Linux has testbeds');
  const isolation = { ports: [], hosts: [], sockets: [], expectedRefusals: [], writablePaths: [], ...listed };
  const spec = { directory, actors: ['A', 'B'], workers: ['B'], commands: [], env: {}, stores: {}, stubs: {}, timeoutMs: 120_000, isolation };
  const testbeds = await programs.testbeds.openTestbeds(spec);
  onTestFinished(() => testbeds.close());
  const testbed = await testbeds.open();
  if (hasSnapshot) await testbed.snapshot();
  return {
    testbed,
    run: (command, actor = 'A') => new Promise((resolve) => testbed.start(actor, command, resolve)),
    read: (name) => readFileSync(join(directory, name), 'latin1'),
    escapes: () => testbed.escapes().map(({ kind, target }) => `${kind} ${target}`),
  };
}

export function python(code: string): string[] {
  return ['python3', '-S', '-c', code];
}

/** `contacts` counts the connections and datagrams of all three servers. */
export async function startStandIns(): Promise<{ tcp: number; udp: number; path: string; contacts: () => number }> {
  let contacts = 0;
  const path = join(folderWith(), 'server.sock');
  const tcp = createServer().listen(0, '127.0.0.1');
  const unix = createServer().listen(path);
  const udp = createSocket('udp4', () => contacts++).bind(0, '127.0.0.1');
  for (const server of [tcp, unix]) server.on('connection', (socket) => socket.destroy() && contacts++);
  for (const server of [tcp, unix, udp]) onTestFinished(() => void server.close());
  await Promise.all([tcp, unix, udp].map((server) => once(server, 'listening')));
  return { tcp: (tcp.address() as AddressInfo).port, udp: udp.address().port, path, contacts: () => contacts };
}
