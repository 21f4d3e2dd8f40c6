/** Installs the real stores from their packages into a cache, and runs them on loopback. */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { runToSuccess } from '../run-program.ts';

/** OpenSearch drops the privileges of root, and then cannot read its home. */
const CACHE = process.getuid?.() === 0 ? '/opt/quorate-e2e' : join(homedir(), '.cache/quorate-e2e');
const INSTALL = { env: process.env as Record<string, string>, timeoutMs: 3_600_000 };
const START_MS = 180_000;

const GO_PROGRAMS = {
  prometheus: ['github.com/prometheus/prometheus/cmd/prometheus', 'v0.316.0'],
  jaeger: ['github.com/jaegertracing/jaeger/cmd/jaeger', 'v1.75.0'],
  'victoria-logs': ['github.com/VictoriaMetrics/VictoriaLogs/app/victoria-logs', 'v1.52.2'],
} as const;

/** These modules replace dependencies, which `go install` refuses. */
export async function goProgram(name: keyof typeof GO_PROGRAMS): Promise<string> {
  const [path, version] = GO_PROGRAMS[name];
  const cwd = join(CACHE, `${name}-${version}`);
  if (existsSync(join(cwd, name))) return join(cwd, name);
  mkdirSync(cwd, { recursive: true });
  if (!existsSync(join(cwd, 'go.mod'))) await runToSuccess('go', ['mod', 'init', 'store'], { ...INSTALL, cwd });
  await runToSuccess('go', ['get', '-tool', `${path}@${version}`], { ...INSTALL, cwd });
  await runToSuccess('go', ['build', '-o', name, path], { ...INSTALL, cwd });
  return join(cwd, name);
}

/** Returns the folder of an environment with these packages of conda-forge. */
export async function condaPackages(...names: readonly string[]): Promise<string> {
  const prefix = join(CACHE, names[0] as string);
  if (!existsSync(join(prefix, 'bin')))
    await runToSuccess('micromamba', ['create', '-qyp', prefix, '--override-channels', '-c', 'conda-forge', ...names], {
      ...INSTALL,
      cwd: '/',
    });
  return prefix;
}

interface ServerOptions {
  readonly folder: string;
  readonly isReady: () => Promise<boolean>;
  readonly env?: Readonly<Record<string, string>>;
  readonly uid?: number | undefined;
}

export async function startServer(
  stack: AsyncDisposableStack,
  [program = '', ...args]: readonly string[],
  { folder, isReady, env, uid }: ServerOptions,
): Promise<void> {
  const logFile = join(folder, `${basename(program)}.log`);
  const log = openSync(logFile, 'w');
  const child = spawn(program, args, {
    cwd: folder,
    env: { PATH: process.env.PATH, ...env },
    stdio: ['ignore', log, log],
    uid,
  });
  const ended = new Promise((resolve) => child.on('close', resolve));
  stack.defer(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  await waitUntil(async () => child.exitCode !== null || (await isReady().catch(() => false)), `${program} to start`);
  if (child.exitCode !== null) throw new Error(`${program} ended:\n${readFileSync(logFile, 'utf8').slice(-2000)}`);
}

export async function waitUntil(isDone: () => Promise<boolean>, what: string): Promise<void> {
  for (const endMs = performance.now() + START_MS; !(await isDone()); await sleep(200))
    if (performance.now() > endMs) throw new Error(`timed out waiting for ${what}`);
}

/** Sends a body as JSON, unless it is text. */
export async function send(
  url: string,
  body?: unknown,
  init: { method?: string; headers?: Record<string, string> } = {},
): Promise<string> {
  const reply = await fetch(url, {
    method: init.method ?? (body === undefined ? 'GET' : 'POST'),
    headers: { 'Content-Type': 'application/json', ...init.headers },
    body: body === undefined ? null : typeof body === 'string' ? body : JSON.stringify(body),
  });
  const text = await reply.text();
  if (!reply.ok) throw new Error(`${url}: ${reply.status} ${text.slice(0, 500)}`);
  return text;
}

export const answers = (url: string) => (): Promise<boolean> => send(url).then(() => true);
