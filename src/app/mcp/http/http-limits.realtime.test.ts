/** Drives real clients into every limit, and checks that the server still responds afterward. */

import { afterEach, describe, expect, test } from 'vitest';
import { HTTP_LIMITS, type HttpLimits } from './http-limits.ts';
import { type Probe, startProbe } from './testdata/probe-server.ts';
import {
  currentClient,
  HEADERS,
  head,
  openStream,
  post,
  rawClient,
  readResponse,
  type TestResponse,
  toolCall,
  until,
} from './testdata/test-clients.ts';

const open: Probe[] = [];

async function start(limits: Partial<HttpLimits>): Promise<Probe> {
  const probe = await startProbe({ limits });
  open.push(probe);
  return probe;
}

async function expectAlive({ service }: Probe): Promise<void> {
  expect((await post(service.url)).status).toBe(200);
}

afterEach(async () => {
  await Promise.all(open.splice(0).map(({ service }) => service.close()));
});

describe('the body', () => {
  test('may have bodyBytesMax bytes, but not one more', async () => {
    const probe = await start({ bodyBytesMax: 1000 });
    const call = toolCall('echo', { text: 'hello' });
    expect((await post(probe.service.url, call.padEnd(1000))).status).toBe(200);
    const response = await post(probe.service.url, call.padEnd(1001));
    expect([response.status, response.data.code]).toEqual([413, 'http/body_too_large']);
    expect(response.text).toContain('exceeds 1000 bytes');
    await expectAlive(probe);
  });

  test('without a declared length is rejected as soon as it exceeds the limit', async () => {
    const probe = await start({ bodyBytesMax: 1000 });
    const client = await rawClient(probe.service.url);
    client.send(head(probe.service.url, { 'content-type': 'application/json', 'transfer-encoding': 'chunked' }));
    for (let chunk = 0; chunk < 20; chunk++) client.send(`64\r\n${'x'.repeat(100)}\r\n`);
    // The client never ends the body; the server responds and closes shortly afterward.
    expect(await client.received).toMatch(/^HTTP\/1.1 413 .*http\/body_too_large/s);
    await expectAlive(probe);
  });

  test('is limited across concurrent requests by bodiesInFlightBytesMax', async () => {
    const probe = await start({ bodiesInFlightBytesMax: 1000 });
    const { url } = probe.service;
    const first = await rawClient(url);
    first.send(head(url, { 'content-type': 'application/json', 'content-length': '900' }) + ' '.repeat(800));
    const sendSecond = async (): Promise<TestResponse> => post(url, toolCall('echo', { text: 'x'.repeat(300) }));
    await until(async () => (await sendSecond()).status === 503);
    const response = await sendSecond();
    expect([response.data.code, response.headers.get('retry-after')]).toEqual(['http/busy', '2']);
    first.socket.destroy();
    await until(() => probe.log.some(({ msg }) => msg === 'connection lost'));
    // The bytes of the aborted request have been released.
    expect((await post(url, toolCall('echo', { text: 'x'.repeat(800) }))).status).toBe(200);
  });

  test.each([
    ['is not JSON', '{"jsonrpc":', 'not valid JSON'],
    ['is empty', '', 'not valid JSON'],
    ['nests too deeply', `${'['.repeat(1_000_000)}${']'.repeat(1_000_000)}`, 'more than 3500 levels deep'],
    ['has an unterminated string', `"${'\\"'.repeat(1_000_000)}`, 'not valid JSON'],
  ])('%s', async (_, body, message) => {
    const probe = await start({});
    const response = await post(probe.service.url, body);
    expect([response.status, response.data.code]).toEqual([400, 'input/unparsable']);
    expect(response.text).toContain(message);
    expect(JSON.parse(response.text).error.code).toBe(-32_700);
    await expectAlive(probe);
  });

  test('may have bodyDepthMax levels, not counting brackets in strings', async () => {
    const probe = await start({ bodyDepthMax: 4 });
    expect((await post(probe.service.url, toolCall('echo', { text: '[[[[[[\\"[[[{{{' }))).status).toBe(200);
    expect((await post(probe.service.url, toolCall('echo', { text: [['deep']] }))).status).toBe(400);
  });

  test('at the maximum depth reaches the tool', async () => {
    const probe = await start({});
    const levels = HTTP_LIMITS.bodyDepthMax - 3;
    const call = toolCall('echo', { text: 'TEXT' }).replace('"TEXT"', '['.repeat(levels) + ']'.repeat(levels));
    expect((await post(probe.service.url, call)).text).toContain('expected string');
  });

  test.each([
    [{ 'content-type': 'text/plain' }],
    [{ 'content-type': 'application/x-www-form-urlencoded' }],
    [{ 'content-encoding': 'gzip' }],
  ])('is rejected with %j', async (headers: Record<string, string>) => {
    const probe = await start({});
    const response = await post(probe.service.url, toolCall('echo'), headers);
    expect([response.status, response.data.code]).toEqual([415, 'http/unsupported_media_type']);
  });
});

