/**
 * The peer: a stress-and-kill test with the actions, client retries and SQL checks of a test file. It runs rounds of
 * concurrent actions, and then rounds with one random SIGKILL each. It is unseeded, because the OS decides the timing.
 */
import { exec } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { freePort } from '../../e2e/redis-server.ts';
import { median } from '../topic.ts';
import { type Client, type Step, type StepResult, send, substitute } from './stress-client.ts';
import { type StressProcess, startProcess } from './stress-process.ts';
import { type Checks, type Defer, type Stores, startStores } from './stress-stores.ts';

const SHARE_WITHOUT_KILLS = 0.3;
const SHARE_ON_ONE_REPLICA = 0.25;
// The stress test cannot move the clock, so it configures short leases and polling intervals.
const LEASE_MS = 300;
const POLL_MS = 10;
const JITTER_MS = 10;

interface Action extends Step {
  readonly steps?: readonly Step[];
  readonly times?: number;
}

/** The subset of the test file that the benchmarks use. */
interface TestFile {
  readonly service: string;
  readonly replicas?: 1;
  readonly workers?: Readonly<Record<string, string | { readonly run: string; readonly times: number }>>;
  readonly postgres?: string;
  readonly stubs?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly faults?: readonly string[];
  readonly setup?: readonly (Step | { readonly run: string; readonly save: Readonly<Record<string, '.'>> })[];
  readonly actions: Readonly<Record<string, Action>> | Action[];
  readonly never?: Checks;
  readonly finally?: Checks;
}

interface Deployment {
  readonly file: TestFile;
  readonly stores: Stores;
  readonly replicas: readonly Client['server'][];
  readonly processes: readonly StressProcess[];
  readonly runCommand: (command: string) => Promise<string>;
  /** The time that restarted processes get to repair a failed `finally` check. */
  readonly recoveryMs: number;
}

export interface StressResult {
  readonly violation: string | undefined;
  readonly rounds: number;
  readonly kills: number;
  /** Includes startup. */
  readonly wallMs: number;
  readonly startupMs: number;
}

/** The budget starts after the first round, which warms up the processes. `recoveryMs` excludes a restart. */
export async function stress(path: string, budgetMs: number, recoveryMs = 5 * LEASE_MS): Promise<StressResult> {
  const startMs = performance.now();
  const cleanups: (() => unknown)[] = [];
  try {
    const deployment = await deploy(path, recoveryMs, (cleanup) => cleanups.unshift(cleanup));
    const startupMs = performance.now() - startMs;
    let round = await runRound(deployment);
    const durationsMs = [round.busyMs];
    const warmMs = performance.now();
    const isRunning = (share: number): boolean =>
      round.violation === undefined && performance.now() - warmMs < share * budgetMs;
    while (isRunning(deployment.file.faults?.includes('kill') === false ? 1 : SHARE_WITHOUT_KILLS)) {
      round = await runRound(deployment);
      durationsMs.push(round.busyMs);
    }
    let kills = 0;
    for (; isRunning(1); kills++) round = await runRound(deployment, Math.random() * median(durationsMs));
    const wallMs = performance.now() - startMs;
    return { violation: round.violation, rounds: durationsMs.length + kills, kills, wallMs, startupMs };
  } finally {
    for (const cleanup of cleanups) await cleanup();
  }
}

export function describeStress({ violation, rounds, kills, wallMs }: StressResult): string {
  const outcome = violation === undefined ? 'no violation' : `"${violation}"`;
  return `${outcome} after ${rounds} rounds, ${kills} kills, ${(wallMs / 1_000).toFixed(1)} s`;
}

async function deploy(path: string, recoveryMs: number, defer: Defer): Promise<Deployment> {
  const cwd = dirname(path);
  const file = parse(await readFile(path, 'utf8')) as TestFile;
  const stores = await startStores(file.stubs ?? [], defer);
  const options = (port: number): { cwd: string; env: NodeJS.ProcessEnv } => {
    const address = { PORT: `${port}`, SERVICE_URL: `http://127.0.0.1:${port}` };
    const env = { ...process.env, ...stores.env, ...address, LEASE_MS: `${LEASE_MS}`, POLL_MS: `${POLL_MS}` };
    return { cwd, env: { ...env, ...substitute(file.env ?? {}, env) } };
  };
  const runCommand = async (command: string): Promise<string> =>
    (await promisify(exec)(command, options(await freePort()))).stdout.trim();
  if (file.postgres?.endsWith('.sql')) await stores.db.query(await readFile(join(cwd, file.postgres), 'utf8'));
  else if (file.postgres !== undefined) await runCommand(file.postgres);
  await stores.snapshot();
  const startMs = performance.now();
  const processes = Object.values(file.workers ?? {})
    .flatMap((worker) => (typeof worker === 'string' ? [worker] : Array<string>(worker.times).fill(worker.run)))
    .map((command) => startProcess(command, options(0)));
  defer(() => Promise.all(processes.map(({ stop }) => stop())));
  const replicas: Client['server'][] = [];
  while (replicas.length < (file.replicas ?? listActors(file).length)) {
    const port = await freePort();
    const replica = { ...startProcess(file.service, options(port)), port };
    replicas.push(replica);
    processes.push(replica);
  }
  for (const { listening, port } of replicas) await listening(port);
  return { file, stores, replicas, processes, runCommand, recoveryMs: recoveryMs + 2 * (performance.now() - startMs) };
}

