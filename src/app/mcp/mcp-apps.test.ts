/** Tests the additional content for hosts that support MCP Apps. */
import { Client } from '@modelcontextprotocol/client';
import { InMemoryTransport } from '@modelcontextprotocol/server';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { registry } from '../../../tools/index.ts';
import { createMemoryRunStore } from '../../runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../runtime/threads/in-process-executor.ts';
import { sessionSuffix } from './mcp-apps.ts';
import { createServerFactory } from './server.ts';

const APPS = { 'io.modelcontextprotocol/ui': { mimeTypes: ['text/html;profile=mcp-app'] } };
const PAGE = 'io.github.quorate/page';
const DIE_HARD = { name: 'check_model', arguments: { model: 'die_hard' } };

async function connect(extensions: Record<string, Record<string, unknown>>): Promise<Client> {
  const [clientTransport, serverTransport] = InMemoryTransport.createLinkedPair();
  const runs = createMemoryRunStore();
  const server = await createServerFactory({
    registry,
    runs,
    prompts: [],
    agentCard: '',
    instructions: '',
    version: '1.2.3',
    executor: createInProcessExecutor({ registry, runs, nowMs: () => 0 }),
    knowledge: { bibliography: [], glossary: [] },
    logger: pino({ level: 'silent' }),
  })({ era: 'legacy' });
  await server.connect(serverTransport);
  const client = new Client({ name: 'host', version: '1' }, { capabilities: { extensions } } as never);
  await client.connect(clientTransport);
  onTestFinished(() => client.close());
  return client;
}

test('a host that supports MCP Apps gets the page, and its model gets the brief result', async () => {
  const client = await connect(APPS);
  const { tools } = await client.listTools();
  const uri = 'ui://quorate/viewer';
  expect(tools.find(({ name }) => name === 'check_model')?._meta).toEqual({ ui: { resourceUri: uri } });
  expect((await client.listResources()).resources.map((each) => each.uri)).toContain(uri);
  expect((await client.readResource({ uri })).contents[0]).toMatchObject({ mimeType: 'text/html;profile=mcp-app' });

  const { _meta: meta, content, structuredContent } = await client.callTool(DIE_HARD);
  expect(meta?.[PAGE]).toContain('pour jug 2 of 5 into jug 1 of 3');
  expect(JSON.stringify([content, structuredContent])).not.toContain('<html');
  expect(structuredContent).not.toHaveProperty('reproduce');
  const request = { ...DIE_HARD, arguments: { ...DIE_HARD.arguments, response_format: 'concise' } };
  expect((await client.callTool(request)).structuredContent).toHaveProperty('reproduce');
});

test('the picture of a cluster goes to the viewer, and leaves the result unchanged', async () => {
  const [withViewer, plain] = [await connect(APPS), await connect({})];
  for (const [call, hasPage] of [
    [{ name: 'analyze_quorum', arguments: { node_count: 3 } }, true],
    [{ name: 'solve_problem', arguments: { problem_type: 'consensus', nodes: 1 } }, true],
    [{ name: 'analyze_quorum', arguments: { system: 'snowflake' } }, false],
  ] as const) {
    const { _meta: meta, structuredContent } = await withViewer.callTool(call);
    expect(String(meta?.[PAGE]).includes('After the loss of')).toBe(hasPage);
    expect(structuredContent).toEqual((await plain.callTool(call)).structuredContent);
  }
});

test('other hosts get no page and the concise result', async () => {
  const client = await connect({});
  expect(JSON.stringify(await client.listTools())).not.toContain('ui://');
  expect(JSON.stringify(await client.listResources())).not.toContain('ui://');
  const result = await client.callTool(DIE_HARD);
  expect(result._meta?.[PAGE]).toBeUndefined();
  expect(result.structuredContent).toHaveProperty('reproduce');
});

test('the diagram is included in the result only if the call requests it', async () => {
  const client = await connect(APPS);
  const call = async (include: readonly string[]) => {
    const result = await client.callTool({ name: 'check_history', arguments: { history: 'w(x,1)|r(x,1)', include } });
    expect(result._meta?.[PAGE]).toContain('<!DOCTYPE html>');
    return result.structuredContent;
  };
  expect(await call([])).not.toHaveProperty('page_html');
  expect(await call(['page_html'])).toHaveProperty('page_html');
  const { _meta: meta, structuredContent } = await client.callTool({
    name: 'analyze_consistency',
    arguments: { replicas: 3, read_quorum: 1, write_quorum: 1 },
  });
  expect(meta?.[PAGE]).toContain('Cumulative latency distribution');
  expect(structuredContent).not.toHaveProperty('charts');
});

test('over HTTP, the session id records whether a 2025 client supports MCP Apps', () => {
  const initialize = (capabilities: unknown) => ({ method: 'initialize', params: { capabilities } });
  expect(sessionSuffix(initialize({ extensions: APPS }))).toBe('-apps');
  expect(['', null, {}, { extensions: null }].map((each) => sessionSuffix(initialize(each)))).toEqual(['', '', '', '']);
  expect(sessionSuffix({ method: 'initialize', params: null })).toBe('');
});
