import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { createCallCache } from './call-cache.ts';

let directory = '';
beforeEach(() => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-cache-'));
  directory = join(root, 'cache');
  return () => rmSync(root, { recursive: true });
});

const paths = () => readdirSync(directory).map((name) => join(directory, name));
const age = (path: string, hours: number) => utimesSync(path, 0, Date.now() / 1000 - 3600 * hours);

function read(key: string, bytes = 3) {
  const entry = createCallCache(directory).read(key);
  const bulk = Buffer.alloc(bytes);
  return entry?.fill([bulk.subarray(0, 1), bulk.subarray(1)]) ? [entry.value, bulk.toString()] : undefined;
}

test('another process reads an entry, which only the user can open', () => {
  createCallCache(directory).write('a', new Map([[1, /x/]]), [Buffer.from('ab'), Buffer.from('c')]);
  expect([read('a'), read('b')]).toEqual([[new Map([[1, /x/]]), 'abc'], undefined]);
  if (process.platform !== 'win32')
    expect([directory, ...paths()].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
});

test('an entry with any byte changed, or cut at any length, is a miss', () => {
  createCallCache(directory).write('a', 'value', [Buffer.from('abc')]);
  const [path = ''] = paths();
  const whole = readFileSync(path);
  for (let at = 0; at < whole.length; at++)
    for (const damaged of [whole.with(at, whole[at]! ^ 0x81), whole.subarray(0, at)]) {
      writeFileSync(path, damaged);
      expect(read('a')).toBeUndefined();
    }
});

test('the bulk of an entry that was replaced in between is refused', () => {
  const cache = createCallCache(directory);
  cache.write('a', 1, [Buffer.from('abc')]);
  const entry = cache.read('a');
  cache.write('a', 2, [Buffer.from('xyz')]);
  expect(entry?.fill([Buffer.alloc(3)])).toBe(false);
});

test('an idle entry and an old draft are removed, but no other file', () => {
  createCallCache(directory).write('a', 1, []);
  writeFileSync(join(directory, `${crypto.randomUUID()}.draft`), '');
  writeFileSync(join(directory, 'notes.txt'), '');
  for (const path of paths()) age(path, 25);
  expect([read('a'), readdirSync(directory)]).toEqual([undefined, ['notes.txt']]);
});

test('the least recently used entries make room, and one above half of the limit is not stored', () => {
  const cache = createCallCache(directory, { bytesMax: 3000, idleMs: 1e9 });
  for (const key of ['a', 'b']) cache.write(key, 0, [Buffer.alloc(1000)]);
  for (const path of paths()) age(path, 1);
  cache.read('a');
  cache.write('c', 0, [Buffer.alloc(1000)]);
  cache.write('d', 0, [Buffer.alloc(1600)]);
  expect([['a', 'b', 'c', 'd'].filter((key) => cache.has(key)), paths().length]).toEqual([['a', 'c'], 2]);
});

test('a folder that cannot be written keeps nothing', () => {
  writeFileSync(directory, '');
  createCallCache(directory).write('a', 1, []);
  expect(read('a')).toBeUndefined();
});
