/**
 * Times the searches of known-bugs.ts. Takes the number of runs for each correct protocol and the bug names, and prints
 * JSON. Times are wall time; the process has a core to itself.
 */

import { shrinkRun } from '../src/engines/simulator/counterexample.ts';
import { prepare } from '../src/engines/simulator/prepare.ts';
import { SEEDED_BUG_SEARCHES, type SeededBugSearch } from '../src/engines/simulator/seeded-bug-search.ts';
import { simulate } from '../src/engines/simulator/simulate.ts';
import { stepBudget } from '../src/kernel/budget.ts';

export interface SearchTime {
  readonly bug: string;
  /** Null when nothing was found. */
  readonly seed: number | null;
  readonly foundMs: number;
  readonly reduced: string;
  /** Violations in runs of the correct protocol. */
  readonly failures: readonly string[];
  readonly survivalMs: number;
}

/** In events; effectively unlimited. */
const BUDGET = 100_000_000_000;
const REDUCTION_BUDGET = 3_000_000;

function measure(seededBug: SeededBugSearch, runs: number): SearchTime {
  const before = performance.now();
  const seed = searchFor(seededBug);
  const foundMs = performance.now() - before;
  const reduced = seed === undefined ? '' : reduce(seededBug, seed);
  const from = performance.now();
  const failures = simulate(prepare(seededBug.fixed), stepBudget(BUDGET), { count: runs }).flatMap((summary) =>
    summary.violations.map(({ property, text }) => `${seededBug.name}, seed ${summary.seed}: ${property}: ${text}`),
  );
  return {
    bug: seededBug.name,
    seed: seed ?? null,
    foundMs,
    reduced,
    failures,
    survivalMs: performance.now() - from,
  };
}

function searchFor({ request, violates }: SeededBugSearch): number | undefined {
  const prepared = prepare(request);
  const budget = stepBudget(BUDGET);
  for (let first = 0; first < request.runs; first++) {
    const [summary] = simulate(prepared, budget, { first, count: 1 });
    if (summary?.violations.some(({ property }) => property === violates) === true) return summary.seed;
  }
  return undefined;
}

function reduce({ request, violates }: SeededBugSearch, seed: number): string {
  const { before, after, violation } = shrinkRun(request, seed, violates, stepBudget(REDUCTION_BUDGET));
  const faults = `faults ${before.faults} -> ${after.faults}`;
  return `${faults}, operations ${before.operations} -> ${after.operations}; ${violation.property}: ${violation.text}`;
}

const [runs, ...bugs] = process.argv.slice(2);
const times = SEEDED_BUG_SEARCHES.filter(({ name }) => bugs.includes(name)).map((seededBug) =>
  measure(seededBug, Number(runs)),
);
process.stdout.write(JSON.stringify(times));
