/** A cold read on one thread, without a cache, is the oracle for every other way to read the same files. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { text as textOfStream } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test, vi } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { LOG_PRODUCTS } from '../../src/catalog/products/log-formats.ts';
import type { LogContext } from '../../src/engines/logs/input/log-call.ts';
import { type LogSources, readSourcesInThreads } from '../../src/engines/logs/table/log-sources.ts';
import { createLineWriters } from '../../src/engines/logs/testdata/varied-lines.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { createTextFiles } from '../../src/runtime/files/text-files.ts';
import { createCallCache } from '../../src/runtime/store/call-cache.ts';
import { createToolThreads } from '../../src/runtime/threads/tool-threads.ts';
import { handleInterpretLogs } from './handler.ts';
import { logRequestSchema } from './schema.ts';
import { createLogFolders } from './testdata/log-folders.ts';

const program = join(await builtProgram(), 'quorate.mjs');
const { root, write, call, remove } = createLogFolders();
afterAll(remove);

const linesOf = (writer: () => string, count: number): string =>
  `${Array.from({ length: count }, writer).join('\n')}\n`;
/** Brings a folder above the size from which segments are stored. */
const FILLER = { 'filler.log': `2026-12-31T23:30:00Z INFO ${'filler '.repeat(250)}\n`.repeat(2400) };

/** Returns the bytes of the report and of the index, and the number of characters that were decoded. */
async function read(folder: string, services: Partial<LogContext> = {}) {
  const budget = stepBudget(Number.MAX_SAFE_INTEGER);
  const context = { budget, progress: () => {}, products: LOG_PRODUCTS, files: createTextFiles([root]), ...services };
  const input = logRequestSchema.parse({ paths: [folder], response_format: 'detailed' });
  const sources = await readSourcesInThreads(input, context, 1);
  const characters = 64 * budget.stepsSpent;
  return { characters, bytes: [JSON.stringify(handleInterpretLogs(input, context, [], sources)), ...indexOf(sources)] };
}

function indexOf({ logs, table }: LogSources): string[] {
  const columns = logs.flatMap(({ rows: { from, until } }) =>
    Object.values(table.pages[from / 65_536] ?? {}).map((column) => column.subarray(0, until - from).join()),
  );
  return [
    JSON.stringify([table.templates, table.endpoints, logs.map(({ events, writers }) => [events, writers])]),
    ...columns,
  ];
}

function firstDifference(...both: string[][]): string | undefined {
  const [one = '', other = ''] = both.map((parts) => parts.join('\n'));
  if (one === other) return undefined;
  let at = 0;
  while (one[at] === other[at]) at++;
  return [one, other].map((text) => text.slice(Math.max(0, at - 60), at + 60)).join('\nagainst\n');
}

function threadsOf(count: number) {
  const options = { script: pathToFileURL(program).href, fileRoots: [root], defaultCount: count };
  return createToolThreads(options, 'interpret_logs', {
    limitMs: 1e6,
    remainingMs: () => 1e6,
    signal: new AbortController().signal,
  });
}

test.each([1, 2, 3, 4])(
  'cold, stored, appended, rotated and threaded reads give the same bytes: seed %i',
  async (seed) => {
    const random = createPrng(seed);
    const forms = Object.keys(createLineWriters(random)).filter((_, at) => (at + seed) % 2 === 0);
    const logs = forms.map((form) => ({ form, next: createLineWriters(random)[form]!, rest: '', rotations: 0 }));
    const folder = write({
      ...FILLER,
      ...Object.fromEntries(logs.map(({ form, next }) => [`${form}.log`, linesOf(next, 100 + random.nextInt(900))])),
    });
    const cache = createCallCache(join(root, `${folder}-cache`));
    for (let round = 0; round < 7; round++) {
      const { bytes } = await read(folder);
      const threads = round % 3 === 0 ? threadsOf(2 + (round % 2)) : undefined;
      expect(firstDifference((await read(folder, { cache, threads })).bytes, bytes)).toBeUndefined();
      expect(firstDifference((await read(folder, { cache })).bytes, bytes)).toBeUndefined();
      for (const log of logs) {
        const path = join(root, folder, `${log.form}.log`);
        const change = random.nextInt(10);
        const rotated = `${path}-2027010${++log.rotations}`;
        if (change < 3) appendFileSync(path, log.rest);
        if (change < 3) log.rest = '';
        if (change === 0) renameSync(path, rotated);
        if (change === 1) writeFileSync(`${rotated}.gz`, gzipSync(readFileSync(path)));
        if (change === 2) writeFileSync(rotated, readFileSync(path));
        if (change < 3) writeFileSync(path, '');
        if (change === 3) truncateSync(path, readFileSync(path).indexOf('\n', statSync(path).size / 2) + 1);
        if (change === 4)
          writeFileSync(path, readFileSync(path, 'utf8').replace(/(?<=^.{9000,}?) 200 /s, ' 500 '), { flag: 'r+' });
        // A writer may be in the middle of a line.
        const text = log.rest + linesOf(log.next, 1 + random.nextInt(700));
        const written = change % 2 === 0 ? text.length : text.length - random.nextInt(60);
        appendFileSync(path, text.slice(0, written));
        log.rest = text.slice(written);
      }
    }
  },
);

