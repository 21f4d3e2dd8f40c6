import { expect, test } from 'vitest';
import { projectWith, run, scanIn } from './testdata/project.ts';

const server = (handler: string, port = 'process.env.PORT'): Record<string, string> => ({
  'service.cjs': `const fs = require('fs'), db = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
    const increment = () => db.query('update counters set n = n + 1 where id = 1');
    require('http').createServer(async (request, out) => {
      const { url, headers } = request;
      let body = '';
      for await (const chunk of request) body += chunk;
      ${handler}
      out.end();
    }).listen(${port});`,
});
const TWICE = { postgres: 'schema.sql', depth: 'quick', faults: [] };
const COUNTED = { lost: 'select n from counters where id = 1 and n <> 2' };

test('a cookie that is named after the host is valid in the replay, and on both replicas', async () => {
  const files = server(`const cookie = 'login_' + headers.host.replace(/\\D/g, '') + '=ann';
    if (url === '/login') out.setHeader('set-cookie', cookie);
    else if (headers.cookie !== cookie) out.statusCode = 403;
    else await increment();`);
  const setup = [{ post: '/login' }];
  expect(
    await run({ ...TWICE, setup, actions: [{ post: '/add', times: 2 }], finally: COUNTED }, {}, files),
  ).toMatchObject({
    verdict: 'holds',
  });
});

test('a recorded client and the service each see their own origin, also where it is escaped', async () => {
  const files = server(
    `if (url === '/link') return out.end(JSON.stringify('http://localhost:3000/add').replaceAll('/', '\\\\/'));
    if (headers.origin !== 'http://localhost:3000' || body !== 'back=http%3A%2F%2Flocalhost%3A3000') out.statusCode = 403;
    else await increment();`,
    '3000',
  );
  const client = `const origin = process.env.SERVICE_URL, link = await (await fetch(origin + '/link')).json();
    if (link !== origin + '/add') throw new Error(link);
    if (!(await fetch(link, { method: 'POST', headers: { origin }, body: new URLSearchParams({ back: origin }) })).ok) process.exit(1);`;
  const document = { postgres: 'schema.sql', port: 3000, scan: { recording: 'node client.mjs' } };
  const report = await scanIn(projectWith(document, { ...files, 'client.mjs': client }));
  expect(report).toMatchObject({ verdict: 'holds', exercised: { writing_requests: 1 }, scan: { not_replayed: [] } });
});

test("a service that accepts only the origin in its SERVICE_URL gets each replica's own", async () => {
  const files = server(`if (headers.origin !== process.env.SERVICE_URL) out.statusCode = 403; else await increment();`);
  const actions = [{ post: '/add', headers: { Origin: '$SERVICE_URL' }, times: 2 }];
  expect((await run({ ...TWICE, actions, finally: COUNTED }, {}, files)).verdict).toBe('holds');
});

test('a refusal that reached a store is not sent again', async () => {
  const files = server(`await increment(); out.statusCode = 403;`);
  const actions = [{ post: '/login', status: 403, times: 2 }];
  expect((await run({ ...TWICE, actions, finally: COUNTED }, {}, files)).verdict).toBe('holds');
});

test('a replica that calls the host of its request reaches itself', async () => {
  const files = server(`if (url === '/port') return out.end(process.env.PORT);
    if ((await (await fetch('http://' + headers.host + '/port')).text()) === process.env.PORT) await increment();`);
  expect((await run({ ...TWICE, actions: [{ post: '/', times: 2 }], finally: COUNTED }, {}, files)).verdict).toBe(
    'holds',
  );
});

test.each([
  ['a session', `sess_\${headers.cookie.slice(4, 21)}`, 'holds'],
  ['other data', 'sess_of_all_the_clients', 'unknown'],
  ['the name that the service put into another cookie', 'my-long-workspace-name', 'unknown'],
  ["the value of the client's own cookie", 'chosen-by-client-2024', 'unknown'],
])('a shared file with %s', async (_, name, verdict) => {
  const files =
    server(`if (url === '/login') return out.setHeader('set-cookie', ['sid=k3J9sLq0Zx7Vb2Nm5', 'space=my-long-workspace-name']).end();
    await increment();
    fs.mkdirSync('sessions', { recursive: true });
    fs.writeFileSync(\`sessions/${name}\`, String(Math.random()));`);
  const document = {
    ...TWICE,
    setup: [{ post: '/login' }],
    actions: [{ post: '/', cookies: { own: 'chosen-by-client-2024' }, times: 2 }],
    finally: COUNTED,
  };
  const result = await run(document, {}, files);
  expect([result.verdict, result.summary.includes('shared a session file')]).toEqual([verdict, verdict === 'holds']);
});
