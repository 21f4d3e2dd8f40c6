/** Implements `Programs.openSimulator`: applies the rules for starting programs, builds the program and creates the pool. */
import { availableParallelism } from 'node:os';
import { SIMULATED_TMPDIR } from '../../kernel/simulated-disk.ts';
import type { SimulatorPool, SimulatorRequest } from '../../kernel/simulator-pool.ts';
import { findModule, findSource, isDirectory, type ProgramScope } from '../files/find-program.ts';
import type { Launch } from '../sandboxes/language.ts';
import { prepareProgram } from '../sandboxes/languages.ts';
import { createThreadPool } from '../sandboxes/thread-pool.ts';
import { STEP_CPU_MAX_MS } from '../sandboxes/watchdog.ts';
import { threadEntry } from '../thread-entry.ts';
import { programEnvironment } from './program-environment.ts';

/** Valid only when running from source; a bundle passes its own entry file in the scope. */
const SOURCE_SCRIPT = '../../app/bin/quorate.ts';
/** Applies only to a caller with a timeout. A first Go build can take minutes on a busy machine. */
const BUILD_TIMEOUT_MS = 120_000;

export async function openSimulator(
  request: SimulatorRequest,
  scope: ProgramScope,
  createScratchDirectory: () => string,
): Promise<SimulatorPool> {
  const { directory, isConfined, simulator = {} } = scope;
  const command = findSource(request.command, scope);
  const invariants = request.invariants === undefined ? undefined : findModule('invariants', request.invariants, scope);
  const workload = request.workload === undefined ? undefined : findModule('workload', request.workload, scope);
  const environment = programEnvironment(process.env, { temporaryFolder: SIMULATED_TMPDIR }) as Launch['environment'];
  const scratchDirectory = createScratchDirectory();
  const buildTimeoutMs = scope.timeLimitMs === undefined ? undefined : BUILD_TIMEOUT_MS;
  const launch = { command, directory, environment, scratchDirectory, isConfined, buildTimeoutMs };
  const prepared = await prepareProgram(launch);
  const { script = new URL(SOURCE_SCRIPT, import.meta.url).href, stepCpuMaxMs = STEP_CPU_MAX_MS } = simulator;
  const { threadsMax = Number.POSITIVE_INFINITY } = simulator;
  const threads = Math.max(1, Math.min(request.threads ?? availableParallelism(), threadsMax));
  const pool = createThreadPool({
    setup: { ...prepared, script, toolName: request.toolName, invariants, workload },
    entry: threadEntry(script),
    environment: programEnvironment(process.env),
    threads,
    stepCpuMaxMs,
  });
  const { language, assumptions } = prepared.build;
  return { ...pool, language, assumptions, directory, threads, isSourceOnly: isDirectory(command[0] ?? '') };
}
