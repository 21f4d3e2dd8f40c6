/** Limits apply inside a single evaluation. Budgets count steps, so no test depends on a clock. */
import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { ByteReader, ByteWriter } from '../../model-checker/explore/checkpoint-codec.ts';
import { type ConfigurationArguments, configurationFromArguments } from '../configuration/parse-configuration.ts';
import type { Specification } from '../names/specification.ts';
import { textAt } from '../syntax/source.ts';
import { LimitError } from '../values/meter.ts';
import { type CheckOutcome, SpecificationCheck } from './check-specification.ts';
import { specificationOf } from './testdata/read-model.ts';

const LIMITS = { statesMax: 1_000_000, bytesMax: 2 ** 30 };
const STEPS = 6000;
const SLOW = '\\A a, b, c \\in 1..5000 : a + b + c > x';

function specificationWith(init: string, next: string, options: ConfigurationArguments = {}, more = ''): Specification {
  const text = `---- MODULE Test ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLE x
${more}
Init == ${init}
Next == ${next}
====`;
  const { configuration } = configurationFromArguments({ init: 'Init', next: 'Next', ...options });
  return specificationOf(text, undefined, configuration);
}

/** Each definition uses the previous definition twice. */
function doubling(parameter: string): string {
  const uses = Array.from({ length: 50 }, (_, n) => `D${n + 1}${parameter} == D${n}${parameter} + D${n}${parameter}`);
  return [`D0${parameter} == x`, ...uses].join('\n');
}

describe('the budget stops the check', () => {
  const recursive =
    'RECURSIVE F(_, _)\nF(n, a) == IF n = 0 THEN 0 ELSE F(n - 1, (2 * a) % 99991) + F(n - 1, (2 * a + 1) % 99991)';
  const next = 'the next-state relation';

  test.each([
    [
      'an invariant',
      'the invariant Inv',
      specificationWith('x = 0', "x' = x", { invariants: ['Inv'] }, `Inv == ${SLOW}`),
    ],
    ['a constraint', 'a constraint', specificationWith('x = 0', "x' = x", { constraints: [SLOW] })],
    [
      'a temporal property',
      'the property Live',
      specificationWith('x = 0', "x' = x", { properties: ['Live'] }, `Live == <>(${SLOW})`),
    ],
    ['an assumption', 'the assumption', specificationWith('x = 0', "x' = x", {}, `ASSUME ${SLOW.replace('x', '0')}`)],
    [
      'an initial predicate',
      'the initial predicate',
      specificationWith('\\E a, b, c \\in 1..5000 : a + b < -c /\\ x = a', "x' = x"),
    ],
    [
      'repeated successors',
      'the successors of one state',
      specificationWith('x = 0', "\\E a, b, c \\in 1..5000 : x' = 0"),
    ],
    [
      'CHOOSE',
      next,
      specificationWith('x = 0', "x' = CHOOSE a \\in 1..9999 : 9999 = CHOOSE b \\in 1..9999 : b >= a + x"),
    ],
    ['a set filter', next, specificationWith('x = 0', "x' = {a \\in 1..9999 : {b \\in 1..9999 : a < b + x} = {}}")],
    [
      'a function constructor',
      next,
      specificationWith('x = 0', "x' = [a \\in 1..9999 |-> [b \\in 1..9999 |-> a + x]]"),
    ],
    ['a recursion that doubles', next, specificationWith('x = 0', "x' = F(60, x)", {}, recursive)],
    ['definitions that double', next, specificationWith('x = 0', "x' = D50", {}, doubling(''))],
  ])('inside %s', (_, subject, specification) => {
    const budget = stepBudget(STEPS);
    const { verdict, reason, stop } = new SpecificationCheck(specification, LIMITS).run(budget);
    expect([verdict, reason, stop?.subject]).toEqual(['unknown', `step limit of ${STEPS} reached`, subject]);
    expect(stop?.at).toBeDefined();
    expect(budget.stepsSpent).toBeLessThan(1.1 * STEPS);
  });

  test('at the quantifier that was running', () => {
    const specification = specificationWith('x = 0', "x' = x", { invariants: [`x \\in 0..1 /\\ ${SLOW}`] });
    const { stop } = new SpecificationCheck(specification, LIMITS).run(stepBudget(STEPS));
    expect(stop?.at && textAt(stop.at)).toBe('1..5000');
  });

  test('without a location if no single state was slow', () => {
    const specification = specificationWith('x = 0', "\\E d \\in 1..2 : x' = x + d");
    const { stop } = new SpecificationCheck(specification, LIMITS).run(stepBudget(STEPS));
    expect(stop).toMatchObject({ limit: { kind: 'steps' }, at: undefined, subject: undefined, largest: undefined });
  });

  test.each([
    ['a constant', specificationWith('x = 0', "x' = x /\\ x = Big", {}, `Big == ${SLOW.replace('x', '0')}`)],
    ['operators that double', specificationWith('x = 0', "x' = D50(x)", {}, doubling('(a)'))],
  ])('while %s is compiled', (_, specification) => {
    expect(() => new SpecificationCheck(specification, LIMITS, undefined, stepBudget(STEPS))).toThrow(LimitError);
  });
});

