import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { NotSimulatable } from '../../kernel/sandbox.ts';
import type { SimulatorRequest } from '../../kernel/simulator-pool.ts';
import { NO_PROGRAMS } from '../programs/no-programs.ts';
import { createPrograms } from '../programs/programs.ts';
import type { TestJob } from '../sandboxes/testdata/simulator-script.ts';
import { createProject, type Files } from '../sweeps/testdata/project.ts';
import { bundle } from '../threads/testdata/bundle.ts';

const script = pathToFileURL(await bundle(new URL('../sandboxes/testdata/simulator-script.ts', import.meta.url))).href;

const NODE = `
const commands = {
  ping: () => 'pong',
  environment: () => [process.env.QUORATE_TOKEN, process.env.ANTHROPIC_API_KEY, process.env.VISIBLE, process.env.TMPDIR].join(),
  loop: () => { for (;;); },
  allocate: () => { for (const all = []; ; ) all.push(new Array(100_000).fill(0.5)); },
  spawn: () => require('node:' + 'child_process').execSync('true'),
};
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => console.log(commands[line]()));
`;
const REQUEST = { toolName: 'test', command: ['./node.cjs'] };
const PING: TestJob = { lines: ['ping'] };
const SHORT_STEP_MS = 400;

interface Setting {
  readonly files?: Files;
  readonly isConfined?: boolean;
  readonly stepCpuMaxMs?: number;
}

/** The programs run in `allowed`, next to `outside.cjs`. */
function setUp({ files = {}, isConfined = true, stepCpuMaxMs = 20_000 }: Setting = {}) {
  const directory = join(createProject({ 'allowed/node.cjs': NODE, 'outside.cjs': NODE, ...files }), 'allowed');
  const programs = createPrograms({
    directory,
    isConfined,
    path: '',
    simulator: { script, threadsMax: 2, stepCpuMaxMs },
  });
  onTestFinished(() => programs.close());
  const open = (request: Partial<SimulatorRequest> = {}) => programs.openSimulator({ ...REQUEST, ...request });
  return { directory, programs, open };
}

describe('opening a simulator', () => {
  test('is refused where programs may not start', async () => {
    await expect(NO_PROGRAMS.openSimulator(REQUEST)).rejects.toMatchObject({
      failure: { code: 'program/not_allowed' },
    });
  });

  test.each([
    [{ command: ['../outside.cjs'] }, 'program'],
    [{ command: ['./link.cjs'] }, 'program'],
    [{ command: ['..'] }, 'program'],
    [{ command: [process.execPath, 'node.cjs'] }, 'program'],
    [{ invariants: '../outside.cjs' }, 'invariants'],
    [{ invariants: 'link.cjs' }, 'invariants'],
  ])('is refused for %j outside the allowed directory', async (request, path) => {
    const { directory, open } = setUp();
    symlinkSync('../outside.cjs', join(directory, 'link.cjs'));
    await expect(open(request)).rejects.toMatchObject({ failure: { code: 'program/not_allowed', path } });
  });

  test('reports a missing invariant file', async () => {
    const opening = setUp({ isConfined: false }).open({ invariants: 'missing.ts' });
    await expect(opening).rejects.toMatchObject({ failure: { code: 'file/unreadable', path: 'invariants' } });
  });

  test.each([
    ['#!/usr/bin/env bash\nexec node node.cjs', 'run is a shell wrapper; pass the command that it runs'],
    ['#!/usr/bin/env ruby\n', 'JavaScript, TypeScript, Go and Python'],
  ])('explains why %j is not simulated', async (text, clause) => {
    const opening = setUp({ files: { 'allowed/run': text } }).open({ command: ['./run'] });
    await expect(opening).rejects.toMatchObject({ name: 'NotSimulatable', message: expect.stringContaining(clause) });
  });
});

describe('a simulator pool', () => {
  test('runs more jobs than it has threads, without the credentials of the server', async () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    for (const name of ['QUORATE_TOKEN', 'ANTHROPIC_API_KEY', 'VISIBLE']) vi.stubEnv(name, 'set');
    const invariants = 'exports.onMessage = (text) => text + (process.env.QUORATE_TOKEN ?? "");';
    const { open } = setUp({ files: { 'allowed/invariants.cjs': invariants } });
    const pool = await open({ threads: 8, invariants: 'invariants.cjs' });
    expect([pool.language, pool.threads]).toEqual(['JavaScript', 2]);
    const results = await Promise.all([PING, { lines: ['environment'] }, PING].map((job) => pool.run(job)));
    expect(results).toEqual([['pong'], [',,set,/tmp/quorate-simulated'], ['pong']]);
  });

  test('passes on failures and refusals, and stays usable', async () => {
    const pool = await setUp().open();
    await expect(pool.run({ ...PING, fails: true })).rejects.toMatchObject({
      name: 'FailureError',
      failure: { code: 'input/conflict', path: 'job', nextStep: 'Send another job.' },
    });
    await expect(pool.run({ lines: ['spawn'] })).rejects.toBeInstanceOf(NotSimulatable);
    await expect(pool.run(() => {})).rejects.toThrow('could not be cloned');
    expect(await pool.run(PING)).toEqual(['pong']);
  });

  test.each(['signal', 'programs'])('rejects running and waiting jobs when closed through its %s', async (way) => {
    const { open, programs } = setUp();
    const controller = new AbortController();
    const pool = await open({ threads: 1, signal: controller.signal });
    const jobs = Promise.allSettled([pool.run({ lines: ['loop'] }), pool.run(PING)]);
    if (way === 'signal') controller.abort();
    else programs.close();
    const cancelled = { reason: { failure: { code: 'call/cancelled' } } };
    expect(await jobs).toMatchObject([cancelled, cancelled]);
  });
});

describe('the watchdog', () => {
  test('reports an endless step as hung, and runs the other steps', async () => {
    const pool = await setUp({ stepCpuMaxMs: SHORT_STEP_MS }).open();
    const events = await pool.run({ lines: ['ping', 'loop', 'ping'] });
    expect(events).toEqual(['pong', 'hung: ran for 0.4 s without waiting', 'pong']);
  });

  test('gives up on a job that keeps hanging', async () => {
    const pool = await setUp({ stepCpuMaxMs: SHORT_STEP_MS }).open();
    await expect(pool.run({ lines: Array(50).fill('loop') })).rejects.toThrow('its nodes hang repeatedly');
  });

  test('reports a step that allocates endlessly as hung', async () => {
    const pool = await setUp().open();
    expect(await pool.run({ lines: ['allocate', 'ping'] })).toEqual([
      'hung: ran out of memory without waiting',
      'pong',
    ]);
  });

  test.each(['exports.onMessage = () => { for (;;); };', 'for (;;);'])('blames the invariant file %j', async (text) => {
    const { open } = setUp({ files: { 'allowed/invariants.cjs': text }, stepCpuMaxMs: SHORT_STEP_MS });
    const pool = await open({ invariants: 'invariants.cjs' });
    await expect(pool.run(PING)).rejects.toMatchObject({ failure: { code: 'input/invalid', path: 'invariants' } });
  });
});
