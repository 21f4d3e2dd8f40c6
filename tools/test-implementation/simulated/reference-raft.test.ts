/** Each bug of the reference Raft has a scenario that exposes it, and that the correct node passes. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { applyBug, BUGS } from '../../../bench/raft/bugs.ts';
import { HELD_OUT_BUGS } from '../../../bench/raft/held-out-bugs.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import type { Programs } from '../../../src/kernel/programs.ts';
import { SIMULATED_TMPDIR } from '../../../src/kernel/simulated-disk.ts';
import type { SimulatorPool, SimulatorRequest } from '../../../src/kernel/simulator-pool.ts';
import { createDisk } from '../../../src/runtime/sandboxes/disk.ts';
import { loadLanguage, prepareProgram } from '../../../src/runtime/sandboxes/languages.ts';
import { handleTestImplementation } from '../handler.ts';
import { type TestReport, testRequestSchema } from '../schema.ts';
import { runJob } from './jobs.ts';

/** A bug must show within these seeds. More than one is needed because the seed decides what a power loss destroys. */
const SEEDS = 4;
/** Every other bug shows in the history of the clients. */
const LIVENESS_BUG = 'no-election-timer-after-step-down';

const readRaftFile = (path: string): string =>
  readFileSync(new URL(`../../../bench/raft/${path}`, import.meta.url), 'utf8');
const correctSource = readRaftFile('raft.mjs');
const directory = mkdtempSync(join(tmpdir(), 'quorate-reference-raft-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** Runs the jobs in this thread, because starting a simulator thread from source takes seconds. */
async function openSimulator({ command }: SimulatorRequest): Promise<SimulatorPool> {
  const environment = { TMPDIR: SIMULATED_TMPDIR };
  const launch = { command, directory, environment, scratchDirectory: directory, isConfined: false };
  const { languageId, build } = await prepareProgram(launch);
  const sandbox = await (await loadLanguage(languageId)).load(build);
  const run = async (job: unknown): Promise<unknown> => runJob(job, { sandbox, createDisk, nowMs: () => 0 });
  return {
    ...build,
    directory,
    threads: 1,
    // A sandbox must be stepped from a macrotask.
    run: (job) => new Promise((resolve) => setImmediate(() => resolve(run(job)))),
    close: async () => sandbox.close(),
  };
}

function runScenario(scenario: unknown, name: string, source: string): Promise<TestReport> {
  const program = join(directory, `${name}.mjs`);
  writeFileSync(program, source);
  const request = testRequestSchema.parse({ program: [program], scenario, schedules: SEEDS });
  return handleTestImplementation(request, {
    programs: { openSimulator, nowMs: () => 0 } as Programs,
    signal: new AbortController().signal,
    progress: () => {},
    budget: stepBudget(1_000_000),
    files: { list: () => [], read: () => expect.unreachable('no file is read') },
  });
}

describe.each([
  ['scenarios', BUGS],
  ['scenarios/held-out', HELD_OUT_BUGS],
])('bench/raft/%s', (folder, bugs) => {
  it.each(bugs)('$name fails its scenario, and the correct node passes it', async (bug) => {
    const scenario: unknown = parse(readRaftFile(`${folder}/${bug.name}.yaml`));
    const buggy = await runScenario(scenario, bug.name, applyBug(correctSource, bug));
    const correct = await runScenario(scenario, 'correct', correctSource);
    expect(buggy.verdict, buggy.summary).toBe('violated');
    const kinds = buggy.findings?.map(({ kind }) => kind);
    expect(kinds, buggy.summary).toContain(bug.name === LIVENESS_BUG ? 'no-progress' : 'history-violated');
    expect(correct.verdict, correct.summary).toBe('holds');
  });
});
