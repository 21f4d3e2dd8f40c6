/**
 * Lets the recorders of docs/recording-histories.md record clients of a real Redis, and checks what they wrote: what
 * the primary answers is linearizable, what a replica answers that is 20 ms behind is not.
 */
import type { ChildProcess } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createConnection, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { transform } from 'esbuild';
import { type Check, expectThat } from './check.ts';
import { answering, freePort, listening, startRedisServer } from './redis-server.ts';
import { runProgram, runToSuccess } from './run-program.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const FOLDER = new URL('recorders/', import.meta.url);
const CLIENTS = { python: 'clients.py', go: 'clients.go', ts: 'clients.mjs' };
const PAGE = new URL('../docs/recording-histories.md', import.meta.url);
const REPLICA_DELAY_MS = 20;

export type Language = 'python' | 'go' | 'ts';

/** The recorder of the page. */
export function recorderIn(language: Language): string {
  const [, code] = new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``).exec(readFileSync(PAGE, 'utf8')) ?? [];
  if (code === undefined) throw new Error(`the page has no recorder in ${language}`);
  return code;
}

/** Writes recorder and clients to the folder; the command that runs them. */
export async function prepareClients(
  language: Language,
  folder: string,
): Promise<readonly [program: string, ...args: string[]]> {
  mkdirSync(folder, { recursive: true });
  const recorder = recorderIn(language);
  const clients = readFileSync(new URL(CLIENTS[language], FOLDER), 'utf8');
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
  if (language === 'python') {
    write('clients.py', `${recorder}\n\n${clients}`);
    return ['python3', 'clients.py'];
  }
  if (language === 'go') {
    write('go.mod', 'module clients\n\ngo 1.22\n');
    write('clients.go', clients);
    write('record.go', `package main\n\nimport (\n"encoding/json"\n"os"\n"sync"\n"time"\n)\n\n${recorder}`);
    return ['go', 'run', '.'];
  }
  write('recorder.mjs', (await transform(recorder, { loader: 'ts' })).code);
  write('clients.mjs', clients);
  return [process.execPath, 'clients.mjs'];
}

export function recorderChecks(scratch: string, env: Readonly<Record<string, string>>): readonly Check[] {
  return (['python', 'go', 'ts'] as const).map((language) => ({
    name: `recorders: ${language}`,
    run: async () => {
      const folder = join(scratch, language);
      const command = await prepareClients(language, folder);
      const redis = await startRedis(folder);
      const verdictOf = async (workload: string, readPort: number): Promise<string> => {
        const [program, ...args] = [...command, workload, `${redis.primary}`, `${readPort}`];
        await runToSuccess(program, args, { cwd: folder, env });
        const { stdout, stderr } = await runProgram(
          process.execPath,
          ['--import', 'tsx', join(ROOT, 'src/app/bin/quorate.ts'), 'check', join(folder, 'history.jsonl'), '--json'],
          { cwd: ROOT, env },
        );
        if (stdout === '') throw new Error(stderr);
        const { verdict, summary } = JSON.parse(stdout) as { verdict: string; summary: string };
        return `${verdict}: ${summary}`;
      };
      try {
        const seen: string[] = [];
        for (const workload of ['register', 'lock', 'cas', 'incr']) {
          const said = await verdictOf(workload, redis.primary);
          expectThat(said.startsWith('holds'), `${workload} on the primary: ${said}`);
          seen.push(workload);
        }
        const late = await verdictOf('register', redis.replica);
        expectThat(late.startsWith('violated'), `reads of the replica: ${late}`);
        return `${seen.join(', ')} hold on the primary; reads of the replica are stale`;
      } finally {
        redis.stop();
      }
    },
  }));
}

/** A primary, and a replica that hears of everything a little later. */
async function startRedis(folder: string) {
  const primary = await freePort();
  const replica = await freePort();
  const servers: ChildProcess[] = [];
  const start = async (port: number, ...args: string[]): Promise<void> => {
    servers.push(await startRedisServer(folder, port, ['--repl-diskless-sync-delay', '0', ...args]));
  };
  await start(primary);
  const delay = await delayed(primary);
  await start(replica, '--replicaof', `127.0.0.1 ${delay.port}`);
  await answering(replica, /master_link_status:up/, 'INFO replication');
  const stop = (): void => {
    for (const server of servers) server.kill();
    delay.server.close();
  };
  return { primary, replica, stop };
}

/** Passes everything on, what comes from the target with a delay. */
async function delayed(target: number): Promise<{ server: Server; port: number }> {
  const server = createServer((near) => {
    const far = createConnection(target, '127.0.0.1');
    near.pipe(far);
    far.on('data', (piece) => setTimeout(() => near.write(piece), REPLICA_DELAY_MS));
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      one.on('error', () => other.destroy());
      one.on('close', () => other.destroy());
    }
  });
  return { server, port: await listening(server) };
}
