/**
 * `tsx scripts/run-affected.ts JOB [--all] [--fail-fast] [FILTER…]`: runs the tests of a CI job that have no recorded
 * pass for their current inputs, and records the results. `list` prints those tests.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { availableParallelism, homedir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startVitest } from 'vitest/node';
import { generateModules } from './codegen/generated-modules.ts';
import { hasPassedEveryTest, Results } from './selection/results.ts';
import { ALWAYS_RUN } from './selection/rules.ts';
import { IS_FULL_SIZE } from './testdata/test-size.ts';

const CACHE = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'quorate-ci/results');
const E2E = 'e2e/run.ts';
const SMOKE = 'scripts/smoke.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { all: { type: 'boolean' }, 'fail-fast': { type: 'boolean' } },
});
const [job, ...filters] = positionals;

// Tests that need a server fail instead of skipping when it is missing.
process.env.CI = 'true';
await generateModules();
const results = new Results('.', CACHE);
const entries = [...results.files.filter((path) => /\.(?:long|realtime)\.test\.ts$/.test(path)), E2E, SMOKE];

if (job === 'long' || job === 'realtime') await runProject(job);
else if (job === 'e2e') runEndToEnd();
else if (job === 'smoke') runSmoke();
else if (job === 'list') print(entries.filter(isSelected).join('\n'));
else throw new Error(`unknown job ${job}; expected long, realtime, e2e, smoke or list`);

function isSelected(entry: string): boolean {
  if (filters.length > 0 && !filters.some((filter) => entry.includes(filter))) return false;
  if (!IS_FULL_SIZE && entry.includes('.full.')) return false;
  return flags.all === true || ALWAYS_RUN.test(entry) || !results.hasPassed(entry);
}

async function runProject(project: string): Promise<void> {
  const files = entries.filter((path) => path.endsWith(`.${project}.test.ts`));
  const selected = files.filter(isSelected);
  print(`${selected.length} of ${files.length} ${project} test files are selected`);
  if (!IS_FULL_SIZE) for (const path of files) if (path.includes('.full.')) print(`needs FULL_TESTS=1: ${path}`);
  if (selected.length === 0) return;
  // Many long tests wait for processes and servers, so an extra worker keeps the cores busy.
  const maxWorkers = project === 'long' ? availableParallelism() + 1 : 1;
  const vitest = await startVitest('test', selected, {
    run: true,
    project,
    maxWorkers,
    bail: flags['fail-fast'] ? 1 : 0,
  });
  const modules = vitest.state.getTestModules();
  const failed = modules.filter((module) => !module.ok());
  for (const { relativeModuleId } of failed) results.record(relativeModuleId, 'failed');
  // A canceled file can look passed, and an unhandled error may come from any file.
  if ((flags['fail-fast'] && failed.length > 0) || vitest.state.getUnhandledErrors().length > 0) return;
  const passed = modules.filter(hasPassedEveryTest);
  recordPasses(passed.map(({ relativeModuleId }) => relativeModuleId));
}

function runEndToEnd(): void {
  if (!isSelected(E2E)) print('e2e has passed with these inputs');
  else if (runScript(E2E, ['e2e'])) recordPasses([E2E]);
}

/** The smoke test always runs on the oldest Node version. It clones HEAD, so it proves nothing about uncommitted changes. */
function runSmoke(): void {
  const isCommitted = execFileSync('git', ['status', '--porcelain']).length === 0;
  if (!isSelected(SMOKE)) runScript(SMOKE, ['smoke', '20']);
  else if (runScript(SMOKE, ['smoke']) && isCommitted) recordPasses([SMOKE]);
}

function runScript(entry: string, args: readonly string[]): boolean {
  if (spawnSync('npm', ['run', ...args], { stdio: 'inherit' }).status === 0) return true;
  results.record(entry, 'failed');
  process.exitCode = 1;
  return false;
}

/** Omits a test whose inputs were edited during the run. */
function recordPasses(passed: readonly string[]): void {
  const current = new Results('.', CACHE);
  for (const entry of passed) if (current.keyOf(entry) === results.keyOf(entry)) results.record(entry, 'passed');
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
