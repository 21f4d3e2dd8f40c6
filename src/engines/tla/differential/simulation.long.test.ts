/** Simulation and the induction check, compared with a naive enumeration on random actions. */
import { describe, expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { checkModule, moduleOf } from './testdata/check-module.ts';
import { pick, range } from './testdata/random-choice.ts';
import { pathOf, randomModel, STATES, setText, successorsOf } from './testdata/random-model.ts';

const CASES = 25;
const TYPE = 'x \\in 0 .. 2 /\\ y \\in 0 .. 1 /\\ z \\in 0 .. 1';

describe('simulation', () => {
  test('finds a violation if and only if one is within the depth, and returns a behavior', async () => {
    const rng = createPrng(1);
    const verdicts = new Set<string>();
    for (const seed of range(1, 2 * CASES)) {
      const { text, initial, next, depths } = randomModel(rng);
      const [bad, from] = [pick(rng, [...depths.keys()]), pick(rng, [...depths.keys()])];
      const depth = pick(rng, [1, 2, 20]);
      const isSource = (state: number): boolean => (depths.get(state) as number) <= depth;
      const { options, exists, isEnd } = pick(rng, [
        {
          options: { invariants: [`state # ${bad}`] },
          exists: (depths.get(bad) as number) <= depth + 1,
          isEnd: (path: number[]) => path.at(-1) === bad,
        },
        {
          options: { properties: [`[][~(state = ${from} /\\ state' = ${bad})]_vars`] },
          exists: from !== bad && isSource(from) && successorsOf(next, from).includes(bad),
          isEnd: (path: number[]) => path.at(-2) === from && path.at(-1) === bad,
        },
        {
          options: { check_deadlock: true },
          exists: [...depths.keys()].some((state) => isSource(state) && successorsOf(next, state).length === 0),
          isEnd: (path: number[]) => successorsOf(next, path.at(-1)!).length === 0,
        },
      ]);
      const report = await checkModule(text, { ...options, simulate: true, count: 150, depth, seed });
      const context = `${text}\n${JSON.stringify(options)}\n${report.summary}`;
      verdicts.add(report.verdict);
      expect(report.verdict === 'violated', context).toBe(exists);
      if (!exists) continue;
      const path = pathOf(report);
      expect(isEnd(path), context).toBe(true);
      for (const [step, state] of path.entries())
        expect(step === 0 ? initial : successorsOf(next, path[step - 1]!), context).toContain(state);
    }
    expect([...verdicts]).toEqual(expect.arrayContaining(['holds', 'violated']));
  });
});

describe('induction', () => {
  test.each([
    ['enumeration', {}, 'exhaustive'],
    ['sampling', { max_states: 1, count: 1000 }, 'sampled'],
  ])('by %s agrees with a check of every pair of states', async (_, options, basis) => {
    const rng = createPrng(2);
    const verdicts = new Set<string>();
    for (const index of range(1, CASES)) {
      const { text, initial, next, depths } = randomModel(rng);
      const required = index % 5 === 0 ? [] : [...depths.keys()];
      const states = STATES.filter((state) => required.includes(state) || rng.nextInt(5) === 0);
      const report = await checkModule(text, { ...options, inductive: `state \\in ${setText(states)} /\\ ${TYPE}` });
      const context = `${text}\n${setText(states)}\n${report.summary}`;
      const isBase = initial.every((state) => states.includes(state));
      const isClosed = states.every((state) => successorsOf(next, state).every((to) => states.includes(to)));
      const [first, second] = pathOf(report);
      verdicts.add(`${isBase} ${isBase && isClosed}`);
      expect(report.verdict === 'violated', context).toBe(!isBase || !isClosed);
      if (!isBase)
        expect([initial.includes(first!), states.includes(first!), second]).toEqual([true, false, undefined]);
      else if (isClosed) expect(report, context).toMatchObject({ basis, exercised: { states: states.length } });
      else {
        expect([states.includes(first!), states.includes(second!)], context).toEqual([true, false]);
        expect(successorsOf(next, first!), context).toContain(second);
      }
    }
    expect(verdicts.size).toBe(3);
  });

  test.each([
    'x \\in [{"a", "b"} -> SUBSET (1 .. 2)] /\\ y \\in BOOLEAN',
    'x \\in [kind : {1, 2}, to : {3} \\X {4, 5}] /\\ y \\subseteq DOMAIN x',
    'x \\in {f \\in [1 .. 2 -> 0 .. 2] : f[1] < f[2]} /\\ y = x[1] + 1',
    'x \\in (1 .. 4) \\ {2} /\\ (y = 0 \\/ y \\in 0 .. x)',
    'x \\in SUBSET ([a : 1 .. 2] \\cup [b : {1}]) /\\ y \\in Nat \\cap {-1, 0, 1}',
    'x \\in [{} -> {}] /\\ y \\in UNION {[1 .. n -> BOOLEAN] : n \\in 0 .. 2}',
  ])('visits the states of %s, like a search from them', async (type) => {
    const text = (init: string) => moduleOf('VARIABLES x, y', `Init == ${init}`, 'Next == UNCHANGED <<x, y>>');
    const { states } = await checkModule(text(type), { invariants: ['TRUE'] });
    expect(states?.distinct).toBeGreaterThan(1);
    for (const options of [{}, { max_states: 1, count: 3000 }]) {
      const report = await checkModule(text(type), { ...options, inductive: type });
      expect(report, report.summary).toMatchObject({ verdict: 'holds', exercised: { states: states?.distinct } });
    }
  });
});
