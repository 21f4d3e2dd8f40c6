/** Mutation testing of the code that decides verdicts: `npm run mutate -- --help`. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError, Option } from 'commander';
import { parse } from 'yaml';
import { AREAS, type Area, sourcesOf, testsOf } from './mutate/areas.ts';
import { type Mutant, mutantsOf, sample } from './mutate/mutants.ts';
import { describeMutant, isSurvivor, scoreOf, scoreTable } from './mutate/report.ts';
import { createSandbox } from './mutate/sandbox.ts';
import { type Outcome, testMutants } from './mutate/test-mutants.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const EQUIVALENT_FILE = 'scripts/mutate/equivalent.yaml';
const KILLERS_FILE = join(ROOT, 'node_modules/.cache/mutation-killers.txt');
const SCORE_MIN = 90;

interface Options {
  readonly seed: number;
  readonly count: number;
  readonly area?: readonly string[];
  readonly mutant?: readonly string[];
  readonly test?: readonly string[];
  readonly cpuPerMutant?: number;
  readonly list?: boolean;
}

const command = new Command('npm run mutate --')
  .description(`Tests a seeded sample of mutants. Exits with 1 if the score is below ${SCORE_MIN}%.`)
  .option('--seed <n>', 'seed of the sample', positiveInteger, 1)
  .option('--count <n>', 'size of the sample over all areas', positiveInteger, 250)
  .addOption(new Option('--area <names...>', 'only these areas of the sample').choices(AREAS.map(({ name }) => name)))
  .option('--mutant <ids...>', 'these mutants instead of a sample, even if they are listed as equivalent')
  .option('--test <paths...>', 'only test files whose path contains one of these')
  .option(
    '--cpu-per-mutant <seconds>',
    'try no further tests after this time; the score is then a lower bound',
    positiveInteger,
  )
  .option('--list', 'print the sample without testing it')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2));
const options = command.parse().opts<Options>();

const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { cwd: ROOT })
  .toString()
  .split('\n')
  .filter((file) => existsSync(join(ROOT, file)));
const equivalent = parse(readFileSync(join(ROOT, EQUIVALENT_FILE), 'utf8'), { schema: 'failsafe' }) as object;
const print = (line: string): void => void process.stdout.write(`${line}\n`);

// Signals would otherwise skip the exit handler that removes the sandbox.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

const samples = drawSamples();
if (options.list) for (const { mutants } of samples) for (const mutant of mutants) print(describeMutant(mutant));
else await testSamples().catch((error: Error) => command.error(error.message));

function positiveInteger(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a positive integer, e.g. 20.');
  return Number(text);
}

function drawSamples(): { area: Area; mutants: Mutant[] }[] {
  const populations = AREAS.map((area) => ({
    area,
    all: sourcesOf(area, files).flatMap((file) => mutantsOf(file, readFileSync(join(ROOT, file), 'utf8'))),
  }));
  print(`Mutants in scope: ${populations.map(({ area, all }) => `${area.name} ${all.length}`).join(', ')}`);
  const ids = new Set(populations.flatMap(({ all }) => all.map(({ id }) => id)));
  for (const id of Object.keys(equivalent))
    if (!ids.has(id)) print(`${id} no longer exists: remove it from ${EQUIVALENT_FILE}`);
  for (const id of options.mutant ?? [])
    if (!ids.has(id)) command.error(`There is no mutant ${id}; --list prints ids.`);
  return populations
    .filter(({ area }) => options.area?.includes(area.name) ?? true)
    .map(({ area, all }) => ({
      area,
      mutants:
        options.mutant === undefined
          ? sample(all, options.seed, Math.ceil(options.count * area.share))
          : all.filter(({ id }) => options.mutant?.includes(id)),
    }))
    .filter(({ mutants }) => mutants.length > 0);
}

async function testSamples(): Promise<void> {
  const sandbox = createSandbox(
    ROOT,
    samples.flatMap(({ mutants }) => mutants),
  );
  process.once('exit', () => rmSync(sandbox, { recursive: true, force: true }));
  const byArea = new Map<string, readonly Outcome[]>();
  for (const { area, mutants } of samples) byArea.set(area.name, await testArea(sandbox, area, mutants));
  const outcomes = [...byArea.values()].flat();
  const survivors = outcomes.filter(isSurvivor);
  print(`\nSurvivors: ${survivors.length}`);
  for (const { mutant, status } of survivors) print(`${status.padEnd(12)}${describeMutant(mutant)}`);
  print(`\n${scoreTable(byArea)}`);
  process.exitCode = (scoreOf(outcomes) ?? 0) >= SCORE_MIN ? 0 : 1;
}

async function testArea(sandbox: string, area: Area, mutants: readonly Mutant[]): Promise<Outcome[]> {
  const tests = testsOf(area, files).filter((file) => options.test?.some((part) => file.includes(part)) ?? true);
  if (tests.length === 0) command.error(`No test file of the area ${area.name} matches --test.`);
  const skipped = mutants.filter(({ id }) => options.mutant === undefined && id in equivalent);
  const tested = mutants.filter((mutant) => !skipped.includes(mutant));
  print(`\n${area.name}: ${tested.length} mutants and ${skipped.length} equivalent ones, ${tests.length} test files`);
  let done = 0;
  const outcomes = await testMutants(sandbox, tested, tests, {
    cpuSecondsPerMutant: options.cpuPerMutant ?? Number.POSITIVE_INFINITY,
    knownKillers: readKillers(),
    onBaseline: ({ tests: passed, cpuSeconds }) =>
      print(`Baseline: ${passed.length} tests passed in ${cpuSeconds.toFixed(0)} CPU s`),
    onOutcome: ({ mutant, status, killer, cpuSeconds }) => {
      done += 1;
      print(`${done}/${tested.length} ${status} (${cpuSeconds.toFixed(1)} s) ${describeMutant(mutant)}`);
      if (killer !== undefined) saveKiller(mutant, killer);
    },
  });
  return [...outcomes, ...skipped.map((mutant): Outcome => ({ mutant, status: 'equivalent', cpuSeconds: 0 }))];
}

/** One `id test` per line. Appending lets several runs share the file, and the last line for an id counts. */
function readKillers(): Record<string, string> {
  const lines = existsSync(KILLERS_FILE) ? readFileSync(KILLERS_FILE, 'utf8').matchAll(/^(\w+) (.*)$/gm) : [];
  return Object.fromEntries([...lines].map(([, id = '', killer = '']) => [id, killer]));
}

function saveKiller({ id }: Mutant, killer: string): void {
  mkdirSync(dirname(KILLERS_FILE), { recursive: true });
  appendFileSync(KILLERS_FILE, `${id} ${killer}\n`);
}
