/** Tests a file of roles with the programs of this folder. The simulation runs in the test's own thread. */
import { cpSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { SIMULATED_TMPDIR } from '../../../../../src/kernel/simulated-disk.ts';
import type { SimulatorPool, SimulatorRequest } from '../../../../../src/kernel/simulator-pool.ts';
import { createPrograms } from '../../../../../src/runtime/programs/programs.ts';
import { createDisk } from '../../../../../src/runtime/sandboxes/disk.ts';
import { loadPrograms, prepareProgram } from '../../../../../src/runtime/sandboxes/languages.ts';
import { type ToolCaller, toolCaller } from '../../../../testdata/tool-caller.ts';
import type { TestReport } from '../../../../testing/schema.ts';
import { runCoveredJob } from '../../simulated/coverage.ts';

/** Returns a folder whose subfolder `cluster` has the programs, the test file `test.yaml` and the other files. */
export function projectWith(document: object, files: Readonly<Record<string, string>> = {}): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-roles-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const name of ['node.mjs', 'store.py']) cpSync(new URL(name, import.meta.url), join(root, 'cluster', name));
  const texts = { ...files, 'test.yaml': JSON.stringify({ workload: 'g-set', ...document }) };
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(root, 'cluster', name), text);
  return root;
}

export function callerIn(directory: string): ToolCaller<TestReport> {
  const real = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
  const programs = { ...real, nowMs: () => 0, openSimulator };
  return toolCaller('test_implementation', { programs });
}

async function openSimulator({ command, otherCommands = [], directory = '' }: SimulatorRequest): Promise<SimulatorPool> {
  const environment = { TMPDIR: SIMULATED_TMPDIR, PATH: process.env.PATH ?? '' };
  const launch = { directory, environment, scratchDirectory: directory, isConfined: false };
  const programs = await Promise.all(
    [command, ...otherCommands].map((each) => prepareProgram({ ...launch, command: each.with(0, join(directory, each[0] ?? '')) })),
  );
  const sandbox = await loadPrograms(programs);
  const run = async (job: unknown): Promise<unknown> => runCoveredJob(job, { sandbox, createDisk, nowMs: () => 0 });
  return {
    language: 'JavaScript',
    assumptions: [],
    directory,
    isSourceOnly: false,
    threads: 1,
    // A sandbox must be stepped from a macrotask.
    run: (job) => new Promise((resolve) => setImmediate(() => resolve(run(job)))),
    close: async () => sandbox.close(),
  };
}
