/** Tests the built program under the conditions of MCP hosts, containers and WSL. */
import { execFileSync, type SpawnSyncOptions, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { ListRootsRequestSchema } from '@modelcontextprotocol/sdk/types.js';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { Repository } from '../../runtime/services/upgrade/repository.ts';

const EXAMPLES = fileURLToPath(new URL('../../../examples', import.meta.url));
const LOGS = join(EXAMPLES, 'etcd');
const IS_ROOT = process.getuid?.() === 0;
const UNKNOWN_UID = 54_321;

const folder = mkdtempSync(join(tmpdir(), 'quorate-hosts-'));
const program = join(folder, 'dist/quorate.mjs');
const env = { PATH: process.env.PATH ?? '', QUORATE_STATE_DIR: join(folder, 'state') };
beforeAll(async () => {
  cpSync(await builtProgram(), join(folder, 'dist'), { recursive: true });
  for (const path of [folder, join(folder, 'dist')]) chmodSync(path, 0o755);
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Starts a server in the root directory, and returns a function that reads logs through it. */
async function serve(
  flags: string[],
  roots: readonly string[],
  variables = {},
): Promise<(path: string) => Promise<string>> {
  const client = new Client({ name: 'test', version: '1.0.0' }, { capabilities: { roots: {} } });
  client.setRequestHandler(ListRootsRequestSchema, () => ({
    roots: roots.map((root) => ({ uri: pathToFileURL(root).href })),
  }));
  const args = [program, 'serve', ...flags];
  await client.connect(
    new StdioClientTransport({
      command: process.execPath,
      args,
      cwd: '/',
      env: { ...env, ...variables },
      stderr: 'ignore',
    }),
  );
  onTestFinished(() => client.close());
  return async (path) => {
    const { isError, content } = await client.callTool({ name: 'interpret_logs', arguments: { paths: [path] } });
    return isError === true ? JSON.stringify(content) : 'read';
  };
}

function outputOf([file = '', ...args]: readonly string[], options: SpawnSyncOptions = {}): string {
  const { stdout, stderr } = spawnSync(file, args, { env, ...options, encoding: 'utf8' });
  return `${stdout}${stderr}`.replaceAll(/\s+/g, ' ');
}

test('the Desktop bundle skips a missing folder, and names it in a refusal', async () => {
  const gone = join(folder, 'gone');
  const read = await serve(['--files', gone, LOGS], [], { QUORATE_EXTENSION: 'claude-desktop', HOME: EXAMPLES });
  expect(await read('~/etcd')).toBe('read');
  expect(await read(gone)).toContain(`names ${gone}, which is not a directory`);
});

test('a server without a folder reads the current roots of its client', async () => {
  const roots = [LOGS];
  const read = await serve([], roots);
  expect(await read('.')).toBe('read');
  roots[0] = folder;
  expect(await read(LOGS)).toContain('file/not_allowed');
});

test('roots do not override --files', async () => {
  const read = await serve(['--files'], [LOGS]);
  expect(await read(LOGS)).toContain('file/not_allowed');
});

test.each([
  [['--run', join(EXAMPLES, 'register')], '"verdict":"holds"'],
  [['--run', LOGS], 'program/not_allowed'],
  [[], 'is not enabled'],
])('ask runs a test tool only in the folder of --run, case %#', (flags, expected) => {
  const cwd = mkdtempSync(join(folder, 'ask-'));
  const input = { program: [join(EXAMPLES, 'register/register.mjs')], mode: 'simulated', nodes: 3, schedules: 10 };
  const turns = [{ calls: [{ tool: 'test_implementation', input }] }, { answer: { answer: 'Done.' } }];
  writeFileSync(join(cwd, 'model.json'), JSON.stringify({ about: 'Tests a node.', turns }));
  outputOf(
    [process.execPath, program, 'ask', 'Is it correct?', '--backend=scripted:model.json', '--transcript=log', ...flags],
    { cwd },
  );
  expect(readFileSync(join(cwd, 'log'), 'utf8')).toContain(expected);
});

test.runIf(process.platform === 'linux')('below another seccomp listener, the advice names the setting of WSL', () => {
  const wrapper = join(folder, 'with-listener');
  execFileSync('cc', ['-o', wrapper, fileURLToPath(new URL('testdata/with-listener.c', import.meta.url))]);
  const command = [wrapper, process.execPath, program, 'test', join(EXAMPLES, 'vouchers/quorate.yaml')];
  expect(outputOf(command)).toMatch(/another seccomp listener.*networkingMode=nat/);
});

test.runIf(IS_ROOT)('a user without HOME and a passwd entry learns what PostgreSQL needs', () => {
  // The installed Node may be in the home of root.
  const node = join(folder, 'node');
  cpSync(process.execPath, node);
  const cwd = join(folder, 'payments');
  cpSync(join(EXAMPLES, 'payments'), cwd, { recursive: true });
  const options = { cwd, uid: UNKNOWN_UID, gid: UNKNOWN_UID, env: { PATH: `${folder}:/usr/bin:/bin` } };
  expect(outputOf([node, program, 'test'], options)).toContain(`useradd --create-home --uid ${UNKNOWN_UID}`);
});

test('the advice for a repository of another user is about its owner', async () => {
  const project = mkdtempSync(join(folder, 'project-'));
  execFileSync('git', ['init', '--quiet', project]);
  // CI runners trust every directory in their configuration.
  for (const name of ['GIT_CONFIG_GLOBAL', 'GIT_CONFIG_SYSTEM']) vi.stubEnv(name, '/dev/null');
  vi.stubEnv('GIT_TEST_ASSUME_DIFFERENT_OWNER', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(Repository.containing(project, 'HEAD')).rejects.toMatchObject({
    failure: { message: expect.stringContaining('git config'), nextStep: expect.stringContaining('as the owner') },
  });
});
