/** Forwards to the built program on this machine, through a shell script. `npm run e2e -- linux` uses real transports. */

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { registry } from '../../../tools/index.ts';
import { renderOutcome } from '../../runtime/registry/call-tool.ts';
import { createFileRunStore } from '../../runtime/store/run-store.ts';
import type { CallOptions } from '../../runtime/threads/tool-executor.ts';
import { forwardCommand } from '../cli/forward-command.ts';
import { ForwardingExecutor } from './forwarding-executor.ts';

const program = join(await builtProgram(), 'quorate.mjs');
const WORKING = 'exec "$@"';
const RAFT = { program: ['./raft.mjs'], mode: 'simulated', faults: [], schedules: 2, threads: 1 };
let home: string;
let project: string;
let env: Record<string, string>;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'quorate-linux-'));
  project = join(home, `Ada's "new", shop`);
  env = { PATH: `${home}:${process.env.PATH}`, HOME: home, QUORATE_LINUX: join(home, 'prefix') };
  cpSync('examples/raft', project, { recursive: true });
  writeScript(
    'quorate',
    `echo $$ > ${home}/pid; QUORATE_STATE_DIR=${home}/linux exec ${process.execPath} ${program} "$@"`,
  );
  writeScript('prefix', WORKING);
});

afterEach(() => {
  vi.useRealTimers();
  rmSync(home, { recursive: true, force: true });
});

function writeScript(name: string, body: string): void {
  writeFileSync(join(home, name), `#!/bin/sh\nPATH=${home}:$PATH\n${body}\n`, { mode: 0o755 });
}

function startExecutor(options: object = { programsFolder: project }) {
  const executor = new ForwardingExecutor(registry, env, {
    workerScript: pathToFileURL(program).href,
    stateDirectory: home,
    ...options,
  });
  onTestFinished(() => executor.close());
  const call = async (args: object = { nodes: 0 }, callOptions: CallOptions = {}): Promise<string> =>
    renderOutcome(await executor.call('test_implementation', args, callOptions));
  return { executor, call };
}

function quorate(args: readonly string[], { platform = 'darwin', input = '' } = {}) {
  const emulation = `--import=data:text/javascript,Object.defineProperty(process,"platform",{value:"${platform}"})`;
  return spawnSync(process.execPath, [emulation, program, ...args], { cwd: project, env, input, encoding: 'utf8' });
}

const bridgePid = (): number => Number(readFileSync(join(home, 'pid'), 'utf8'));

test('each broken prefix gives its cause, and the next call works', async () => {
  const { call } = startExecutor();
  const files = readdirSync(project);
  for (const [script, cause] of [
    ['echo Host is down >&2; exit 255', /ended before quorate replied\ngot exit code 255, after "Host is down"/],
    ['"$@" < /dev/null', /does not forward its standard input/],
    [`sed -u 's/"version":"/&9/' | "$@"`, /another version of quorate/],
  ] as const) {
    writeScript('prefix', script);
    expect(await call()).toMatch(cause);
  }
  rmSync(join(home, 'prefix'));
  expect(await call()).toMatch(/cannot be started\ngot spawn .* ENOENT/);
  writeScript('prefix', `printf 'Welcome\\n{"motd":1}\\n{ no newline'; ${WORKING}`);
  env.QUORATE_LINUX_MOUNT = `${project}=${home}/copy`;
  expect(await call()).toMatch(/cannot open the project\ngot ENOENT/);
  cpSync(project, join(home, 'copy'), { recursive: true });
  expect(await call()).toContain('not a copy');
  env.QUORATE_LINUX_MOUNT = '';
  expect(await call()).toMatch(/^input\/invalid: .*nodes/);
  expect(readdirSync(project)).toEqual(files);
});

test('a prefix that hangs or dies ends the call, and the next call connects again', async () => {
  const { call } = startExecutor();
  const timeOut = async (pending: Promise<string>): Promise<void> => {
    await vi.waitFor(() => expect(vi.getTimerCount()).toBeGreaterThan(0), 30_000);
    await vi.advanceTimersByTimeAsync(36_000);
    expect(await pending).toContain('does not respond');
  };
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  writeScript('prefix', 'sleep 1000');
  await timeOut(call());
  writeScript('prefix', WORKING);
  expect(await call()).toContain('input/invalid');
  process.kill(bridgePid(), 'SIGSTOP');
  await timeOut(call());
  vi.useRealTimers();
  const progress = vi.fn().mockImplementationOnce(() => process.kill(bridgePid(), 'SIGKILL'));
  expect(await call(RAFT, { progress })).toContain('ended during the test\ngot SIGKILL');
  expect(await call()).toContain('input/invalid');
});

