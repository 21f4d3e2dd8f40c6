import { describe, expect, it } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { modelOf } from '../models/catalog.ts';
import { RANDOM_OBJECTS, randomHistory } from '../testdata/random-histories.ts';
import { checkByFastPath } from './fast-path.ts';
import type { FastPathAlgorithm } from './fast-path-verdict.ts';
import { interpretAll } from './partition.ts';
import { BruteForceChecker } from './testdata/brute-force.ts';

/** Histories per algorithm and object type. Set HISTORIES for more. */
const HISTORIES = Number(process.env.HISTORIES ?? caseCount(20_000));

describe.each<[string, FastPathAlgorithm]>([
  ['register of unique values', 'zones'],
  ['growing set', 'growing_order'],
  ['append-only list', 'growing_order'],
  ['fifo-queue of unique elements', 'queue_order'],
  ['stack of unique elements', 'stack_order'],
  ['register of unique values with compare-and-sets', 'zones'],
])('%s', (name, algorithm) => {
  const object = RANDOM_OBJECTS.find((each) => each.name === name)!;
  const model = modelOf(object.spec);

  it(`${algorithm} agrees with brute force, and its conflict set is non-linearizable`, () => {
    const rng = createPrng(5);
    const orders = new BruteForceChecker(model);
    const shape = { operations: 6, processes: 3, openOneIn: 5, faultyOneIn: 2 };
    let checked = 0;
    let violated = 0;
    while (checked < HISTORIES) {
      const history = randomHistory(rng, object, shape);
      const actions = interpretAll(history.operations, model);
      const result = checkByFastPath(actions, model);
      // An open take has an unknown result, which violates the precondition.
      if (result === undefined) continue;
      checked += 1;
      const { conflict } = result;
      const isCorrect = orders.hasLegalOrder(actions) === (conflict === undefined);
      if (!isCorrect || result.algorithm !== algorithm || (conflict !== undefined && orders.hasLegalOrder(conflict))) {
        expect({ actions, result }).toBeUndefined();
      }
      violated += conflict === undefined ? 0 : 1;
    }
    expect(violated).toBeGreaterThan(HISTORIES / 20);
  });
});

it('zones agrees with brute force on failed compare-and-sets, and decides nearly all linearizable histories', () => {
  const object = RANDOM_OBJECTS.find(({ name }) => name === 'register of unique values with compare-and-sets')!;
  const model = modelOf({ name: 'cas-register', failedCasObserves: true });
  const orders = new BruteForceChecker(model);
  const rng = createPrng(7);
  const outcomes = { decided: 0, undecided: 0, wrong: 0, violatedByFailure: 0 };
  for (let count = 0; count < HISTORIES; count++) {
    const { operations } = randomHistory(rng, object, { operations: 7, processes: 3, openOneIn: 5, faultyOneIn: 3 });
    const failing = operations.map((each) =>
      each.f === 'cas' && each.outcome === 'ok' && rng.nextInt(2) === 0
        ? { ...each, outcome: 'failed' as const }
        : each,
    );
    const actions = interpretAll(failing, model);
    if (!actions.some(({ action }) => action.f === 'cas_failed')) continue;
    const [result, isLegal] = [checkByFastPath(actions, model), orders.hasLegalOrder(actions)];
    if (result === undefined) outcomes[isLegal ? 'undecided' : 'violatedByFailure'] += 1;
    else outcomes[isLegal === (result.conflict === undefined) ? 'decided' : 'wrong'] += 1;
  }
  expect(outcomes.wrong).toBe(0);
  expect(outcomes.violatedByFailure).toBeGreaterThan(HISTORIES / 100);
  expect(outcomes.undecided).toBeLessThan(outcomes.decided / 100);
});