describe('calls and streams', () => {
  test('runs callsMax calls concurrently and rejects the next with retry-after', async () => {
    const probe = await start({ callsMax: 2 });
    const running = [1, 2].map(() => post(probe.service.url, toolCall('wait')));
    await until(() => probe.waiting() === 2);
    const response = await post(probe.service.url);
    expect([response.status, response.data.code, response.headers.get('retry-after')]).toEqual([503, 'http/busy', '1']);
    expect(response.text).toContain('limit of 2 calls');
    expect(probe.log).toContainEqual(expect.objectContaining({ code: 'http/busy', status: 503 }));
    probe.release();
    expect((await Promise.all(running)).map(({ status }) => status)).toEqual([200, 200]);
    await expectAlive(probe);
  });

  test('a client that reads nothing loses its connection, and its call frees its slot', async () => {
    const probe = await start({ callsMax: 1, idleTimeoutMs: 300 });
    const { url } = probe.service;
    const client = await rawClient(url);
    client.socket.pause();
    const body = toolCall('flood', { bytes: 30_000_000 });
    client.send(head(url, { ...HEADERS, 'content-length': String(body.length) }) + body);
    await until(() => probe.log.some(({ msg }) => msg === 'connection lost'));
    await expectAlive(probe);
    client.socket.destroy();
  });

  test('streams have a separate limit', async () => {
    const probe = await start({ callsMax: 1, streamsMax: 1 });
    const { url } = probe.service;
    const abort = new AbortController();
    const stream = await openStream(url, abort.signal);
    await expectAlive(probe);
    const second = await readResponse(await openStream(url));
    expect([second.status, second.data.code]).toEqual([503, 'http/busy']);
    abort.abort();
    await expect(stream.text()).rejects.toThrow();
    await until(async () => (await openStream(url)).status === 200);
  });
});

describe('the per-address rate limit', () => {
  test('rejects a request after the burst with retry-after, and accepts it later', async () => {
    const probe = await start({ burstRequests: 3, requestsPerSecond: 0.5 });
    const responses = [];
    for (let request = 0; request < 4; request++) responses.push(await post(probe.service.url));
    expect(responses.map(({ status }) => status)).toEqual([200, 200, 200, 429]);
    expect(responses[3]!.data.code).toBe('http/rate_limited');
    expect(responses[3]!.headers.get('retry-after')).toBe('2');
    expect(responses[3]!.text).toContain('this address exceeded the rate limit of 0.5 requests per second (burst 3)');
    await until(async () => (await post(probe.service.url)).status === 200);
  });

  test('health checks are not counted', async () => {
    const probe = await start({ burstRequests: 1, requestsPerSecond: 1 });
    const health = new URL('/healthz', probe.service.url);
    for (let request = 0; request < 5; request++) expect((await fetch(health)).status).toBe(200);
  });
});

