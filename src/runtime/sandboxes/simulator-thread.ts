/** The body of a simulator thread: loads the programs once, and runs one job at a time. */
import { getHeapStatistics } from 'node:v8';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { invariant } from '../../kernel/invariant.ts';
import type { InvariantFile, Sandbox } from '../../kernel/sandbox.ts';
import type { SimulatorContext } from '../../kernel/simulator-pool.ts';
import { currentThreadPath } from '../thread-time.ts';
import { createDisk } from './disk.ts';
import { loadPrograms } from './languages.ts';
import {
  encodeError,
  HOOK_SLOT,
  type JobRequest,
  type PoolMessage,
  processClockMs,
  type SimulatorStart,
  type ThreadMessage,
} from './thread-messages.ts';
import { WatchedJob } from './watched-job.ts';

type Simulate = (job: unknown, context: SimulatorContext) => unknown;

interface SimulatingTool {
  readonly simulate?: Simulate;
}

type FindTool = (name: string) => SimulatingTool | Promise<SimulatingTool>;

interface Loaded {
  readonly simulate: Simulate;
  readonly sandbox: Sandbox;
  readonly loadInvariants: (() => InvariantFile) | undefined;
  readonly workload: SimulatorContext['workload'];
}

/** Differs from the number of every hook call in a job. */
const LOADING_CALL = -1;

/** Call it from the thread's entry point if `workerData.isSimulator` is set; it returns immediately. */
export function startSimulatorThread(findTool: FindTool): void {
  const start = workerData as SimulatorStart;
  const port = parentPort as MessagePort;
  const reply = (message: ThreadMessage): void => port.postMessage(message);
  // The pool never reads this stream, so its output would accumulate.
  process.stdout.write = (): boolean => true;
  reply({ thread: currentThreadPath() });
  let loading: Promise<Loaded> | undefined;
  const run = async (request: JobRequest): Promise<void> => {
    try {
      loading ??= load(start, findTool);
      const result = await runJob(start, await loading, request);
      reply({ result, heapBytes: getHeapStatistics().used_heap_size });
    } catch (error) {
      reply({ error: encodeError(error) });
    }
  };
  const close = async (): Promise<void> => {
    (await loading?.catch(() => undefined))?.sandbox.close();
    process.exit();
  };
  port.on('message', (message: PoolMessage) => void (message === 'close' ? close() : run(message)));
}

async function load(start: SimulatorStart, findTool: FindTool): Promise<Loaded> {
  const { toolName, programs, invariants, activity } = start;
  const { simulate } = await findTool(toolName);
  invariant(simulate !== undefined, `${toolName} defines a simulate function`);
  const loadInvariants = invariants === undefined ? undefined : await loadWatchedInvariants(invariants, activity);
  const workload =
    start.workload === undefined
      ? undefined
      : (await import('./javascript/user-module.ts')).loadUserModule(start.workload);
  return { simulate, loadInvariants, workload, sandbox: await loadPrograms(programs) };
}

/** Loading evaluates the file's top-level code, which may never end. */
async function loadWatchedInvariants(path: string, activity: Int32Array): Promise<() => InvariantFile> {
  const { loadInvariantFile } = await import('./javascript/invariants.ts');
  activity[HOOK_SLOT] = LOADING_CALL;
  try {
    return await loadInvariantFile(path);
  } finally {
    activity[HOOK_SLOT] = 0;
  }
}

function runJob({ activity, originMs }: SimulatorStart, loaded: Loaded, request: JobRequest): Promise<unknown> {
  const watched = new WatchedJob(activity, request);
  const context: SimulatorContext = {
    sandbox: watched.sandbox(loaded.sandbox),
    createDisk,
    workload: loaded.workload,
    loadInvariants: loaded.loadInvariants && watched.invariants(loaded.loadInvariants),
    nowMs: watched.clock(() => processClockMs() - originMs),
  };
  // A sandbox drains the microtask queue within a step, which is impossible inside a microtask.
  const simulate = async (): Promise<unknown> => await loaded.simulate(request.job, context);
  return new Promise((resolve) => setImmediate(() => resolve(simulate())));
}
