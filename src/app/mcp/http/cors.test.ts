/** Tests the CORS requests that a browser sends for a cross-origin page, and the responses. */
import { afterEach, expect, test } from 'vitest';
import type { HttpOptions } from './http-service.ts';
import { type Probe, startProbe } from './testdata/probe-server.ts';
import { post } from './testdata/test-clients.ts';

const PAGE = 'https://app.example.com:8443';
const open: Probe[] = [];

async function start(options: Partial<HttpOptions> = {}): Promise<string> {
  const probe = await startProbe({ allowedOrigins: ['app.example.com'], ...options });
  open.push(probe);
  return probe.service.url;
}

afterEach(async () => {
  await Promise.all(open.splice(0).map(({ service }) => service.close()));
});

const preflight = (url: string, origin: string): Promise<Response> =>
  fetch(url, {
    method: 'OPTIONS',
    headers: {
      origin,
      'access-control-request-method': 'POST',
      'access-control-request-headers': 'authorization,content-type,mcp-protocol-version',
    },
  });

test('an allowed origin may send a preflight without a token, then call and read the response', async () => {
  const bearerToken = 'a-token-of-at-least-22-characters';
  const url = await start({ bearerToken });
  const preflightResponse = await preflight(url, PAGE);
  expect(preflightResponse.status).toBe(204);
  expect(Object.fromEntries(preflightResponse.headers)).toMatchObject({
    'access-control-allow-origin': PAGE,
    'access-control-allow-methods': 'GET, POST',
    'access-control-allow-headers': 'authorization,content-type,mcp-protocol-version',
    vary: 'Origin',
  });
  const callResponse = await post(url, undefined, { origin: PAGE, authorization: `Bearer ${bearerToken}` });
  expect([callResponse.status, callResponse.headers.get('access-control-allow-origin')]).toEqual([200, PAGE]);
});

test('an allowed origin can read an error response', async () => {
  const response = await post(await start({ bearerToken: 'a-token-of-at-least-22-characters' }), undefined, {
    origin: PAGE,
  });
  expect(response.status).toBe(401);
  expect(response.headers.get('access-control-allow-origin')).toBe(PAGE);
  expect(response.headers.get('access-control-expose-headers')).toContain('www-authenticate');
});

test.each(['https://evil.example', 'https://app.example.com.evil.example', 'http://localhost:6274', 'null', 'file://'])(
  'origin %s gets no CORS headers, and its preflight fails',
  async (origin) => {
    const url = await start();
    for (const response of [await preflight(url, origin), await post(url, undefined, { origin })]) {
      expect([...response.headers.keys()].filter((name) => name.startsWith('access-control'))).toEqual([]);
    }
    expect((await preflight(url, origin)).ok).toBe(false);
  },
);

test.each([
  ['https://app.example.com', 'https://app.example.com', true],
  ['https://app.example.com', 'http://app.example.com', false],
  ['localhost:3000', 'http://localhost:3000', true],
  ['localhost:3000', 'http://localhost:3001', false],
  ['App.Example.com', 'https://app.example.com:1', true],
])('--allowed-origin %s with origin %s: %s', async (allowed, origin, isAllowed) => {
  expect((await preflight(await start({ allowedOrigins: [allowed] }), origin)).ok).toBe(isAllowed);
});
