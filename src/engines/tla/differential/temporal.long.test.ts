/** Liveness checking, compared with the enumeration of all short lassos of random graphs. */
import { expect, test } from 'vitest';
import type { SpecificationReport } from '../../../../tools/check-specification/schema.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { checkModule, moduleOf } from './testdata/check-module.ts';
import {
  and,
  definitionsOf,
  isBehaviorOf,
  type Lasso,
  lassosOf,
  randomFairness,
  randomFormula,
  randomGraph,
  satisfies,
} from './testdata/naive-temporal.ts';
import { randomList, range } from './testdata/random-choice.ts';

const LASSO_LENGTH = 6;
const CASES_PER_SEED = 60;

/** A safety violation has no loop: its trace stutters at the end. */
function lassoOf({ steps, loop_from: loopFrom }: NonNullable<SpecificationReport['counterexample']>): Lasso {
  const variables = { x: '', y: '' };
  const states = steps.map(({ changes }) => {
    Object.assign(variables, changes);
    return 2 * Number(variables.x) + Number(variables.y);
  });
  return { states, loopFrom: loopFrom ?? states.length - 1 };
}

test.each(range(1, 8))('random formulas under random fairness, seed %i', async (seed) => {
  const rng = createPrng(seed);
  const verdicts = new Set<string>();
  for (let index = 0; index < CASES_PER_SEED; index++) {
    const graph = randomGraph(rng);
    const assumed = and([
      ...randomList(rng, 0, 4, () => randomFairness(rng, graph)),
      ...(index % 4 === 0 ? [randomFormula(rng, graph, rng.nextInt(2))] : []),
    ]);
    const property = randomFormula(rng, graph, rng.nextInt(3));
    const text = moduleOf(
      ...definitionsOf(graph),
      `Spec == Init /\\ [][Next]_vars /\\ ${assumed.text}`,
      `Property == ${property.text}`,
    );
    const { verdict, counterexample, summary } = await checkModule(text, { properties: ['Property'] });
    const context = `${text}\n${summary}`;
    verdicts.add(verdict);

    if (verdict === 'violated') {
      // The counterexample is verified directly, even if it is longer than the enumerated lassos.
      const lasso = lassoOf(counterexample!);
      expect(isBehaviorOf(graph, lasso), context).toBe(true);
      expect(satisfies(lasso, property), context).toBe(false);
      // A lasso lists no stuttering step.
      expect(
        lasso.states.filter((state, step) => state === lasso.states[step + 1]),
        context,
      ).toEqual([]);
      // As in TLC, the safety part of a property is checked without regard to fairness.
      if (counterexample!.kind === 'temporal') expect(satisfies(lasso, assumed), context).toBe(true);
      continue;
    }
    const fair = lassosOf(graph, LASSO_LENGTH).filter((lasso) => satisfies(lasso, assumed));
    const violation = fair.find((lasso) => !satisfies(lasso, property));
    expect(violation, context).toBeUndefined();
    expect(counterexample, context).toBeUndefined();
    // An implication is also unknown if no behavior satisfies the fairness conditions of its premise.
    if (fair.length > 0 && !/[WS]F_.*=>/.test(property.text)) expect(verdict, context).toBe('holds');
  }
  expect([...verdicts]).toEqual(expect.arrayContaining(['holds', 'violated']));
});
