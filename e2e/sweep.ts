/**
 * Runs sweeps through a real Redis queue. The result must equal that of a local sweep although a worker and Redis are
 * killed midway. Also measures throughput relative to a local sweep.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Check, expectThat } from './check.ts';
import { freePort, startRedisServer } from './redis-server.ts';
import { runToSuccess } from './run-program.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const PROGRAM = join(ROOT, 'dist/quorate.mjs');
const WORKERS = 2;
/** The runs are short, so that a million take minutes. */
const SEEDS = 1_000_000;
const RUN = ['run_simulation', 'protocol=raft', 'nodes=3', 'duration_ms=400', 'settle_ms=0', 'workload.clients=1'];
const SWEEP_MS_MAX = 3_600_000;
/** Persists the queue across a restart. */
const DURABLE = ['--appendonly', 'yes'];

interface Result {
  readonly done: number;
  readonly totals: Readonly<Record<string, number>>;
  readonly hash: string;
}

export function sweepChecks(scratch: string, env: Readonly<Record<string, string>>): readonly Check[] {
  const { sweep, startWorker, withQueue } = createSweepRunner(join(scratch, 'sweep'), env);
  return [
    {
      name: `sweep: ${SEEDS} seeds on ${WORKERS} workers, with one worker and Redis killed midway`,
      run: async () => {
        await runToSuccess('npm', ['run', '--silent', 'build'], { cwd: ROOT, env });
        const local = await sweep(SEEDS, 'alone', '--threads', `${WORKERS}`);
        const queued = await withQueue(async (url, restart) => {
          const workers = Array.from({ length: WORKERS }, (_, index) => startWorker(url, `worker-${index}`));
          const running = sweep(SEEDS, 'queued', '--queue', url);
          await pause(local.ms / 4);
          workers[0]?.kill('SIGKILL');
          workers.push(startWorker(url, 'worker-again'));
          await pause(local.ms / 8);
          await restart();
          return running.finally(() => {
            for (const worker of workers) worker.kill('SIGKILL');
          });
        });
        expectThat(queued.result.totals.runs_done === SEEDS, `${queued.result.totals.runs_done} runs were counted`);
        expectThat(
          queued.result.hash === local.result.hash,
          `${queued.result.hash}, and ${local.result.hash} without a queue`,
        );
        return `the same ${SEEDS} runs, hash ${queued.result.hash.slice(0, 8)}; ${seconds(local.ms)} s locally, ${seconds(queued.ms)} s with the failures`;
      },
    },
    {
      name: 'sweep: speed through the queue',
      run: async () => {
        const seeds = SEEDS / 5;
        const local = await sweep(seeds, 'alone', '--threads', `${WORKERS}`);
        const queued = await withQueue(async (url) => {
          const workers = Array.from({ length: WORKERS }, (_, index) => startWorker(url, `worker-${index}`));
          // Exclude the startup time of the workers.
          await pause(3_000);
          return sweep(seeds, 'queued', '--queue', url).finally(() => {
            for (const worker of workers) worker.kill('SIGKILL');
          });
        });
        expectThat(queued.result.hash === local.result.hash, 'the results differ');
        return `${Math.round((100 * local.ms) / queued.ms)}% of the local speed`;
      },
    },
  ];
}

function createSweepRunner(folder: string, env: Readonly<Record<string, string>>) {
  const sweep = async (seeds: number, state: string, ...options: string[]): Promise<{ result: Result; ms: number }> => {
    const startedMs = performance.now();
    const args = [PROGRAM, 'sweep', ...RUN, '--seeds', `${seeds}`, '--per-job', '2000', '--json', ...options];
    const own = { ...env, QUORATE_STATE_DIR: join(folder, state) };
    const { stdout } = await runToSuccess(process.execPath, args, { cwd: ROOT, env: own, timeoutMs: SWEEP_MS_MAX });
    return { result: JSON.parse(stdout) as Result, ms: performance.now() - startedMs };
  };
  const startWorker = (url: string, name: string): ChildProcess => {
    const own = { ...env, QUORATE_STATE_DIR: join(folder, name) };
    return spawn(process.execPath, [PROGRAM, 'worker', '--queue', url, '--threads', '1'], {
      env: own,
      stdio: 'ignore',
    });
  };
  const withQueue = async <T>(use: (url: string, restart: () => Promise<void>) => Promise<T>): Promise<T> => {
    mkdirSync(folder, { recursive: true });
    const port = await freePort();
    let server = await startRedisServer(folder, port, DURABLE);
    const restart = async (): Promise<void> => {
      server.kill('SIGKILL');
      await pause(1_000);
      server = await startRedisServer(folder, port, DURABLE);
    };
    try {
      return await use(`redis://127.0.0.1:${port}`, restart);
    } finally {
      server.kill();
    }
  };
  return { sweep, startWorker, withQueue };
}

function seconds(ms: number): number {
  return Math.round(ms / 1000);
}
