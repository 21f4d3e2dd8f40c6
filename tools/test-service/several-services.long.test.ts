import { appendFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { IS_FULL_SIZE } from '../../scripts/testdata/test-size.ts';
import { callerIn, projectWith, run } from './testdata/project.ts';

/** Listens on a fixed port, and forwards each request to NEXT, with a timeout and ATTEMPTS attempts. */
const RELAY = `
  const { LISTEN, NEXT, ATTEMPTS = 1 } = process.env;
  require('http').createServer(async (request, response) => {
    if (request.url === '/grpc') return require('http2').connect(NEXT).on('error', () => {}).request().on('error', () => {});
    let reply;
    for (let attempt = 0; attempt < ATTEMPTS && !reply?.ok; attempt++)
      reply = await fetch(NEXT + request.url, { method: 'POST', signal: AbortSignal.timeout(1000) }).catch(() => {});
    response.writeHead(reply?.status ?? 502).end();
  }).listen(LISTEN);`;
const IDLE = `node -e "require('http').createServer().listen(process.env.PORT)"`;
const FILES = {
  'relay.cjs': RELAY,
  'twice.ts': "export default ({ calls }: any) => calls.filter((call: any) => call.method === 'POST').slice(1);",
};
const relay = (port: number, env: object) => ({ run: 'node relay.cjs', port, env: { LISTEN: port, ...env } });
const front = relay(4100, { NEXT: 'http://localhost:4101', ATTEMPTS: 2 });
const back = relay(4101, { NEXT: '$PROVIDER_URL' });
const CHAIN = {
  service: undefined,
  services: { front, back },
  stubs: ['provider'],
  actions: [{ post: '/charge' }],
  never: { 'charged twice': 'twice.ts' },
};
const runChain = (file: { readonly workers?: object; readonly [key: string]: unknown }, ...steps: object[]) =>
  run(
    { ...CHAIN, ...file },
    { scenario: { steps: [{ do: 'start', nodes: [...Object.keys(file.workers ?? {}), 'A'] }, ...steps] } },
    FILES,
  );

const FAULTS = [
  [{ do: 'crash', node: 'A', at: 'provider POST' }, 'charged twice: A.back was killed'],
  [{ do: 'drop', to: 'A' }, 'charged twice: the response to POST /charge was lost'],
  [{ do: 'delay', from: 'A' }, "charged twice: A.front's POST /charge arrived late"],
  [{ do: 'drop', to: 'A', outcome: 'error' }, "charged twice: A.front's POST /charge took effect"],
  [{ do: 'pause', node: 'A', at: 'provider POST' }, 'charged twice: A.back paused'],
  [{ do: 'drop', from: 'A' }, 'No check failed'],
  [{ do: 'drop', from: 'A', outcome: 'error' }, 'No check failed'],
  [{ do: 'partition', from: 'A' }, 'No check failed'],
] as const;

test.each(FAULTS.slice(0, IS_FULL_SIZE ? undefined : 2))('%j between two services', async (step, summary) => {
  expect((await runChain({}, { at: 'back POST', ...step })).summary).toContain(summary);
});

test('a caller does not time out while its callee is held for a sleeping worker', async () => {
  const workers = { poller: 'node -e "setInterval(() => fetch(process.env.PROVIDER_URL), 4000)"' };
  const hold = { do: 'hold', node: 'A', at: 'provider POST', nodes: ['poller'], ms: 5_000 };
  expect(await runChain({ workers }, hold)).toMatchObject({ verdict: 'holds' });
});

test('HTTP/2 to the host of a service gives unknown', async () => {
  const services = { front: relay(4101, { NEXT: 'http://back.test:50051' }), back: { ...back, host: 'back.test' } };
  expect(await runChain({ services, actions: [{ post: '/grpc' }] })).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining('A.front called back over HTTP/2, as gRPC does'),
  });
});

test.each(IS_FULL_SIZE ? ['sqlite', 'mysql'] : ['sqlite'])(
  'a check joins postgres, %s and redis exactly',
  async (kind) => {
    const document = {
      ...CHAIN,
      services: { 'the-shop': { run: IDLE, postgres: 'a.sql' }, stock: { run: IDLE, redis: true, [kind]: 'b.sql' } },
      never: {
        joined: `select id::text, "State", n + 1 as n, (select count(*) from quorate.stock_redis) as keys
        from the_shop.items join stock.items using (id)`,
      },
    };
    const files = {
      'a.sql': `create type state as enum ('old', 'new'); create table items (id bigint, "State" state);
      insert into items values (9007199254740992, 'old'), (9007199254740993, 'new');`,
      'b.sql': 'create table items (id bigint, n int); insert into items values (9007199254740993, 4);',
    };
    await expect(run(document, {}, files)).rejects.toThrow('{"id":"9007199254740993","State":"new","n":5,"keys":0}');
  },
);

test.each([
  [{ service: 'node x.js' }, 'either service or services'],
  [{ port: 80 }, 'belongs to no service'],
  [{ actions: [{ service: 'frnt', post: '/' }] }, 'front, back'],
  [{ workers: { w: { run: 'true', service: 'frnt' } } }, 'no such service'],
  [{ stubs: ['back'] }, 'a name is used twice'],
  [{ services: { front, back: {} } }, 'has no process'],
  [{ services: { front: { ...front, folder: 'missing' } } }, 'no such folder'],
  [{ services: { front: { ...front, postgres: true, mysql: true } } }, 'one SQL database'],
  [{ setup: [{ get: '/', save: { a: { cookie: 'a', header: 'a' } } }] }, 'one source'],
  [{ setup: [{ get: '/', save: { a: { stub: 'mail' } } }] }, 'no such stub'],
  [{ setup: [{ get: '/', save: { a: { match: '(' } } }] }, 'not a regular expression'],
])('%j is an error', async (file, text) => {
  await expect(runChain(file)).rejects.toThrow(text);
});

test('a confined call rejects a folder outside its directory', async () => {
  const project = projectWith({ ...CHAIN, services: { front: { ...front, folder: projectWith({}) } } });
  await expect(callerIn(project, true).resultOf({ file: 'quorate.yaml' })).rejects.toThrow('program/not_allowed');
});

if (IS_FULL_SIZE)
  test('the migrations of several services are reused only together', async () => {
    const seed = 'create table run as select hex(randomblob(4)) as id;';
    const services = { one: { run: IDLE, sqlite: 'one.sql' }, two: { run: IDLE, sqlite: 'two.sql' } };
    const project = projectWith(
      { ...CHAIN, services, never: { shown: 'id.mjs' } },
      { 'one.sql': seed, 'two.sql': `${seed};`, 'id.mjs': "export default ({ tables }) => tables['one.run']" },
    );
    vi.stubEnv('QUORATE_MIGRATION_CACHE', 'on');
    onTestFinished(() => void vi.unstubAllEnvs());
    const readId = () =>
      callerIn(project)
        .resultOf({ file: 'quorate.yaml' })
        .catch(({ message }: Error) => /"id":"(\w+)/.exec(message)![1]);
    const first = await readId();
    expect(await readId()).toBe(first);
    appendFileSync(`${project}/two.sql`, ';');
    expect(await readId()).not.toBe(first);
  });
