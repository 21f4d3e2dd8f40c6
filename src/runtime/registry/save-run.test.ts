/** A computed result is returned even if it cannot be stored. */
import { writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { registry } from '../../../tools/index.ts';
import { createFileRunStore } from '../store/run-store.ts';
import { createInProcessExecutor } from '../threads/in-process-executor.ts';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-keep-'));
  writeFileSync(join(folder, 'a-file'), '');
});
afterAll(() => rm(folder, { recursive: true }));

const manyKeys = Array.from({ length: 5_000 }, (_, index) => `user:${index}`);

test.each([
  ['solve_problem', { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 }],
  ['plan_partitions', { nodes: ['a', 'b', 'c'], keys: manyKeys, response_format: 'detailed' }],
])('%s succeeds without a usable store and reports what was not stored', async (name, input) => {
  const runs = createFileRunStore({ directory: join(folder, 'a-file', 'runs'), nowMs: Date.now });
  const outcome = await createInProcessExecutor({ registry, runs, nowMs: Date.now }).call(name, input);
  expect(outcome).toMatchObject({ ok: true });
  const steps = outcome.ok ? (outcome.value.next_steps as string[]) : [];
  expect(steps[0]).toMatch(/Not stored: .*ENOTDIR.*Set QUORATE_STATE_DIR to a writable directory\.$/);
});
