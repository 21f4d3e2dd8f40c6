/** The answer sheets, container registrations and transcripts of the releases keep their meaning. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { findTarget } from '../../src/app/linux/target.ts';
import { copyOfRelease } from './testdata/copy-of-release.ts';

/** Runs the current build in `folder`, and parses each line of its output. */
async function quorate<Line>(folder: string, ...args: string[]): Promise<Line[]> {
  const program = join(await builtProgram(), 'quorate.mjs');
  const env = { ...process.env, QUORATE_STATE_DIR: join(folder, 'state') };
  const output = execFileSync(process.execPath, [program, ...args, '--json'], { cwd: folder, env, stdio: 'pipe' });
  return String(output)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

describe('e0db70a4', () => {
  const { pathOf } = copyOfRelease('e0db70a4');

  test('a typed answer sheet keeps its grades', async () => {
    const grades = await quorate<{ outcome: string }>(pathOf('.'), 'eval', 'grade', 'answers.json');
    expect(grades.map(({ outcome }) => outcome)).toEqual(['passed', 'passed', 'passed']);
  });

  test('a registered container still runs the tests of its project', () => {
    const target = findTarget('/srv/shop/orders', {}, pathOf('state'));
    expect(target?.prefix).toEqual(['/usr/bin/docker', 'exec', '--interactive', 'quorate-e7c7ea0ba435']);
  });
});

describe('21a2c735', () => {
  const { pathOf } = copyOfRelease('21a2c735');

  test('an answer sheet keeps its grades and its calls', async () => {
    expect(await quorate(pathOf('.'), 'eval', 'grade', 'answers.json')).toMatchObject([
      { outcome: 'passed', steps: [{ tool: 'analyze_quorum', input: { down: ['c'] } }] },
      { outcome: 'passed', steps: [] },
    ]);
  });

  test('a resumed transcript resumes again, and keeps its entries', async () => {
    const stored = readFileSync(pathOf('resumed.jsonl'), 'utf8');
    const resume = ['ask', '--backend', 'scripted:model.yaml', '--resume', 'resumed.jsonl', 'And 7?'];
    expect(await quorate(pathOf('.'), ...resume)).toMatchObject([
      { ending: 'answered', turns: 4, answer: { answer: 'Seven nodes survive three failures.' } },
    ]);
    expect(readFileSync(pathOf('resumed.jsonl'), 'utf8').slice(0, stored.length)).toBe(stored);
  });
});
