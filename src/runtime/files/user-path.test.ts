import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { confinedTo, findExecutable, findSource } from './find-program.ts';
import { createTextFiles } from './text-files.ts';
import { expandUserPath } from './user-path.ts';

const home = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-home-')));
const logs = join(home, 'logs');
mkdirSync(logs);
for (const name of ['logs/n1.log', 'private', "'quoted'", 'claude.exe'])
  writeFileSync(join(home, name), '', { mode: 0o755 });
beforeEach(() => void vi.stubEnv('HOME', home));
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
});

test.each([
  ['"C:\\My logs"', 'C:\\My logs'],
  ['/c/logs', 'C:/logs'],
  ['/mnt/d/logs', 'D:/logs'],
  ['/cache/logs', '/cache/logs'],
  ['\\\\?\\C:\\logs', 'C:\\logs'],
  ['\\\\?\\UNC\\server\\share', '\\\\server\\share'],
])('on Windows, %s is %s', (path, expanded) => {
  expect(expandUserPath(home, path, 'win32')).toBe(expanded);
});

test.each(['/c/logs', '~backup', "'quoted'"])('on Linux, %s stays literal', (path) => {
  expect(expandUserPath(home, path, 'linux')).toBe(path);
});

test('~ works for folders and programs, but only inside the allowed folder', () => {
  const files = createTextFiles([logs]);
  expect(files.list('"~/logs"')).toEqual([join(logs, 'n1.log')]);
  expect(findSource(['~/logs/n1.log'], confinedTo(logs))).toEqual([join(logs, 'n1.log')]);
  expect(() => files.read('~/private', () => {})).toThrow('outside the directories');
  expect(() => findSource(['~/private'], confinedTo(logs))).toThrow('only programs in the directory');
});

test('only Windows finds a command without its extension', () => {
  expect(findExecutable([home], 'claude', 'win32')).toBe(join(home, 'claude.exe'));
  expect(findExecutable([home], 'claude', 'linux')).toBeUndefined();
});
