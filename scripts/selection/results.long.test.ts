import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startVitest } from 'vitest/node';
import { hasPassedEveryTest } from './results.ts';

const FILES = {
  passed: "test('a', () => {});",
  skipped: "test.skip('a', () => {});",
  'skipped-suite': "test('a', () => {}); describe.runIf(false)('b', () => test('c', () => {}));",
  'skipped-at-run-time': "test('a', () => {}); test('b', ({ skip }) => skip());",
};

test('a file with a skipped test has not passed', async () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-skips-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, source] of Object.entries(FILES)) writeFileSync(join(root, `${name}.test.mjs`), source);
  const options = { root, run: true, globals: true, isolate: false, maxWorkers: 1, reporters: [{}] };
  const modules = (await startVitest('test', [], { ...options, config: false })).state.getTestModules();
  expect(modules.filter((module) => module.ok())).toHaveLength(4);
  expect(modules.filter(hasPassedEveryTest).map((module) => module.relativeModuleId)).toEqual(['passed.test.mjs']);
});
