/**
 * The peer: a stress-and-kill test with the actions, client retries and SQL checks of a quorate.yaml. It runs rounds of
 * concurrent actions, and then rounds with one random SIGKILL each. It is unseeded, because the OS decides the timing.
 */
import { exec } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { freePort } from '../../e2e/redis-server.ts';
import { median } from '../topic.ts';
import { type StressProcess, startProcess } from './stress-process.ts';
import { type Checks, type Defer, type Stores, startStores } from './stress-stores.ts';

const SHARE_WITHOUT_KILLS = 0.3;
// The stress test cannot move the clock, so it configures short leases and polling intervals.
const LEASE_MS = 300;
const POLL_MS = 10;
const ATTEMPT_DELAYS_MS = [0, 0, POLL_MS, 2 * LEASE_MS];
const JITTER_MS = 10;

interface Action {
  readonly get?: string;
  readonly post?: string;
  readonly put?: string;
  readonly json?: unknown;
  readonly steps?: readonly Action[];
  readonly times?: number;
}

/** The subset of the test file that the benchmark's services use. */
interface TestFile {
  readonly service: string;
  readonly workers: Readonly<Record<string, string | { readonly run: string; readonly times: number }>>;
  readonly postgres: string;
  readonly stubs: readonly string[];
  readonly setup?: readonly Action[];
  readonly actions: Readonly<Record<string, Action>>;
  readonly never: Checks;
  readonly finally: Checks;
}

interface Replica extends StressProcess {
  readonly port: number;
  readonly action: Action;
}

interface Deployment {
  readonly file: TestFile;
  readonly stores: Stores;
  readonly replicas: readonly Replica[];
  readonly processes: readonly StressProcess[];
  /** The time that restarted processes get to repair a failed `finally` check. */
  readonly recoveryMs: number;
}

export interface StressResult {
  readonly violation: string | undefined;
  readonly rounds: number;
  readonly kills: number;
  /** Includes startup. */
  readonly wallMs: number;
}

/** The budget starts after the first round, which warms up the processes. */
export async function stress(folder: string, budgetMs: number): Promise<StressResult> {
  const startMs = performance.now();
  const cleanups: (() => unknown)[] = [];
  try {
    const deployment = await deploy(folder, (cleanup) => cleanups.unshift(cleanup));
    let round = await runRound(deployment);
    const durationsMs = [round.busyMs];
    const warmMs = performance.now();
    const isRunning = (share: number): boolean =>
      round.violation === undefined && performance.now() - warmMs < share * budgetMs;
    while (isRunning(SHARE_WITHOUT_KILLS)) {
      round = await runRound(deployment);
      durationsMs.push(round.busyMs);
    }
    let kills = 0;
    for (; isRunning(1); kills++) round = await runRound(deployment, Math.random() * median(durationsMs));
    const wallMs = performance.now() - startMs;
    return { violation: round.violation, rounds: durationsMs.length + kills, kills, wallMs };
  } finally {
    for (const cleanup of cleanups) await cleanup();
  }
}

async function deploy(cwd: string, defer: Defer): Promise<Deployment> {
  const file = parse(await readFile(join(cwd, 'quorate.yaml'), 'utf8')) as TestFile;
  const stores = await startStores(file.stubs, defer);
  const env = { ...process.env, ...stores.env, LEASE_MS: `${LEASE_MS}`, POLL_MS: `${POLL_MS}` };
  if (file.postgres.endsWith('.sql')) await stores.db.query(await readFile(join(cwd, file.postgres), 'utf8'));
  else await promisify(exec)(file.postgres, { cwd, env });
  const startMs = performance.now();
  const processes = Object.values(file.workers)
    .flatMap((worker) => (typeof worker === 'string' ? [worker] : Array<string>(worker.times).fill(worker.run)))
    .map((command) => startProcess(command, { cwd, env }));
  defer(() => Promise.all(processes.map(({ stop }) => stop())));
  const replicas: Replica[] = [];
  for (const action of Object.values(file.actions).flatMap((each) => Array<Action>(each.times ?? 1).fill(each))) {
    const port = await freePort();
    const replica = { ...startProcess(file.service, { cwd, env: { ...env, PORT: `${port}` } }), port, action };
    replicas.push(replica);
    processes.push(replica);
  }
  for (const { listening, port } of replicas) await listening(port);
  return { file, stores, replicas, processes, recoveryMs: 5 * LEASE_MS + 2 * (performance.now() - startMs) };
}

async function runRound(
  deployment: Deployment,
  killAtMs?: number,
): Promise<{ violation: string | undefined; busyMs: number }> {
  const { file, stores, replicas, processes } = deployment;
  for (const { listening, port } of replicas) await listening(port);
  await stores.reset();
  for (const request of file.setup ?? []) await send(replicas[0]!, request);
  const startMs = performance.now();
  const [successes] = await Promise.all([
    Promise.all(replicas.map(runAction)),
    killAtMs === undefined ? undefined : sleep(killAtMs).then(processes[randomInt(processes.length)]!.killAndRestart),
  ]);
  if (killAtMs === undefined && !successes.includes(true)) throw new Error(`every request to ${file.service} failed`);
  const violation = await awaitRecovery(deployment);
  const busyMs = performance.now() - startMs;
  // Work in progress can still violate a check, and must not leak into the next round.
  await sleep(4 * POLL_MS);
  return { violation: violation ?? (await awaitRecovery(deployment)), busyMs };
}

/** Returns whether any request succeeded. */
async function runAction(replica: Replica): Promise<boolean> {
  await sleep(Math.random() * JITTER_MS);
  for (const [index, request] of (replica.action.steps ?? [replica.action]).entries())
    if (!(await send(replica, request))) return index > 0;
  return true;
}

async function send({ port, listening }: Replica, request: Action): Promise<boolean> {
  const method = (['get', 'post', 'put'] as const).find((name) => name in request)!;
  const body = request.json === undefined ? null : JSON.stringify(request.json);
  const headers = { 'Content-Type': 'application/json' };
  for (const delayMs of ATTEMPT_DELAYS_MS) {
    await sleep(delayMs);
    try {
      const response = await fetch(`http://127.0.0.1:${port}${request[method]}`, { method, headers, body });
      await response.arrayBuffer();
      if (response.status !== 409 && response.status < 500) return response.ok;
    } catch {
      await listening(port);
    }
  }
  return false;
}

/** Polls until the `finally` checks pass. Returns the name of a violated check, if any. */
async function awaitRecovery({ file, stores, recoveryMs }: Deployment): Promise<string | undefined> {
  const deadlineMs = performance.now() + recoveryMs;
  for (;;) {
    const violation = await stores.violation({ ...file.never, ...file.finally });
    if (violation === undefined || violation in file.never || performance.now() > deadlineMs) return violation;
    await sleep(POLL_MS);
  }
}
