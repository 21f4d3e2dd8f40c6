/**
 * Git for Windows converts line endings to CRLF by default. `.gitattributes` prevents that, and the build also accepts
 * sources that have CRLF anyway.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

const run = (cwd: string, program: string, ...args: string[]): string =>
  execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' });

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-crlf-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('a checkout with core.autocrlf=true has LF line endings', () => {
  const checkout = temporaryFolder();
  const paths = ['.ci/run', 'agent.md', 'src/app/bin/quorate.ts', 'src/engines/harness/testdata/raft.py'];
  run(ROOT, 'git', '-c', 'core.autocrlf=true', 'checkout-index', `--prefix=${checkout}/`, ...paths);
  expect(paths.filter((path) => readFileSync(join(checkout, path), 'utf8').includes('\r'))).toEqual([]);
});

test('sources with CRLF line endings build the same modules and a working program', () => {
  const copy = temporaryFolder();
  const tracked = run(ROOT, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0');
  const deleted = run(ROOT, 'git', 'ls-files', '-z', '--deleted').split('\0');
  for (const path of tracked.filter((each) => !deleted.includes(each))) {
    const bytes = readFileSync(join(ROOT, path));
    mkdirSync(dirname(join(copy, path)), { recursive: true });
    writeFileSync(join(copy, path), bytes.includes(0) ? bytes : String(bytes).replaceAll(/\r?\n/g, '\r\n'));
  }
  symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'));
  run(copy, 'npm', 'run', 'build');

  const generated = readdirSync(join(copy, 'src'), { recursive: true, encoding: 'utf8' })
    .map((path) => `src/${path}`)
    .filter((path) => path.endsWith('.generated.ts') && !tracked.includes(path));
  // The first line is a hash of the source bytes.
  const body = (root: string, path: string): string => readFileSync(join(root, path), 'utf8').replace(/.*\n/, '');
  expect(generated).toContain('src/app/mcp/prompts.generated.ts');
  expect(generated.filter((path) => body(copy, path) !== body(ROOT, path))).toEqual([]);

  const quorate = (command: string): string => run(copy, './dist/quorate.mjs', ...command.split(' '));
  expect(quorate('solve consensus --nodes 5 --failures 2')).toContain('Raft on 5 nodes');
  // This command reads eval cases from the checkout at run time.
  expect(quorate('eval quorum-two-nodes')).toMatch(/1 of 1|100/);
});
