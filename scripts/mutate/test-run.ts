/** One run of tests in the sandbox, in a process of its own so that a mutant cannot affect later runs. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { RUN_FOLDER } from '../testdata/run-folder.ts';
import { HOOKS, RUNNER } from './sandbox.ts';

export interface RunRequest {
  /** Test files, in the order in which they run. */
  readonly files: readonly string[];
  /** The tests to run, each with its limit of CPU seconds. Without this, all tests run and coverage is recorded. */
  readonly limits?: Readonly<Record<string, number>>;
  readonly activeMutant?: string;
}

export interface TestRecord {
  /** `file > suite > test`. */
  readonly name: string;
  readonly file: string;
  readonly cpuSeconds: number;
  /** The mutants whose expression the test evaluated. */
  readonly reached: readonly string[];
  /** The same for the code that ran since the previous test: imports, `describe` bodies and `beforeAll`. */
  readonly reachedBefore: readonly string[];
}

export interface RunResult {
  readonly status: 'passed' | 'failed' | 'timeout';
  /** The test that failed or timed out; a file name if that happened outside a test. */
  readonly culprit?: string;
  readonly message?: string;
  readonly tests: readonly TestRecord[];
  readonly cpuSeconds: number;
}

/** Messages from `test-hooks.ts` to `runner.ts`. */
export type TestEvent = { readonly started: string } | { readonly finished: TestRecord };

export async function runTests(sandbox: string, request: RunRequest): Promise<RunResult> {
  const requestFile = join(sandbox, 'mutation-request.json');
  const resultFile = join(sandbox, 'mutation-result.json');
  writeFileSync(requestFile, JSON.stringify(request));
  rmSync(resultFile, { force: true });
  const child = spawn(process.execPath, [RUNNER, HOOKS, resultFile], {
    cwd: sandbox,
    env: { ...process.env, MUTATION_REQUEST: requestFile, [RUN_FOLDER]: sandbox },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const [errors] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  if (existsSync(resultFile)) return JSON.parse(readFileSync(resultFile, 'utf8')) as RunResult;
  if (/heap out of memory|invalid size error/.test(errors))
    return { status: 'timeout', message: 'out of memory', tests: [], cpuSeconds: 0 };
  throw new Error(`The test runner ended without a result:\n${errors}`);
}
