/** The server and the command line reach the stores only as the operator has set them up. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { lokiAt, PERIOD } from '../../../tools/interpret-logs/testdata/fetching.ts';
import { lokiEntryOf, lokiStandIn } from '../../runtime/sources/testdata/loki-stand-in.ts';
import { shopRecords } from '../../runtime/sources/testdata/shop-records.ts';
import { NEVER, startTestServer } from '../../runtime/sources/testdata/test-server.ts';
import { connectToChild, startChild } from './testdata/child-server.ts';

const PROGRAM = fileURLToPath(new URL('../bin/quorate.ts', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'quorate-sources-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const shop = lokiStandIn({
  team: [...shopRecords({ period: PERIOD, requests: 1500, failingOneIn: 2 })].map(lokiEntryOf),
});
const CALL = { scope: { namespace: 'shop' }, since: '15m' };

function fileOf(name: string, sources: object): string {
  writeFileSync(join(folder, name), JSON.stringify({ sources }));
  return join(folder, name);
}

async function serve(flags: readonly string[], env: Record<string, string>) {
  const client = await connectToChild(
    startChild([PROGRAM, 'serve', ...flags], { QUORATE_STATE_DIR: folder, ...env }),
    '2026-07-28',
  );
  const tool = (await client.listTools()).find(({ name }) => name === 'interpret_logs');
  const listing = ['scope' in (tool?.inputSchema.properties ?? {}), tool?.annotations];
  return { client, listing, [Symbol.asyncDispose]: () => client.close() };
}

function run(...words: string[]): Promise<{ exitCode: unknown; text: string }> {
  const options = { cwd: folder, env: { PATH: process.env.PATH, QUORATE_STATE_DIR: folder, COLUMNS: '500' } };
  return new Promise((resolve) =>
    execFile(process.execPath, [PROGRAM, ...words], options, (error, out, err) =>
      resolve({ exitCode: error?.code ?? 0, text: (out + err).replaceAll(/\s+/g, ' ') }),
    ),
  );
}

test("without the plugin's setting, the tool lists no scope, and a call names the setting", async () => {
  await using server = await serve([], { QUORATE_EXTENSION: 'claude-code', QUORATE_SOURCES: '' });
  expect(server.listing).toEqual([false, { readOnlyHint: true, openWorldHint: false }]);
  expect((await server.client.callTool('interpret_logs', CALL)).content[0]?.text).toContain(
    '"File with telemetry stores"',
  );
});

test('with the setting, one call fetches with progress, and uses the variable that the file names', async () => {
  await using store = await startTestServer(shop);
  const file = fileOf('plugin.yaml', { logs: lokiAt(store, { credential: { env: 'LOKI_TOKEN' } }) });
  await using server = await serve(['--answers', 'brief'], {
    QUORATE_EXTENSION: 'claude-code',
    QUORATE_SOURCES: file,
    LOKI_TOKEN: 'abcdefgh',
  });
  expect(server.listing).toEqual([true, { readOnlyHint: true, openWorldHint: true }]);
  const messages: unknown[] = [];
  const { structuredContent } = await server.client.callTool('interpret_logs', CALL, {
    onprogress: ({ message }) => messages.push(message),
  });
  expect(structuredContent).toMatchObject({ summary: expect.stringContaining('requests to orders failed') });
  expect([messages[0], store.requests[0]?.headers.authorization]).toEqual([
    expect.stringMatching(/^fetching from logs/),
    'Bearer abcdefgh',
  ]);
});

test('a canceled call ends its request', async () => {
  await using store = await startTestServer(() => NEVER);
  await using server = await serve(['--sources', fileOf('hangs.yaml', { logs: lokiAt(store) })], {});
  const controller = new AbortController();
  const call = server.client.callTool(
    'interpret_logs',
    { ...CALL, time_limit_ms: 3_000_000 },
    { signal: controller.signal },
  );
  await expect.poll(store.connections).toBe(1);
  controller.abort();
  await expect(call).rejects.toThrow();
  await expect.poll(store.connections, { timeout: 60_000 }).toBe(0);
});

test('the command line saves a fetch, and never into a folder with files', async () => {
  await using store = await startTestServer(shop);
  const flags = [
    'logs',
    '--sources',
    fileOf('cli.yaml', { logs: lokiAt(store) }),
    '--namespace',
    'shop',
    '--save',
    'incident',
  ];
  const [fetched, saved] = [await run(...flags), await run('logs', 'incident')];
  expect([fetched.exitCode, saved.exitCode, saved.text.slice(0, 200)]).toEqual([1, 1, fetched.text.slice(0, 200)]);
  expect(await run(...flags)).toMatchObject({ exitCode: 2, text: expect.stringContaining('the folder is not empty') });
});

test('doctor tests each store, and says how to repair it', async () => {
  await using store = await startTestServer(shop);
  const sources = {
    logs: lokiAt(store),
    other: lokiAt(store, { headers: { 'X-Scope-OrgID': 'b' } }),
    none: lokiAt(store, { headers: {} }),
  };
  const { exitCode, text } = await run('doctor', '--sources', fileOf('doctor.yaml', sources));
  expect(text).toContain('ok Store logs (loki): namespaces shop; services orders, pricing, storefront');
  expect(text).toContain(
    'problem Store other (loki): it answers, but has no namespace or service in the last hour Next: Check the tenant',
  );
  expect(text).toContain('problem Store none (loki): HTTP 401 "no org id" Next: Check the credential');
  expect(exitCode).toBe(2);
});