test('a forwarded call returns its page, and a run on Linux can be read', async () => {
  const { executor, call } = startExecutor();
  const showPage = vi.fn();
  expect(await call(RAFT, { showPage })).toContain('"schedules":2');
  expect(showPage).toHaveBeenCalledWith(expect.stringContaining('<html'));
  const runs = createFileRunStore({ directory: join(home, 'linux/runs'), nowMs: Date.now });
  const { id } = await runs.save({ tool: 'test_service', reproduce: 'quorate test', parts: { steps: ['a\u2028b'] } });
  expect(await executor.call('read_run', { run_id: id, part: 'steps' })).toMatchObject({
    value: { items: ['"a\u2028b"'] },
  });
  expect(await executor.describeRemoteRun(id, new Error())).toMatchObject(await runs.describe(id));
});

test('forwarding grants no permission', async () => {
  expect(await startExecutor({}).call(RAFT)).toContain('program/not_allowed');
  expect(existsSync(join(home, 'pid'))).toBe(false);
  expect(await startExecutor().call({ program: [join(home, 'prefix')] })).toContain('program/not_allowed');
});

test('a command gets its input, and prints what it prints locally', () => {
  const run = () => quorate(['call', 'test_service', '--input', '-'], { input: '{"seconds":"é"}' });
  const { status, stdout, stderr } = run();
  expect(stderr).toContain('é');
  rmSync(join(home, 'pid'));
  env.QUORATE_LINUX = 'off';
  expect(run()).toMatchObject({ status, stdout, stderr });
  expect(existsSync(join(home, 'pid'))).toBe(false);
});

test('a command ends if the bridge falls silent', async () => {
  writeScript('prefix', `echo '{"type":"ready"}'; printf '{"type":"out",\\0"text":"a"}\\n'; sleep 1000`);
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const out = { write: vi.fn(() => void vi.advanceTimersByTime(36_000)), isTerminal: false, columns: 80 };
  const terminal = {
    out,
    err: out,
    environment: {},
    nowMs: Date.now,
    stdin: { chunks: process.stdin, isTerminal: false },
  };
  const target = { prefix: [join(home, 'prefix')], isContainer: false };
  await expect(forwardCommand(target, ['test'], terminal, new AbortController().signal)).rejects.toThrow(
    'does not respond',
  );
  expect(out.write).toHaveBeenCalledWith('a');
});

test('the exit code of a prefix is not a verdict', () => {
  writeScript('prefix', `echo '{"type":"ready"}'; exit 0`);
  expect(quorate(['test'])).toMatchObject({ status: 2, stderr: expect.stringContaining('linux/unreachable') });
});

test.each(['darwin', 'win32'])('each refusal on %s names the next command', (platform) => {
  cpSync('examples/vouchers', project, { recursive: true });
  writeFileSync(join(project, 'requests.yaml'), '- post: /redeem/WELCOME');
  writeFileSync(join(project, '.env'), `QUORATE_LINUX=${env.QUORATE_LINUX}`);
  delete env.QUORATE_LINUX;
  for (const args of [['test'], ['scan', 'requests.yaml'], ['init', '--try'], ['record'], ['doctor']]) {
    const { stdout, stderr } = quorate(args, { platform });
    expect(stdout + stderr, args[0]).toContain('QUORATE_LINUX="ssh HOST"');
  }
});

test.each(['the project', 'its parent'])('a server for %s uses the container from up until down', async (folder) => {
  delete env.QUORATE_LINUX;
  env.QUORATE_STATE_DIR = home;
  mkdirSync(join(project, '.git'));
  writeFileSync(join(project, 'quorate.yaml'), 'redis: true');
  for (const file of ['package.json', 'package-lock.json']) writeFileSync(join(project, file), '{}');
  writeScript(
    'docker',
    `echo "$*" >> ${home}/log; case $2 in --interactive) shift 3; ${WORKING};; ls) echo found;; esac`,
  );
  const takeLog = (): string => {
    const log = readFileSync(join(home, 'log'), 'utf8');
    writeFileSync(join(home, 'log'), '');
    return log;
  };
  const { call } = startExecutor({ programsFolder: folder === 'the project' ? project : home });
  expect(quorate(['container', 'up']).status).toBe(0);
  expect(takeLog()).toMatch(/STORES=redis .*\nrun .*"source=\S+ ""new"", shop".* chown .*node_modules\n.* npm ci\n$/s);
  expect(await call({ file: join(project, 'quorate.yaml'), nodes: 0 })).toContain('input/invalid');
  expect(takeLog()).toMatch(/^exec --interactive quorate-\w+ quorate bridge\n$/);
  expect(quorate(['container', 'down']).status).toBe(0);
  expect(takeLog().match(/\w+(?= rm --force found)/g)).toEqual(['container', 'volume', 'image']);
  expect(quorate(['test']).stderr).not.toBe('');
  expect(takeLog()).toBe('');
});
