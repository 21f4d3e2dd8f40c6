/** State generation and search, compared with a naive enumeration on random actions. */
import { describe, expect, test } from 'vitest';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { checkModule, moduleOf } from './testdata/check-module.ts';
import { ACTION_OPERATORS, type Action, randomAction } from './testdata/naive-actions.ts';
import { type Environment, OPERATORS, randomTerm } from './testdata/naive-expressions.ts';
import { product } from './testdata/naive-values.ts';
import { range } from './testdata/random-choice.ts';

const NAMES = { x: 'int', y: 'int', z: 'int' } as const;
const UNPRIMED = ['x', 'y', 'z'];
const PRIMED = ["x'", "y'", "z'"];
const CASES_PER_SEED = 20;

/** A state is written as the number with the digits x, y and z. */
const STATES = product([range(0, 2), range(0, 1), range(0, 1)]).map((digits) => Number(digits.join('')));
const stateOf = (at: Environment, names: readonly string[]): number =>
  Number(names.map((name) => at[name] as number).join(''));
const environmentOf = (state: number): Environment => ({
  x: Math.floor(state / 100),
  y: Math.floor(state / 10) % 10,
  z: state % 10,
});

const modelWith = (...definitions: string[]): string =>
  moduleOf(
    'VARIABLES x, y, z',
    'vars == <<x, y, z>>',
    'state == 100 * x + 10 * y + z',
    ...OPERATORS,
    ...ACTION_OPERATORS,
    ...definitions,
  );

const randomNext = (rng: Prng): Action =>
  randomAction({ rng, names: NAMES, targets: PRIMED, depth: 1 + rng.nextInt(2) }, PRIMED);
const successorsOf = (next: Action, state: number): number[] =>
  next.solve(environmentOf(state)).map((at) => stateOf(at, PRIMED));
const setText = (numbers: readonly number[]): string => `{${[...new Set(numbers)].join(', ')}}`;

/** The length of the shortest path to each reachable state. */
function depthsOf(initial: readonly number[], next: Action): Map<number, number> {
  const depths = new Map(initial.map((state) => [state, 1]));
  for (const [state, depth] of depths)
    for (const successor of successorsOf(next, state)) if (!depths.has(successor)) depths.set(successor, depth + 1);
  return depths;
}

function randomModel(rng: Prng) {
  for (;;) {
    const init = randomAction({ rng, names: {}, targets: UNPRIMED, depth: rng.nextInt(2) }, UNPRIMED);
    const next = randomNext(rng);
    const initial = init.solve({}).map((at) => stateOf(at, UNPRIMED));
    const depths = depthsOf(initial, next);
    if (depths.size > 1)
      return { text: modelWith(`Init == ${init.text}`, `Next == ${next.text}`), initial, next, depths };
  }
}

describe.each(range(1, 4))('seed %i', (seed) => {
  test('the search reaches the same states, and counts generated states as TLC does', async () => {
    const rng = createPrng(seed).fork('counts');
    for (const _ of range(1, CASES_PER_SEED)) {
      const { text, initial, next, depths } = randomModel(rng);
      const reached = [...depths.keys()];
      const report = await checkModule(text, { invariants: [`state \\in ${setText(reached)}`] });
      expect({ verdict: report.verdict, ...report.states }, `${text}\n${report.summary}`).toMatchObject({
        verdict: 'holds',
        distinct: reached.length,
        generated: initial.length + reached.flatMap((state) => successorsOf(next, state)).length,
        depth: Math.max(...depths.values()),
      });
    }
  });

  test('a violated invariant or a deadlock is reported with a shortest path', async () => {
    const rng = createPrng(seed).fork('paths');
    for (const index of range(1, CASES_PER_SEED)) {
      const { text, initial, next, depths } = randomModel(rng);
      const predicate = randomTerm({ rng, names: NAMES, depth: 1 }, 'bool');
      const isDeadlock = index % 3 === 0;
      const isBad = (state: number): boolean =>
        isDeadlock
          ? successorsOf(next, state).length === 0
          : !initial.includes(state) && !predicate.value(environmentOf(state));
      const invariant = `state \\in ${setText(initial)} \\/ ${predicate.text}`;
      const report = await checkModule(text, isDeadlock ? { check_deadlock: true } : { invariants: [invariant] });
      const context = `${text}\n${invariant}\n${report.summary}`;
      const shortest = [...depths].find(([state]) => isBad(state))?.[1];
      expect(report.verdict, context).toBe(shortest === undefined ? 'holds' : 'violated');
      if (report.counterexample === undefined) continue;
      const variables = {};
      const path = report.counterexample.steps.map(({ changes }) =>
        stateOf(Object.assign(variables, changes), UNPRIMED),
      );
      expect(report.counterexample.kind, context).toBe(isDeadlock ? 'deadlock' : 'invariant');
      expect(path.length, context).toBe(shortest);
      expect(isBad(path.at(-1)!), context).toBe(true);
      for (const [step, state] of path.entries())
        expect(step === 0 ? initial : successorsOf(next, path[step - 1]!), context).toContain(state);
    }
  });

  test('an action means the same as a predicate on steps and under ENABLED', async () => {
    const rng = createPrng(seed).fork('enabled');
    for (const _ of range(1, CASES_PER_SEED)) {
      const action = randomNext(rng);
      const edges = STATES.flatMap((from) => successorsOf(action, from).map((to) => ({ from, to })));
      const sources = (predicate: (edge: { from: number; to: number }) => boolean): string =>
        setText(edges.filter(predicate).map(({ from }) => from));
      const text = modelWith(
        'Init == x \\in 0 .. 2 /\\ y \\in 0 .. 1 /\\ z \\in 0 .. 1',
        "Next == x' \\in 0 .. 2 /\\ y' \\in 0 .. 1 /\\ z' \\in 0 .. 1",
        `A == ${action.text}`,
        `Enabled == (ENABLED A) <=> state \\in ${sources(() => true)}`,
        `Changes == (ENABLED <<A>>_z) <=> state \\in ${sources(({ from, to }) => from % 10 !== to % 10)}`,
        `Steps == [][A <=> 1000 * state + state' \\in ${setText(edges.map(({ from, to }) => 1000 * from + to))}]_vars`,
      );
      const report = await checkModule(text, { invariants: ['Enabled', 'Changes'], properties: ['Steps'] });
      expect(report.verdict, `${text}\n${report.summary}`).toBe('holds');
    }
  });
});
