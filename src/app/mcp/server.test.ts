/** Tests in memory how the server handles edge cases of executors and stores. */
import { InMemoryTransport } from '@modelcontextprotocol/server';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { fail } from '../../kernel/failure.ts';
import { InvariantError } from '../../kernel/invariant.ts';
import { createMemoryRunStore } from '../../runtime/store/memory-run-store.ts';
import { poolTools } from '../../runtime/threads/testdata/pool-tools.ts';
import type { ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import { createServerFactory } from './server.ts';
import type { ServerDependencies } from './server-dependencies.ts';
import { type ContractClient, connectLegacy } from './testdata/contract-client.ts';

const executorOf = (call: ToolExecutor['call']): ToolExecutor => ({ call, close: async () => {} });

const DEPENDENCIES: ServerDependencies = {
  registry: poolTools,
  executor: executorOf(async () => ({ ok: true, value: { summary: 'done' } })),
  runs: createMemoryRunStore(),
  prompts: [],
  agentCard: 'the card',
  instructions: 'the instructions',
  knowledge: {
    bibliography: [
      { id: 'lamport1998', title: 'A', authors: 'L', year: 1998, venue: 'TOCS', doi: '10.1145/279227.279229' },
      { id: 'ongaro2014', title: 'B', authors: 'O', year: 2014, venue: 'ATC', url: 'https://raft.github.io' },
    ],
    glossary: [
      { term: 'quorum', definition: 'Enough.', references: ['lamport1998'] },
      { term: 'term', definition: 'A period.' },
    ],
  } as unknown as ServerDependencies['knowledge'],
  version: '1.2.3',
  logger: pino({ level: 'silent' }),
};

async function connect(changes: Partial<ServerDependencies>): Promise<ContractClient> {
  const [clientTransport, serverTransport] = InMemoryTransport.createLinkedPair();
  const server = await createServerFactory({ ...DEPENDENCIES, ...changes })({ era: 'legacy' });
  await server.connect(serverTransport);
  const client = await connectLegacy(clientTransport);
  onTestFinished(() => client.close());
  return client;
}

const textOf = async (client: ContractClient, uri: string): Promise<unknown> =>
  (await client.readResource(uri)).contents.map((content) => ('text' in content ? content.text : ''))[0];

test('glossary and literature are readable lists', async () => {
  const client = await connect({});
  expect(await textOf(client, 'quorate://glossary')).toBe(
    '# Glossary\n\n- **quorum**: Enough. [lamport1998]\n- **term**: A period.\n',
  );
  expect(await textOf(client, 'quorate://references')).toBe(
    '# Literature\n\n- `lamport1998` L. A. TOCS, 1998. https://doi.org/10.1145/279227.279229\n' +
      '- `ongaro2014` O. B. ATC, 2014. https://raft.github.io\n',
  );
  expect(await textOf(client, 'quorate://agent')).toBe('the card');
});

test('an unreadable store is a server error, not a missing resource', async () => {
  const describe = async (): Promise<never> =>
    fail('run/store_unavailable', { message: 'no disk', nextStep: 'Fix it.' });
  const client = await connect({ runs: { ...createMemoryRunStore(), describe } });
  const reading = client.readResource(`quorate://runs/${'0'.repeat(32)}`);
  await expect(reading).rejects.toMatchObject({
    code: -32_603,
    message: expect.stringContaining('run/store_unavailable'),
  });
});

test('does not forward progress that does not increase', async () => {
  const executor = executorOf(async (_name, _args, { progress } = {}) => {
    for (const done of [1, 3, 2, 3, 4]) progress?.(done, 4, `step ${done}`);
    return { ok: true, value: { summary: 'done' } };
  });
  const reports: unknown[] = [];
  await (await connect({ executor })).callTool('misbehave', {}, { onprogress: (report) => void reports.push(report) });
  expect(reports).toEqual([1, 3, 4].map((progress) => ({ progress, total: 4, message: `step ${progress}` })));
});

test('without a progress token no progress is reported', async () => {
  const executor = executorOf(async (_name, _args, options) => ({
    ok: true,
    value: { summary: options?.progress === undefined ? 'no progress callback' : 'progress callback' },
  }));
  const { structuredContent } = await (await connect({ executor })).callTool('misbehave', {});
  expect(structuredContent).toEqual({ summary: 'no progress callback' });
});

test('if the executor rejects, the client gets a protocol error, and the connection survives', async () => {
  const client = await connect({ executor: executorOf(() => Promise.reject(new Error('broken executor'))) });
  await expect(client.callTool('misbehave', {})).rejects.toMatchObject({ code: -32_603 });
  await client.roundTrip();
});

test('rejects instructions that hosts would truncate, at startup', () => {
  expect(() => createServerFactory({ ...DEPENDENCIES, instructions: 'x'.repeat(4_097) })).toThrow(InvariantError);
});
