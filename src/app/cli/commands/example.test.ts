import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packageFolder } from '../../../runtime/package-folder.ts';
import { EXAMPLE_CATALOG } from './example-catalog.ts';
import { runQuorate } from './testdata/run-quorate.ts';

const EXAMPLES = join(packageFolder(), 'examples');
const scratch = mkdtempSync(join(tmpdir(), 'quorate-example-'));
afterAll(() => rmSync(scratch, { recursive: true }));

test('the catalog lists every folder in examples/', async () => {
  const { out } = await runQuorate(['example']);
  expect(out.match(/^[\w-]+/gm)?.sort()).toEqual(readdirSync(EXAMPLES).sort());
  expect(EXAMPLE_CATALOG).toHaveLength(readdirSync(EXAMPLES).length);
});

test('copies an example, with executable programs and a command to paste', async () => {
  const folder = join(scratch, 'new', "it's mine");
  const { exitCode, out } = await runQuorate(['example', 'raft', folder]);
  expect(exitCode).toBe(0);
  expect(readFileSync(join(folder, 'raft.mjs'))).toEqual(readFileSync(join(EXAMPLES, 'raft/raft.mjs')));
  expect(statSync(join(folder, 'raft.mjs')).mode & 0o100).not.toBe(0);
  expect(out).toContain(`cd '${scratch}/new/it'\\''s mine'\n  quorate test ./raft.mjs --schedules 1000\n`);
});

test('does not overwrite an existing folder', async () => {
  const folder = mkdtempSync(join(scratch, 'mine-'));
  writeFileSync(join(folder, 'raft.mjs'), 'mine');
  const { exitCode, err } = await runQuorate(['example', 'raft', folder]);
  expect([exitCode, readFileSync(join(folder, 'raft.mjs'), 'utf8')]).toEqual([2, 'mine']);
  expect(err).toContain('already exists');
});

test.each([
  ['regster', 'did you mean register?'],
  ['../src', 'no such example'],
])('refuses the name %s', async (name, message) => {
  const { exitCode, err } = await runQuorate(['example', name, join(scratch, 'unused')]);
  expect(exitCode).toBe(2);
  expect(err).toContain(message);
  expect(readdirSync(scratch)).not.toContain('unused');
});
