/** Tests invalid input and shutdown over stdio, by sending raw lines to a real child process. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { bundle } from '../../runtime/threads/testdata/bundle.ts';
import { LINE_BYTES_MAX } from './line-guard.ts';
import { type ChildServer, startChild } from './testdata/child-server.ts';

type Message = {
  id?: unknown;
  result?: Record<string, unknown>;
  error?: { code: number; message: string };
  method?: string;
};

const state = mkdtempSync(join(tmpdir(), 'quorate-stdio-'));
let script: string;
beforeAll(async () => {
  script = await bundle(new URL('testdata/pool-server.ts', import.meta.url));
});
afterAll(() => rmSync(state, { recursive: true }));

let server: ChildServer;
const end = async (): Promise<void> => {
  server.child.kill('SIGKILL');
  await server.exit;
};

/** Opens a connection and matches responses to requests by id. */
async function open(env: Record<string, string> = {}) {
  server = startChild([script], { QUORATE_STATE_DIR: state, ...env });
  const waiting = new Map<unknown, (message: Message) => void>();
  const notifications: Message[] = [];
  server.onMessage = (message: Message) => {
    if (message.id === undefined) notifications.push(message);
    else waiting.get(message.id)?.(message);
  };
  const responseTo = (id: unknown): Promise<Message> =>
    new Promise((resolve, reject) => {
      waiting.set(id, resolve);
      void server.exit.then((code) => reject(new Error(`the server ended with ${code}: ${server.stderr()}`)));
    });
  const request = (id: unknown, method: string, params: object = {}): Promise<Message> => {
    const response = responseTo(id);
    server.send({ jsonrpc: '2.0', id, method, params });
    return response;
  };
  const clientInfo = { name: 'raw', version: '1' };
  await request(0, 'initialize', { protocolVersion: '2025-11-25', capabilities: {}, clientInfo });
  server.send({ jsonrpc: '2.0', method: 'notifications/initialized' });
  const call = (id: unknown, name: string, args: object = {}): Promise<Message> =>
    request(id, 'tools/call', { name, arguments: args, _meta: { progressToken: id } });
  const until = async (condition: () => boolean): Promise<void> => {
    while (!condition()) await new Promise((resolve) => setTimeout(resolve, 5));
  };
  return { request, responseTo, call, until, notifications };
}

describe('a bad line does not end the connection', () => {
  let connection: Awaited<ReturnType<typeof open>>;
  let id = 100;
  beforeAll(async () => {
    connection = await open();
  });
  afterAll(end);

  test.each([
    ['not JSON', 'this is not JSON\n'],
    ['truncated JSON', '{"jsonrpc":"2.0","id":1,\n'],
    ['JSON that is not JSON-RPC', '{"hello":"world"}\n'],
    ['a list', '[1,2,3]\n'],
    ['a batch', '[{"jsonrpc":"2.0","id":5,"method":"ping"}]\n'],
    ['an empty line', '\n\r\n'],
    ['bytes that are not text', '\xff\xfe\0\n'],
    ['an unsolicited response', '{"jsonrpc":"2.0","id":99,"result":{}}\n'],
    ['an unknown notification', '{"jsonrpc":"2.0","method":"notifications/nothing"}\n'],
    [
      'extremely deep nesting',
      `{"jsonrpc":"2.0","id":"deep","method":"ping","params":${'['.repeat(200_000)}${']'.repeat(200_000)}}\n`,
    ],
  ])('%s', async (_, line) => {
    server.send(line);
    id += 1;
    expect(await connection.request(id, 'ping')).toMatchObject({ id, result: {} });
    expect(server.strayLines).toEqual([]);
  });

  test('an overlong line gets an error response with its id, whether the id comes first or last', async () => {
    const { request, responseTo } = connection;
    const huge = `"method":"tools/call","params":{"name":"${'x'.repeat(LINE_BYTES_MAX)}"}`;
    const responses = [responseTo(7), responseTo('eight')];
    server.send(`{"jsonrpc":"2.0","id":7,${huge}}\n`);
    server.send(`{${huge},"jsonrpc":"2.0","id":"eight"}\n`);
    server.send(`{"jsonrpc":"2.0",${huge}}\n`);
    for (const response of await Promise.all(responses)) {
      expect(response.error).toMatchObject({
        code: -32_600,
        message: expect.stringContaining(`the limit is ${LINE_BYTES_MAX}`),
      });
    }
    expect(await request(9, 'ping')).toMatchObject({ result: {} });
  });

  test('rejects extremely deep nesting, and strips prototype pollution keys', async () => {
    const { request, responseTo } = connection;
    const responses = ['deep', 'proto'].map(responseTo);
    const call = (id: string, args: string): string =>
      `{"jsonrpc":"2.0","id":"${id}","method":"tools/call","params":{"name":"compute_slowly","arguments":${args}}}\n`;
    server.send(call('deep', `{"million_steps":${'['.repeat(100_000)}${']'.repeat(100_000)}}`));
    server.send(call('proto', '{"million_steps":1,"__proto__":{"seed":7}}'));
    const [deep, proto] = await Promise.all(responses);
    expect(deep).toMatchObject({ result: { isError: true } });
    // The SDK removes such a key first.
    expect(proto).toMatchObject({ result: { structuredContent: { seed: 0 } } });
    expect(await request(1, 'ping')).toMatchObject({ result: {} });
  });
});