test.each([
  ['sequence', '<<1>>', 'x \\o x'],
  ['string', '"a"', 'x \\o x'],
  ['set', '{1}', 'x \\cup {y + Cardinality(x) : y \\in x}'],
  ['field of a record', '[log |-> <<1>>]', '[log |-> x.log \\o x.log]'],
])('a growing %s stops below the memory limit, and its variable is named', (_, first, next) => {
  const limits = { ...LIMITS, bytesMax: 4 * 2 ** 20 };
  const specification = specificationWith(`x = ${first}`, `x' = ${next}`);
  const { verdict, reason, stop, counts } = new SpecificationCheck(specification, limits).run(stepBudget(1e6));
  expect([verdict, reason]).toEqual(['unknown', 'memory limit of 4 MB reached']);
  expect(stop?.largest).toEqual({ name: 'x', size: 2 ** (counts.distinct - 1) });
  expect(counts.bytes).toBeLessThanOrEqual(limits.bytesMax);
});

describe('a check that is interrupted inside evaluations and continued from its checkpoints', () => {
  const busy = '\\A a \\in 1..40, b \\in 1..40 : a + b + x[1] + x[2] > 0';

  function runInSlices(read: () => Specification, steps: number): { outcome: CheckOutcome; slices: number } {
    let saved: ByteReader | undefined;
    for (let slices = 1; ; slices++) {
      const check = new SpecificationCheck(read(), LIMITS, saved);
      const outcome = check.run(stepBudget(steps));
      if (outcome.stop === undefined) return { outcome, slices };
      expect(check.search.hasAdvanced).toBe(true);
      const into = new ByteWriter(2 ** 24);
      check.save(into);
      saved = new ByteReader(into.written);
    }
  }

  test.each([300, 410, 530])('counts each state and step once, with %i steps a slice', (steps) => {
    const next = "\\E i \\in 1..2 : x' = [x EXCEPT ![i] = (@ + 1) % 7]";
    const { outcome, slices } = runInSlices(
      () => specificationWith('x = <<0, 0>>', next, { invariants: [busy] }),
      steps,
    );
    expect(slices).toBeGreaterThan(2);
    // A 7 by 7 torus.
    expect(outcome).toMatchObject({ verdict: 'holds', counts: { distinct: 49, generated: 99, depth: 13 } });
  });

  test('checks the invariant again in the state where it was interrupted', () => {
    for (let bad = 1; bad < 12; bad++) {
      const options = { invariants: [`(${busy}) /\\ x[1] # ${bad}`] };
      const read = () => specificationWith('x = <<0, 0>>', "x' = <<(x[1] + 1) % 12, 0>>", options);
      expect(runInSlices(read, 130).outcome.finding?.trace).toHaveLength(bad + 1);
    }
  });

  test('discards the TLCSet writes of the interrupted step', () => {
    const next = `TLCSet(1, TLCGet(1) + 1) /\\ (${busy}) /\\ x' = <<TLCGet(1) % 12, 0>>`;
    const { outcome, slices } = runInSlices(() => specificationWith('x = <<0, 0>> /\\ TLCSet(1, 0)', next), 130);
    expect(slices).toBeGreaterThan(2);
    expect(outcome.counts.distinct).toBe(12);
  });
});
