/**
 * `npm run smoke:portable`: runs the main commands of the existing build, with this system's path separator and without
 * a shell. Unlike `npm run smoke`, it is written to run on macOS and Windows too.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expectThat, runChecks } from '../e2e/check.ts';
import { runToSuccess } from '../e2e/run-program.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));

const quorate = (command: string): string[] => [
  join(ROOT, 'dist/quorate.mjs'),
  ...command.split(' ').map((word) => (word.includes('/') ? normalize(word) : word)),
];

/** A name, the arguments of Node, the exit code, and a pattern of the output. */
type Command = readonly [string, readonly string[], number, RegExp];

const testCommand = (name: string, options: string, pattern: RegExp): Command => {
  const args = quorate(`test ${options} --nodes 3 --json -- node examples/register/register.mjs`);
  return process.platform === 'win32' && options.includes('--mode real')
    ? [name, args, 2, /wsl/i]
    : [name, args, 0, pattern];
};

const LIBRARY = `import { checkSpecification } from 'quorate/tla';
  const { verdict } = await checkSpecification({ path: ${JSON.stringify(join(ROOT, 'examples/election/Election.tla'))} });
  console.log(verdict);`;

const COMMANDS: readonly Command[] = [
  ['solve', quorate('solve consensus --nodes 5 --failures 2'), 0, /Raft on 5 nodes/],
  ['spec', quorate('spec examples/election/Election.tla --json'), 1, /OneLeader/],
  ['check', quorate('check examples/histories/stale-*.jsonl --json'), 1, /Not linearizable/],
  ['logs', quorate('logs examples/etcd/*.log --json'), 1, /disk_full_quota/],
  ['sweep', quorate('sweep run_simulation protocol=raft --seeds 4 --per-job 2 --json'), 0, /"runs_done":4/],
  testCommand('simulated test', '--mode simulated --schedules 10', /"verdict":"holds"/),
  testCommand('real test', '--mode real --faults none --clients 1 --seconds 2', /"verdict":"holds"/),
  ['library', ['--input-type=module', '--eval', LIBRARY], 0, /^violated/],
];

const state = mkdtempSync(join(tmpdir(), 'quorate-portable-'));
const env = { ...(process.env as Record<string, string>), QUORATE_STATE_DIR: state };
const checks = COMMANDS.map(([name, args, exitCode, pattern]) => ({
  name,
  run: async (): Promise<string> => {
    const { stdout, stderr } = await runToSuccess(process.execPath, args, { cwd: ROOT, env }, exitCode);
    expectThat(pattern.test(stdout + stderr), `expected ${pattern} in:\n${stdout}${stderr}`);
    return `exit code ${exitCode}`;
  },
}));
const failed = await runChecks(checks, (line) => process.stdout.write(`${line}\n`));
rmSync(state, { recursive: true, force: true });
process.exitCode = failed === 0 ? 0 : 1;
