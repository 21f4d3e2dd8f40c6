/**
 * Tests the TypeScript recorder in docs/test/recording-histories.md against a small fake Redis. `npm run e2e -- recorders`
 * tests all three recorders against a real one.
 */
import { mkdtempSync, readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runQuorate } from '../src/app/cli/commands/testdata/run-quorate.ts';
import { prepareClients, recorderIn } from './recorders.ts';
import { runToSuccess } from './run-program.ts';

/** Supports SET (with NX), GET, DEL and INCR. With `isStale`, GET returns the initial value. */
async function startStore(isStale: boolean) {
  const values = new Map<string, string | null>();
  const execute = ([command, key = '', value = '', option]: readonly string[]): string => {
    const last = values.get(key) ?? null;
    if (command === 'GET') return isStale || last === null ? '$-1' : `$${last.length}\r\n${last}`;
    if (command === 'SET' && option === 'NX' && last !== null) return '$-1';
    values.set(key, command === 'SET' ? value : command === 'INCR' ? `${Number(last) + 1}` : null);
    return command === 'SET' ? '+OK' : command === 'INCR' ? `:${Number(last) + 1}` : ':1';
  };
  const server = createServer((socket) => {
    socket.setEncoding('utf8').on('data', (text: string) => {
      const words = text.split('\r\n').filter((_, index) => index > 0 && index % 2 === 0);
      socket.write(`${execute(words)}\r\n`);
    });
    socket.on('error', () => undefined);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { port: (server.address() as AddressInfo).port, stop: () => server.close() };
}

test.each([
  ['register', false, 0, /^Linearizable/],
  ['lock', false, 0, /^Linearizable/],
  ['incr', false, 0, /^Linearizable/],
  ['register', true, 1, /^Not linearizable/],
])('%s, stale reads: %s', async (workload, isStale, exitCode, summary) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-recorder-'));
  const [program, ...args] = await prepareClients('ts', folder);
  const store = await startStore(isStale);
  try {
    await runToSuccess(program, [...args, workload, `${store.port}`, `${store.port}`], { cwd: folder, env: {} });
  } finally {
    store.stop();
  }
  expect(readFileSync(join(folder, 'history.jsonl'), 'utf8').split('\n').length).toBeGreaterThan(100);
  const result = await runQuorate(['check', join(folder, 'history.jsonl')]);
  expect([result.exitCode, result.out]).toEqual([exitCode, expect.stringMatching(summary)]);
});

test('a recorder is about 20 lines', () => {
  for (const language of ['python', 'go', 'ts'] as const) {
    expect(recorderIn(language).trim().split('\n').length, language).toBeLessThanOrEqual(24);
  }
});
