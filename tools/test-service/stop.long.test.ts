import { expect, test } from 'vitest';
import { CHARGE, run } from './testdata/project.ts';

const GRACEFUL = "process.on('SIGTERM', () => server.close(() => process.exit()))";

function search(handler: string, fields = {}, input = {}) {
  const service = `const call = (path) => fetch(process.env.PROVIDER_URL + path, { method: 'POST', headers: { 'idempotency-key': path } });
    const server = require('node:http').createServer(async ({ url }, response) => {
      await call('/charges');
      response.end();
      if (url === '/receipt') setTimeout(call, 20_000, '/receipts');
    }).listen(process.env.PORT);
    ${handler}`;
  return run({ ...CHARGE, never: {}, faults: ['stop'], ...fields }, input, { 'service.cjs': service });
}

test('an exit during a request is a violation, and its scenario replays', async () => {
  const handler = "process.on('SIGTERM', () => process.exit())";
  const { scenario } = await search(handler);
  expect(scenario?.steps[1]).toMatchObject({ do: 'crash', type: 'stop' });
  expect((await search(handler, {}, { scenario })).summary).toMatch(/^A shutdown makes a request in flight fail/);
});

test.each([
  ['a graceful shutdown behind a shell', GRACEFUL, { service: 'true && node service.cjs; true' }],
  ['a process that is killed after its grace period', "process.on('SIGTERM', () => {})", {}],
])('%s holds', async (_, handler, fields) => {
  expect(await search(handler, fields)).toMatchObject({ verdict: 'holds', exercised: { stops: 1 } });
});

test('a call is lost if it outlasts the grace period', async () => {
  const handler = "process.on('SIGTERM', () => server.close())";
  const actions = [{ post: '/receipt' }];
  expect((await search(handler, { actions })).verdict).toBe('holds');
  expect((await search(handler, { actions, stop_seconds: 10 })).verdict).toBe('violated');
});

test('only a check can judge a process without a handler', async () => {
  expect(await search('')).toMatchObject({ verdict: 'unknown', reason_codes: ['stop/unhandled'] });
  expect(await search('', CHARGE)).toMatchObject({
    verdict: 'holds',
    summary: expect.stringContaining('SIGTERM ended A (node) at once'),
  });
});
