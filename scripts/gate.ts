/**
 * `npm run test:gate -- fixed|changed [--seconds N] [--bail N]`: the long tests of `.ci/run`. `fixed` runs the same tests
 * for every change. `changed` starts those of the changed folders for N seconds, and prints what it has omitted.
 */
import { availableParallelism } from 'node:os';
import { relative } from 'node:path';
import { parseArgs } from 'node:util';
import { BaseSequencer, createVitest, type TestModule, type TestSpecification } from 'vitest/node';
import { readChanges, testsOfChanges } from './gate/changed-folders.ts';
import { FEATURES, RELEASED, type Selection } from './gate/fixed-tests.ts';
import { readHistory } from './gate/history.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { seconds: { type: 'string', default: '60' }, bail: { type: 'string', default: '0' } },
});
const [part] = positionals;
const seconds = Number(flags.seconds);
if ((part !== 'fixed' && part !== 'changed') || !(seconds >= 0))
  throw new Error('usage: npm run test:gate -- fixed|changed [--seconds N] [--bail N]');

class GivenOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files;
  }
}

// Tests that need a server fail instead of skipping when it is missing.
process.env.CI = 'true';
if (part === 'changed') process.env.TEST_DEADLINE_MS = String(Date.now() + 1_000 * seconds);
const vitest = await createVitest('test', {
  watch: false,
  project: ['long', 'realtime'],
  bail: Number(flags.bail),
  passWithNoTests: true,
  // Many long tests wait for processes and servers, so an extra worker keeps the cores busy.
  maxWorkers: availableParallelism() + 1,
});
// As an option, this would also replace the order of the projects.
vitest.config.sequence.sequencer = GivenOrder;
const all = new Map((await vitest.globTestSpecifications()).map((each) => [relative('.', each.moduleId), each]));
const files = [...all.keys()].sort();
const fixed: Selection[] = [
  ...files.filter((file) => file.startsWith(RELEASED)).map((file) => ({ file })),
  ...FEATURES,
];

try {
  await vitest.standalone();
  await (part === 'fixed' ? runFixed() : runChanged());
} finally {
  await vitest.close();
}

async function runFixed(): Promise<void> {
  const modules = await run(fixed);
  // A renamed test must not drop out of the gate unnoticed.
  for (const { file, names = [''] } of fixed) {
    const passed = [...(modules.get(file)?.children.allTests('passed') ?? [])];
    for (const name of names)
      if (!passed.some(({ fullName }) => fullName.replaceAll(' > ', ' ').includes(name))) {
        print(`no test has passed: ${file} > ${name}`);
        process.exitCode = 1;
      }
  }
}

async function runChanged(): Promise<void> {
  const remaining = files.filter((file) => !fixed.some((each) => each.file === file && each.names === undefined));
  const selected = testsOfChanges(readChanges('.'), remaining, readHistory('.'));
  const modules = await run(selected.map((file) => ({ file })));
  for (const file of selected) {
    const tests = [...(modules.get(file)?.children.allTests() ?? [])];
    const omitted = tests.filter((test) => !['passed', 'failed'].includes(test.result().state)).length;
    if (omitted === tests.length) print(`omitted: ${file}`);
    else if (omitted > 0) print(`omitted: ${omitted} of ${tests.length} tests of ${file}`);
  }
  print(`The changed folders have ${selected.length} long test files, and a budget of ${seconds} s.`);
  print(`omitted: ${remaining.length - selected.length} long test files of other folders`);
}

async function run(selections: readonly Selection[]): Promise<Map<string, TestModule>> {
  const specifications = selections.map(({ file, names }) => {
    const whole = all.get(file);
    if (whole === undefined) throw new Error(`${file} is no long test: correct scripts/gate/fixed-tests.ts`);
    if (names === undefined) return whole;
    const testNamePattern = new RegExp(names.map((name) => name.replace(/\W/g, '\\$&')).join('|'));
    return whole.project.createSpecification(whole.moduleId, { testNamePattern });
  });
  const { testModules } = await vitest.runTestSpecifications(specifications);
  return new Map(testModules.map((module) => [module.relativeModuleId, module]));
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