function listActors({ actions }: TestFile): { actor: string; steps: readonly Step[] }[] {
  const actors = Object.entries(actions).flatMap(([name, { times = 1, ...action }]) =>
    Array.from({ length: times }, (_, copy) => ({
      actor: times > 1 ? `${name}${copy + 1}` : name,
      steps: action.steps ?? [action],
    })),
  );
  return Array.isArray(actions) ? actors.map(({ steps }, index) => ({ actor: 'ABCDEF'[index]!, steps })) : actors;
}

async function runRound(
  deployment: Deployment,
  killAtMs?: number,
): Promise<{ violation: string | undefined; busyMs: number }> {
  const { file, stores, replicas, processes } = deployment;
  for (const { listening, port } of replicas) await listening(port);
  await stores.reset();
  const setup = await runSetup(deployment);
  const startMs = performance.now();
  const [responses] = await Promise.all([
    runActions(deployment, setup),
    killAtMs === undefined ? undefined : sleep(killAtMs).then(processes[randomInt(processes.length)]!.killAndRestart),
  ]);
  if (killAtMs === undefined && !responses.some(({ ok }) => ok))
    throw new Error(`every request to ${file.service} failed: ${JSON.stringify(responses)}`);
  let violation = await awaitRecovery(deployment, responses);
  const busyMs = performance.now() - startMs;
  // Work in progress can still violate a check, and must not leak into the next round.
  await sleep(4 * POLL_MS);
  violation ??= await awaitRecovery(deployment, responses);
  if (killAtMs === undefined) {
    violation ??= await stores.violation({ deadlock: 'select from pg_stat_database where deadlocks > 0' }, []);
    if (responses.some(({ statuses }) => Math.max(...statuses) >= 500)) violation ??= 'server error';
  }
  return { violation, busyMs };
}

/** Returns the client, with the cookies and variables that the actions inherit. */
async function runSetup({ file, replicas, runCommand }: Deployment): Promise<Client> {
  const variables: Record<string, string> = {};
  const client = { actor: 'setup', server: replicas[0]!, cookies: new Map(), variables };
  for (const step of file.setup ?? []) {
    if ('run' in step) variables[Object.keys(step.save)[0]!] = await runCommand(step.run);
    else {
      const response = await send(client, step);
      if (!response.ok) throw new Error(`setup failed: ${JSON.stringify(response)}`);
      for (const [name, { cookie }] of Object.entries(step.save ?? {}))
        variables[name] = client.cookies.get(cookie).slice(cookie.length + 1);
    }
  }
  return client;
}

async function runActions({ file, replicas }: Deployment, { cookies, variables }: Client): Promise<StepResult[]> {
  const replicaCount = Math.random() < SHARE_ON_ONE_REPLICA ? 1 : replicas.length;
  // A race within one statement needs simultaneous requests, and other races need an offset.
  const jitterMs = randomInt(2) * JITTER_MS;
  const responses: StepResult[] = [];
  const actions = listActors(file).map(async ({ actor, steps }, index) => {
    const client = { actor, server: replicas[index % replicaCount]!, cookies: new Map(cookies), variables };
    await sleep(Math.random() * jitterMs);
    for (const step of steps) {
      const response = await send(client, step);
      responses.push(response);
      if (!response.ok) return;
    }
  });
  await Promise.all(actions);
  return responses;
}

/** Polls until the `finally` checks pass. Returns the name of a violated check, if any. */
async function awaitRecovery(
  { file, stores, recoveryMs }: Deployment,
  responses: readonly StepResult[],
): Promise<string | undefined> {
  const startMs = performance.now();
  for (;;) {
    const waitedMs = performance.now() - startMs;
    const violation = await stores.violation({ ...file.never, ...file.finally }, responses);
    if (violation === undefined || file.never?.[violation] !== undefined || waitedMs > recoveryMs) return violation;
    await sleep(Math.max(POLL_MS, waitedMs / 10));
  }
}
