import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import type { SystemProperty, TransitionSystem } from '../transition-system.ts';
import { DEFAULT_EXPLORATION, Exploration } from './exploration.ts';
import { IterativeDeepening } from './iterative-deepening.ts';

/** One step from 0 to 1. State 1 is reported as already checked. */
function systemWith(properties: readonly SystemProperty[]): TransitionSystem {
  return {
    width: 1,
    initial: (into) => into.keepWith(Int32Array.of(0), 0, 0, 0, 0),
    expand: (words, at, into) => into.keepWith(words, at, 0, 1, 0),
    isAlreadyChecked: (words, at) => words[at] === 1,
    properties,
    describeState: () => ({}),
    describeAction: () => ({ text: 'step' }),
  };
}

const named = (name: string, readsFullState: boolean) => ({ name, statement: name, readsFullState });

test('evaluates only the full-state properties in an already checked state', () => {
  const properties = [true, false].flatMap((readsAll): SystemProperty[] => [
    { ...named(`always ${readsAll}`, readsAll), kind: 'always', holds: (words, at) => words[at] === 0 },
    { ...named(`sometimes ${readsAll}`, readsAll), kind: 'sometimes', reached: (words, at) => words[at] === 1 },
  ]);
  const search = new Exploration(systemWith(properties), { ...DEFAULT_EXPLORATION, continueAfterViolation: true });
  search.run(stepBudget(100));
  expect([search.findings.map(({ property }) => property), search.reached]).toEqual([
    ['always true'],
    ['sometimes true'],
  ]);
});

test('only breadth-first search and iterative deepening report a shortest path', () => {
  const system = systemWith([{ ...named('zero', true), kind: 'always', holds: (words, at) => words[at] === 0 }]);
  const searches = [
    new Exploration(system),
    new IterativeDeepening(system, DEFAULT_EXPLORATION),
    new Exploration(system, { ...DEFAULT_EXPLORATION, order: 'depth_first' }),
  ];
  for (const search of searches) search.run(stepBudget(100));
  expect(searches.map(({ findings }) => findings[0]?.isShortest)).toEqual([true, true, false]);
});
