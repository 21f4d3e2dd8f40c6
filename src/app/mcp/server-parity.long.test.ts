/**
 * Compares the built server with in-process calls, which serialize nothing and have no cache. Each call goes to the
 * server twice, so that the second one reads what the first has cached.
 */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { IS_FULL_SIZE } from '../../../scripts/testdata/test-size.ts';
import { registry } from '../../../tools/index.ts';
import { sampleMessage } from '../../../tools/interpret-logs/testdata/sample-message.ts';
import { LOG_FORMATS } from '../../catalog/products/log-formats.ts';
import { confinedTo } from '../../runtime/files/find-program.ts';
import { createTextFiles } from '../../runtime/files/text-files.ts';
import { createPrograms } from '../../runtime/programs/programs.ts';
import { createMemoryRunStore } from '../../runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../runtime/threads/in-process-executor.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import { expectsFailure, withPaths } from '../evals/arms/offline-arm.ts';
import { writeCaseFile } from '../evals/cases/write-case-file.ts';
import { allCases, sampleOf } from '../evals/testdata/answer-keys.ts';
import { connectToChild, startChild } from './testdata/child-server.ts';
import type { ContractClient } from './testdata/contract-client.ts';
import { expectFailure } from './testdata/contract-suite.ts';

const CALL_SECONDS = 600;
/** More schedules of a node would cost time, and send no other kind of data. */
const NODE_SCHEDULES = 3;

/** Programs are slow to start, so generated cases with programs are sampled unless `FULL_TESTS=1`. */
const SAMPLE = new Set(sampleOf(allCases));
const CASES = allCases.filter((each) =>
  each.calls.some(({ tool }) => SAMPLE.has(each) || registry.find(tool).startsPrograms !== true),
);

let folder: string;
let client: ContractClient;
let executor: ToolExecutor;

beforeAll(async () => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-parity-')));
  const program = join(await builtProgram(), 'quorate.mjs');
  const simulator = { script: pathToFileURL(program).href, threadsMax: 1 };
  const programs = createPrograms({ ...confinedTo(folder), simulator });
  const files = createTextFiles([folder]);
  executor = createInProcessExecutor({ registry, runs: createMemoryRunStore(), nowMs: () => 0, files, programs });
  const server = startChild(
    [program, 'serve', '--files', folder, '--run', folder, '--limit', `call_seconds=${CALL_SECONDS}`],
    {
      QUORATE_STATE_DIR: join(folder, 'state'),
    },
  );
  client = await connectToChild(server, '2025-11-25');
  return async () => {
    await client.close();
    server.child.kill('SIGTERM');
    await Promise.all([server.exit, executor.close()]);
    rmSync(folder, { recursive: true });
  };
});

test.each(LOG_FORMATS)('each log message of $id', async ({ id, rows }) => {
  for (const [index, [, pattern, { explanation } = {}]] of rows.entries()) {
    const path = join(folder, 'logs', id, `${index}.log`);
    const message = sampleMessage(pattern, explanation?.mode);
    writeCaseFile(path, [1, 2, 3].map((second) => `2026-01-01T00:00:0${second}Z WARN ${message}\n`).join(''));
    await compareCalls('interpret_logs', { paths: [path] });
    // A query reads the cached line index.
    if (index === 0) await compareCalls('interpret_logs', { paths: [path], query: { match: 'WARN' } });
  }
});

test.each(CASES)('the reference calls of $topic: $id', async (each) => {
  const directory = join(folder, each.id);
  const files = [each, ...each.calls].flatMap((owner) => Object.entries(owner.files ?? {}));
  for (const [name, text] of files) writeCaseFile(join(directory, name), text);
  const names = files.map(([name]) => name);
  for (const call of each.calls) {
    const input = withPaths(call.input, names, directory);
    const isReduced = each.topic === 'programs' && !IS_FULL_SIZE;
    await compareCalls(call.tool, isReduced ? { ...input, schedules: NODE_SCHEDULES } : input, expectsFailure(call));
  }
});

async function compareCalls(tool: string, input: Record<string, unknown>, mayFail = false): Promise<void> {
  const expected = await executor.call(tool, input);
  if (!expected.ok) expect(mayFail, expected.failure.message).toBe(true);
  for (const round of [1, 2]) {
    const result = await client.callTool(tool, input, { timeout: CALL_SECONDS * 1000 });
    const actual = expect(
      result.structuredContent ?? result.content,
      `call ${round} of ${JSON.stringify(input).slice(0, 200)}`,
    );
    if (!expected.ok) expectFailure(result, expected.failure.code);
    // A service runs as real processes, so its times and ports vary.
    else if (tool === 'test_service') actual.toMatchObject({ verdict: expected.value.verdict });
    else actual.toEqual(expected.value);
  }
}
