import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Value } from '../history.ts';
import { interpretAll } from '../linearizability/part.ts';
import { modelOf } from '../models/catalogue.ts';
import type { Model, PlacedAction } from '../models/model.ts';
import { RANDOM_OBJECTS, randomHistory } from '../testdata/random-histories.ts';
import { sequentialFinalStates, sequentialResults } from './sequential-outcomes.ts';

const SHAPE = { operations: 5, processes: 3, openOneIn: 4, spoiltOneIn: 3 };

/**
 * The state after each order of the operations that keeps to the processes, and what the state was when `asked` took
 * effect.
 */
function byEveryOrder(actions: readonly PlacedAction[], model: Model, asked?: number) {
  const ends = new Set<string>();
  const results = new Set<string>();
  const place = (left: readonly PlacedAction[], state: Value, result: string): void => {
    if (left.every(({ operation }) => operation.completed === Infinity)) {
      ends.add(canonicalJson(state));
      results.add(result);
    }
    for (const next of left) {
      const isFirst = left.find(({ operation }) => operation.process === next.operation.process) === next;
      const isAsked = next.operation.id === asked;
      const after = isAsked ? state : model.step(state, next.action);
      if (!isFirst || after === undefined) continue;
      place(
        left.filter((other) => other !== next),
        after,
        isAsked ? canonicalJson(state) : result,
      );
    }
  };
  place(actions, model.initial, '');
  return { ends: [...ends].sort(), results: [...results].filter((result) => result !== '').sort() };
}

describe.each(['register of repeated values', 'counter', 'set read as a whole', 'cas-register'])('%s', (name) => {
  const object = RANDOM_OBJECTS.find((each) => each.name === name)!;
  const model = modelOf(object.spec);

  it('may end as some order of what each process did ends, and reads what some order shows', () => {
    const prng = createPrng(17);
    let several = 0;
    for (let index = 0; index < 500; index++) {
      const history = randomHistory(prng, object, SHAPE);
      const actions = interpretAll(history.operations, model);
      const [found] = sequentialFinalStates(history, object.spec, stepBudget(1e6));
      const { ends } = byEveryOrder(actions, model);
      expect((found?.states ?? []).map(({ value }) => canonicalJson(value)).sort()).toEqual(
        actions.length === 0 ? [] : ends,
      );
      const read = history.operations.find(({ f, outcome }) => f === 'read' && outcome === 'ok');
      if (read === undefined) continue;
      const { results, isComplete } = sequentialResults(history, object.spec, read.id, stepBudget(1e6));
      const expected = byEveryOrder(actions, model, read.id).results;
      expect({ isComplete, results: results.map(canonicalJson).sort() }).toEqual({
        isComplete: true,
        results: expected,
      });
      several += results.length > 1 ? 1 : 0;
    }
    expect(several).toBeGreaterThan(100);
  });
});
