import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { descendantsOf } from '../../src/runtime/processes/servers/process-tree.ts';
import { readProcLink } from '../../src/runtime/services/host/proc-files.ts';
import { CHARGE, callerIn, projectWith, run } from './testdata/project.ts';

const KEYED = { ...CHARGE, actions: [{ post: '/charge/k' }], faults: ['error'] };
const errorOf = (result: Promise<unknown>) =>
  result.then(
    () => 'no error',
    (error: Error) => error.message,
  );

test.each([
  [{ servise: 'x' }, {}, 'servise'],
  [{ actions: [{ post: '/a', get: '/b' }] }, {}, 'neither one HTTP request nor one command'],
  [{ actions: [] }, {}, 'has no actions'],
  [{ stubs: [] }, {}, 'no store or stub'],
  [{ postgres: 'missing.sql' }, {}, 'no such schema file'],
  [{ env: { A: '$NO_SUCH_URL' } }, {}, 'PROVIDER_URL'],
  [{ service: `node -e 'throw Error("no key")'` }, {}, 'Error: no key'],
  [{ service: 'sleep 100000' }, {}, 'never listened'],
  [{ setup: [{ post: '/login', save: { id: 'user.id' } }] }, {}, 'no field user.id'],
  [{ never: { a: 'select from quorate.calls where nope' } }, {}, 'column "nope" does not exist'],
  [{ never: { a: 'select from quorate.redis' } }, {}, 'redis: true'],
  [{ never: { a: 'unsent.mjs' } }, {}, 'fails before any action'],
  [{ finally: { a: { run: 'false' } } }, {}, 'cannot run'],
  [{ never: {} }, {}, 'faults need a check'],
  [{}, { faults: ['partition'] }, 'not supported with services'],
  [{}, { invariants: 'x.ts' }, 'does not support invariants'],
  [{}, { scenario: { steps: [{ do: 'elect', node: 'A' }] } }, 'no such step'],
  [{}, { scenario: { steps: [{ do: 'crash', node: 'Z', at: 'x' }] } }, 'no actor Z'],
])('%j with %j is an error', async (file, input, text) => {
  expect(await errorOf(run({ ...KEYED, ...file }, input))).toContain(text);
});

test.each([
  [{ actions: [{ post: '/nope' }], finally: { unsent: 'unsent.mjs' } }, {}, 'No request succeeded'],
  [{ actions: [{ post: '/login' }] }, {}, 'No round trip passed through a proxy'],
  [{ workers: { idle: 'sleep 1000000' } }, {}, 'idle made no round trip'],
  [{ actions: [{ post: '/hang' }], finally: { unsent: 'unsent.mjs' } }, {}, 'A had not responded'],
  [{ stubs: { provider: { '/charge': {} } } }, {}, 'No call to provider matched /charge'],
  [
    {
      postgres: 'schema.sql',
      actions: [{ run: ['psql', '-c', "do 'begin update counters set n = 1; end'"], times: 2 }],
      stubs: [],
      never: {},
      faults: [],
    },
    { depth: 'quick' },
    'inside a transaction',
  ],
  [{ faults: [] }, {}, 'No schedule had an interleaving or a fault'],
  [{ redis: true, env: { REDIS_URL: 'rediss://127.0.0.1:$REDIS_PORT' } }, {}, 'demands TLS'],
  [{ service: `node -e 'for (;;);'`, timeout_seconds: 1 }, {}, 'A was still busy'],
  [{}, { schedules: 1 }, 'stopped after 1 of 2 schedules'],
  [{}, { scenario: { steps: [{ do: 'crash', node: 'A', at: 'refund' }] } }, 'The scenario diverged'],
])('%j with %j is unknown', async (file, input, text) => {
  expect(await run({ ...KEYED, ...file }, input)).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining(text),
  });
});

test('a connection that bypasses the proxies withholds the verdict, unless it is declared', async () => {
  const server = createServer((socket) => socket.on('error', () => {})).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const file = { ...KEYED, actions: [[{ post: `/dial/${port}` }, ...KEYED.actions]] };
  expect((await run(file)).summary).toContain(`tried to reach 127.0.0.1:${port}`);
  expect((await run({ ...file, external_ports: [port] })).verdict).toBe('holds');
});

test('a confined call starts only files of its folder', async () => {
  const confined = (file: object) =>
    callerIn(projectWith({ ...KEYED, ...file }), true).resultOf({ file: 'quorate.yaml' });
  expect((await confined({})).verdict).toBe('holds');
  const outside = projectWith({});
  for (const file of [
    { service: `node ${outside}/service.cjs` },
    { service: 'node -e 1' },
    { service: 'node service.cjs; true' },
    { postgres: `${outside}/schema.sql` },
    { never: { a: `${outside}/twice.ts` } },
    { finally: { a: { run: 'true' } } },
  ])
    expect(await errorOf(confined(file))).toContain('program/not_allowed');
});

test('a missing compiler or store is named with its package', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  await run(KEYED);
  // The folder of Node.js is searched too, and may be that of the store.
  const { execPath } = process;
  onTestFinished(() => void Object.assign(process, { execPath }));
  process.execPath = `${projectWith({})}/node`;
  vi.stubEnv('PATH', projectWith({}));
  expect(await errorOf(run({ ...KEYED, service: [execPath], redis: true }))).toContain('apt install redis-server');
  vi.stubEnv('XDG_CACHE_HOME', projectWith({}));
  expect(await errorOf(run({ ...KEYED, service: [execPath] }))).toContain('apt install gcc');
});

test('no process or file outlives a killed command', async () => {
  const cwd = projectWith({
    ...KEYED,
    postgres: true,
    redis: true,
    workers: { busy: 'touch started; while :; do :; done' },
    writable_paths: ['started'],
  });
  const command = spawn(process.execPath, [`${await builtProgram()}/quorate.mjs`, 'test'], {
    cwd,

    stdio: 'ignore',
  });
  await expect.poll(() => readdirSync(cwd)).toContain('started');
  const folderOf = (pid: number) => readProcLink(`${pid}/cwd`);
  const processes = descendantsOf(command.pid!);
  const folders = processes.map(folderOf).filter((folder) => folder.includes('quorate-test-'));
  expect(folders.length).toBeGreaterThan(3);
  command.kill('SIGKILL');
  await expect.poll(() => processes.filter(folderOf)).toEqual([]);
  expect(folders.filter(existsSync)).toEqual([]);
});
