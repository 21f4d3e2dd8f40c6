/** The evaluator, compared with a naive interpreter on random expressions in every state of a small model. */
import { describe, expect, test } from 'vitest';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { checkModule, moduleOf } from './testdata/check-module.ts';
import { ELEMENT_TYPES, OPERATORS, randomTerm, type Term, type Type } from './testdata/naive-expressions.ts';
import {
  contains,
  elementsOf,
  functionOf,
  literal,
  product,
  sequenceOf,
  setOf,
  type Value,
} from './testdata/naive-values.ts';
import { pick, range } from './testdata/random-choice.ts';

const NAMES = { n: 'int', m: 'int', s: 'set of int', q: 'sequence', f: 'function' } as const;

/** States share values, as in real models, so that stale cache entries are exposed. */
const STATES = product<Value>([
  [0, 2],
  [1, -1],
  [setOf([]), setOf([0, 1, 3])],
]).map(([n, m, s], index) => ({
  n: n!,
  m: m!,
  s: s!,
  q: sequenceOf([2, 0, 1].slice(index % 4)),
  f: functionOf(range(0, index % 3), (key) => 2 - (key as number)),
}));

/** The variable i numbers the states. */
function modelWith(definitions: readonly string[]): string {
  const states = STATES.map((state, index) =>
    [`i = ${index + 1}`, ...Object.entries(state).map(([name, value]) => `${name} = ${literal(value)}`)].join(' /\\ '),
  );
  return moduleOf(
    'VARIABLES i, n, m, s, q, f',
    ...OPERATORS,
    `Init == ${states.map((state) => `(${state})`).join(' \\/ ')}`,
    'Next == UNCHANGED <<i, n, m, s, q, f>>',
    ...definitions,
  );
}

const randomOf = (rng: Prng, type: Type, depth = 1 + rng.nextInt(3)): Term =>
  randomTerm({ rng, names: NAMES, depth }, type);

/** The TLA+ expression for a value that depends on the state. */
const byState = (value: (state: (typeof STATES)[number]) => Value): string =>
  `${literal(sequenceOf(STATES.map(value)))}[i]`;

async function expectStatuses(
  invariants: readonly { readonly text: string; readonly holds: boolean }[],
): Promise<void> {
  const text = modelWith(invariants.map((invariant, index) => `I${index} == ${invariant.text}`));
  const names = invariants.map((_, index) => `I${index}`);
  const { properties = [], errors, summary } = await checkModule(text, { invariants: names, full_space: true });
  expect(errors, summary).toBeUndefined();
  const wrong = invariants.filter(({ holds }, index) => properties[index]?.status !== (holds ? 'holds' : 'violated'));
  expect(wrong).toEqual([]);
}

describe.each(range(1, 6))('seed %i', (seed) => {
  test('an expression has the value that the interpreter computes', async () => {
    const rng = createPrng(seed).fork('values');
    const invariants = range(1, 100).map(() => {
      const element = pick(rng, [...ELEMENT_TYPES, 'int', 'int', 'sequence'] as const);
      const { text, value } = randomOf(rng, rng.nextInt(3) === 0 ? `set of ${element}` : element);
      return { text: `${text} = ${byState(value)}`, holds: true };
    });
    await expectStatuses(invariants);
  });

  test('an invariant is violated exactly if the interpreter finds it false in a state', async () => {
    const rng = createPrng(seed).fork('invariants');
    const invariants = range(1, 50).flatMap(() => {
      const { text, value } = randomOf(rng, 'bool');
      return [
        { text, holds: STATES.every(value) },
        { text: `${text} <=> ${byState(value)}`, holds: true },
      ];
    });
    await expectStatuses(invariants);
  });

  test('membership agrees with the enumerated set', async () => {
    const rng = createPrng(seed).fork('membership');
    const invariants = range(1, 60).map(() => {
      const element = pick(rng, ELEMENT_TYPES);
      const set = randomOf(rng, `set of ${element}`, 1 + rng.nextInt(2));
      // Members in one state are near misses in another.
      const members = elementsOf(setOf(STATES.flatMap((state) => elementsOf(set.value(state))))).slice(0, 5);
      const candidates = [...members, ...range(1, 3).map(() => randomOf(rng, element, 0).value(STATES[1]!))];
      const expected = byState((state) => setOf(candidates.filter((each) => contains(set.value(state), each))));
      return { text: `{it \\in ${literal(setOf(candidates))} : it \\in ${set.text}} = ${expected}`, holds: true };
    });
    await expectStatuses(invariants);
  });
});
