/** Tests that `quorate test` raises no alarm on correct jobs whose libraries need their timers to fire on time. */
import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Check, expectThat } from './check.ts';
import { runProgram, runToSuccess } from './run-program.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const TIMEOUT_MS = 900_000;
const NPM_PACKAGES = ['bullmq@6.9.0', 'ioredis@6.2.0', 'node-cron@4.6.2'];
const PYPI_PACKAGES = ['apscheduler==3.11.4', 'celery==5.7.0', 'redis==8.2.1', 'packaging'];
const CELERY = 'python3 -m celery -A periodic';

const COMMON = {
  service: 'node jobs.cjs service',
  redis: true,
  env: { PYTHONPATH: 'site-packages' },
  actions: [{ post: '/jobs' }],
  finally: { 'the job runs': 'checks.mjs' },
};
const CASES = {
  'node-cron': { workers: { cron: 'node jobs.cjs cron' } },
  APScheduler: { workers: { scheduler: 'python3 interval.py' } },
  // A pause or a crash may rightly let the lease expire.
  'a lease with heartbeats': { workers: { worker: { run: 'node jobs.cjs lease', times: 2 } }, faults: [] },
  BullMQ: { service: 'node jobs.cjs producer', workers: { consumer: 'node jobs.cjs consumer' } },
  'Celery beat': {
    workers: { beat: `${CELERY} beat --scheduler celery.beat.Scheduler`, worker: `${CELERY} worker --concurrency 1` },
  },
};

export function serviceTimerChecks(scratch: string, env: Record<string, string>): readonly Check[] {
  const runs = Number(env.RUNS ?? 5);
  expectThat(Number.isInteger(runs) && runs > 0, `RUNS is ${env.RUNS}; expected a positive integer, e.g. RUNS=5`);
  const cwd = join(scratch, 'service-timers');
  const options = { cwd, env: { ...env, XDG_STATE_HOME: scratch }, timeoutMs: TIMEOUT_MS };
  const install = async (): Promise<void> => {
    await cp(join(ROOT, 'e2e/service-timers'), cwd, { recursive: true });
    await runToSuccess('npm', ['install', '--prefix', cwd, '--ignore-scripts', '--no-audit', ...NPM_PACKAGES], options);
    await runToSuccess('python3', ['-m', 'pip', 'install', '--target', 'site-packages', ...PYPI_PACKAGES], options);
    await runToSuccess('npm', ['run', '--silent', 'build'], { ...options, cwd: ROOT });
  };
  let installed: Promise<void> | undefined;
  return Object.entries(CASES).map(([name, keys]) => ({
    name: `service-timers: ${name}`,
    run: async () => {
      installed ??= install();
      await installed;
      await writeFile(join(cwd, 'quorate.yaml'), JSON.stringify({ ...COMMON, ...keys }));
      const args = [join(ROOT, 'dist/quorate.mjs'), 'test', '--quick', '--restart', '--threads', '1'];
      for (let run = 1; run <= runs; run++) {
        const { exitCode, stdout, stderr } = await runProgram(process.execPath, args, options);
        expectThat(exitCode === 0, `run ${run} did not hold:\n${stdout}${stderr}`);
      }
      return `holds in ${runs} of ${runs} runs`;
    },
  }));
}
