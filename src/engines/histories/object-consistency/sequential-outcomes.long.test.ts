import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Value } from '../history.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { modelOf } from '../models/catalog.ts';
import type { ActionEntry, Model } from '../models/model.ts';
import { RANDOM_OBJECTS, randomHistory } from '../testdata/random-histories.ts';
import { sequentialFinalStates, sequentialResults } from './sequential-outcomes.ts';

const SHAPE = { operations: 5, processes: 3, openOneIn: 4, faultyOneIn: 3 };

/**
 * Brute force: the final states of all orders that respect program order, and the states observed by operation
 * `target`.
 */
function bruteForce(actions: readonly ActionEntry[], model: Model, target?: number) {
  const finalStates = new Set<string>();
  const results = new Set<string>();
  const extend = (remaining: readonly ActionEntry[], state: Value, result: string): void => {
    if (remaining.every(({ operation }) => operation.completed === Infinity)) {
      finalStates.add(canonicalJson(state));
      results.add(result);
    }
    for (const next of remaining) {
      const isFirst = remaining.find(({ operation }) => operation.process === next.operation.process) === next;
      const isTarget = next.operation.id === target;
      const after = isTarget ? state : model.step(state, next.action);
      if (!isFirst || after === undefined) continue;
      extend(
        remaining.filter((other) => other !== next),
        after,
        isTarget ? canonicalJson(state) : result,
      );
    }
  };
  extend(actions, model.initial, '');
  return { finalStates: [...finalStates].sort(), results: [...results].filter((result) => result !== '').sort() };
}

describe.each(['register of repeated values', 'counter', 'set read as a whole', 'cas-register'])('%s', (name) => {
  const object = RANDOM_OBJECTS.find((each) => each.name === name)!;
  const model = modelOf(object.spec);

  it('the final states and read results agree with brute force', () => {
    const rng = createPrng(17);
    let ambiguous = 0;
    for (let index = 0; index < 500; index++) {
      const history = randomHistory(rng, object, SHAPE);
      const actions = interpretAll(history.operations, model);
      const [actual] = sequentialFinalStates(history, object.spec, stepBudget(1e6));
      const { finalStates } = bruteForce(actions, model);
      expect((actual?.states ?? []).map(({ value }) => canonicalJson(value)).sort()).toEqual(
        actions.length === 0 ? [] : finalStates,
      );
      const read = history.operations.find(({ f, outcome }) => f === 'read' && outcome === 'ok');
      if (read === undefined) continue;
      const { results, isComplete } = sequentialResults(history, object.spec, read.id, stepBudget(1e6));
      const expected = bruteForce(actions, model, read.id).results;
      expect({ isComplete, results: results.map(canonicalJson).sort() }).toEqual({
        isComplete: true,
        results: expected,
      });
      ambiguous += results.length > 1 ? 1 : 0;
    }
    expect(ambiguous).toBeGreaterThan(100);
  });
});
