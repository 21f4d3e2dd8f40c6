/** One forwarding check of `../linux.ts`. It runs in its own network, mount and PID namespaces. */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import plugin from '../../.claude-plugin/plugin.json' with { type: 'json' };
import { joinShellWords } from '../../src/kernel/shell-words.ts';
import { runToSuccess } from '../run-program.ts';

const UID = 501;
const LINUX_PROJECT = `/srv/Ada's "linux" $shop`;
/** A test that is not forwarded fails on this platform. */
const AS_MAC = '--import=data:text/javascript,Object.defineProperty(process,"platform",{value:"darwin"})';
const QUORATE = [AS_MAC, resolve('.claude-plugin/launch.mjs')];

const [transport = '', debian = '', scratch = ''] = process.argv.slice(2);
const home = join(scratch, transport);
const project = join(home, `Ada's "mac" shop`);
const run = (program: string, ...args: string[]): string => execFileSync(program, args, { encoding: 'utf8' });

mountProject();
// As in a container, the recorder's own port is out of reach.
const privateNetwork = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
const chroot = [...privateNetwork, 'chroot', '--userspec=quorate', debian, 'env', '-i', 'PATH=/usr/local/bin:/usr/bin'];
const env = {
  PATH: process.env.PATH ?? '',
  HOME: home,
  QUORATE_LINUX: joinShellWords(transport === 'ssh' ? await startSshd() : chroot),
  QUORATE_LINUX_MOUNT: `${project}=${LINUX_PROJECT}`,
};
await checkCommands();
const finding = await checkPlugin();
await checkKilledServer();
process.stdout.write(`recorded, found ${finding}, verified its fix, canceled a call, and left no process\n`);

function mountProject(): void {
  cpSync('e2e/linux/project', project, { recursive: true });
  run('chown', '-R', `${UID}:20`, project);
  run('ip', 'link', 'set', 'lo', 'up');
  run('mount', '-t', 'proc', 'proc', join(debian, 'proc'));
  for (const folder of ['dev/shm', 'srv', 'tmp', 'home/quorate'])
    run('mount', '-t', 'tmpfs', 'tmpfs', join(debian, folder));
  mkdirSync(join(debian, LINUX_PROJECT));
  run('mount', '--bind', project, join(debian, LINUX_PROJECT));
}

async function startSshd(): Promise<string[]> {
  const [hostKey, userKey, knownHosts] = [join(debian, 'srv/host'), join(debian, 'srv/user'), join(home, 'hosts')];
  for (const key of [hostKey, userKey]) run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', key);
  writeFileSync(knownHosts, `127.0.0.1 ${readFileSync(`${hostKey}.pub`, 'utf8')}`);
  writeFileSync(join(debian, 'home/quorate/.bashrc'), 'printf "Welcome to Debian"\n');
  const settings = [
    'ListenAddress=127.0.0.1',
    'HostKey=/srv/host',
    'AuthorizedKeysFile=/srv/user.pub',
    'StrictModes=no',
    'PidFile=/srv/pid',
  ];
  run('chroot', debian, '/usr/sbin/sshd', '-f', '/dev/null', ...settings.map((setting) => `-o${setting}`));
  await waitUntil('sshd listens', () => readdirSync(join(debian, 'srv')).includes('pid'));
  return ['ssh', '-F', 'none', '-i', userKey, `-oUserKnownHostsFile=${knownHosts}`, 'quorate@127.0.0.1'];
}

async function checkCommands(): Promise<void> {
  const quorate = async (code: number, ...args: string[]): Promise<string> =>
    (await runToSuccess(process.execPath, [...QUORATE, ...args], { cwd: project, env }, code)).stdout;
  assert.match(await quorate(0, 'doctor'), /ok +Store postgres/);
  assert.match(await quorate(0, 'init', '--try'), /Ready/);
  const args = [...QUORATE, 'record', join(project, 'session.har'), '--port', '8123'];
  const recorder = spawn(process.execPath, args, { cwd: project, env, detached: true });
  assert.match(String(await once(recorder.stdout, 'data')), /at http:\/\/127\.0\.0\.1:8123/);
  assert.equal((await fetch('http://127.0.0.1:8123/redeem/WELCOME', { method: 'POST' })).status, 200);
  // A terminal sends Ctrl-C to the whole group.
  process.kill(-Number(recorder.pid), 'SIGINT');
  assert.deepEqual(await once(recorder, 'exit'), [0, null]);
  await expectNoProcess();
}

