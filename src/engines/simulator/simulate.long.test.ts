import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { prepare } from './prepare.ts';
import { DEFAULT_REQUEST, DEFAULT_WORKLOAD, type SimulationRequest } from './request.ts';
import { simulate, simulateRequest } from './simulate.ts';

const REQUEST: SimulationRequest = {
  ...DEFAULT_REQUEST,
  protocol: 'abd-register',
  nodes: 3,
  seed: 100,
  runs: 6,
  durationMs: 1500,
  settleMs: 1000,
};

const allRuns = simulateRequest(REQUEST, stepBudget(1e8));

test('any split into parts gives the same summaries', () => {
  for (const sizes of [
    [1, 1, 1, 1, 1, 1],
    [2, 4],
    [5, 1],
  ]) {
    let first = 0;
    const parts = sizes.flatMap((count) => {
      const part = simulateRequest(REQUEST, stepBudget(1e8), { first, count });
      first += count;
      return part;
    });
    expect(parts).toEqual(allRuns);
  }
});

test('a run can be reproduced alone from its seed', () => {
  expect(simulateRequest({ ...REQUEST, seed: 103, runs: 1 }, stepBudget(1e8))).toEqual([allRuns[3]]);
  expect(new Set(allRuns.map(({ hash }) => hash)).size).toBe(6);
});

test('a summary survives a JSON round trip between threads', () => {
  const roundTrip = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
  expect(allRuns.map(roundTrip)).toEqual(allRuns.map((each) => ({ ...each })).map(roundTrip));
  for (const each of allRuns) {
    // Undefined fields are dropped. Everything else is unchanged, so there is no NaN or infinity.
    expect(roundTrip(each)).toEqual(
      Object.fromEntries(Object.entries(each).filter(([, value]) => value !== undefined)),
    );
  }
});

test('reports progress after every run', () => {
  const reports: string[] = [];
  simulate(prepare(REQUEST), stepBudget(1e8), {
    count: 2,
    progress: (...args) => reports.push(args.slice(0, 2).join('/')),
  });
  expect(reports).toEqual(['1/2', '2/2']);
});

test('reports progress within a long run without changing the run', () => {
  const request = { ...REQUEST, runs: 2, durationMs: 100_000, settleMs: 1000 };
  const reports: { readonly done: number; readonly message: string }[] = [];
  const runs = simulate(prepare(request), stepBudget(1e8), {
    progress: (done, total, message) => {
      expect(total).toBe(2);
      reports.push({ done, message });
    },
  });
  expect(reports.length).toBeGreaterThan(20);
  expect(reports.filter(({ done }) => done === 1 || done === 2)).toHaveLength(2);
  expect(reports.map(({ done }) => done)).toEqual(reports.map(({ done }) => done).sort((a, b) => a - b));
  expect(reports.find(({ done }) => done > 0.5)?.message).toMatch(/^seed 100: 5\d{4} of 101000 ms$/);
  expect(reports.find(({ done }) => done > 1.5)?.message).toMatch(/^seed 101: 5\d{4} of 101000 ms$/);
  expect(runs).toEqual(simulate(prepare(request), stepBudget(1e8)));
});

describe('when the budget runs out', () => {
  test('keeps the finished runs and marks the interrupted run', () => {
    const events = allRuns.slice(0, 2).reduce((sum, each) => sum + each.events, 0);
    const partial = simulateRequest(REQUEST, stepBudget(events + (allRuns[2]?.events ?? 0) / 2));
    const last = partial.at(-1);
    expect(partial.length).toBeGreaterThan(1);
    expect(partial.length).toBeLessThan(6);
    expect(partial.slice(0, -1)).toEqual(allRuns.slice(0, partial.length - 1));
    expect(last?.exhausted).toContain('step limit');
  });

  test('does not check liveness in an interrupted run', () => {
    const request = { ...REQUEST, runs: 1, scenario: 'none', durationMs: 1e9 };
    const [only] = simulateRequest(request, stepBudget(20_000));
    expect(only?.violations).toEqual([]);
    expect(only?.operations.ok).toBeGreaterThan(100);
    expect(only?.durationMs).toBeLessThan(1e6);
  });
});

test('reports no liveness violation without clients', () => {
  const request = { ...REQUEST, runs: 1, workload: { ...DEFAULT_WORKLOAD, clients: 0 } };
  expect(simulateRequest(request, stepBudget(1e8))[0]?.violations).toEqual([]);
});