test('a change costs only its own bytes', async () => {
  const { nginx, json } = createLineWriters(createPrng(5));
  const folder = write({ ...FILLER, 'a.log': linesOf(nginx!, 9000), 'b.log': linesOf(json!, 1000) });
  const cache = createCallCache(join(root, `${folder}-cache`));
  const [a, b] = ['a.log', 'b.log'].map((name) => join(root, folder, name)) as [string, string];
  const costs = async (change: () => void, characters: number) => {
    change();
    expect(Math.abs((await read(folder, { cache })).characters - characters) - 3 * 2048 * 64).toBeLessThan(
      500 + characters / 100,
    );
  };
  await read(folder, { cache });
  await costs(() => {}, 0);
  const added = linesOf(nginx!, 100);
  await costs(() => appendFileSync(a, added), added.length);
  await costs(() => {
    renameSync(a, `${a}.1`);
    writeFileSync(a, added);
  }, added.length);
  const other = linesOf(json!, 2000);
  await costs(() => writeFileSync(b, other), other.length);
});

test('the cache has no credential, and nothing of a small input', async () => {
  const { text } = createLineWriters(createPrng(6));
  const secrets = 'password=hunterbc ghp_abcdefXYZmnop0123abcd\n';
  const files = { 'a.log': `${linesOf(text!, 9000)}2027-01-02T00:00:00Z ERROR denied ${secrets}` };
  const cache = createCallCache(join(root, 'private'));
  await call({ paths: [write(files)] }, { cache });
  expect(existsSync(cache.directory)).toBe(false);
  await call({ paths: [write({ ...FILLER, ...files })] }, { cache });
  const stored = readdirSync(cache.directory)
    .map((name) => readFileSync(join(cache.directory, name), 'latin1'))
    .join();
  expect([stored.includes('denied password='), /hunter|ghp_/.test(stored)]).toEqual([true, false]);
});

test('a read that is killed at any moment, or runs beside another, leaves the next one right', async () => {
  const random = createPrng(7);
  const writers = Object.entries(createLineWriters(random));
  const folder = write({
    ...FILLER,
    ...Object.fromEntries(writers.map(([form]) => [`${form}.log`, linesOf(createLineWriters(random)[form]!, 3000)])),
  });
  const start = (state: string) =>
    spawn(process.execPath, [program, 'logs', folder, '--json'], {
      cwd: root,
      env: { QUORATE_STATE_DIR: join(root, state) },
      stdio: ['ignore', 'pipe', 'ignore'],
    });
  const expected = await textOfStream(start('cold').stdout);
  expect(JSON.parse(expected).coverage.lines).toBeGreaterThan(36_000);
  for (const entries of [1, 4, 9]) {
    const state = `killed-${entries}`;
    const [child, cache] = [start(state), join(root, state, 'runs', 'cache')];
    const exited = once(child, 'exit');
    while (child.exitCode === null && !(existsSync(cache) && readdirSync(cache).length >= entries)) await sleep(1);
    child.kill('SIGKILL');
    await exited;
    expect(await Promise.all([start(state), start(state)].map(({ stdout }) => textOfStream(stdout)))).toEqual([
      expected,
      expected,
    ]);
  }
});

test('the same call gets its stored report, until a file changes', async () => {
  const paths = [write({ ...FILLER, 'a.log': linesOf(createLineWriters(createPrng(8)).nginx!, 900) })];
  const cache = createCallCache(join(root, 'reports'));
  const reads = vi.spyOn(cache, 'read');
  const request = { paths, include: ['timeline_svg'] };
  for (const added of ['', '2027-01-01T00:00:00Z ERROR out of memory\n']) {
    appendFileSync(join(root, ...paths, 'filler.log'), added);
    // A file that has just changed has no version.
    await sleep(2100);
    const expected = await call(request);
    expect(await call(request, { cache })).toEqual(expected);
    reads.mockClear();
    expect([await call(request, { cache }), reads.mock.calls.length]).toEqual([expected, 1]);
  }
});

test('the events of stored logs form one finding with those of others', async () => {
  const line = (at: number) =>
    `2026-11-22 10:21:${10 + at}.000 UTC [7] FATAL:  could not start WAL streaming: ERROR:  replication slot "pg" does not exist\n`;
  const text = (count: number) => Array.from({ length: count }, (_, at) => line(at)).join('');
  const paths = [write({ ...FILLER, 'pg2.log': text(45), 'pg3.log': text(46) })];
  const cache = createCallCache(join(root, 'events'));
  await sleep(2100);
  await call({ paths, query: { limit: 1 } }, { cache });
  const expected = await call({ paths });
  expect(expected.findings[0]?.root_cause).toContain('pg2 and pg3');
  expect(await call({ paths }, { cache })).toEqual(expected);
});
