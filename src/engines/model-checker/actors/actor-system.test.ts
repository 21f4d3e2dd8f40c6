/** Actor systems of independent counters, whose states can be counted by hand. */
import { expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { Exploration } from '../explore/exploration.ts';
import { successorsOf } from '../explore/path.ts';
import { afterSteps } from '../first-steps.ts';
import { exploreFully } from '../models/testdata/explore-fully.ts';
import type { ActorModel, ActorSymmetry } from './actor-model.ts';
import { type ActorSystem, actorSystem } from './actor-system.ts';
import { DelayBoundedSystem } from './delay-bounded-system.ts';

type Counters = ActorModel<number, string, number, string, string>;

const DESCRIBE: Counters['describe'] = { state: (_, count) => count, message: (message) => message };

/** Two actors that each count from 0 to 2. */
function counters(changes: Partial<Counters> = {}): ActorSystem {
  return actorSystem<number, string, number, string, string>({
    names: ['a', 'b'],
    network: 'ordered',
    isLossy: false,
    skipsIdleDeliveries: false,
    environment: 0,
    start: () => ({ state: 0, sends: [] }),
    receive: () => undefined,
    actions: (_, count) => (count < 2 ? ['increment'] : []),
    act: (_, count) => [{ state: count + 1, sends: [] }],
    properties: [],
    describe: DESCRIBE,
    ...changes,
  });
}

function symmetryOf(permutations: readonly (readonly number[])[]): ActorSymmetry<number, string, number> {
  return { permutations, state: (count) => count, message: (text) => text, environment: (value) => value };
}

test.each([true, false])("describeAction reports the model's isFault: %s", (isFault) => {
  const system = counters({ describe: { ...DESCRIBE, isFault: () => isFault } });
  const initial = successorsOf(system, undefined).rowOf(0);
  const [action = -1] = successorsOf(system, initial).actions;
  expect(system.describeAction(initial, 0, action)).toMatchObject({ text: 'a does "increment"', isFault });
});

test('symmetry merges permuted states, and an empty permutation list merges none', () => {
  expect(exploreFully(counters({ symmetry: symmetryOf([[1, 0]]) })).unique).toBe(6);
  expect(exploreFully(counters({ symmetry: symmetryOf([]) })).unique).toBe(9);
});

test.each(['a', 'b'])('symmetry reduction starts only after the first steps: %s increments', (name) => {
  const system = counters({ symmetry: symmetryOf([[1, 0]]) });
  const step = `${name} does "increment"`;
  // {0,0}, then {0,1}, {0,2}, {1,1}, {1,2} and {2,2}.
  expect(exploreFully(afterSteps(system, [step])).unique).toBe(6);
  // {0,0} and {0,1}, then {0,2}, {1,2} and {2,2}.
  expect(exploreFully(afterSteps(system, [step, step])).unique).toBe(5);
});

test('has no initial state if the environment rejects the start, with or without delay bounding', () => {
  const system = counters({
    start: () => ({ state: 0, sends: [], observations: ['started'] }),
    observe: () => undefined,
  });
  expect(successorsOf(system, undefined).count).toBe(0);
  expect(successorsOf(new DelayBoundedSystem(system, 1), undefined).count).toBe(0);
});

test('an exploration stops at the first violation by default', () => {
  const below = (limit: number): Counters['properties'][number] => ({
    kind: 'always',
    name: `below ${limit}`,
    statement: `Every counter is below ${limit}.`,
    holds: ({ states }) => (Math.max(...states) < limit ? undefined : `the counters are ${states.join()}`),
  });
  const system = () => counters({ properties: [below(1), below(2)] });
  const exploration = new Exploration(system());
  exploration.run(stepBudget(1_000));
  expect(exploration.findings.map(({ property }) => property)).toEqual(['below 1']);
  expect(exploreFully(system()).violations).toEqual({ 'below 1': 1, 'below 2': 2 });
});
