/** Tests `quorate sweep` as a subprocess: input file recording, programs under test, signals and exit codes. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtProgram } from '../../../scripts/build/testdata/built-program.ts';
import {
  counterFiles,
  createProject,
  ECHO_FILES,
  startCommand,
  writeFiles,
} from '../../runtime/sweeps/testdata/project.ts';

const program = join(await builtProgram(), 'quorate.mjs');
const sweep = (folder: string, ...args: string[]) => startCommand(program, folder, ['sweep', ...args, '--json']);

/** Interrupts the sweep once it has stored an outcome. */
async function interrupt(folder: string, ...args: string[]): Promise<void> {
  const running = sweep(folder, ...args);
  const sweeps = join(folder, '.state/sweeps');
  const stored = (): string => readFileSync(join(sweeps, readdirSync(sweeps)[0] ?? ''), 'utf8');
  await expect.poll(stored, { interval: 10 }).toContain('"verdict":"holds"');
  running.kill('SIGINT');
  expect(await running.ended).toMatchObject({ code: 3, err: expect.stringContaining('Stopped') });
}

test('after Ctrl-C and an edit, the same command checks the edited specification', async () => {
  const folder = createProject(counterFiles(10_000_000));
  const args = ['check_specification', 'path=Counter.tla', '-e', 'constants.N=2,9000000', '-t', '1'];
  await interrupt(folder, ...args);
  writeFiles(folder, counterFiles(1));
  const { code, out, err } = await sweep(folder, ...args).ended;
  expect([code, JSON.parse(out).verdicts]).toEqual([1, { violated: 2 }]);
  expect(err).toBe('Rerunning 1 job of an earlier run: "Limit.tla" has changed.\n');
});

test('files outside the working directory need --files', async () => {
  const elsewhere = createProject(counterFiles(9));
  const args = ['check_specification', `path=${elsewhere}/Counter.tla`, 'constants.N=2'];
  const denied = await sweep(createProject(), ...args).ended;
  expect([denied.code, denied.out]).toEqual([3, expect.stringContaining('quorate sweep --files')]);
  expect((await sweep(createProject(), ...args, '--files', elsewhere).ended).code).toBe(0);
});

test('if the state directory is a file, the sweep warns but completes', async () => {
  const folder = createProject({ '.state': '' });
  const { code, out, err } = await sweep(folder, 'analyze_quorum', '-e', 'node_count=3,4').ended;
  expect([code, JSON.parse(out).done, err]).toEqual([0, 2, expect.stringMatching(/^Warning: [^\n]*\n$/)]);
});

const ECHO_TEST = ['test_implementation', 'mode=real', 'workload=echo', 'seconds=1', 'nodes=1', 'faults=[]'];

test('a program is tested with one seed per job, and retested after one of its modules is edited', async () => {
  const folder = createProject(ECHO_FILES);
  const args = [...ECHO_TEST, 'program=./echo.cjs', '--seeds', '3', '-t', '1'];
  await interrupt(folder, ...args);
  writeFiles(folder, { 'reply.cjs': 'module.exports = () => "wrong";' });
  const { code, out, err } = await sweep(folder, ...args).ended;
  expect([code, JSON.parse(out).verdicts]).toEqual([1, { violated: 3 }]);
  expect(err).toContain('a source file in "." has changed');
});

test('the verdict holds even if the program appends to a file named on its command line', async () => {
  const folder = createProject({ ...ECHO_FILES, 'node.log': '' });
  const { code, out } = await sweep(folder, ...ECHO_TEST, 'program=["./echo.cjs","node.log"]').ended;
  expect([code, JSON.parse(out).summary]).toEqual([0, expect.stringContaining('treated as an output')]);
});
