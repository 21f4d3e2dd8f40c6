/** A real redis-server on loopback, with sweeps and workers of the built program. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { onTestFinished } from 'vitest';
import { freePort, startRedisServer } from '../../../../e2e/redis-server.ts';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';
import { createProject, type Files, startCommand } from './project.ts';

export const isRequired = process.env.CI === 'true' || spawnSync('redis-server', ['--version']).status === 0;
export const program = join(await builtProgram(), 'quorate.mjs');

export async function startQueue(options: readonly string[] = []) {
  const port = await freePort();
  const start = async () => {
    const server = await startRedisServer(createProject(), port, options);
    onTestFinished(() => void server.kill('SIGKILL'));
    return server;
  };
  const url = `redis://127.0.0.1:${port}`;
  return {
    url,
    server: await start(),
    start,
    sweep: (folder: string, ...args: string[]) =>
      startCommand(program, folder, ['sweep', ...args, '-q', url, '--json']),
    /** The worker runs in a folder with these files. */
    startWorker: async (files: Files = {}, ...args: string[]) => {
      const worker = startCommand(program, createProject(files), ['worker', '-q', url, '-t', '1', ...args]);
      await worker.waitForStderr('Processing jobs from');
      return worker;
    },
    connect: () => {
      const redis = new Redis(url, { maxRetriesPerRequest: null }).on('error', () => {});
      onTestFinished(() => redis.disconnect());
      return redis;
    },
  };
}
