/**
 * Times the model checker on every seeded bug. Each bug must be found quickly with a shortest counterexample, and the
 * correct protocol must be explored exhaustively, even where that is too slow for a test. There is no peer.
 */

import { Check } from '../src/engines/model-checker/check.ts';
import {
  NOT_CHECKED,
  SEEDED_BUG_CHECKS,
  type SeededBugCheck,
} from '../src/engines/model-checker/testdata/seeded-bug-checks.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import type { Comparison, Topic } from './topic.ts';

const FOUND_WITHIN_S = 60;
/** In successor states; effectively unlimited. */
const BUDGET = 1_000_000_000;

export const knownBugChecks: Topic = {
  name: 'known-bug-checks',
  compares: 'model checking of each seeded bug and of the correct protocol',
  run: (note) => Promise.resolve(comparison(SEEDED_BUG_CHECKS.map((seededBug) => measure(seededBug, note)))),
};

interface Outcome {
  readonly bug: string;
  readonly isFound: boolean;
  readonly foundMs: number;
  readonly isFixedClean: boolean;
  readonly description: string;
}

function measure(
  { name: bug, request, fixed, violates, steps }: SeededBugCheck,
  note: (line: string) => void,
): Outcome {
  const before = performance.now();
  const buggy = explore(request);
  const foundMs = performance.now() - before;
  const { finding } = buggy;
  const isFound = finding?.property === violates && finding.actions.length === steps + 1;
  const from = performance.now();
  const correct = explore(fixed);
  const fixedMs = performance.now() - from;
  const isFixedClean = correct.isExhaustive && correct.finding === undefined;
  const found = `${violates} in ${steps} steps, ${buggy.statistics.unique} states, ${foundMs.toFixed(0)} ms`;
  const clean = `${correct.statistics.unique} states, ${fixedMs.toFixed(0)} ms`;
  const description = `${isFound ? found : 'NOT FOUND'}; correct protocol: ${isFixedClean ? '' : 'FAILED, '}${clean}`;
  note(`${bug}: ${description}`);
  return { bug, isFound, foundMs, isFixedClean, description };
}

function explore(request: SeededBugCheck['request']): Check {
  const check = new Check(request);
  check.run(stepBudget(BUDGET));
  return check;
}

function comparison(outcomes: readonly Outcome[]): Comparison {
  const slowestMs = Math.max(...outcomes.map(({ foundMs }) => foundMs));
  const found = outcomes.filter(({ isFound }) => isFound);
  const failing = outcomes.filter(({ isFixedClean }) => !isFixedClean);
  return {
    rows: [],
    checks: [
      {
        claim: `each of ${outcomes.length} seeded bugs is found with a shortest counterexample within ${FOUND_WITHIN_S} s`,
        measured: `${found.length} found, the slowest after ${(slowestMs / 1000).toFixed(2)} s`,
        holds: found.length === outcomes.length && slowestMs <= FOUND_WITHIN_S * 1000,
      },
      {
        claim: 'every correct protocol is explored exhaustively within the same bounds, without a violation',
        measured: failing.length === 0 ? 'all' : failing.map(({ bug }) => bug).join(', '),
        holds: failing.length === 0,
      },
    ],
    context: Object.fromEntries([
      ...outcomes.map(({ bug, description }): [string, string] => [bug, description]),
      ...NOT_CHECKED.map(({ name, reason }): [string, string] => [name, `not checked, ${reason}`]),
    ]),
  };
}
