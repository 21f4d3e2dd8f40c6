/** The first pass reads most values by their place in the line, and SQL decodes whole records. Both must agree. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { brotliDecompressSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { createLineWriters } from '../../src/engines/logs/testdata/varied-lines.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import { createLogFolders } from './testdata/log-folders.ts';
import { differencesIn } from './testdata/records.ts';

const { root, write, remove } = createLogFolders();
afterAll(remove);

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const entriesOf = (folder: string): string[] => readdirSync(pathOf(folder)).map((name) => `${pathOf(folder)}/${name}`);
const EXPORTS: Record<string, string> = JSON.parse(
  brotliDecompressSync(readFileSync(pathOf('testdata/exports.logs.br'))).toString(),
);

test('on the exports', () => {
  const folder = write(EXPORTS);
  for (const name of Object.keys(EXPORTS))
    expect(differencesIn({ paths: [`${folder}/${name}`] }, root), name).toEqual([]);
});

test('on the recorded clusters', () => {
  const paths = ['testdata/incidents', '../../src/engines/logs/testdata/runs'].flatMap(entriesOf);
  for (const path of [...paths, pathOf('../../examples/fleet')])
    expect(differencesIn({ paths: [path] }), path).toEqual([]);
});

test('on the recorded incidents of applications and databases', () => {
  for (const path of entriesOf('../../bench/outages/testdata/incidents').filter((name) => name.endsWith('.br'))) {
    const folder = write(JSON.parse(brotliDecompressSync(readFileSync(path)).toString()));
    expect(differencesIn({ paths: [folder] }, root).slice(0, 2), path).toEqual([]);
  }
});

test('on frequent lines, whose values are read from their words', () => {
  const random = createPrng(3);
  const pick = <Value>(...values: Value[]): Value =>
    values[random.nextInt(20) > 0 ? 0 : random.nextInt(values.length)] as Value;
  const forms = [
    (status: string, took: string, trace: string, path: string) =>
      `{"time":1799150400000,"msg":"done","size":200,"path":"${path}","status":${status},"latency":"${took}","trace_id":"${trace}"}`,
    (status: string, took: string, trace: string, path: string) =>
      `2027-01-04T10:00:00Z INFO GET ${path} ${status} ${took} size=200 request_id=${trace}`,
    (status: string, took: string, trace: string, path: string) =>
      `10.0.0.1 - - [04/Jan/2027:10:00:00 +0000] "GET ${path} HTTP/1.1" ${status} 200 "-" "a" ${Number.parseFloat(took).toFixed(3)} ${trace}`,
  ];
  for (const form of forms) {
    const line = (): string =>
      form(
        pick('200', '503', '0', '999'),
        `${random.nextInt(90)}.${random.nextInt(9)}${pick('ms', 's', 'us', 'm30s')}`,
        pick(String(random.nextInt(1e9)).padEnd(32, 'a'), '0'.repeat(32), '1b'),
        `/api/${pick('v1', 'v2', '77')}/items/${random.nextInt(99)}`,
      );
    expect(differencesIn({ logs: [{ text: Array.from({ length: 1500 }, line).join('\n') }] }).slice(0, 2)).toEqual([]);
  }
});

test('on lines of one shape whose routes, services and names differ', () => {
  const letters = (number: number): string =>
    String(number * 7919).replaceAll(/\d/g, (digit) => 'bcghjkmqvw'.charAt(Number(digit)));
  const fieldsAt = (at: number) => ({
    time: new Date(Date.UTC(2027, 0, 4, 10, 0, at)).toISOString(),
    level: 'info',
    msg: 'request',
    service: at < 300 ? `api${at % 3}` : letters(at),
    method: 'GET',
    path: at < 600 ? `/api/v${at % 2}/orders/${at}` : `/shop/${letters(at)}`,
    status: at % 7 === 0 ? 503 : 200,
    duration_ms: at % 90,
    trace_id: at < 5 ? '00000000' : `a${at}b0c0d0e`,
  });
  const forms = [
    (at: number) => JSON.stringify(fieldsAt(at)),
    (at: number) =>
      Object.entries(fieldsAt(at))
        .map((pair) => pair.join('='))
        .join(' '),
    (at: number) => {
      const { time, path, status, duration_ms: ms, trace_id: trace } = fieldsAt(at);
      return `${time} INFO GET ${path} ${status} ${ms}ms trace_id=${trace}`;
    },
  ];
  for (const form of forms) {
    const text = Array.from({ length: 900 }, (_, at) => form(at)).join('\n');
    expect(differencesIn({ logs: [{ text }] }).slice(0, 3)).toEqual([]);
  }
});

test.each(Object.entries(createLineWriters(createPrng(1))))('on generated lines: %s', (_, line) => {
  expect(differencesIn({ logs: [{ text: Array.from({ length: 3000 }, line).join('\n') }] }).slice(0, 2)).toEqual([]);
});
