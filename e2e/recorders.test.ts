/**
 * The TypeScript recorder of docs/recording-histories.md with a store of a few lines. `npm run e2e -- recorders` runs
 * all three with Redis.
 */
import { mkdtempSync, readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runQuorate } from '../src/app/cli/commands/testdata/run-quorate.ts';
import { prepareClients, recorderIn } from './recorders.ts';
import { runToSuccess } from './run-program.ts';

/** Answers SET, also with NX, GET, DEL and INCR. What `isLate` reads is the value before the last. */
async function startStore(isLate: boolean) {
  const values = new Map<string, (string | null)[]>();
  const answer = ([command, key = '', value = '', option]: readonly string[]): string => {
    const held = values.get(key) ?? [null];
    const last = held.at(-1) ?? null;
    const put = (next: string | null) => values.set(key, [...held.slice(-1), next]);
    if (command === 'GET') {
      const seen = isLate ? held[0] : last;
      return seen == null ? '$-1' : `$${seen.length}\r\n${seen}`;
    }
    if (command === 'SET' && option === 'NX' && last !== null) return '$-1';
    put(command === 'SET' ? value : command === 'INCR' ? `${Number(last) + 1}` : null);
    return command === 'SET' ? '+OK' : command === 'INCR' ? `:${Number(last) + 1}` : ':1';
  };
  const server = createServer((socket) => {
    socket.setEncoding('utf8').on('data', (text: string) => {
      const words = text.split('\r\n').filter((_, index) => index > 0 && index % 2 === 0);
      socket.write(`${answer(words)}\r\n`);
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
])('%s, late reads: %s', async (workload, isLate, exitCode, summary) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-recorder-'));
  const [program, ...args] = await prepareClients('ts', folder);
  const store = await startStore(isLate);
  try {
    await runToSuccess(program, [...args, workload, `${store.port}`, `${store.port}`], { cwd: folder, env: {} });
  } finally {
    store.stop();
  }
  expect(readFileSync(join(folder, 'history.jsonl'), 'utf8').split('\n').length).toBeGreaterThan(100);
  const answer = await runQuorate(['check', join(folder, 'history.jsonl')]);
  expect([answer.exitCode, answer.out]).toEqual([exitCode, expect.stringMatching(summary)]);
});

test('a recorder is about 20 lines', () => {
  for (const language of ['python', 'go', 'ts'] as const) {
    expect(recorderIn(language).trim().split('\n').length, language).toBeLessThanOrEqual(24);
  }
});
