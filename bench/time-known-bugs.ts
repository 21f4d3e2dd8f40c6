/**
 * Times the searches of known-bugs.ts. Takes the number of runs for each correct protocol and the bug names, and prints
 * JSON. Times are wall time; the process has a core to itself.
 */

import { reduceRun } from '../src/engines/simulator/counterexample.ts';
import { MISTAKE_SEARCHES, type MistakeSearch } from '../src/engines/simulator/mistake-search.ts';
import { prepare } from '../src/engines/simulator/prepare.ts';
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

function measure(seededBug: MistakeSearch, runs: number): SearchTime {
  const before = performance.now();
  const seed = searchFor(seededBug);
  const foundMs = performance.now() - before;
  const reduced = seed === undefined ? '' : reduce(seededBug, seed);
  const from = performance.now();
  const failures = simulate(prepare(seededBug.fixed), stepBudget(BUDGET), { count: runs }).flatMap((summary) =>
    summary.broken.map(({ property, text }) => `${seededBug.name}, seed ${summary.seed}: ${property}: ${text}`),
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

function searchFor({ request, breaks }: MistakeSearch): number | undefined {
  const prepared = prepare(request);
  const budget = stepBudget(BUDGET);
  for (let first = 0; first < request.runs; first++) {
    const [summary] = simulate(prepared, budget, { first, count: 1 });
    if (summary?.broken.some(({ property }) => property === breaks) === true) return summary.seed;
  }
  return undefined;
}

function reduce({ request, breaks }: MistakeSearch, seed: number): string {
  const { before, after, broken } = reduceRun(request, seed, breaks, stepBudget(REDUCTION_BUDGET));
  const faults = `faults ${before.faults} -> ${after.faults}`;
  return `${faults}, operations ${before.operations} -> ${after.operations}; ${broken.property}: ${broken.text}`;
}

const [runs, ...bugs] = process.argv.slice(2);
const times = MISTAKE_SEARCHES.filter(({ name }) => bugs.includes(name)).map((seededBug) =>
  measure(seededBug, Number(runs)),
);
process.stdout.write(JSON.stringify(times));
