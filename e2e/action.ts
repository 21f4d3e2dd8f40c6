/** Runs the shell steps of `action.yml` as a GitHub runner would: in order, with its variables and its files. */
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { parse } from 'yaml';
import { expectThat } from './check.ts';
import { createProject } from './library.ts';
import { type ProgramOptions, type ProgramResult, runToSuccess } from './run-program.ts';

const XARGS_COMMAND_FAILED = 123;
const COUNTER = `const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
async function like() {
  const { rows } = await pool.query('select total from likes');
  await pool.query('update likes set total = total + 1', []);
}
require('node:http').createServer((_, response) => like().then(() => response.end(), () => response.writeHead(500).end())).listen(process.env.PORT);
`;

type RunStep = (variables: Readonly<Record<string, string>>, exitCode: number, cwd: string) => Promise<ProgramResult>;

interface Action {
  readonly runs: { readonly steps: readonly { readonly run?: string }[] };
}

/** `clone` has not been built. */
export async function testAction(clone: string, workspace: ProgramOptions): Promise<string> {
  const { runs } = parse(readFileSync(join(clone, 'action.yml'), 'utf8')) as Action;
  const [install = '', installStores = '', run = ''] = runs.steps.flatMap((step) => step.run ?? []);
  const file = (name: string): string => join(workspace.cwd, name);
  const read = (name: string): string => readFileSync(file(name), 'utf8');
  const runStep = (
    script: string,
    variables: Readonly<Record<string, string>>,
    exitCode: number,
    cwd = workspace.cwd,
  ) => {
    const files = { GITHUB_PATH: file('path'), GITHUB_OUTPUT: file('output'), GITHUB_STEP_SUMMARY: file('summary') };
    const env = { ...workspace.env, ...files, GITHUB_ACTION_PATH: clone, RUNNER_TEMP: file('temp'), ...variables };
    const bash = ['--noprofile', '--norc', '-eo', 'pipefail', '-c', script];
    return runToSuccess('bash', bash, { ...workspace, env, cwd }, exitCode);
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
  await testPullRequests((variables, ...rest) => runStep(run, { PATH, ...variables }, ...rest), workspace);
  return 'exit codes, job summary, JUnit report, a service test, and the jobs of pull requests';
}

/** Each job has a new home folder, with only the files that the cache steps would restore. */
async function testPullRequests(runStep: RunStep, workspace: ProgramOptions): Promise<void> {
  const cwd = createProject(join(workspace.cwd, 'counter'));
  const write = (name: string, text: string): void => writeFileSync(join(cwd, name), text);
  const git = (...args: string[]) =>
    runToSuccess('git', ['-c', 'user.name=e2e', '-c', 'user.email=e2e@example.com', ...args], { ...workspace, cwd });
  let jobs = 0;
  const job = async (variables: Readonly<Record<string, string>>, exitCode: number, text: RegExp): Promise<void> => {
    await git('add', '.');
    await git('commit', '--quiet', '--message', 'Change');
    const cacheOf = (index: number): string => join(workspace.cwd, `cache-${index}`);
    const filter = (path: string): boolean => basename(path) !== 'migrations';
    if (jobs > 0) cpSync(cacheOf(jobs), cacheOf(jobs + 1), { recursive: true, preserveTimestamps: true, filter });
    const { stdout } = await runStep({ ...variables, XDG_CACHE_HOME: cacheOf(++jobs) }, exitCode, cwd);
    expectThat(text.test(stdout), stdout);
  };
  symlinkSync(join(workspace.cwd, 'payments/node_modules'), join(cwd, 'node_modules'));
  write('.gitignore', 'node_modules\nquorate-findings\n');
  write('quorate.yaml', 'service: node app.cjs\npostgres: schema/\nscan: { recording: [{ post: /likes }] }\n');
  mkdirSync(join(cwd, 'schema'));
  write('schema/1.sql', 'create table likes (total int); insert into likes values (0);');
  write('app.cjs', COUNTER);
  await git('init', '--quiet');
  await git('add', '.');
  await git('commit', '--quiet', '--message', 'Base');
  write(
    'app.cjs',
    COUNTER.replace("total + 1', [", () => "$1', [rows[0].total + 1"),
  );
  await job({ INPUT_SINCE: 'HEAD~1' }, 1, /^::error file=app\.cjs,line=[34]/m);
  write(
    'app.cjs',
    COUNTER.replace("total + 1', [", () => "$1', [1 + rows[0].total"),
  );
  await job({ INPUT_SINCE: 'HEAD~1' }, 0, /HEAD~1/);
  const upgrade = { INPUT_ARGS: 'scan', INPUT_UPGRADE_FROM: 'HEAD~1' };
  write('README.md', 'text');
  await job(upgrade, 0, /HEAD~1/);
  write('schema/2.sql', 'alter table likes rename total to amount;');
  write('app.cjs', COUNTER.replaceAll('total', 'amount'));
  await job(upgrade, 1, /^::error .*total/m);
}
