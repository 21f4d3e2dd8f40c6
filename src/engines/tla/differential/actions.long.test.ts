/** State generation and search, compared with a naive enumeration on random actions. */
import { describe, expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { checkModule } from './testdata/check-module.ts';
import { randomTerm } from './testdata/naive-expressions.ts';
import { range } from './testdata/random-choice.ts';
import {
  environmentOf,
  modelWith,
  NAMES,
  pathOf,
  randomModel,
  randomNext,
  STATES,
  setText,
  successorsOf,
} from './testdata/random-model.ts';

const CASES_PER_SEED = 20;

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
      const path = pathOf(report);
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
