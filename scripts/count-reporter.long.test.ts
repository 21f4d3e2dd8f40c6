import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../', import.meta.url));

test.each([
  ["test.skip('b', () => {})", 'skipped: a.test.mjs > b\n1 passed, 0 failed, 1 skipped'],
  ["test('b', () => expect(1).toBe(2))", 'failed: a.test.mjs > b\n1 passed, 1 failed, 0 skipped'],
])('a run names %s, and ends with the counts', (source, expected) => {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-reporter-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'a.test.mjs'), `test('a', () => {}); ${source}`);
  const args = ['run', '--globals', '--reporter', `${ROOT}scripts/count-reporter.ts`];
  const { stdout } = spawnSync(process.execPath, [`${ROOT}node_modules/vitest/vitest.mjs`, ...args], { cwd });
  expect(String(stdout)).toBe(`\n${expected}\n`);
});
