/** Simulates JavaScript nodes on the current thread, because starting a simulator thread from source takes seconds. */
import { dirname } from 'node:path';
import { registry } from '../../../../tools/index.ts';
import { runCoveredJob } from '../../../../tools/test-implementation/modes/simulated/coverage.ts';
import type { Sandbox } from '../../../kernel/sandbox.ts';
import { SIMULATED_TMPDIR } from '../../../kernel/simulated-disk.ts';
import type { SimulatorPool, SimulatorRequest } from '../../../kernel/simulator-pool.ts';
import { createInProcessExecutor } from '../../../runtime/threads/in-process-executor.ts';
import { createMemoryRunStore } from '../../../runtime/store/memory-run-store.ts';
import { NO_PROGRAMS } from '../../../runtime/programs/no-programs.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import { createDisk } from '../../../runtime/sandboxes/disk.ts';
import { loadLanguage, prepareProgram } from '../../../runtime/sandboxes/languages.ts';

export function createSimulatingExecutor(): ToolExecutor {
  const programs = { ...NO_PROGRAMS, openSimulator, close: () => {} };
  return createInProcessExecutor({ registry, programs, runs: createMemoryRunStore(), nowMs: () => 0 });
}

async function openSimulator({ command }: SimulatorRequest): Promise<SimulatorPool> {
  const directory = dirname(command[0] ?? '');
  const environment = { TMPDIR: SIMULATED_TMPDIR };
  const launch = { command, directory, environment, scratchDirectory: directory, isConfined: true };
  const { languageId, build } = await prepareProgram(launch);
  const sandbox: Sandbox = await (await loadLanguage(languageId)).load(build);
  const simulate = async (job: unknown): Promise<unknown> => runCoveredJob(job, { sandbox, createDisk, nowMs: () => 0 });
  return {
    ...build,
    directory,
    isSourceOnly: false,
    threads: 1,
    // A sandbox cannot run inside a microtask.
    run: (job) => new Promise((resolve) => setImmediate(() => resolve(simulate(job)))),
    close: async () => sandbox.close(),
  };
}
