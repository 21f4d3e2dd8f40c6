/**
 * Sweeps and workers as processes, with a real redis-server on loopback. Without one these tests are skipped, except in CI.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Queue } from 'bullmq';
import { Redis } from 'ioredis';
import { describe, expect, onTestFinished, test } from 'vitest';
import { freePort, startRedisServer } from '../../../e2e/redis-server.ts';
import packageJson from '../../../package.json' with { type: 'json' };
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { queueName } from './queue-connection.ts';
import { counterFiles, createProject, ECHO_FILES, type Files, startCommand, writeFiles } from './testdata/project.ts';

const isRequired = process.env.CI === 'true' || spawnSync('redis-server', ['--version']).status === 0;
const program = join(await builtProgram(), 'quorate.mjs');

const COUNTER = ['check_specification', 'path=Counter.tla', '-e', 'constants.N=2,3'];
const QUORUM = ['analyze_quorum', '-e', 'node_count=3,4,5'];
const SEARCH = ['test_implementation', 'program=./echo.cjs', 'workload=echo', 'nodes=1', 'faults=[]', 'schedules=20'];

async function startQueue(options: readonly string[] = []) {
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

describe.runIf(isRequired)('a sweep through redis-server', () => {
  test('matches a local sweep and leaves no outcomes on the server', async () => {
    const { sweep, startWorker, connect } = await startQueue();
    const folder = createProject(counterFiles(2));
    const worker = await startWorker(counterFiles(2), '--files', '.');
    const queued = await sweep(folder, ...COUNTER).ended;
    expect(queued).toEqual(await startCommand(program, folder, ['sweep', ...COUNTER, '--json']).ended);
    expect([queued.code, JSON.parse(queued.out).verdicts]).toEqual([1, { holds: 1, violated: 1 }]);
    expect(await connect().keys('quorate:sweep:*')).toEqual([]);
    worker.kill('SIGINT');
    expect((await worker.ended).code).toBe(0);
  });

  test('rejects verdicts from a worker whose files differ', async () => {
    const { sweep, startWorker } = await startQueue();
    await startWorker(counterFiles(9), '--files', '.');
    const { code, out } = await sweep(createProject(counterFiles(1)), ...COUNTER).ended;
    expect(code).toBe(3);
    expect(JSON.parse(out)).toMatchObject({
      verdicts: { failed: 2 },
      failure: { code: 'queue/worker_mismatch', message: expect.stringContaining('Limit.tla') },
    });
  });

  test('reruns jobs whose stored outcomes predate a file edit', async () => {
    const { url, sweep, connect } = await startQueue();
    const folder = createProject(counterFiles(9));
    const stopped = sweep(folder, ...COUNTER, '--name', 'counter');
    await stopped.waitForStderr('Waiting for a worker');
    stopped.kill('SIGINT');
    expect((await stopped.ended).code).toBe(3);
    startCommand(program, folder, ['worker', '-q', url, '-t', '1', '--files', folder]);
    const redis = connect();
    await expect.poll(() => redis.llen('quorate:sweep:counter:done')).toBe(2);
    expect((await sweep(folder, ...QUORUM, '--name', 'counter').ended).err).toContain('queue/name_taken');
    writeFiles(folder, counterFiles(1));
    const { out, err } = await sweep(folder, ...COUNTER, '--name', 'counter').ended;
    expect([JSON.parse(out).verdicts, err]).toEqual([{ violated: 2 }, expect.stringContaining('Rerunning 2 jobs')]);
  });

  test('a worker reads no files and starts no programs by default', async () => {
    const { sweep, startWorker } = await startQueue();
    const files = { 'keys.txt': 'only-on-the-worker\n', 'node.sh': '#!/bin/sh\n' };
    await startWorker(files);
    const read = await sweep(createProject(), 'plan_partitions', 'algorithm=redis', 'path=keys.txt').ended;
    expect(JSON.parse(read.out).summary).toMatch(/may not read keys\.txt.*start the worker with --files FOLDER/);
    expect(read.out + read.err).not.toContain('only-on-the-worker');
    const started = await sweep(createProject(files), 'test_implementation', 'program=./node.sh').ended;
    expect(JSON.parse(started.out).failure).toMatchObject({
      code: 'program/not_allowed',
      next_step: expect.stringContaining('Start a worker with --run FOLDER'),
    });
  });

  test('spreads a simulated search over the workers with --run, and saves the failing scenario', async () => {
    const { sweep, startWorker } = await startQueue();
    const files = {
      ...ECHO_FILES,
      'silent.cjs': 'exports.onMessage = ({ body }) => (body.type === "echo_ok" ? "a node replied" : undefined);',
    };
    await Promise.all([startWorker(files), startWorker(files, '--run', '.')]);
    const folder = createProject(files);
    const passed = JSON.parse((await sweep(folder, ...SEARCH, '--seeds', '2').ended).out);
    expect(passed).toMatchObject({ verdicts: { holds: 2 }, totals: { schedules: 40 } });
    expect(passed.summary).toContain('They ran 40 schedules in total.');

    const { summary, violation } = JSON.parse((await sweep(folder, ...SEARCH, 'invariants=silent.cjs').ended).out);
    expect(violation.scenario.steps).toBeInstanceOf(Array);
    const [, file = ''] = /quorate test --scenario (\S+)/.exec(summary) ?? [];
    const replayed = await startCommand(program, folder, ['test', '--scenario', file]).ended;
    expect([replayed.code, replayed.out]).toEqual([1, expect.stringMatching(/A\s+node\s+replied/)]);
  });

  test('rejects a search from a worker whose imported module differs, or that lacks the program', async () => {
    const { sweep, startWorker } = await startQueue();
    await startWorker({ ...ECHO_FILES, 'reply.cjs': 'module.exports = (text) => text;' }, '--run', '.');
    const folder = createProject({ ...ECHO_FILES, 'other.cjs': '' });
    const [differing, missing] = await Promise.all([
      sweep(folder, ...SEARCH).ended,
      sweep(folder, 'test_implementation', 'program=./other.cjs').ended,
    ]);
    expect(JSON.parse(differing.out).failure).toMatchObject({
      code: 'queue/worker_mismatch',
      message: 'a source file in "." differs between a worker and this machine',
    });
    expect(JSON.parse(missing.out).failure.message).toBe(`"./other.cjs" is not in the worker's --run directory`);
  });

  test('a worker writes only to the keys of the sweep that owns the job', async () => {
    const { startWorker, connect } = await startQueue();
    const redis = connect();
    await redis.hset('application', 'sweep', 'abc');
    await redis.hset('quorate:sweep:other', 'sweep', 'def');
    await redis.hset('quorate:sweep:own', 'sweep', 'abc');
    const queue = new Queue(queueName(packageJson.version), { connection: redis }).on('error', () => {});
    const keys = ['application', 'quorate:sweep:other', 'quorate:sweep:none', 'quorate:sweep:own'];
    for (const [index, key] of keys.entries()) {
      const data = { sweep: key, index, tool: 'analyze_quorum', input: { node_count: 3 } };
      await queue.add('analyze_quorum', data, { jobId: `abc-${index}` });
    }
    await queue.close();
    await startWorker();
    await expect.poll(() => redis.llen('quorate:sweep:own:done')).toBe(1);
    expect(await Promise.all(keys.map((key) => redis.hlen(key)))).toEqual([1, 1, 0, 2]);
    expect(await redis.keys('*:done')).toEqual(['quorate:sweep:own:done']);
  });

  test('reports what it is waiting for, and finishes after the server restarts without its data', async () => {
    const { server, start, sweep, startWorker } = await startQueue();
    const running = sweep(createProject(), ...QUORUM);
    await running.waitForStderr('Waiting for a worker');
    server.kill('SIGKILL');
    await running.waitForStderr('Waiting for the queue server');
    await start();
    await running.waitForStderr('responding again');
    await startWorker();
    const { code, out } = await running.ended;
    expect([code, JSON.parse(out).verdicts]).toEqual([0, { holds: 3 }]);
  });

  test.each(['SIGKILL', 'SIGSTOP'] as const)(
    'the sweep and the worker exit on Ctrl-C after the server receives %s',
    async (signal) => {
      const { server, sweep, startWorker } = await startQueue();
      const running = sweep(createProject(), ...QUORUM);
      await running.waitForStderr('Waiting for a worker');
      running.kill('SIGSTOP');
      const worker = await startWorker();
      server.kill(signal);
      running.kill('SIGCONT');
      for (const [command, code] of [
        [running, 3],
        [worker, 0],
      ] as const) {
        await command.waitForStderr('Waiting for the queue server');
        command.kill('SIGINT');
        expect((await command.ended).code).toBe(code);
      }
    },
  );

  test('never prints the password', async () => {
    const { url } = await startQueue(['--user', 'ada', 'on', '>right-secret', '~*', '&*', '+@all']);
    const wrong = await startCommand(program, createProject(), [
      'worker',
      '-q',
      `${url}?username=ada&password=wrong-secret`,
    ]).ended;
    expect([wrong.code, wrong.err]).toEqual([2, expect.stringContaining('WRONGPASS')]);
    const address = url.replace('//', '//ada:right-secret@');
    const running = startCommand(program, createProject(), ['sweep', ...QUORUM, '-q', address]);
    await running.waitForStderr('Waiting for a worker');
    const worker = startCommand(program, createProject(), ['worker', '-q', address]);
    const ended = await running.ended;
    worker.kill('SIGINT');
    expect(ended.code).toBe(0);
    expect(JSON.stringify([wrong, ended, await worker.ended])).not.toContain('secret');
  });

  test.each([
    ['a database that does not exist', [], '/99', 'DB index is out of range'],
    ['a server that is out of memory', ['--maxmemory', '1'], '', 'queue/full'],
  ])('reports %s', async (_, options, database, message) => {
    const { url } = await startQueue(options);
    const { code, err } = await startCommand(program, createProject(), ['sweep', ...QUORUM, '-q', url + database])
      .ended;
    expect([code, err]).toEqual([2, expect.stringContaining(message)]);
  });
});
