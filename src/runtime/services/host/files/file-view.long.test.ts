/** The kernel is the oracle: the same random calls run in a private view and in a real copy of the project. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { folderWith, openProject } from '../isolation/testdata/isolated-project.ts';

const SCRIPT = fileURLToPath(new URL('testdata/file-calls.py', import.meta.url));
const SEEDS = Array.from({ length: process.env.FULL_TESTS ? 60 : 3 }, (_, index) => 2 * index);

function project(): string {
  const cwd = folderWith({ 'a/a': 'one', 'a/b/c': 'two', 'a/b/d': 'three', b: 'four' });
  execFileSync('sh', ['-c', 'ln -s a/b c; ln -s b/d a/c'], { cwd });
  return cwd;
}

function inKernel(cwd: string, seed: number, count: number): string {
  return execFileSync('python3', ['-S', SCRIPT, `${seed}`, `${count}`], { cwd, encoding: 'utf8' }).trim();
}

/** Any change to an entry moves its status change time. */
function stamps(cwd: string): string {
  return execFileSync('find', ['.', '-printf', '%p %i %s %C@\n'], { cwd, encoding: 'utf8' });
}

test.each(SEEDS)('the view behaves like the kernel, resets, and changes no real entry (seed %i)', async (seed) => {
  const [folder, copy] = [project(), project()];
  const [before, original] = [stamps(folder), inKernel(copy, 0, 0)];
  const { run, testbed } = await openProject(folder);
  const inView = async (each: number, count: number): Promise<string> =>
    (await run(['python3', '-S', SCRIPT, `${each}`, `${count}`])).output;
  await testbed.recreate();
  await testbed.snapshot();
  expect(await inView(seed, 60)).toBe(inKernel(copy, seed, 60));
  await testbed.snapshot();
  const expected = inKernel(copy, seed + 1, 190);
  for (let schedule = 0; schedule < 3; schedule++) {
    expect(await inView(seed + 1, 190)).toBe(expected);
    expect(await testbed.restore()).toBe(true);
  }
  await testbed.recreate();
  expect([await inView(0, 0), stamps(folder)]).toEqual([original, before]);
});
