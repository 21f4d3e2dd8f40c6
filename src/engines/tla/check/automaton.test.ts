import { expect, test } from 'vitest';
import { Meter } from '../values/meter.ts';
import { Automaton } from './automaton.ts';
import type { Formula } from './temporal-formula.ts';

const always = (atom: number): Formula => ({ kind: 'always', of: { kind: 'literal', atom, isTrue: true } });

test('every pairwise comparison of transitions is charged to the budget', () => {
  // Each disjunction doubles the transitions, and none of them subsumes another.
  const formulas = Array.from(
    { length: 8 },
    (_, index): Formula => ({ kind: 'or', parts: [always(2 * index), always(2 * index + 1)] }),
  );
  const meter = new Meter();
  const { length } = new Automaton(formulas, meter).transitionsFrom(0, () => true);
  expect(length).toBe(2 ** 8);
  expect(meter.work).toBeGreaterThanOrEqual((length * (length - 1)) / 2);
});
