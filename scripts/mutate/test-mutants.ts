/**
 * Runs tests against mutants. A baseline run must pass, and records the cost of each test and the mutants that it
 * reaches. Each mutant then runs against only the tests that reach it, likeliest killer first, until one fails.
 */
import { dirname, relative, sep } from 'node:path';
import type { Mutant } from './mutants.ts';
import { type RunRequest, type RunResult, runTests, type TestRecord } from './test-run.ts';

export interface Outcome {
  readonly mutant: Mutant;
  readonly status: 'killed' | 'timeout' | 'survived' | 'not covered' | 'equivalent';
  /** The test that failed or timed out. */
  readonly killer?: string | undefined;
  readonly cpuSeconds: number;
}

export interface TestOptions {
  /** A mutant survives once tests that took this long in the baseline have passed. A low value can only lower the score. */
  readonly cpuSecondsPerMutant: number;
  /** Killers from earlier runs, by mutant. They only decide the order of tests. */
  readonly knownKillers: Readonly<Record<string, string>>;
  readonly onBaseline: (baseline: RunResult) => void;
  readonly onOutcome: (outcome: Outcome) => void;
}

export async function testMutants(
  sandbox: string,
  mutants: readonly Mutant[],
  files: readonly string[],
  options: TestOptions,
): Promise<Outcome[]> {
  const baseline = requirePassed(await runTests(sandbox, { files }), 'The tests fail without a mutant');
  options.onBaseline(baseline);
  const outcomes: Outcome[] = [];
  for (const mutant of mutants) {
    const outcome = await testMutant(sandbox, mutant, selectTests(mutant, baseline.tests, options));
    outcomes.push(outcome);
    options.onOutcome(outcome);
  }
  // A test that depends on a skipped test would kill every mutant.
  const killers = baseline.tests.filter(({ name }) => outcomes.some(({ killer }) => killer === name));
  if (killers.length > 0)
    requirePassed(await runTests(sandbox, requestFor(killers)), 'A killer also fails without its mutant');
  return outcomes;
}

function requirePassed(result: RunResult, problem: string): RunResult {
  if (result.status !== 'passed') throw new Error(`${problem}: ${result.culprit}: ${result.message}`);
  return result;
}

/** Batches of tests, to be run one after another. */
function selectTests(mutant: Mutant, tests: readonly TestRecord[], options: TestOptions): TestRecord[][] {
  // Code that ran outside a test, such as a module's constants, can affect any test.
  const isStatic = tests.some(({ reachedBefore }) => reachedBefore.includes(mutant.id));
  const candidates = tests.filter(({ reached }) => isStatic || reached.includes(mutant.id));
  const distance = ({ file }: TestRecord): number => relative(dirname(mutant.file), file).split(sep).length;
  const rank = (test: TestRecord): number => (test.cpuSeconds + 0.05) * distance(test) ** 3;
  const known = candidates.filter(({ name }) => name === options.knownKillers[mutant.id]);
  const others: TestRecord[] = [];
  let cpuSeconds = 0;
  for (const test of candidates.toSorted((a, b) => rank(a) - rank(b))) {
    if (cpuSeconds >= options.cpuSecondsPerMutant) break;
    others.push(test);
    cpuSeconds += test.cpuSeconds;
  }
  return [known, others].filter((batch) => batch.length > 0);
}

async function testMutant(sandbox: string, mutant: Mutant, batches: readonly TestRecord[][]): Promise<Outcome> {
  let cpuSeconds = 0;
  for (const batch of batches) {
    const result = await runTests(sandbox, { ...requestFor(batch), activeMutant: mutant.id });
    cpuSeconds += result.cpuSeconds;
    if (result.status !== 'passed')
      return { mutant, status: result.status === 'failed' ? 'killed' : 'timeout', killer: result.culprit, cpuSeconds };
  }
  return { mutant, status: batches.length === 0 ? 'not covered' : 'survived', cpuSeconds };
}

/** The limits are generous because a test that runs alone also pays for the warm-up of the JIT compiler. */
function requestFor(tests: readonly TestRecord[]): RunRequest {
  return {
    files: [...new Set(tests.map(({ file }) => file))],
    limits: Object.fromEntries(tests.map(({ name, cpuSeconds }) => [name, 5 + 4 * cpuSeconds])),
  };
}
