/** CONSTRAINT, VIEW, SYMMETRY and multiple properties, each compared with a naive reference. */
import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { checkModule, moduleOf } from './testdata/check-module.ts';
import {
  definitionsOf,
  lassosOf,
  randomFairness,
  randomFormula,
  randomGraph,
  STATES,
  satisfies,
} from './testdata/naive-temporal.ts';
import { product } from './testdata/naive-values.ts';
import { pick, range } from './testdata/random-choice.ts';

function* randomModels(name: string, count: number) {
  const rng = createPrng(1).fork(name);
  for (const _ of range(1, count)) {
    const graph = randomGraph(rng);
    const fairness = randomFairness(rng, graph);
    // Under <>, no part of a property is checked as safety.
    const properties = [randomFairness(rng, graph), randomFormula(rng, graph, 0), randomFormula(rng, graph, 0)];
    const text = moduleOf(
      ...definitionsOf(graph),
      `Spec == Init /\\ [][Next]_vars /\\ ${fairness.text}`,
      ...properties.map((property, index) => `P${index} == <>(${property.text})`),
    );
    const holdsEventually = (index: number, lasso: Parameters<typeof satisfies>[0]): boolean =>
      properties[index]!.truth(lasso, {}).includes(true);
    yield { rng, graph, fairness, text, holdsEventually };
  }
}

test.each(['', 'VIEW vars', 'CONSTRAINT'])('every liveness property has its own status under "%s"', async (option) => {
  const statuses = new Set<string>();
  for (const { rng, graph, fairness, text, holdsEventually } of randomModels(option, 40)) {
    const excluded =
      option === 'CONSTRAINT'
        ? pick(
            rng,
            STATES.filter((state) => !graph.initial.includes(state)),
          )
        : -1;
    const options =
      option === 'CONSTRAINT' ? { constraints: [`s # ${excluded}`] } : { config: `SPECIFICATION Spec ${option}` };
    const { properties = [] } = await checkModule(text, { ...options, properties: ['P0', 'P1', 'P2'] });
    const fair = lassosOf(graph, 7).filter((lasso) => !lasso.states.includes(excluded) && satisfies(lasso, fairness));
    const expected = range(0, 2).map((index) => {
      if (fair.length === 0) return 'unknown';
      return fair.every((lasso) => holdsEventually(index, lasso)) ? 'holds' : 'violated';
    });
    expect(
      properties.map(({ status }) => status),
      `${text}\n${JSON.stringify(options)}`,
    ).toEqual(expected);
    for (const status of expected) statuses.add(status);
  }
  expect([...statuses]).toEqual(expect.arrayContaining(['holds', 'violated']));
});

const PERMUTATIONS = product([range(0, 2), range(0, 2), range(0, 2)]).filter((row) => new Set(row).size === 3);

test('under symmetry, the states are the orbits', async () => {
  const text = moduleOf(
    'CONSTANT P',
    'VARIABLES leader, votes, quorum',
    'Init == leader \\in P /\\ votes \\in [P -> P] /\\ quorum \\in SUBSET P',
    'Next == UNCHANGED <<leader, votes, quorum>>',
  );
  const three = range(0, 2);
  const states = product([three, three, three, three, [0, 1], [0, 1], [0, 1]]);
  const renamed = ([leader, ...rest]: number[], to: number[]): string => {
    const from = three.map((name) => to.indexOf(name));
    return [to[leader!], ...from.map((old) => to[rest[old]!]), ...from.map((old) => rest[3 + old])].join('');
  };
  const orbits = new Set(states.map((state) => PERMUTATIONS.map((to) => renamed(state, to)).sort()[0]));
  const report = await checkModule(text, {
    constants: { P: '{a, b, c}' },
    symmetry: 'Permutations(P)',
    invariants: ['leader \\in P'],
  });
  expect(report).toMatchObject({
    verdict: 'holds',
    states: { distinct: orbits.size, generated: states.length + orbits.size },
  });
});

test.each([
  ['', 2],
  ['VIEW Visible', 1],
])('symmetry with a large variable and "%s" counts the directed graphs with a root', async (view, copies) => {
  const text = moduleOf(
    'CONSTANT P',
    'VARIABLES hidden, edges, root',
    'Init == hidden \\in {{}, P} /\\ edges \\in SUBSET (P \\X P) /\\ root \\in P',
    'Next == UNCHANGED <<hidden, edges, root>>',
    'Visible == <<edges, root>>',
    'Renamings == Permutations(P)',
    'Inv == root \\in P',
  );
  const config = `INIT Init NEXT Next CONSTANT P = {a, b, c} SYMMETRY Renamings INVARIANT Inv ${view}`;
  // By Burnside's lemma: swapping the two other nodes fixes 2^5 of the 2^9 graphs.
  expect((await checkModule(text, { config })).states?.distinct).toBe((copies * (2 ** 9 + 2 ** 5)) / 2);
});
