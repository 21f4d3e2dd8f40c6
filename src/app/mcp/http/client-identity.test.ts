/** Only the client that started a job may join it, so the executor must see each HTTP client under its own identity. */
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { createMemoryRunStore } from '../../../runtime/store/memory-run-store.ts';
import { poolTools } from '../../../runtime/threads/testdata/pool-tools.ts';
import { createServerFactory } from '../server.ts';
import { FORWARDED_KEY } from '../tool-requests.ts';
import { serveOverHttp } from './serve-over-http.ts';
import { currentClient, legacyClient, post } from './testdata/test-clients.ts';

async function serve(): Promise<{ readonly url: string; readonly clients: unknown[] }> {
  const clients: unknown[] = [];
  const logger = pino({ level: 'silent' });
  const factory = createServerFactory({
    registry: poolTools,
    executor: {
      call: async (_, __, options) => ({ ok: true, value: { calls: clients.push(options?.client) } }),
      close: async () => {},
    },
    runs: createMemoryRunStore(),
    prompts: [],
    agentCard: '',
    instructions: '',
    knowledge: { bibliography: [], glossary: [] },
    version: '0.0.0',
    logger,
  });
  const service = await serveOverHttp(factory, { port: 0, logger });
  onTestFinished(() => service.close());
  return { url: service.url, clients };
}

test.each([
  ['its session', (url: string) => legacyClient(url)],
  ['its token', (url: string, index: number) => currentClient(url, { authorization: `Bearer token-${index}` })],
])('a client keeps its identity between calls, and %s tells it from another', async (_, connect) => {
  const { url, clients } = await serve();
  const [first, second] = [await connect(url, 1), await connect(url, 2)];
  for (const client of [first, second, first]) await client.callTool('count_calls', {});
  await Promise.all([first.close(), second.close()]);
  expect(clients.map((client) => clients.indexOf(client))).toEqual([0, 1, 0]);
});

test('without a session or a token, the name of a client counts, and a forwarded identity does not', async () => {
  const { url, clients } = await serve();
  const meta = 'io.modelcontextprotocol';
  const headers = { 'mcp-protocol-version': '2026-07-28', 'mcp-method': 'tools/call', 'mcp-name': 'count_calls' };
  for (const name of ['one', 'two', 'one']) {
    const _meta = {
      [`${meta}/protocolVersion`]: '2026-07-28',
      [`${meta}/clientInfo`]: { name, version: '1.0.0' },
      [`${meta}/clientCapabilities`]: {},
      [FORWARDED_KEY]: { client: 'same' },
    };
    const params = { name: 'count_calls', arguments: {}, _meta };
    await post(url, JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params }), headers);
  }
  expect(clients.map((client) => clients.indexOf(client))).toEqual([0, 1, 0]);
});
