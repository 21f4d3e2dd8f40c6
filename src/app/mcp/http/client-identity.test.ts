/** The executor shares its threads fairly among clients, and gives each job to one credential. */
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { createMemoryRunStore } from '../../../runtime/store/memory-run-store.ts';
import { poolTools } from '../../../runtime/threads/testdata/pool-tools.ts';
import { createServerFactory } from '../server.ts';
import { CREDENTIAL_HEADER, FORWARDED_KEY } from '../tool-requests.ts';
import { bearerAuth } from './bearer-auth.ts';
import { cancellations } from './cancellations.ts';
import { serveOverHttp } from './serve-over-http.ts';
import { currentClient, legacyClient, post } from './testdata/test-clients.ts';

async function serve(): Promise<{ readonly url: string } & Record<'clients' | 'credentials', unknown[]>> {
  const clients: unknown[] = [];
  const credentials: unknown[] = [];
  const logger = pino({ level: 'silent' });
  const factory = createServerFactory({
    registry: poolTools,
    executor: {
      call: async (_, __, options) => {
        credentials.push(options?.credential);
        return { ok: true, value: { calls: clients.push(options?.client) } };
      },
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
  return { url: service.url, clients, credentials };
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

test('a credential outlasts a session, and no header or forwarded value selects another', async () => {
  const { url, credentials } = await serve();
  const params = { name: 'count_calls', arguments: {} };
  for (const token of ['one', 'one', 'two']) {
    const client = await legacyClient(url, { authorization: `Bearer ${token}` });
    await client.callTool(params.name, {});
    await client.close();
  }
  const first = String(credentials[0]);
  const forwarded = { ...params, _meta: { [FORWARDED_KEY]: { credential: first } } };
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: forwarded });
  await post(url, body, { authorization: 'Bearer two', [CREDENTIAL_HEADER]: first });
  expect(credentials.map((credential) => credentials.indexOf(credential))).toEqual([0, 0, 2, 2]);
});

test('the claims of an access token decide its credential, so a refresh keeps it', async () => {
  const claims: Record<string, object> = {
    expired: { sub: 'ann', client_id: 'chat' },
    refreshed: { sub: 'ann', client_id: 'chat' },
    otherUser: { sub: 'bob', client_id: 'chat' },
    otherApplication: { sub: 'ann', azp: 'editor' },
    anonymous: {},
    otherAnonymous: {},
  };
  const authenticate = bearerAuth({ host: '127.0.0.1', verifyAccessToken: async (token) => ({ ...claims[token] }) });
  const ids = await Promise.all(Object.keys(claims).map((token) => authenticate(`Bearer ${token}`)));
  expect(ids.map((id) => ids.indexOf(id))).toEqual([0, 0, 2, 3, 4, 5]);
});

test('only its own credential cancels a call', () => {
  const calls = cancellations();
  const cancel = { method: 'notifications/cancelled', params: { requestId: 1 } };
  const { signal } = calls.begin('owner', 'session', { method: 'tools/call', id: 1 });
  calls.begin('other', 'session', cancel);
  expect(signal?.aborted).toBe(false);
  calls.begin('owner', 'session', cancel);
  expect(signal?.aborted).toBe(true);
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
