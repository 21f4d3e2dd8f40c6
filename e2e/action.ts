/** Runs the shell steps of `action.yml` as a GitHub runner would: in order, with its variables and its files. */
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { parse } from 'yaml';
import { expectThat } from './check.ts';
import { type ProgramOptions, runToSuccess } from './run-program.ts';

const XARGS_COMMAND_FAILED = 123;

interface Action {
  readonly runs: { readonly steps: readonly { readonly run?: string }[] };
}

/** `clone` has not been built. */
export async function testAction(clone: string, workspace: ProgramOptions): Promise<string> {
  const { runs } = parse(readFileSync(join(clone, 'action.yml'), 'utf8')) as Action;
  const [install = '', installStores = '', run = ''] = runs.steps.flatMap((step) => step.run ?? []);
  const file = (name: string): string => join(workspace.cwd, name);
  const read = (name: string): string => readFileSync(file(name), 'utf8');
  const runStep = (script: string, variables: Readonly<Record<string, string>>, exitCode: number) => {
    const files = { GITHUB_PATH: file('path'), GITHUB_OUTPUT: file('output'), GITHUB_STEP_SUMMARY: file('summary') };
    const env = { ...workspace.env, ...files, GITHUB_ACTION_PATH: clone, RUNNER_TEMP: file('temp'), ...variables };
    const bash = ['--noprofile', '--norc', '-eo', 'pipefail', '-c', script];
    return runToSuccess('bash', bash, { ...workspace, env }, exitCode);
  };

  await runStep(install, {}, 0);
  const PATH = [...read('path').trim().split('\n').reverse(), workspace.env.PATH].join(delimiter);
  await runStep(run, { PATH, INPUT_ARGS: 'solve consensus\n--nodes 5 --failures 2\n' }, 0);
  // The name has a space, and a variable that must not be expanded.
  writeFileSync(file('stale $HOME.jsonl'), readFileSync(join(clone, 'examples/histories/stale-read.jsonl')));
  await runStep(run, { PATH, INPUT_ARGS: 'check "stale $HOME.jsonl" --junit junit.xml' }, 1);
  expectThat(read('output') === 'exit-code=0\nexit-code=1\n', read('output'));
  expectThat(/^ {4}.*Not linearizable/m.test(read('summary')), read('summary'));
  expectThat(read('junit.xml').includes('<failure'), read('junit.xml'));

  // A known store would change this machine's packages.
  const { stderr } = await runStep(installStores, { INPUT_STORES: 'postgres, oracle' }, XARGS_COMMAND_FAILED);
  expectThat(stderr.includes('Cannot install "oracle"'), stderr);
  await runStep(run, { PATH, INPUT_ARGS: 'example payments' }, 0);
  await runToSuccess('npm', ['install', '--no-audit', '--no-fund'], { ...workspace, cwd: file('payments') });
  await runStep(run, { PATH, INPUT_ARGS: 'test payments/quorate.yaml --quick' }, 1);
  expectThat(read('summary').includes('charged twice'), read('summary'));
  return 'exit codes, job summary, JUnit report and a service test';
}
