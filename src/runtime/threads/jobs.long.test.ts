/** The main thread's clock is frozen and advanced by hand, and the tests wait for events, never for a duration. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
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
): FrozenPool & Record<'write' | 'append', (name: string, text: string) => void> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-jobs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text, { mode: 0o755 });
  const append = (name: string, text: string): void => appendFileSync(join(folder, name), text);
  mkdirSync(join(folder, 'data'));
  write('data/a.txt', 'first');
  write('wait.sh', '#!/bin/sh\nexec /bin/sleep 600\n');
  const places = { stateDirectory: folder, fileRoots: [folder], programsFolder: folder };
  return { ...frozenPool({ workerScript, workersMax: 1, ...places, ...options }), write, append };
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
});

describe('a finished result', () => {
  /** Returns the progress message that identifies the run. */
  async function deliver({ begin, outlive }: FrozenPool, name: string, args: object): Promise<string> {
    const { message } = await outlive(name, args);
    const { outcome } = await begin(name, args);
    finishTools();
    expect((await outcome).ok).toBe(true);
    return message;
  }

  test('answers the same call until it expires, and no call postpones that', async () => {
    const server = open();
    const message = await deliver(server, ...READ);
    await vi.advanceTimersByTimeAsync(JOB_LIMITS.jobIdleMs - 1);
    expect(await server.pool.call(...READ, { client: 'other' })).toMatchObject({ value: { summary: 'first' } });
    await vi.advanceTimersByTimeAsync(1);
    expect((await server.begin(...READ)).message).not.toBe(message);
  });

  test('does not answer another credential', async () => {
    const server = open();
    const message = await deliver(server, ...READ);
    expect((await server.begin(...READ, { credential: 'other' })).message).not.toBe(message);
  });

  test.each(['read_and_wait', 'read_log'])('of %s is dropped when its file grows', async (name) => {
    const server = open();
    const message = await deliver(server, name, READ[1]);
    server.append('data/a.txt', ' and more');
    const next = await server.outlive(name, READ[1]);
    expect(next.message).not.toBe(message);
    expect(next.result.running).not.toHaveProperty('changed_input');
  });

  test('answers only once if the same call would continue its saved progress', async () => {
    const server = open();
    const [complete, stopped] = [{ is_complete: true }, { is_complete: false }];
    const summary = await deliver(server, 'save_and_wait', complete);
    expect(await server.pool.call('save_and_wait', complete)).toMatchObject({ value: { summary } });
    const message = await deliver(server, 'save_and_wait', stopped);
    expect((await server.begin('save_and_wait', stopped)).message).not.toBe(message);
  });

  test('answers only once if its program may have read unknown files', async () => {
    const server = open();
    const message = await deliver(server, 'run_program', {});
    expect((await server.begin('run_program', {})).message).not.toBe(message);
  });
});

describe('a job that reads a log', () => {
  const LOG = ['read_log', { path: 'data' }] as const;

  test('continues while the log grows, and describes the bytes that it read', async () => {
    const { begin, outlive, append } = open();
    const { message } = await outlive(...LOG);
    append('data/a.txt', ' and more');
    const joined = await begin(...LOG);
    expect(joined.message).toBe(message);
    finishTools();
    expect(await joined.outcome).toMatchObject({ value: { summary: 'first' } });
  });

  test.each(['a longer, different log', 'cut'])('starts again if the log is overwritten with "%s"', async (content) => {
    const { outlive, write } = open();
    await outlive(...LOG);
    write('data/a.txt', content);
    expect((await outlive(...LOG)).result.running).toHaveProperty('changed_input', expect.stringMatching(/a\.txt$/));
  });
});

test('a client that reconnects joins its job', async () => {
  const { begin, outlive } = open();
  const { message } = await outlive(...READ, { client: 'one', credential: 'same' });
  expect((await begin(...READ, { client: 'two', credential: 'same' })).message).toBe(message);
});

test('another credential does not cancel a job with the same call', async () => {
  const { begin, outlive } = open();
  const { message } = await outlive(...READ);
  const controller = new AbortController();
  const { outcome } = await begin(...READ, { credential: 'other', signal: controller.signal });
  controller.abort();
  expect(await outcome).toMatchObject({ failure: { code: 'call/cancelled' } });
  expect((await begin(...READ)).message).toBe(message);
});

test('with jobs=0, a search returns its result so far at the deadline, and says why', async () => {
  const { begin, passDeadline } = open({ jobsMax: 0 });
  const { outcome } = await begin('compute_slowly', { million_steps: 1_000_000, time_limit_ms: 45_000 });
  await passDeadline();
  expect(await outcome).toMatchObject({
    value: { summary: expect.stringMatching(/^stopped: interrupted.* runs no background jobs \(jobs=0\)\.$/) },
  });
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
  ['another credential', { path: 'data' }, { credential: 'other' }],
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

describe.each([
  [{ jobsMax: 1 }, 'other', 'jobs=1', 'Retry later'],
  [{ jobsPerClientMax: 1 }, '', 'jobs_per_client=1', 'Repeat your unfinished calls (read_and_wait)'],
])('with the limit %o, further work', (limits, client, setting, advice) => {
  test('stops and returns its outcome', async () => {
    const { begin, outlive, passDeadline } = open({ ...limits, callTimeMaxMs: 1_000 });
    const { message } = await outlive(...READ);
    const stopped = await begin('run_program', {}, { client });
    await passDeadline();
    const outcome = await stopped.outcome;
    expect(outcome).toMatchObject({ value: { summary: expect.stringMatching(`^finished .*${setting}`) } });
    expect(outcome).not.toHaveProperty('value.running');
    await untilEnded(Number(stopped.message));
    expect((await begin(...READ)).message).toBe(message);
  });

  test('fails if it does not stop within the call', async () => {
    const { begin, outlive } = open({ ...limits, callTimeMaxMs: 1_000 });
    await outlive(...READ);
    const refused = await begin('run_program', { ignores_signal: true }, { client });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(await refused.outcome).toMatchObject({
      failure: {
        code: 'call/job_limit',
        message: expect.stringContaining(setting),
        nextStep: expect.stringContaining(advice),
      },
    });
    await vi.advanceTimersByTimeAsync(5_000);
    await untilEnded(Number(refused.message));
  });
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
