/** The main thread's clock is frozen and advanced by hand, and the tests wait for events, never for a duration. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BroadcastChannel } from 'node:worker_threads';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { JOB_LIMITS } from './jobs.ts';
import { RUNNING_RESULT_SCHEMA } from './running-result.ts';
import { bundle } from './testdata/bundle.ts';
import { type FrozenPool, frozenPool, untilEnded } from './testdata/frozen-pool.ts';
import { FINISH_CHANNEL } from './testdata/pool-tools.ts';
import type { PooledExecutorOptions } from './worker-pool.ts';

const READ = ['read_and_wait', { path: 'data' }] as const;

let workerScript: string;
beforeAll(async () => {
  workerScript = await bundle(new URL('testdata/pool-worker.ts', import.meta.url));
});

function open(
  options: Partial<PooledExecutorOptions> = {},
): FrozenPool & { write: (name: string, text: string) => void } {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-jobs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text, { mode: 0o755 });
  mkdirSync(join(folder, 'data'));
  write('data/a.txt', 'first');
  write('wait.sh', '#!/bin/sh\nexec /bin/sleep 600\n');
  const places = { stateDirectory: folder, fileRoots: [folder], programsFolder: folder };
  return { ...frozenPool({ workerScript, workersMax: 1, ...places, ...options }), write };
}

function finishTools(): void {
  const channel = new BroadcastChannel(FINISH_CHANNEL);
  channel.postMessage('finish');
  channel.close();
}

test('a call answers with its progress, and the same call joins the work and gets its result and page', async () => {
  const { begin, outlive } = open();
  const showPage = vi.fn();
  const { message, result } = await outlive(...READ, { showPage: () => {} });
  expect(result).toEqual({
    summary: `read_and_wait has not finished after 48 s (${message}). The work continues: repeat the same call to wait for its result.`,
    verdict: 'unknown',
    running: { elapsed_seconds: 48, progress: message },
  });
  expect(new Ajv2020().validate(RUNNING_RESULT_SCHEMA, result)).toBe(true);
  const joined = await begin(...READ, { showPage });
  expect(joined.message).toBe(message);
  finishTools();
  expect(await joined.outcome).toMatchObject({ value: { summary: 'first' } });
  expect(showPage).toHaveBeenCalledWith('<p>page</p>');
  expect((await begin(...READ, { showPage })).message).not.toBe(message);
});

test('a search gets all of a time limit that is longer than a call', async () => {
  const { pool, outlive } = open({ callTimeMaxMs: 100 });
  await outlive('compute_slowly', { million_steps: 1_000_000, time_limit_ms: 600 });
  const outcome = await pool.call('compute_slowly', { time_limit_ms: 600, million_steps: 1_000_000 });
  expect(outcome).toMatchObject({ value: { summary: 'stopped: time limit of 600 ms reached' } });
});

test('a job in the background leaves its thread to other calls', async () => {
  const { pool, outlive } = open();
  await outlive(...READ);
  expect(await pool.call('compute_slowly', { million_steps: 1 })).toMatchObject({ value: { summary: 'finished' } });
});

test.each([
  ['another client', { path: 'data' }, { client: 'other' }],
  ['other arguments', { path: 'data/a.txt' }, {}],
])('a call with %s starts its own work', async (_, args, options) => {
  const { begin, outlive } = open();
  const { message } = await outlive(...READ);
  expect((await begin('read_and_wait', args, options)).message).not.toBe(message);
  expect((await begin(...READ)).message).toBe(message);
});

test.each([
  ['data/a.txt', /because \S*data\/a\.txt has changed/, 'second'],
  ['data/b.txt', /because the folder data has changed/, 'first,second'],
])('a change to %s starts new work', async (name, reason, summary) => {
  const { begin, outlive, write } = open({ callTimeMaxMs: 1_000 });
  const first = await outlive(...READ);
  write(name, 'second');
  const second = await outlive(...READ);
  expect(second.result.summary).toMatch(reason);
  expect(second.message).not.toBe(first.message);
  const { outcome } = await begin(...READ);
  finishTools();
  expect(await outcome).toMatchObject({ value: { summary } });
});

test.each([
  [{ jobsMax: 1 }, 'other', 'jobs=1', 'Retry later'],
  [{ jobsPerClientMax: 1 }, '', 'jobs_per_client=1', 'Repeat your unfinished calls (read_and_wait)'],
])('with the limit %o, further work is stopped and refused', async (limits, client, setting, advice) => {
  const { begin, outlive, passDeadline } = open({ ...limits, callTimeMaxMs: 1_000 });
  const { message } = await outlive(...READ);
  const refused = await begin('run_program', {}, { client });
  await passDeadline();
  expect(await refused.outcome).toMatchObject({
    failure: {
      code: 'call/job_limit',
      message: expect.stringContaining(setting),
      nextStep: expect.stringContaining(advice),
    },
  });
  await untilEnded(Number(refused.message));
  expect((await begin(...READ)).message).toBe(message);
});

describe('a job with a program', () => {
  test('answers with its result so far, and each call postpones its expiry', async () => {
    const { outlive } = open();
    const { message, result } = await outlive('run_program', {});
    expect(result.summary).toMatch(/^One finding so far\. The work continues/);
    for (let round = 0; round < 2; round++) {
      await vi.advanceTimersByTimeAsync(JOB_LIMITS.jobIdleMs - 1);
      expect((await outlive('run_program', {})).message).toBe(message);
    }
    await vi.advanceTimersByTimeAsync(JOB_LIMITS.jobIdleMs);
    await untilEnded(Number(message));
  });

  test.each([false, true])('ends when its last caller cancels (ignores the signal: %s)', async (ignores_signal) => {
    const { begin, outlive } = open();
    const call = ['run_program', { ignores_signal }] as const;
    const { message } = await outlive(...call);
    const [first, last] = [new AbortController(), new AbortController()];
    const joined = [await begin(...call, { signal: first.signal }), await begin(...call, { signal: last.signal })];
    first.abort();
    expect(await joined[0]?.outcome).toMatchObject({ failure: { code: 'call/cancelled' } });
    await vi.advanceTimersByTimeAsync(10_000);
    expect(process.kill(Number(message), 0)).toBe(true);
    last.abort();
    expect(await joined[1]?.outcome).toMatchObject({ failure: { code: 'call/cancelled' } });
    if (ignores_signal) await vi.advanceTimersByTimeAsync(5_000);
    await untilEnded(Number(message));
  });

  test('ends when another call of its tool finds that the program has changed', async () => {
    const { begin, outlive, write } = open();
    const { message } = await outlive('run_program', {});
    write('wait.sh', '#!/bin/sh\nexec /bin/sleep 601\n');
    await begin('run_program', { ignores_signal: false });
    await untilEnded(Number(message));
  });

  test('ends with the server', async () => {
    const { pool, outlive } = open();
    const { message } = await outlive('run_program', {});
    vi.useRealTimers();
    await pool.close();
    await untilEnded(Number(message));
  });
});
