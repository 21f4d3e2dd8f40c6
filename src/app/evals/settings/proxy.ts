/**
 * Runs a proxy in front of servers with scripted failures. Each scenario gets a fresh proxy process, so no state is
 * shared.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { programEnvironment } from '../../../runtime/processes/program-environment.ts';
import { isListening, startHttpServers } from './http-servers.ts';
import type { Program, SettingsError } from './program.ts';
import type { ObservedCall, Scenario } from './requirement.ts';

const OUTPUT_LENGTH_MAX = 400;

export interface ProxyKind extends Pick<Program, 'title' | 'read'> {
  /** The executable, looked up in PATH. */
  readonly command: string;
  readonly fileName: string;
  readonly serverCount: number;
  /** Renders the complete configuration file. Addresses are `unix:/folder/socket` or `127.0.0.1:8080`. */
  readonly file: (settings: string, addresses: Addresses) => string;
  readonly checkArguments: (file: string, folder: string) => readonly string[];
  readonly runArguments: (file: string, folder: string) => readonly string[];
  /** Extracts the reason for rejecting a file from the program's output. */
  readonly errorPattern: RegExp;
}

export interface Addresses {
  readonly listen: string;
  readonly servers: readonly string[];
}

export function proxyProgram(proxy: ProxyKind): Program {
  return {
    title: proxy.title,
    read: proxy.read,
    check: (settings) => inFolder((folder) => check(proxy, settings, folder)),
    observe: async (settings, scenario) => [await inFolder((folder) => observe(proxy, settings, scenario, folder))],
  };
}

async function inFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  try {
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function check(proxy: ProxyKind, settings: string, folder: string): Promise<SettingsError | undefined> {
  const file = join(folder, proxy.fileName);
  writeFileSync(file, proxy.file(settings, addressesIn(folder, proxy.serverCount)));
  const { exitCode, output } = await waitForExit(start(proxy, proxy.checkArguments(file, folder), folder));
  if (exitCode === 'missing') return { missing: `${proxy.title} is not installed here` };
  if (exitCode === 0) return undefined;
  return {
    refusal: (proxy.errorPattern.exec(output)?.[1] ?? output.slice(-OUTPUT_LENGTH_MAX)).replace(/\s+/g, ' ').trim(),
  };
}

async function observe(
  proxy: ProxyKind,
  settings: string,
  scenario: Scenario,
  folder: string,
): Promise<readonly ObservedCall[]> {
  const servers = await startHttpServers(folder, proxy.serverCount, scenario);
  const listen = join(folder, 'listen');
  const file = join(folder, proxy.fileName);
  writeFileSync(file, proxy.file(settings, { listen: `unix:${listen}`, servers: servers.addresses }));
  const running = start(proxy, proxy.runArguments(file, folder), folder);
  const end = waitForExit(running);
  try {
    if (await isListening(listen, () => running.exitCode !== null)) return await servers.call(listen);
    running.kill('SIGKILL');
    throw new Error(`${proxy.title} failed to start: ${(await end).output.slice(-OUTPUT_LENGTH_MAX)}`);
  } finally {
    running.kill('SIGKILL');
    await end;
    servers.stop();
  }
}

function addressesIn(folder: string, count: number): Addresses {
  const socket = (name: string): string => `unix:${join(folder, name)}`;
  return { listen: socket('listen'), servers: Array.from({ length: count }, (_, index) => socket(`${index + 1}`)) };
}

function start({ command }: ProxyKind, args: readonly string[], folder: string): ChildProcess {
  return spawn(command, args, { cwd: folder, env: programEnvironment(process.env), stdio: ['ignore', 'pipe', 'pipe'] });
}

interface ExitResult {
  readonly exitCode: number | null | 'missing';
  readonly output: string;
}

function waitForExit(child: ChildProcess): Promise<ExitResult> {
  return new Promise((resolve) => {
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        output += text;
      });
    }
    child.on('error', () => resolve({ exitCode: 'missing', output }));
    child.on('close', (exitCode) => resolve({ exitCode, output }));
  });
}
