import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, realpathSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import { createDisk } from '../disk.ts';
import type { Launch } from '../language.ts';
import { type GoBuild, go } from './go.ts';
import { BUILD_TIMEOUT_MS, GO_COMMAND, launchIn, SKIP_GO, writeModule } from './testdata/toolchain.ts';

const MAIN = 'package main\n\nvar word = "plain"\n\nfunc main() { println(word) }\n';
const LOGRUS = 'github.com/sirupsen/logrus';
const WITHOUT_GO = { environment: { PATH: '' } };

let root: string;

beforeAll(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'go-prepare-')));
});

afterAll(() => rmSync(root, { recursive: true }));

function prepare(directory: string, command: string[], changes?: Partial<Launch>): Promise<GoBuild | undefined> {
  return go.prepare(launchIn(root, directory, command, changes));
}

async function refusal(preparing: Promise<unknown>): Promise<string> {
  const error = await preparing.catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(NotSimulatable);
  return (error as Error).message;
}

/** Runs a program that ends in its first step, and returns its standard error. */
async function logOf(build: GoBuild | undefined): Promise<string[]> {
  const lines: string[] = [];
  const sandbox = await go.load(build as GoBuild);
  const callbacks = { send: vi.fn(), log: (line: string) => lines.push(line), exited: vi.fn(), hung: vi.fn() };
  sandbox.start({ index: 0, seed: 1, files: createDisk([]).mount(), ...callbacks }).step(0);
  sandbox.close();
  return lines;
}

function buildBinary(directory: string, ...args: string[]): string {
  execFileSync('go', ['build', '-buildvcs=false', '-o', 'node', ...args], { cwd: directory });
  return join(directory, 'node');
}

describe('without a Go toolchain', () => {
  it('ignores other programs', async () => {
    const directory = writeModule(root, { 'node.py': 'print(1)\n', 'library.go': 'package library\n' });
    for (const program of [process.execPath, join(directory, 'node.py'), directory]) {
      expect(await prepare(directory, [program], WITHOUT_GO)).toBeUndefined();
    }
  });

  it('asks for Go to be installed', async () => {
    const directory = writeModule(root, { 'main.go': MAIN });
    expect(await refusal(prepare(directory, [directory], WITHOUT_GO))).toContain('install Go 1.21 or later');
  });

  it('stops a go command that never ends when the call is canceled', async () => {
    const directory = writeModule(root, {});
    const command = join(directory, 'go');
    writeFileSync(command, '#!/bin/sh\nexec tail -f /dev/null\n', { mode: 0o755 });
    await expect(prepare(directory, [command, 'run', '.'], { signal: AbortSignal.timeout(10) })).rejects.toThrow(
      'interrupted',
    );
  });
});

