/** The state graph, its cover and the vacuity report, compared with a naive enumeration on random actions. */
import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { checkModule } from './testdata/check-module.ts';
import { range } from './testdata/random-choice.ts';
import { environmentOf, randomModel, STATES, successorsOf } from './testdata/random-model.ts';

type Node = { state: { x: number; y: number; z: number } };
const numberOf = ({ state: { x, y, z } }: Node): number => 100 * x + 10 * y + z;

test.each(range(1, 15))('seed %i', async (seed) => {
  const { text, initial, next, depths } = randomModel(createPrng(seed));
  const pairs = [...depths.keys()].flatMap((from) => successorsOf(next, from).map((to) => [from, to] as const));
  const expected = new Set(pairs.map(String));
  const invariants = STATES.map((state) => `state = ${state} => x < 3`);
  const report = await checkModule(text, { invariants, graph: 'json', export: 'cover' });

  const graph = JSON.parse(report.graph!) as { states: Node[]; transitions: { from: number; to: number }[] };
  const states = graph.states.map(numberOf);
  expect(new Set(graph.transitions.map(({ from, to }) => `${states[from]},${states[to]}`))).toEqual(expected);

  const paths = report.behaviors!.map((line) => (JSON.parse(line) as { steps: Node[] }).steps.map(numberOf));
  expect(new Set(paths.map(([first]) => first))).toEqual(new Set(initial));
  expect(new Set(paths.flatMap((path) => path.slice(1).map((to, index) => `${path[index]},${to}`)))).toEqual(expected);

  expect(report.vacuous?.map((each) => each.text) ?? []).toEqual([
    ...STATES.filter((state) => !depths.has(state)).map((state) => `state = ${state}`),
    ...['x', 'y', 'z'].filter(
      (name) => pairs.length > 0 && pairs.every(([from, to]) => environmentOf(from)[name] === environmentOf(to)[name]),
    ),
  ]);
});