describe('slow and misbehaving clients', () => {
  test('headers that trickle in time out after headersTimeoutMs', async () => {
    const probe = await start({ headersTimeoutMs: 200, requestTimeoutMs: 400 });
    const client = await rawClient(probe.service.url);
    client.send('POST /mcp HTTP/1.1\r\n');
    const trickle = setInterval(() => client.send('x-slow: 1\r\n'), 50);
    const received = await client.received;
    clearInterval(trickle);
    expect(received).toMatch(/^HTTP\/1.1 408 .*200 ms for the headers/s);
    expect(probe.log).toContainEqual(expect.objectContaining({ code: 'http/too_slow', status: 408 }));
    await expectAlive(probe);
  });

  test('an incomplete body times out after requestTimeoutMs', async () => {
    const probe = await start({ headersTimeoutMs: 200, requestTimeoutMs: 400 });
    const { url } = probe.service;
    const client = await rawClient(url);
    client.send(`${head(url, { 'content-type': 'application/json', 'content-length': '100' })}{"half":`);
    expect(await client.received).toMatch(/^HTTP\/1.1 408 .*400 ms for the whole request/s);
    await expectAlive(probe);
  });

  test('a client that sends nothing times out', async () => {
    const probe = await start({ headersTimeoutMs: 200, requestTimeoutMs: 400 });
    const client = await rawClient(probe.service.url);
    expect(await client.received).toMatch(/^HTTP\/1.1 408 /s);
  });

  test('the server survives a connection that closes in the middle of the body', async () => {
    const probe = await start({});
    const { url } = probe.service;
    const client = await rawClient(url);
    const continued = new Promise((resolve) => client.socket.once('data', resolve));
    client.send(head(url, { 'content-type': 'application/json', 'content-length': '100', expect: '100-continue' }));
    await continued;
    client.send('{"half":');
    client.socket.destroy();
    await until(() => probe.log.some(({ msg }) => msg === 'connection lost'));
    await expectAlive(probe);
  });

  test.each([
    ['bytes that are not HTTP', '\u0016\u0003\u0001 hello\r\n\r\n', 400],
    [
      'two content-length headers',
      'POST /mcp HTTP/1.1\r\nhost: x\r\ncontent-length: 1\r\ncontent-length: 2\r\n\r\n',
      400,
    ],
    [
      'length and chunks (request smuggling)',
      'POST /mcp HTTP/1.1\r\nhost: x\r\ncontent-length: 4\r\ntransfer-encoding: chunked\r\n\r\n0\r\n\r\n',
      400,
    ],
    ['oversized headers', `GET /mcp HTTP/1.1\r\nx: ${'y'.repeat(20_000)}\r\n\r\n`, 431],
    ['no Host header', 'POST /mcp HTTP/1.1\r\nconnection: close\r\n\r\n', 400],
  ])('%s', async (_, bytes, status) => {
    const probe = await start({});
    const client = await rawClient(probe.service.url);
    client.send(bytes);
    expect(await client.received).toMatch(new RegExp(`^HTTP/1.1 ${status} `));
    await expectAlive(probe);
  });

  test('connectionsMax connections are kept, others are dropped', async () => {
    const probe = await start({ connectionsMax: 2 });
    const { url } = probe.service;
    const kept = [await rawClient(url), await rawClient(url)];
    const dropped = await rawClient(url);
    expect(await dropped.received).toBe('');
    expect(probe.log).toContainEqual(expect.objectContaining({ msg: 'connection dropped', connectionsMax: 2 }));
    for (const { socket } of kept) socket.destroy();
    await until(async () => (await post(url).catch(() => undefined))?.status === 200);
  });
});

test('a rejected client succeeds as soon as a slot is free', async () => {
  const probe = await start({ callsMax: 1 });
  const client = await currentClient(probe.service.url);
  const running = client.callTool('wait', {});
  await until(() => probe.waiting() === 1);
  await expect(client.callTool('echo', { text: 'x' })).rejects.toThrow(/limit of 1 calls|503/);
  probe.release();
  await running;
  expect(await client.callTool('echo', { text: 'x' })).toMatchObject({ content: [{ text: 'x' }] });
  await client.close();
});
