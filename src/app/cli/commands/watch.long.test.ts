import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';
import { createShop, LOCK, TOKEN } from '../../../../tools/test-service/testdata/shop.ts';

const actions = [{ post: '/like', headers: { Authorization: `Bearer ${TOKEN}` }, times: 2 }];

test.each([[['test']], [['scan', 'requests.yaml']]])(
  '%j with --watch runs once for each edit, and ignores its own files',
  async (command) => {
    const { root, edit } = createShop({}, { actions });
    const program = join(await builtProgram(), 'quorate.mjs');
    const flags = ['--watch', '--json', '--threads=1', '--junit=report.xml'];
    const child = spawn(process.execPath, [program, ...command, ...flags], { cwd: root });
    onTestFinished(() => void child.kill('SIGKILL'));
    const output = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const)
      child[name].on('data', (text) => {
        output[name] += text;
      });
    const runs = (count: number) =>
      expect.poll(() => output.stderr.split('Waiting for a change').length - 1, { timeout: 90_000 }).toBe(count);
    await runs(1);
    edit('likes.cjs', 'async function', 'async funktion');
    await runs(2);
    expect(output.stdout + output.stderr).toContain('SyntaxError');
    edit(
      'likes.cjs',
      "async funktion like(sql) {\n  const [{ total }] = await sql('select total from likes",
      `async function like(sql) {\n  const [{ total }] = await sql('select total from likes${LOCK}`,
    );
    await runs(3);
    child.kill('SIGINT');
    const [code] = await once(child, 'close');
    const verdicts = [...output.stdout.matchAll(/^(?: {2}|\{.*?)"verdict": ?"(\w+)"/gm)].map(([, verdict]) => verdict);
    expect([verdicts, code]).toEqual([['violated', 'holds'], 0]);
  },
);
