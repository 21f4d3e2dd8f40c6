/** Tests `quorate test --scenario` on real processes, with the bundle and the shipped examples. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';

const program = join(await builtProgram(), 'quorate.mjs');

/** Copies an example, and returns a function that runs `quorate test` with the scenario in its folder. */
function inExample(name: string, steps: readonly object[]) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-scenario-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync(`examples/${name}`, folder, { recursive: true });
  writeFileSync(join(folder, 'steps.json'), JSON.stringify({ nodes: 3, steps }));
  const env = { ...process.env, NO_COLOR: '1', QUORATE_STATE_DIR: join(folder, 'state') };
  const run = (...parameters: string[]) =>
    spawnSync(process.execPath, [program, 'test', ...parameters], { cwd: folder, env, encoding: 'utf8' });
  return { folder, run };
}

const WRITE = { do: 'write', node: 'n0', key: 1, value: 5, outcome: 'ok' };

test('held messages prove a stale read on real nodes, and the saved result replays', () => {
  const { folder, run } = inExample('register', [
    WRITE,
    { do: 'hold', from: 'n0', type: 'store' },
    { do: 'write', node: 'n0', key: 1, value: 6, ms: 300 },
    { do: 'read', node: 'n0', key: 1, outcome: 'ok' },
    { do: 'partition', groups: [['n0']] },
    { do: 'read', node: 'n2', key: 1, outcome: 'ok' },
  ]);
  const first = run('./register.mjs', '--mode', 'real', '--scenario', 'steps.json', '--json', '--junit', 'junit.xml');
  expect(JSON.parse(first.stdout)).toMatchObject({ verdict: 'violated', mode: 'real' });
  expect(readFileSync(join(folder, 'junit.xml'), 'utf8')).toContain('read 5 (step 6)');
  writeFileSync(join(folder, 'result.json'), first.stdout);
  expect(run('--replay', 'result.json').stdout).toContain('6. read key 1 at n2: ok 5');
});

test('a scenario runs on the servers of ./quorate.yaml, and accepts kill for crash', () => {
  const { run } = inExample('server', [
    WRITE,
    { do: 'partition', groups: [['n2']] },
    { ...WRITE, value: 6 },
    { do: 'read', node: 'n2', key: 1, outcome: 'ok' },
    { do: 'kill', node: 'n1' },
  ]);
  const { status, stdout } = run('--scenario', 'steps.json');
  expect([status, stdout]).toEqual([1, expect.stringMatching(/4\. read key 1 at n2: ok (?:5|null.*)\s+5\. crash n1/)]);
});
