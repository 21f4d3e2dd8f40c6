import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runQuorate } from './testdata/run-quorate.ts';

const RECORDED = fileURLToPath(new URL('../../../engines/histories/linearizability/testdata/', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'quorate-check-'));

test('a single file gets the witness and complete diagrams', async () => {
  const svg = join(folder, 'history.svg');
  const html = join(folder, 'history.html');
  const { exitCode, out, err } = await runQuorate(['check', `${RECORDED}etcd_000.log`, '--svg', svg, '--html', html]);
  expect(exitCode).toBe(1);
  expect(out).toMatch(/^Not linearizable: process 11 read 2 \(line 86\)/);
  expect(out).toMatch(/minimal history\n +process +did/);
  expect(err).toBe(`wrote ${svg}\nwrote ${html}\n`);
  expect(readFileSync(svg, 'utf8')).toMatch(/^<svg .*<\/svg>\s*$/s);
  expect(readFileSync(html, 'utf8')).toMatch(/^<!doctype html>.*<\/html>\s*$/is);
});

const event = (type: string, f: string, value: string): string =>
  `{:process 0, :type :${type}, :f :${f}, :value ${value}}\n`;
const WRITE = event('invoke', 'write', '1') + event('ok', 'write', '1');
const READ = WRITE + event('invoke', 'read', 'nil') + event('ok', 'read', '1');
const STALE = WRITE + event('invoke', 'read', 'nil') + event('ok', 'read', 'nil');

test('prints one line per file, reports unreadable files and checks the rest', async () => {
  writeFileSync(join(folder, 'a.edn'), READ);
  writeFileSync(join(folder, 'b.edn'), '{:process 0, :type :invoke');
  const { exitCode, out, err } = await runQuorate([
    'check',
    `${RECORDED}c10-bad.txt`,
    join(folder, 'a.edn'),
    join(folder, 'b.edn'),
  ]);
  expect(exitCode).toBe(2);
  expect(out.split('\n').map((line) => line.split(' ')[0])).toEqual(['violated', 'holds', '']);
  expect(err).toMatch(/b\.edn: history\/unreadable: .*\(at line 1, column \d+\)/);
});

describe('a folder', () => {
  function folderOf(files: Readonly<Record<string, string>>): string {
    const path = mkdtempSync(join(folder, 'case-'));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text);
    return path;
  }

  test.each<[string, Record<string, string>, string[], number, RegExp]>([
    ['with correct histories', { 'a.edn': READ, 'b.edn': READ }, ['holds', 'holds'], 0, /^$/],
    ['with a README', { 'a.edn': READ, 'README.md': 'Notes' }, ['holds'], 0, /README\.md: skipped/],
    ['with an unexercised history', { 'a.edn': READ, 'b.edn': WRITE }, ['holds', 'unknown'], 3, /^$/],
    ['with a violation', { 'a.edn': WRITE, 'b.edn': STALE }, ['unknown', 'violated'], 1, /^$/],
    ['with an empty history', { 'a.edn': READ, 'b.edn': '' }, ['holds'], 2, /1 of 2 histories could not be checked/],
    ['with unknown columns', { 'a.edn': READ, 'b.csv': 'x,y\n1,2' }, ['holds'], 2, /b\.csv: history\/unknown_format/],
    ['with a second run', { 'history.edn': READ, 'run2.edn': STALE }, ['holds', 'violated'], 1, /^$/],
    ['without histories', { 'a.md': 'Notes', 'b.md': 'Notes' }, [], 2, /None of the 2 files could be checked/],
    ['without files', {}, [], 2, /the folder contains no files/],
  ])('%s: lines, JSON and exit code agree', async (_, files, verdicts, exitCode, err) => {
    const path = folderOf(files);
    const text = await runQuorate(['check', path]);
    const json = await runQuorate(['check', path, '--json']);
    const linesOf = (out: string): string[] => out.split('\n').filter((line) => line !== '');
    expect(linesOf(text.out).map((line) => line.split(' ')[0])).toEqual(verdicts);
    expect(linesOf(json.out).map((line) => JSON.parse(line).verdict)).toEqual(verdicts);
    expect([text.exitCode, json.exitCode]).toEqual([exitCode, exitCode]);
    expect(text.err).toMatch(err);
  });

  test("in Jepsen's store layout lists the files that were skipped", async () => {
    const { exitCode, err } = await runQuorate(['check', folderOf({ 'history.edn': READ, 'results.edn': '{}' })]);
    expect([exitCode, err]).toEqual([0, expect.stringMatching(/^skipped 1 file next to .*results\.edn\n$/)]);
  });
});

test('reads a history from standard input', async () => {
  const text = readFileSync(`${RECORDED}c01-ok.txt`, 'utf8');
  const { exitCode, out } = await runQuorate(['check', '-', '--json'], text);
  expect(exitCode).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ verdict: 'holds', model: 'kv' });
});

test('the time limit grows with the file size, and the user can override it', async () => {
  const large = join(folder, 'large.edn');
  writeFileSync(large, `${READ}${' '.repeat(2_000_000)}`);
  expect(await runQuorate(['check', large])).toMatchObject({ exitCode: 0, limits: [47_001] });
  expect(await runQuorate(['check', large, '--time-limit-ms', '600000'])).toMatchObject({
    exitCode: 0,
    limits: [600_000],
  });
  const { exitCode, err } = await runQuorate(['check', large, '--time-limit-ms', 'long']);
  expect([exitCode, err]).toEqual([2, expect.stringContaining('--time-limit-ms')]);
});
