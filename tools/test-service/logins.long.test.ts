import { expect, test } from 'vitest';
import { run } from './testdata/project.ts';

/** Mails a login code after a delay, and later posts the client's cookies to the URL in the request. */
const SERVER = `
  require('http').createServer(async ({ url, headers }, response) => {
    const [, route, value] = url.split('/');
    const post = (to, body) => fetch(to, { method: 'POST', body });
    if (route === 'mail') setTimeout(post, 30000, process.env.MAIL_URL, 'Your code is c' + value + '.');
    if (route === 'login') response.setHeader('Set-Cookie', value + '=1');
    if (route === 'notify') await post(headers.callback, headers.cookie);
    response.end();
  }).listen(4100);`;

test('each action logs in with a mailed code, and calls back through its own proxy', async () => {
  const notify = { post: '/notify', headers: { callback: '$HOOK_URL/done' } };
  const setup = [
    { post: '/mail/$ACTOR', save: { code: { stub: 'mail', match: 'is (\\w+)' } } },
    { post: '/login/$code' },
  ];
  const document = {
    service: 'node server.cjs',
    port: 4100,
    stubs: ['mail', 'hook'],
    setup: [{ post: '/login/admin' }],
    actions: [
      { ...notify, cookies: { extra: 'a b' }, body: '$typo' },
      { ...notify, setup },
    ],
    never: { shown: 'calls.mjs' },
  };
  const files = {
    'server.cjs': SERVER,
    'calls.mjs': "export default ({ calls }) => calls[1] && calls.map((call) => call.actor + ':' + call.body).join()",
  };
  const report = await run(document, { scenario: { steps: [{ do: 'start', nodes: ['A', 'B'] }] } }, files);
  expect(JSON.stringify(report)).toContain('A:admin=1; extra=a%20b,B:cB=1"');
  expect(report.summary).toContain('$typo is not defined');
});
