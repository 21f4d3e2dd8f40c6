import { describe, expect, test } from 'vitest';
import { caseCount } from '../../../scripts/testdata/test-size.ts';
import { stepBudget } from '../../kernel/budget.ts';
import { type Counterexample, shrinkRun } from './counterexample.ts';
import { prepare } from './prepare.ts';
import type { SimulationRequest } from './request.ts';
import { SEEDED_BUG_SEARCHES, type SeededBugSearch } from './seeded-bug-search.ts';
import { simulate } from './simulate.ts';
import type { RunSummary } from './summary.ts';

/** Event budgets for a search and for shrinking. No case comes close to the search budget. */
const BUDGET = 10_000_000;
const SHRINK_BUDGET = 300_000;
const SURVIVED_RUNS = caseCount(40);

interface SearchResult {
  readonly name: string;
  readonly seed: number;
  readonly reduced: Counterexample;
}

const results: SearchResult[] = [];

describe.each(SEEDED_BUG_SEARCHES)('$name', (search) => {
  test(`violates ${search.violates} within a few hundred runs, and still does after shrinking`, () => {
    const seed = searchFor(search);
    expect(seed).toBeDefined();
    if (seed === undefined) return;
    const reduced = shrinkRun(search.request, seed, search.violates, stepBudget(SHRINK_BUDGET));
    results.push({ name: search.name, seed, reduced });
    expect(reduced.after.faults).toBeLessThanOrEqual(reduced.before.faults);
    expect(reduced.after.operations).toBeLessThanOrEqual(reduced.before.operations);
    expect(replay(reduced.request).violations).toContainEqual(reduced.violation);
  });

  test(`the correct version survives ${SURVIVED_RUNS} runs of the same search`, () => {
    const runs = simulate(prepare(search.fixed), stepBudget(BUDGET), { count: SURVIVED_RUNS });
    expect(runs).toHaveLength(SURVIVED_RUNS);
    expect(runs.flatMap(({ seed, violations }) => violations.map((each) => ({ seed, ...each })))).toEqual([]);
  });
});

test('the search and shrinking results match the snapshot', async () => {
  const header = [
    '# Every seeded bug: the first seed that violates the property, the size of the run after shrinking, and the violation message.',
    '# Faults and operations are counted before and after shrinking.',
    '',
  ];
  const rows = results.flatMap(({ name, seed, reduced: { request, before, after, violation } }) => [
    `${name}: ${request.nodes} nodes`,
    `  seed ${seed}; faults ${before.faults} -> ${after.faults}, operations ${before.operations} -> ${after.operations}, ${request.durationMs} ms`,
    `  ${violation.property}: ${violation.text}`,
    '',
  ]);
  await expect([...header, ...rows].join('\n')).toMatchFileSnapshot('testdata/seeded-bugs.txt');
});

test('each search targets a property of its protocol, or linearizability', () => {
  for (const { name, request, violates } of SEEDED_BUG_SEARCHES) {
    const { definition, config } = prepare(request);
    const builtIn = definition.protocol.properties(config).map((property) => property.name);
    expect([name, [...builtIn, 'linearizability']]).toEqual([name, expect.arrayContaining([violates])]);
  }
});

test('a failover loses and counts acknowledged writes with asynchronous replication, and none with synchronous', () => {
  const search = SEEDED_BUG_SEARCHES.find(({ name }) => name === 'primary-backup/async-failover-loss');
  if (search === undefined) throw new Error('the search for async-failover-loss is missing');
  const [asynchronous, synchronous] = [search.request, search.fixed].map((request) =>
    simulate(prepare({ ...request, stopAtViolation: false }), stepBudget(BUDGET), { count: 50 }),
  );
  const losses = asynchronous?.map(lostWrites) ?? [];
  expect(losses.filter((count) => count > 0).length).toBeGreaterThan(10);
  expect(synchronous?.map(lostWrites)).toEqual(Array.from({ length: 50 }, () => 0));
});

function searchFor({ request, violates }: SeededBugSearch): number | undefined {
  const prepared = prepare(request);
  const budget = stepBudget(BUDGET);
  for (let first = 0; first < request.runs; first++) {
    const [summary] = simulate(prepared, budget, { first, count: 1 });
    if (summary?.violations.some(({ property }) => property === violates) === true) return summary.seed;
  }
  return undefined;
}

function replay(request: SimulationRequest): RunSummary {
  const [summary] = simulate(prepare(request), stepBudget(BUDGET));
  if (summary === undefined) throw new Error('nothing was run');
  return summary;
}

/** Parses the count from the violation message, e.g. `3 acknowledged writes`. */
function lostWrites(summary: RunSummary): number {
  const violations = summary.violations.filter(({ property }) => property === 'no acknowledged write is lost');
  return violations.reduce((sum, { text }) => sum + Number(/(\d+) acknowledged/.exec(text)?.[1]), 0);
}
