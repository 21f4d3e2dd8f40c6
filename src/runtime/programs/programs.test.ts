/** Tests the restrictions on started programs and built-in clients. */
import { createServer, type RequestListener } from 'node:http';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import { freePort } from '../processes/relay.ts';
import { createPrograms, type StartedPrograms } from './programs.ts';

const directory = fileURLToPath(new URL('../../engines/harness/testdata', import.meta.url));
const NOOP_LISTENER = { line: () => {}, log: () => {}, ended: () => {} };

function programsOn(platform: NodeJS.Platform = 'linux'): StartedPrograms {
  const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' }, 0, platform);
  onTestFinished(() => programs.close());
  return programs;
}

function failureOf(programs: StartedPrograms, command: readonly string[]) {
  const started = attempt(() => programs.start(command, NOOP_LISTENER));
  return started.ok ? undefined : started.failure;
}

async function serve(port: number, listener: RequestListener): Promise<void> {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  onTestFinished(() => server.close().closeAllConnections());
}

function readWith(programs: StartedPrograms, command: readonly string[]): Promise<unknown> {
  return sendWith(programs, command, { f: 'read', key: 1 });
}

function sendWith(programs: StartedPrograms, command: readonly string[], operation: object): Promise<unknown> {
  return new Promise((resolve) => {
    programs
      .start(command, { ...NOOP_LISTENER, line: (text) => resolve(JSON.parse(text)) })
      .write(JSON.stringify({ id: 1, ...operation }));
  });
}

test('a program inherits the environment without the credentials of quorate', async () => {
  for (const name of ['QUORATE_TOKEN', 'ANTHROPIC_API_KEY', 'ANTHROPIC_AUTH_TOKEN']) vi.stubEnv(name, 'made-up-secret');
  vi.stubEnv('NODE_SETTING', 'kept');
  onTestFinished(() => void vi.unstubAllEnvs());
  const lines: string[] = [];
  await new Promise((ended) =>
    programsOn().start(['env'], { ...NOOP_LISTENER, line: (text) => lines.push(text), ended }),
  );
  expect(lines.filter((line) => /made-up-secret|^NODE_SETTING/.test(line))).toEqual(['NODE_SETTING=kept']);
});

test.each([
  [['./gossip.py/x'], 'program/not_started', 'no such program'],
  [['x'.repeat(4_000)], 'program/not_started', 'no such program'],
  [['@constructor'], 'program/not_started', 'no such built-in client'],
  [['./gossip\0.py'], 'input/invalid', 'NUL'],
  [['./gossip.py', 'a\0'], 'input/invalid', 'NUL'],
])('rejects a command that cannot be started, case %#', (command, code, message) => {
  expect(failureOf(programsOn(), command)).toMatchObject({ code, message: expect.stringContaining(message) });
});

test('rejects native Windows and suggests WSL', () => {
  expect(failureOf(programsOn('win32'), ['./gossip.py'])?.nextStep).toContain('wsl');
});

test.each(['@etcd', '@redis'])('%s may connect only to servers of the current run', async (client) => {
  const programs = programsOn();
  const ownPort = await programs.freePort();
  const otherRunPort = await programsOn().freePort();
  const rejected = [
    [`127.0.0.1:${otherRunPort}`],
    [`127.0.0.1:${ownPort}/path?x=`],
    [`user@127.0.0.1:${ownPort}`],
    [`${ownPort}`],
    [],
  ];
  for (const args of rejected) expect(failureOf(programs, [client, ...args])?.code).toBe('program/not_allowed');
  for (const host of ['127.0.0.1', 'localhost'])
    expect(failureOf(programs, [client, `${host}:${ownPort}`])).toBeUndefined();
});

test.each([
  ['@redis', { f: 'add', value: 1 }, '@redis supports only read, write and cas'],
  ['@redis', { f: 'read' }, '@redis needs key for read'],
  ['@redis', { f: 'write', key: 1 }, '@redis needs value for write'],
  ['@etcd', { f: 'cas', key: 1 }, '@etcd needs from and to for cas'],
])('%s refuses the operation %j', async (client, operation, error) => {
  const programs = programsOn();
  const port = await programs.freePort();
  await serve(port, (_, response) => void response.end('{}'));
  expect(await sendWith(programs, [client, `127.0.0.1:${port}`], operation)).toEqual({
    id: 1,
    outcome: 'failed',
    error,
  });
});

test('the etcd client reads from its server and does not follow redirects', async () => {
  const programs = programsOn();
  const ownPort = await programs.freePort();
  const otherPort = await freePort();
  const elsewhere = vi.fn<RequestListener>((_, response) => void response.end('{}'));
  let status = 200;
  await serve(otherPort, elsewhere);
  await serve(ownPort, (_, response) =>
    response.writeHead(status, { location: `http://127.0.0.1:${otherPort}/` }).end('{}'),
  );
  expect(await readWith(programs, ['@etcd', `127.0.0.1:${ownPort}`])).toMatchObject({ outcome: 'ok', value: null });
  status = 307;
  expect(await readWith(programs, ['@etcd', `127.0.0.1:${ownPort}`])).toMatchObject({ outcome: 'unknown' });
  expect(elsewhere).not.toHaveBeenCalled();
});