describe.skipIf(SKIP_GO)('Go source', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('follows the flags and arguments of go run, and leaves the directory unchanged', async () => {
    const directory = writeModule(root, { 'cmd/main.go': MAIN });
    const command = [GO_COMMAND, 'run', '-race', '-ldflags', '-s -X=main.word=linked', './cmd', 'a.go', '-b'];
    const build = await prepare(directory, command, { isConfined: true });
    expect(build?.argv).toEqual(['cmd', 'a.go', '-b']);
    expect(build?.assumptions[0]).toContain('The Go source in cmd ');
    expect(await logOf(build)).toEqual(['linked']);
    expect(readdirSync(join(directory, 'cmd'))).toEqual(['main.go']);
  });

  it.each([
    [
      'a compile error',
      { 'main.go': 'package main\n\nfunc main() { missing() }\n' },
      'main.go:3:15: undefined: missing',
    ],
    ['a missing package', { 'main.go': 'package main\n\nimport _ "example.com/node/a"\n' }, 'example.com/node/a'],
    [
      'a file for some platforms',
      { 'main.go': MAIN, 'a.go': '//go:build !wasm\n\npackage main\n' },
      'a.go in example.com/node',
    ],
    ['cgo', { 'main.go': MAIN, 'a.go': 'package main\n\nimport "C"\n' }, 'example.com/node uses cgo'],
  ])('refuses %s', async (_name, files, clause) => {
    const directory = writeModule(root, files);
    const environment = { ...(process.env as Record<string, string>), CGO_ENABLED: '1' };
    expect(await refusal(prepare(directory, [directory], { environment }))).toContain(clause);
  });

  it.each([
    [['-exec', 'wrapper', '.'], 'the flag -exec'],
    [['example.com/node@latest'], 'not a local package'],
    [['-C', 'missing', '.'], 'does not exist'],
    [['./library'], 'not a main package'],
    [[], 'no package'],
  ])('refuses go run %j', async (args, clause) => {
    const directory = writeModule(root, { 'library/a.go': 'package library\n' });
    expect(await refusal(prepare(directory, [GO_COMMAND, 'run', ...args]))).toContain(clause);
  });

  it('builds a version of logrus that does not know wasip1', async () => {
    const directory = writeModule(root, {
      'go.mod': `module example.com/node\ngo 1.21\nrequire ${LOGRUS} v1.9.0\n`,
      'main.go': `package main\n\nimport "${LOGRUS}"\n\nfunc main() { println(logrus.IsTerminal) }\n`,
      'vendor/modules.txt': `# ${LOGRUS} v1.9.0\n## explicit\n${LOGRUS}\n`,
      [`vendor/${LOGRUS}/terminal_check_notappengine.go`]:
        '//go:build !nacl\n\npackage logrus\n\nvar IsTerminal = unixOnly()\n',
      [`vendor/${LOGRUS}/terminal_check_no_terminal.go`]:
        '//go:build nacl\n\npackage logrus\n\nvar IsTerminal = false\n',
    });
    expect(await logOf(await prepare(directory, [directory]))).toEqual(['false']);
  });

  it('refuses a package outside a confined directory', async () => {
    const directory = join(writeModule(root, { 'main.go': MAIN, 'inner/a.txt': '' }), 'inner');
    expect(await refusal(prepare(directory, [GO_COMMAND, 'run', '..'], { isConfined: true }))).toContain('outside');
  });
});

describe.skipIf(SKIP_GO)('a Go binary', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('is rebuilt from the files that it was built from', async () => {
    const directory = writeModule(root, {
      'a.go': 'package main\n\nfunc main() { println(word) }\n',
      'b.go': 'package main\n\nfunc main() {}\n',
      'word.go': 'package main\n\nconst word = "listed"\n',
    });
    expect(await logOf(await prepare(root, [buildBinary(directory, 'a.go', 'word.go')]))).toEqual(['listed']);
  });

  it('is rebuilt from the module cache', async () => {
    const cache = mkdtempSync(join(root, 'cache-'));
    const directory = join(cache, 'node@v1.0.0');
    renameSync(writeModule(root, { 'cmd/main.go': MAIN }), directory);
    const environment = { ...(process.env as Record<string, string>), GOMODCACHE: cache };
    expect(await logOf(await prepare(root, [buildBinary(directory, './cmd')], { environment }))).toEqual(['plain']);
  });

  it('is refused unless its source is present, allowed and not newer', async () => {
    const directory = writeModule(root, {
      'cmd/main.go': 'package main\n\nimport "example.com/node/library"\n\nfunc main() { println(library.Word) }\n',
      'library/word.go': 'package library\n\nconst Word = "nearby"\n',
    });
    const elsewhere = mkdtempSync(join(root, 'bin-'));
    const binary = join(elsewhere, 'node');
    renameSync(buildBinary(directory, './cmd'), binary);
    expect(await refusal(prepare(elsewhere, [binary], { isConfined: true }))).toContain('outside');
    expect(await refusal(prepare(elsewhere, [binary], WITHOUT_GO))).toContain('install Go');

    // The recorded paths are now wrong, as they are with -trimpath.
    const moved = `${directory}-moved`;
    renameSync(directory, moved);
    expect(await refusal(prepare(elsewhere, [binary]))).toContain('the Go source of node was not found');
    expect(await logOf(await prepare(moved, [binary]))).toEqual(['nearby']);

    const later = new Date(Date.now() + 60_000);
    utimesSync(join(moved, 'library', 'word.go'), later, later);
    expect(await refusal(prepare(moved, [binary]))).toBe(
      `${join('library', 'word.go')} is newer than node; rebuild the binary`,
    );
  });
});
