import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const TESTS = `let attempts = 0;
  test('steady', { retry: 4 }, () => {});
  test('racy', { retry: 4 }, () => expect(++attempts).toBe(3));
  test('broken', { retry: 1 }, () => expect(1).toBe(2));`;

test('a run ends with the tests that failed or passed only on a retry, and then the counts', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-reporter-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'a.test.mjs'), TESTS);
  const args = ['run', '--globals', '--reporter', `${ROOT}scripts/count-reporter.ts`];
  const { stdout } = spawnSync(process.execPath, [`${ROOT}node_modules/vitest/vitest.mjs`, ...args], { cwd });
  expect(String(stdout)).toBe(
    '\npassed only on a retry: a.test.mjs > racy (attempt 3)\nfailed: a.test.mjs > broken\n2 passed, 1 failed\n',
  );
});
