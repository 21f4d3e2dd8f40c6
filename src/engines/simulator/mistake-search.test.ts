import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { type Counterexample, reduceRun } from './counterexample.ts';
import { MISTAKE_SEARCHES, type MistakeSearch } from './mistake-search.ts';
import { prepare } from './prepare.ts';
import type { SimulationRequest } from './request.ts';
import { simulate } from './simulate.ts';
import type { RunSummary } from './summary.ts';

/** Events: a search and its reduction; none of the rows comes near. */
const BUDGET = 10_000_000;
const REDUCTION_BUDGET = 300_000;
const SURVIVED_RUNS = 40;

interface Found {
  readonly name: string;
  readonly seed: number;
  readonly reduced: Counterexample;
}

const found: Found[] = [];

describe.each(MISTAKE_SEARCHES)('$name', (known) => {
  test(`breaks ${known.breaks} in a search of some hundred runs, and still does when reduced`, () => {
    const seed = searchFor(known);
    expect(seed).toBeDefined();
    if (seed === undefined) return;
    const reduced = reduceRun(known.request, seed, known.breaks, stepBudget(REDUCTION_BUDGET));
    found.push({ name: known.name, seed, reduced });
    expect(reduced.after.faults).toBeLessThanOrEqual(reduced.before.faults);
    expect(reduced.after.operations).toBeLessThanOrEqual(reduced.before.operations);
    expect(repeated(reduced.request).broken).toContainEqual(reduced.broken);
  });

  test(`is not in the right form, which survives ${SURVIVED_RUNS} runs of the same search`, () => {
    const runs = simulate(prepare(known.fixed), stepBudget(BUDGET), { count: SURVIVED_RUNS });
    expect(runs).toHaveLength(SURVIVED_RUNS);
    expect(runs.flatMap(({ seed, broken }) => broken.map((each) => ({ seed, ...each })))).toEqual([]);
  });
});

test('what the searches found and what was left of it, as a table', async () => {
  const header = [
    '# Every known mistake: the first seed of its search that breaks the property, what is left of the run after reduction, and the values.',
    '# Faults and operations are counted before and after.',
    '',
  ];
  const rows = found.flatMap(({ name, seed, reduced: { request, before, after, broken } }) => [
    `${name}: ${request.nodes} nodes`,
    `  seed ${seed}; faults ${before.faults} -> ${after.faults}, operations ${before.operations} -> ${after.operations}, ${request.durationMs} ms`,
    `  ${broken.property}: ${broken.text}`,
    '',
  ]);
  await expect([...header, ...rows].join('\n')).toMatchFileSnapshot('testdata/known-mistakes.txt');
});

test('a search names a property of its protocol or of all', () => {
  for (const { name, request, breaks } of MISTAKE_SEARCHES) {
    const { definition, config } = prepare(request);
    const own = definition.protocol.properties(config).map((property) => property.name);
    expect([name, [...own, 'linearizability']]).toEqual([name, expect.arrayContaining([breaks])]);
  }
});

test('a failover loses what was acknowledged asynchronously, and says how much; synchronously it loses nothing', () => {
  const known = MISTAKE_SEARCHES.find(({ name }) => name === 'primary-backup/async-failover-loss');
  if (known === undefined) throw new Error('the search is gone');
  const [asynchronous, synchronous] = [known.request, known.fixed].map((request) =>
    simulate(prepare({ ...request, stopAtViolation: false }), stepBudget(BUDGET), { count: 50 }),
  );
  const losses = asynchronous?.map(lostWrites) ?? [];
  expect(losses.filter((count) => count > 0).length).toBeGreaterThan(10);
  expect(synchronous?.map(lostWrites)).toEqual(Array.from({ length: 50 }, () => 0));
});

function searchFor({ request, breaks }: MistakeSearch): number | undefined {
  const prepared = prepare(request);
  const budget = stepBudget(BUDGET);
  for (let first = 0; first < request.runs; first++) {
    const [summary] = simulate(prepared, budget, { first, count: 1 });
    if (summary?.broken.some(({ property }) => property === breaks) === true) return summary.seed;
  }
  return undefined;
}

function repeated(request: SimulationRequest): RunSummary {
  const [summary] = simulate(prepare(request), stepBudget(BUDGET));
  if (summary === undefined) throw new Error('nothing was run');
  return summary;
}

/** From `n2, primary of epoch 2, lacks 3 acknowledged writes: …`. */
function lostWrites({ broken }: RunSummary): number {
  const texts = broken.filter(({ property }) => property === 'no acknowledged write is lost').map(({ text }) => text);
  return texts.reduce((sum, text) => sum + Number(/lacks (\d+) acknowledged/.exec(text)?.[1]), 0);
}
