/**
 * The process that `test-run.ts` starts. Tests run in a worker thread, and the main thread ends the process at the first
 * failure or when a test exceeds its limit. Limits are in CPU time, so a busy machine does not turn survivors into
 * timeouts.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { BroadcastChannel } from 'node:worker_threads';
import { BaseSequencer, type Reporter, startVitest, type TestSpecification } from 'vitest/node';
import type { RunRequest, RunResult, TestEvent, TestRecord } from './test-run.ts';

const OUTSIDE_TEST_CPU_SECONDS_MAX = 30;
const RESIDENT_BYTES_MAX = 3 * 2 ** 30;
/** A test that waits forever uses no CPU, so it needs a wall-clock limit. */
const WAIT_MS_MAX = 600_000;

const [hooks = '', resultFile = ''] = process.argv.slice(2);
const { files, limits } = JSON.parse(readFileSync(process.env.MUTATION_REQUEST ?? '', 'utf8')) as RunRequest;
const tests: TestRecord[] = [];
let running: string | undefined;
let runningSince = 0;

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function finish(status: RunResult['status'], culprit?: string, message?: string): void {
  writeFileSync(resultFile, JSON.stringify({ status, culprit, message, tests, cpuSeconds: cpuSeconds() }));
  // An orderly exit would wait for the worker, which may be in an endless loop.
  process.kill(process.pid, 'SIGKILL');
}

function fail(culprit: string, message = ''): void {
  finish(/^(Test|Hook) timed out/.test(message) ? 'timeout' : 'failed', culprit, message);
}

const channel = new BroadcastChannel('mutation');
channel.onmessage = (message) => {
  const event = (message as { data: TestEvent }).data;
  running = 'started' in event ? event.started : undefined;
  runningSince = cpuSeconds();
  if ('finished' in event) tests.push(event.finished);
};

setInterval(() => {
  if (limits === undefined) return;
  const limit = limits[running ?? ''] ?? OUTSIDE_TEST_CPU_SECONDS_MAX;
  if (cpuSeconds() - runningSince > limit) finish('timeout', running, `more than ${limit.toFixed(1)} CPU seconds`);
  if (process.memoryUsage.rss() > RESIDENT_BYTES_MAX) finish('timeout', running, 'out of memory');
}, 200);

const reporter: Reporter = {
  onTestCaseResult(test) {
    const { state, errors } = test.result();
    if (state === 'failed') fail(`${relative('.', test.module.moduleId)} > ${test.fullName}`, errors[0]?.message);
  },
  onTestModuleEnd(module) {
    if (module.state() === 'failed') fail(relative('.', module.moduleId), module.errors()[0]?.message);
  },
  onTestRunEnd(modules, errors) {
    if (errors.length > 0) finish('failed', undefined, errors[0]?.message);
    if (modules.length !== files.length) throw new Error(`${modules.length} of ${files.length} test files ran`);
    // The last events of the worker may still be queued.
    setTimeout(() => finish('passed'), 50);
  },
};

class InRequestedOrder extends BaseSequencer {
  override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    const position = ({ moduleId }: TestSpecification): number => files.indexOf(relative('.', moduleId));
    return specifications.toSorted((a, b) => position(a) - position(b));
  }
}

await startVitest('test', [], {
  config: false,
  watch: false,
  cache: false,
  update: 'none',
  include: [...files],
  setupFiles: [resolve(hooks)],
  pool: 'threads',
  maxWorkers: 1,
  isolate: false,
  bail: 1,
  testTimeout: WAIT_MS_MAX,
  hookTimeout: WAIT_MS_MAX,
  reporters: [reporter],
  sequence: { sequencer: InRequestedOrder },
  experimental: { fsModuleCache: true, fsModuleCachePath: resolve('mutation-cache') },
});