async function checkPlugin(): Promise<string> {
  const { client } = await startPlugin();
  let progressCount = 0;
  const call = async (args: Record<string, unknown>): Promise<string> => {
    const options = { timeout: 600_000, onprogress: () => void progressCount++ };
    const { content } = await client.callTool({ name: 'test_service', arguments: args }, options);
    const text = content.map((part) => ('text' in part ? part.text : '')).join('');
    assert.doesNotMatch(text, /\/srv\//);
    return text;
  };
  const scan = await call({ file: join(project, 'quorate.yaml'), scan: join(project, 'session.har') });
  assert.match(scan, /"verdict":"violated"/);
  assert.ok(progressCount > 0, 'the scan reports progress');
  const [id = ''] = /race-\w+-\w+/.exec(scan) ?? [];
  const findings = join(project, 'quorate-findings');
  const owners = readdirSync(findings).map((name) => statSync(join(findings, name)).uid);
  assert.deepEqual(new Set(owners), new Set([UID]));

  assert.match(await call({ verify: id }), /"verdict":"violated"/);
  const source = join(project, 'server.py');
  writeFileSync(source, readFileSync(source, 'utf8').replace('and not used', '$& for update'));
  assert.match(await call({ verify: id }), /"verdict":"holds"/);

  const question = {
    scan: 'session.har',
    actions: [{ recorded: 1, times: 2 }],
    faults: [],
    response_format: 'detailed',
  };
  await call(question);
  const storeFolders = (): string[] => readdirSync(join(debian, 'dev/shm'));
  const warm = storeFolders();
  assert.notDeepEqual(warm, []);
  assert.match(await call(question), /"verdict":"holds"/);
  assert.deepEqual(storeFolders(), warm, 'the next call reuses the stores');

  (await startEndlessCall(client)).abort();
  await waitUntil('the canceled call has stopped', () => userProcesses('sleep').length === 0, 10);
  assert.match(await call(question), /"verdict":"holds"/);
  await client.close();
  await expectNoProcess();
  return id;
}

async function checkKilledServer(): Promise<void> {
  const { client, pid } = await startPlugin();
  await startEndlessCall(client);
  process.kill(pid, 'SIGKILL');
  await expectNoProcess();
}

async function startPlugin(): Promise<{ readonly client: Client; readonly pid: number }> {
  const server = plugin.mcpServers.quorate;
  const stdio = new StdioClientTransport({
    command: process.execPath,
    args: [...QUORATE, ...server.args.slice(1)],
    cwd: project,
    env: { ...env, ...server.env, QUORATE_RUN_FOLDER: '.', QUORATE_CALL_SECONDS: '900' },
  });
  const client = new Client({ name: 'e2e', version: '1' });
  await client.connect(stdio);
  return { client, pid: Number(stdio.pid) };
}

/** The command that this scan records never ends. */
async function startEndlessCall(client: Client): Promise<AbortController> {
  const environment = readFileSync(join(project, 'quorate.yaml'), 'utf8');
  writeFileSync(join(project, 'endless.sh'), 'sleep 100000\n');
  writeFileSync(join(project, 'endless.yaml'), `${environment}scan: { recording: sh endless.sh }\n`);
  const controller = new AbortController();
  const call = { name: 'test_service', arguments: { file: 'endless.yaml', scan: true } };
  client.callTool(call, { signal: controller.signal }).then(
    (result) => assert.fail(JSON.stringify(result)),
    () => {},
  );
  await waitUntil('the call is running', () => userProcesses('sleep').length > 0);
  return controller;
}

function expectNoProcess(): Promise<void> {
  return waitUntil('no process remains', () => userProcesses().length === 0, 15);
}

function userProcesses(name = ''): string[] {
  const rows = run('ps', '-e', '-o', 'uid,pid,comm').split('\n');
  return rows.filter((row) => Number.parseInt(row, 10) === UID && row.endsWith(name));
}

async function waitUntil(condition: string, isMet: () => boolean, seconds = 60): Promise<void> {
  for (const deadline = Date.now() + seconds * 1000; !isMet(); await delay(200))
    if (Date.now() > deadline) assert.fail(`timed out waiting until ${condition}:\n${userProcesses().join('\n')}`);
}
