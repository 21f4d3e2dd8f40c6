/** The searches respect their step budgets, prune dead branches and handle any number of concurrent operations. */
import { expect, test, vi } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import type { History } from '../history.ts';
import { modelOf } from '../models/catalog.ts';
import { readHistory } from '../readers/read-history.ts';
import { dovetail } from './dovetail.ts';
import { FrontierSearch } from './frontier-search.ts';
import { interpretAll } from './partition.ts';
import { possibleFinalStates } from './possible-outcomes.ts';
import { searchProblem } from './search-problem.ts';

const REGISTER = modelOf({ name: 'register' });

/** Operation `i` starts at `i` ns, in its own process. */
function historyOf(operations: readonly object[], durationNs: number): History {
  const lines = operations.map((fields, index) =>
    JSON.stringify({ process: index, start_ns: index, end_ns: index + durationNs, ...fields }),
  );
  return readHistory([lines.join('\n')]);
}

const serial = (operations: readonly object[]): History => historyOf(operations, 0);
const concurrent = (operations: readonly object[]): History => historyOf(operations, operations.length);
const writes = (count: number): object[] => Array.from({ length: count }, (_, input) => ({ f: 'write', input }));
const reads = (count: number): object[] => Array.from({ length: count }, () => ({ f: 'read', output: null }));

function frontierSearch({ operations }: History): FrontierSearch {
  return new FrontierSearch(searchProblem(interpretAll(operations, REGISTER), REGISTER));
}

test('every event costs the frontier search a step, even if it needs no branching', () => {
  const search = frontierSearch(serial(reads(100)));
  expect(search.advance(50)).toBeUndefined();
  expect(search.advance(1_000)).toBe('holds');
});

test.each([32, 33, 34, 65])('the frontier search tracks the last of %i concurrent operations', (count) => {
  const decide = (last: object) => frontierSearch(concurrent([...reads(count - 1), last])).advance(10_000);
  expect(decide({ f: 'write', input: 1 })).toBe('holds');
  expect(decide({ f: 'read', output: null })).toBe('holds');
  expect(decide({ f: 'read', output: 1 })).toBe('violated');
});

test('a read of an unwritten value is refuted without enumerating the orders of concurrent writes', () => {
  const search = frontierSearch(concurrent([...writes(12), { f: 'read', output: 99 }]));
  expect(search.advance(100)).toBe('violated');
});

test('the final states are unknown if the budget runs out', () => {
  const states = possibleFinalStates(concurrent(writes(13)), { name: 'register' }, stepBudget(10));
  expect(states).toMatchObject([{ outcome: 'unknown', states: [] }]);
});

test('a hard search returns to its budget at short intervals', () => {
  const budget = stepBudget(1e6);
  const spend = vi.spyOn(budget, 'spend');
  const stale = [...writes(24), { f: 'read', output: 0 }, { f: 'read', output: 1 }, { f: 'read', output: 0 }];
  const timed = stale.map((each, at) => (at < 24 ? each : { ...each, start_ns: 100 * at, end_ns: 100 * at + 1 }));
  const actions = interpretAll(concurrent(timed).operations, REGISTER);
  expect(dovetail([actions], REGISTER, 1e9, budget).undecided).toMatchObject([{ cause: 'budget' }]);
  expect(Math.max(...spend.mock.calls.map(([steps = 0]) => steps))).toBeLessThan(40_000);
});

test('the time slices of the interleaved searches double in length', () => {
  const budget = stepBudget(1e8);
  const spend = vi.spyOn(budget, 'spend');
  const actions = interpretAll(serial(writes(10_000)).operations, REGISTER);
  expect(dovetail([actions], REGISTER, 1e9, budget).decided).toMatchObject([{ decision: 'holds' }]);
  // Each slice is charged once per search.
  const thousands = spend.mock.calls.slice(0, 4).map(([steps = 0]) => Math.round(steps / 1_000));
  expect(thousands).toEqual([2, 2, 4, 4]);
});