describe('shutdown', () => {
  afterEach(end);

  test('happens when standard input closes', async () => {
    const { call } = await open();
    await call(1, 'misbehave', { how: 'print' });
    server.child.stdin.end();
    expect(await server.exit).toBe(0);
    expect([server.strayLines, server.stderr()]).toEqual([[], '']);
  });

  test('on end of input waits for the last response, as with printf in a pipe', async () => {
    server = startChild([script], { QUORATE_STATE_DIR: state });
    const responses: Record<string, unknown>[] = [];
    server.onMessage = (message) => responses.push(message);
    const call = { name: 'compute_slowly', arguments: { million_steps: 60 } };
    const initialize = {
      protocolVersion: '2025-11-25',
      capabilities: {},
      clientInfo: { name: 'printf', version: '1' },
    };
    server.send({ jsonrpc: '2.0', id: 1, method: 'initialize', params: initialize });
    server.child.stdin.end(JSON.stringify({ jsonrpc: '2.0', id: 2, method: 'tools/call', params: call }));
    expect(await server.exit).toBe(0);
    expect(responses.find(({ id }) => id === 2)).toMatchObject({
      result: { structuredContent: { summary: 'finished' } },
    });
    expect(server.stderr()).toBe('');
  });

  test.each(['SIGTERM', 'SIGINT'] as const)('on %s lets the call in flight finish first', async (signal) => {
    const { call, until, notifications } = await open();
    const response = call(1, 'ignore_everything', { duration_ms: 500 });
    await until(() => notifications.length > 0);
    server.child.kill(signal);
    expect(await response).toMatchObject({ result: { structuredContent: { summary: 'finished' } } });
    expect(await server.exit).toBe(0);
    expect([server.strayLines, server.stderr()]).toEqual([[], '']);
  });

  test('on SIGTERM takes only seconds; a longer call is canceled and logged', async () => {
    const { call, until, notifications } = await open();
    const response = call(1, 'wait_for_abort');
    await until(() => notifications.length > 0);
    server.child.kill('SIGTERM');
    expect(JSON.stringify(await response)).toContain('call/cancelled');
    expect(await server.exit).toBe(0);
    expect(server.stderr()).toContain('"cutOff":1');
  });

  test('on a second signal is immediate', async () => {
    const { call, until, notifications } = await open({ QUORATE_LOG: 'info' });
    call(1, 'wait_for_abort').catch(() => {});
    await until(() => notifications.length > 0);
    server.child.kill('SIGTERM');
    await until(() => server.stderr().includes('finishing the calls in flight'));
    server.child.kill('SIGTERM');
    expect(await server.exit).toBe(143);
  });

  test('is silent if the client closes its read end', async () => {
    const { until } = await open();
    server.child.stdout.destroy();
    let exited = false;
    void server.exit.then(() => {
      exited = true;
    });
    let id = 1;
    await until(() => {
      server.send({ jsonrpc: '2.0', id: id++, method: 'tools/list', params: {} });
      return exited;
    });
    expect(await server.exit).toBe(0);
    expect(
      server
        .stderr()
        .split('\n')
        .filter((line) => line !== '' && !line.startsWith('{"level":40,')),
    ).toEqual([]);
  });

  test('loses no responses, and memory stays bounded, if the host writes before it reads', async () => {
    await open();
    server.child.stdout.pause();
    const ids = Array.from({ length: 3_000 }, (_, index) => index + 1);
    const responded = new Set<unknown>();
    server.onMessage = ({ id }) => responded.add(id);
    for (const id of ids) server.send({ jsonrpc: '2.0', id, method: 'tools/list', params: {} });
    await new Promise((resolve) => setTimeout(resolve, 500));
    server.child.stdout.resume();
    server.child.stdin.end();
    expect(await server.exit).toBe(0);
    expect([responded.size, server.stderr()]).toEqual([ids.length, '']);
  });

  test('is not triggered by a closed log stream', async () => {
    const { request, call } = await open({ QUORATE_LOG: 'debug' });
    server.child.stderr.destroy();
    for (let id = 1; id < 5; id++) await call(id, 'misbehave', { how: 'print' });
    expect(await request(9, 'ping')).toMatchObject({ result: {} });
  });
});

test('the log is JSON lines on standard error, one per call at level info', async () => {
  onTestFinished(end);
  const { call, until } = await open({ QUORATE_LOG: 'info' });
  await call(1, 'misbehave', { how: 'print' });
  await call(2, 'misbehave', { how: 3 });
  await until(() => server.stderr().split('\n').length > 2);
  const lines = server
    .stderr()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(lines).toMatchObject([
    { level: 30, tool: 'misbehave', outcome: 'ok', ms: expect.any(Number), msg: 'tool call' },
    { level: 30, tool: 'misbehave', outcome: 'input/invalid' },
  ]);
});
