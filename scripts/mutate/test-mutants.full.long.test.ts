/** Mutation testing of a tiny project, with real test runs. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { mutantsOf } from './mutants.ts';
import { createSandbox } from './sandbox.ts';
import { testMutants } from './test-mutants.ts';

const SOURCE = [
  'export const isAdult = (age: number) => age >= 18;',
  'export const double = (n: number) => n * 2;',
  'export const unused = () => true;',
  'export function countDown(n: number) { while (n) n -= 1; return n; }',
].join('\n');

async function statusesWith(tests: string, source = SOURCE): Promise<string[]> {
  const root = mkdtempSync(join(tmpdir(), 'quorate-mutate-test-'));
  writeFileSync(join(root, 'a.ts'), source);
  writeFileSync(
    join(root, 'a.test.ts'),
    `import { expect, test } from 'vitest'; import * as a from './a.ts'; ${tests}`,
  );
  const mutants = mutantsOf('a.ts', source);
  const sandbox = createSandbox(root, mutants);
  onTestFinished(() => {
    for (const folder of [root, sandbox]) rmSync(folder, { recursive: true });
  });
  const outcomes = await testMutants(sandbox, mutants, ['a.test.ts'], {
    cpuSecondsPerMutant: Number.POSITIVE_INFINITY,
    knownKillers: {},
    onBaseline: () => undefined,
    onOutcome: () => undefined,
  });
  return outcomes.map(({ status }) => status);
}

test('distinguishes survived, killed, uncovered and timed-out mutants', async () => {
  const tests = `
    test('adult', () => expect(a.isAdult(30)).toBe(true));
    test('double', () => expect(a.double(3)).toBe(6));
    test('count', () => expect(a.countDown(3)).toBe(0));`;
  expect(await statusesWith(tests)).toEqual(['survived', 'killed', 'not covered', 'timeout']);
});

test('rejects tests that fail without a mutant', async () => {
  await expect(statusesWith("test('wrong', () => expect(a.double(3)).toBe(7));")).rejects.toThrow(
    'The tests fail without a mutant: a.test.ts > wrong',
  );
});

test('rejects a kill by a test that depends on a skipped test', async () => {
  const tests = `
    let age = 0;
    test('prepare', () => { age = 30; });
    test('adult', () => expect(a.isAdult(age)).toBe(true));`;
  await expect(statusesWith(tests, SOURCE.split('\n')[0])).rejects.toThrow('A killer also fails without its mutant');
});
