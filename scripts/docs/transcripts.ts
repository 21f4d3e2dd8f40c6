/** Runs the transcripts in the docs with the bundle. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { examplesOf, followPage } from '../../e2e/transcript.ts';
import { SKIP_GO } from '../../src/runtime/sandboxes/go/testdata/toolchain.ts';
import { SERVICE_MODE } from '../../tools/test-service/mode.ts';
import { builtProgram } from '../build/testdata/built-program.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const read = (path: string): string => readFileSync(ROOT + path, 'utf8');

/** `npm run smoke` follows the tutorial, with the tarball. */
const PAGES = [
  'README.md',
  ...readdirSync(`${ROOT}docs`, { recursive: true, encoding: 'utf8' }).map((name) => `docs/${name}`),
].filter((path) => path.endsWith('.md') && path !== 'docs/start/tutorial.md' && examplesOf(read(path)).length > 0);

/** Tests either the pages that run a service or the others, because they depend on different code. */
export async function testTranscripts({ ofServices }: { readonly ofServices: boolean }): Promise<void> {
  const pages = PAGES.filter(
    (path) => examplesOf(read(path)).some(({ command }) => runsService(command)) === ofServices,
  );
  const scratch = mkdtempSync(join(tmpdir(), 'quorate-readme-'));
  const program = join(await builtProgram(), 'quorate.mjs');
  afterAll(() => rmSync(scratch, { recursive: true, force: true }));

  // Examples import the library by its package name.
  const installed = join(scratch, 'node_modules/quorate');
  mkdirSync(installed, { recursive: true });
  cpSync(`${ROOT}package.json`, join(installed, 'package.json'));
  symlinkSync(dirname(program), join(installed, 'dist'));

  /** Returns stdout and stderr, regardless of the exit code. */
  function runInShell(command: string, folder: string): string {
    const script = `quorate() { ${process.execPath} ${program} "$@"; }; { ${command}; } 2>&1; true`;
    const env = {
      ...process.env,
      NO_COLOR: '1',
      COLUMNS: undefined,
      QUORATE_STATE_DIR: scratch,
      NODE_PATH: `${ROOT}node_modules`,
    };
    return execFileSync('bash', ['-c', script], { cwd: folder, env, encoding: 'utf8' });
  }

  test.for(pages)('the transcripts in %s', async (path, { skip }) => {
    skip(SKIP_GO && read(path).includes('$ quorate example hashicorp-raft'), 'needs Go');
    const folder = mkdtempSync(join(scratch, 'page-'));
    cpSync(`${ROOT}examples`, join(folder, 'examples'), { recursive: true });
    expect(await followPage(read(path), folder, runInShell)).not.toEqual([]);
  });
}

/** Whether a documented command is a scan, or uses an example whose test file describes a service. */
function runsService(command: string): boolean {
  const name = /(?<=quorate example |\bexamples\/)[\w-]+/.exec(command)?.[0];
  const file = new URL(`../../examples/${name}/quorate.yaml`, import.meta.url);
  return (
    command.includes('quorate scan') ||
    (existsSync(file) && SERVICE_MODE.describes?.(parse(readFileSync(file, 'utf8'))) === true)
  );
}
