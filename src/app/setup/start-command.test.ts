import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import { startCommand } from './start-command.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-start-'));
const INSTALLED = { node: '/usr/bin/node', program: '/opt/quorate/quorate.mjs' };

test('uses absolute paths, brief results and the allowed directories', () => {
  expect(startCommand(INSTALLED, [])).toEqual({
    command: '/usr/bin/node',
    args: ['/opt/quorate/quorate.mjs', 'serve', '--answers', 'brief'],
  });
  expect(startCommand(INSTALLED, [folder, '.']).args.slice(4)).toEqual(['--files', folder, '--files', process.cwd()]);
});

test('replaces a versioned Homebrew path with its stable symlink', () => {
  const version = join(folder, 'Cellar/node@22/22.1.0/bin');
  mkdirSync(version, { recursive: true });
  mkdirSync(join(folder, 'opt'));
  writeFileSync(join(version, 'node'), '');
  const node = join(version, 'node');
  expect(startCommand({ ...INSTALLED, node }, []).command).toBe(node);
  symlinkSync('../Cellar/node@22/22.1.0', join(folder, 'opt/node@22'));
  expect(startCommand({ ...INSTALLED, node }, []).command).toBe(join(folder, 'opt/node@22/bin/node'));
});

test.each([
  ['/home/ada/.npm/_npx/1f/node_modules/quorate/dist/quorate.mjs', 'package runner'],
  ['C:\\Users\\ada\\AppData\\Local\\npm-cache\\_npx\\1f\\node_modules\\quorate\\dist\\quorate.mjs', 'package runner'],
  ['/home/ada/.cache/pnpm/dlx/1f/node_modules/quorate/dist/quorate.mjs', 'package runner'],
  ['/tmp/bunx-0-quorate@latest/node_modules/quorate/dist/quorate.mjs', 'package runner'],
  ['/home/ada/quorate/src/bin/quorate.ts', 'not its source'],
])('rejects %s as the program for a host', (program, reason) => {
  expect(attempt(() => startCommand({ ...INSTALLED, program }, []))).toMatchObject({
    ok: false,
    failure: { code: 'host/unfit_program', path: program, message: expect.stringContaining(reason) },
  });
});

test('rejects a directory that does not exist', () => {
  expect(attempt(() => startCommand(INSTALLED, [join(folder, 'none')]))).toMatchObject({
    ok: false,
    failure: { code: 'input/invalid', path: '--files' },
  });
});
