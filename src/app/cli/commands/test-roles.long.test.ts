/** Tests `quorate test` with a file of roles, as it ships. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';
import { projectWith } from '../../../../tools/test-implementation/modes/nodes/testdata/project.ts';

const program = join(await builtProgram(), 'quorate.mjs');

function project(
  upgrade: string,
): (...parameters: string[]) => { status: number | null; stdout: string; stderr: string; folder: string } {
  const store = { program: './store.py', clients: false, upgrade };
  const folder = projectWith({ roles: { coordinator: { program: ['node', 'node.mjs'] }, store }, faults: ['upgrade'] });
  const env = { ...process.env, NO_COLOR: '1', QUORATE_STATE_DIR: join(folder, 'state') };
  return (...parameters) => ({
    ...spawnSync(process.execPath, [program, 'test', ...parameters], { cwd: folder, env, encoding: 'utf8' }),
    folder,
  });
}

test('a search of two languages saves a scenario that names the test file, and fails again', () => {
  const quorateTest = project('./node.mjs --v2 --forgetful');
  const { status, folder } = quorateTest(
    'cluster/test.yaml',
    '--schedules',
    '50',
    '--threads',
    '1',
    '--save',
    'failing.yaml',
  );
  expect(status).toBe(1);
  expect(readFileSync(join(folder, 'failing.yaml'), 'utf8')).toContain('file: cluster/test.yaml');
  const again = JSON.parse(quorateTest('--scenario', 'failing.yaml', '--json').stdout);
  expect(again).toMatchObject({ verdict: 'violated', mode: 'simulated', exercised: { schedules: 1 } });
});

test('real nodes are upgraded on the same disk', () => {
  const { stdout } = project('./node.mjs --v2')('cluster/test.yaml', '--mode', 'real', '--seconds', '2', '--json');
  expect(JSON.parse(stdout), stdout).toMatchObject({ verdict: 'holds', faults: [{ what: 'store0 upgraded' }] });
});

test('a missing upgrade command is an error before any real node starts', () => {
  const { status, stderr } = project('./v3.mjs')('cluster/test.yaml', '--mode', 'real');
  expect([status, stderr]).toEqual([2, expect.stringContaining('./v3.mjs')]);
});

test('a workload module beside the file addresses a role, and never its spare node', () => {
  const workload = `export default {
    *session({ id, to }) { yield to('store', { type: 'add', element: id }); },
    *final() { yield { type: 'read' }; },
    check({ history }) {
      const wrong = history.find(({ type, outcome }) => type === 'add' && outcome !== 'ok');
      if (wrong !== undefined) return 'an add got no response';
    },
  };`;
  const store = { program: './node.mjs', count: 2, spare: 1, clients: false };
  const document = { workload: './set.mjs', roles: { front: { program: './node.mjs', count: 2 }, store } };
  const folder = projectWith(document, { 'set.mjs': workload });
  const env = { ...process.env, QUORATE_STATE_DIR: join(folder, 'state') };
  const args = [program, 'test', 'cluster/test.yaml', '--faults', 'none', '--schedules', '10', '--threads', '1'];
  const { stdout } = spawnSync(process.execPath, [...args, '--json'], { cwd: folder, env, encoding: 'utf8' });
  expect(JSON.parse(stdout).summary).toMatch(/^No spare node of the role store was started/);
});
