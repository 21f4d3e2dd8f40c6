/** Answers each generated question at its large size, where a call can reach the limits of its tool. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import { readCases } from './cases/read-cases.ts';
import { allCases, CASES_FOLDER } from './testdata/answer-keys.ts';

const program = join(await builtProgram(), 'quorate.mjs');
const state = mkdtempSync(join(tmpdir(), 'quorate-large-'));
afterAll(() => rmSync(state, { recursive: true }));

// The source of a generated case states its size.
const enlarged = readCases(CASES_FOLDER, { large: true }).filter(({ id, source }) =>
  allCases.some((each) => each.id === id && each.source !== source),
);

test.for(enlarged.map(({ id }) => id))('quorate eval %s --large', async (id, { signal }) => {
  const args = [program, 'eval', id, '--large', '--cases', CASES_FOLDER];
  const options = { env: { ...process.env, QUORATE_STATE_DIR: state }, signal };
  const { error, output } = await new Promise<{ error: unknown; output: string }>((resolve) => {
    execFile(process.execPath, args, options, (error, stdout, stderr) => resolve({ error, output: stdout + stderr }));
  });
  expect(error, output).toBeNull();
});
