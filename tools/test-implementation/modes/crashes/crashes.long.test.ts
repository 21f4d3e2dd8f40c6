/** Crash tests of real shell commands and of a real server, from the test file to the verdict. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { stepBudget } from '../../../../src/kernel/budget.ts';
import type { Rendered } from '../../../../src/kernel/render-answer.ts';
import { createPrograms } from '../../../../src/runtime/programs/programs.ts';
import { type TestReport, testRequestSchema } from '../../../testing/schema.ts';
import { handleTestImplementation } from '../../handler.ts';
import { rendered } from '../../testdata/rendered.ts';

const directory = mkdtempSync(join(tmpdir(), 'crash-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

const shell = (script: string): string[] => ['sh', '-ec', `cd "$0"; ${script}`, '{folder}'];
const SAFE = 'echo new >tmp; sync tmp; mv tmp data; sync .; echo done';

async function run(file: object, input: object = {}): Promise<Rendered<TestReport>> {
  writeFileSync(join(directory, 'quorate.yaml'), JSON.stringify(file));
  const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
  return handleTestImplementation(testRequestSchema.parse({ file: 'quorate.yaml', ...input }), {
    programs,
    signal: new AbortController().signal,
    progress: () => {},
    files: { list: () => [], read: () => undefined as never },
    budget: stepBudget(1_000_000),
    providedArguments: Object.keys(input),
  })
    .then(rendered)
    .finally(() => programs.close());
}

function replaceFile(script: string, file: object = {}, input: object = {}): Promise<Rendered<TestReport>> {
  const recover = shell('read value <data; [ $value = new ] || { ! read line && [ $value = old ]; }');
  return run({ init: shell('echo old >data'), command: shell(script), recover, crash_states: 100, ...file }, input);
}

describe.runIf(process.platform === 'linux')('a crash test', () => {
  test.each(['ext4', 'posix'])('holds for an atomic replacement on %s', async (model) => {
    const report = await replaceFile(SAFE, {}, { disk_model: model });
    expect(report).toMatchObject({ verdict: 'holds', basis: 'exhaustive', disk_model: model });
  });

  test.each([
    [SAFE.replace('sync tmp;', ''), /missing order\): rename\(tmp, data\) reached.*An fsync of tmp .*auto_da_alloc/],
    [
      SAFE.replace('sync .;', ''),
      /early acknowledgment.*An fsync of the data directory.*killed between two calls recovers/,
    ],
    [
      SAFE.replace('mv', 'rm data; mv'),
      /not atomic\): the files are invalid after unlink\(data\).*killed process is enough/,
    ],
    ['echo new >data; sync data; echo done', /not atomic\): the files are invalid after truncate\(data, 0\)/],
    ['echo new 1<>data; echo done; sync data', /early acknowledgment.*An fsync of data /],
    [`echo done; ${SAFE}`, /early acknowledgment.*before it had written it\. A killed process is enough/],
  ])('names the cause of the bug in %s', async (script, text) => {
    expect(await replaceFile(script)).toMatchObject({ verdict: 'violated', summary: expect.stringMatching(text) });
  });

  test.each([
    [100, 'holds', /No append or overwrite was torn/],
    [1500, 'violated', /torn write\): only a part of write\(data, 1500 bytes at 3000\)(?!.*An fsync)/],
  ])('a log that rejects a partial entry of %i bytes %s', async (size, verdict, text) => {
    const script = `for i in 1 2 3 4 5 6; do head -c ${size} /dev/zero >>data; sync data; echo $i; done`;
    const recover = shell(`[ $(($(wc -c <data) % ${size})) = 0 ]`);
    const report = await replaceFile(script, { init: shell(': >data'), recover });
    expect(report).toMatchObject({ verdict, summary: expect.stringMatching(text) });
  });

  test.each([
    [
      'm[4096] = 1; m[0] = 1; m.flush(4096, 1); m.flush(0, 1)',
      'violated',
      /missing order\): mmap store\(data, 4096 bytes at 0\)/,
    ],
    ['m[4096] = 1; m.flush(4096, 1); m[0] = 1; m.flush(0, 1)', 'holds', /observed only at syncs/],
  ])('a mapped pointer may reach the disk before its sync: %s', async (stores, verdict, text) => {
    const script = `python3 -Sc 'import mmap; m = mmap.mmap(0, 0); ${stores}' <>data`;
    const recover = shell('[ $(od -An -tu1 -N1 data) -le $(od -An -tu1 -j4096 -N1 data) ]');
    const report = await replaceFile(script, { init: shell('head -c 8192 /dev/zero >data'), recover });
    expect(report).toMatchObject({ verdict, summary: expect.stringMatching(text) });
  });

  test('reports the first of several equal faults, with the output of the check', async () => {
    const script = 'for i in 1 2 3 4 5 6; do echo $i >tmp; mv tmp data; done';
    const { steps, findings } = await replaceFile(script, { recover: shell('[ -s data ] || { echo empty; exit 1; }') });
    expect([steps?.at(-3), findings[0]?.log_lines]).toEqual(['call 3, rename(tmp, data)', ['empty']]);
  });

  test.each([
    ['exit 4', {}, 'the command failed (exit code 4)'],
    ['true', {}, 'wrote nothing to {folder}'],
    [`${SAFE}; echo 1 >${directory}/other`, {}, 'which no crash state includes'],
    [`echo new >data; echo 1 >${directory}/wal; sync ${directory}/wal`, {}, 'keeps data outside {folder}'],
    [SAFE, { recover: shell('false') }, 'fails even without a crash'],
    ['echo new >data; echo done', { recover: shell('grep -q . data || echo lost') }, 'cannot detect a loss'],
    [SAFE, { init: undefined }, 'fails on the initial folder'],
    [SAFE, { recover: shell('[ ! -e tmp ] || sleep 600'), timeouts: { recovery: 0.3 } }, 'timeouts.recovery'],
  ])('has no verdict for %s with %j', async (script, file, text) => {
    expect(await replaceFile(script, file)).toMatchObject({
      verdict: 'unknown',
      summary: expect.stringContaining(text),
    });
  });

  test.each([
    'grep -qx -e old -e new data',
    '[ ! -e data ] || grep -qx -e old -e new data',
    '[ ! -e marker ] || [ -e data ]',
  ])('says that the check %s does not test durability', async (check) => {
    expect(await replaceFile(`${SAFE}; touch marker`, { recover: shell(check) })).toMatchObject({
      verdict: 'holds',
      summary: expect.stringContaining('Durability was not tested'),
    });
  });

  test('states a sample', async () => {
    expect(await replaceFile(SAFE, { crash_states: 2 })).toMatchObject({
      basis: 'sampled',
      exercised: { crash_states: 2 },
    });
  });

  test('keeps the crashed folder and its output', async () => {
    const { summary } = await replaceFile('echo new 1<>data; echo done', {}, { keep: true });
    const folder = /crashed folder is (\S+)\.$/.exec(summary)?.[1];
    expect([`${folder}/data`, `${folder}.stdout`].map((path) => readFileSync(path, 'utf8'))).toEqual([
      'old\n',
      'done\n',
    ]);
  });

  test('rejects a check without the folder, and arguments for clusters', async () => {
    await expect(replaceFile(SAFE, { recover: 'true' })).rejects.toThrow('recover does not get {folder}');
    await expect(replaceFile(SAFE, {}, { nodes: 3 })).rejects.toThrow('does not support nodes');
  });

  test('finds the commit that SQLite documents as not durable below synchronous=EXTRA', async () => {
    const programs = join(import.meta.dirname, '../../../../e2e/crash');
    const server = ['python3', `${programs}/stores.py`, 'sqlite-delete-full', '{folder}', '127.0.0.1', '{port}'];
    const client = ['python3', `${programs}/client.py`, '127.0.0.1', '{port}'];
    const load = { workload: 'set', clients: 1, seconds: 1, crash_states: 100 };
    const report = await run({ nodes: 1, server, client, faults: ['power-loss'], ...load }, { include: ['page_html'] });
    expect([report.verdict, report.summary]).toEqual(['violated', expect.stringContaining('unlink(data.db-journal)')]);
    expect(report.page_html).toContain('lost write on n0');
  });
});
