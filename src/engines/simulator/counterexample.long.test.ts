import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { shrinkRun, singleRunRequest } from './counterexample.ts';
import { prepare } from './prepare.ts';
import { readReplayToken, replayToken } from './replay-token.ts';
import { DEFAULT_REQUEST, type SimulationRequest } from './request.ts';
import { run } from './run/run.ts';
import { simulateRequest } from './simulate.ts';
import { LINEARIZABILITY, type PropertyViolation, type RunSummary } from './summary.ts';

const budget = () => stepBudget(1e8);

/** Non-intersecting quorums, which cause a violation in almost every run. */
const REQUEST: SimulationRequest = {
  ...DEFAULT_REQUEST,
  protocol: 'abd-register',
  nodes: 3,
  variant: 'quorums-do-not-meet',
  runs: 40,
  durationMs: 1500,
  stopAtViolation: true,
};

function firstFailingRun(request: SimulationRequest): RunSummary & { readonly violation: PropertyViolation } {
  const failing = simulateRequest(request, budget()).find(({ violations }) => violations.length > 0);
  const [violation] = failing?.violations ?? [];
  if (failing === undefined || violation === undefined) throw new Error('no run violated a property');
  return { ...failing, violation };
}

const failing = firstFailingRun(REQUEST);
const shrunk = shrinkRun(REQUEST, failing.seed, failing.violation.property, budget());

const violationOf = (request: SimulationRequest): PropertyViolation | undefined =>
  simulateRequest(request, budget())[0]?.violations.find(({ property }) => property === failing.violation.property);

test('a single run with an explicit fault list reproduces the original run', () => {
  const singleRun = singleRunRequest(REQUEST, failing.seed);
  expect([singleRun.scenario, singleRun.runs]).toEqual(['none', 1]);
  expect(simulateRequest(singleRun, budget())[0]?.hash).toBe(failing.hash);
});

test('shrinking reduces the run and preserves the violation', () => {
  const { before, after } = shrunk;
  expect(after.faults).toBeLessThanOrEqual(before.faults);
  expect(after.operations).toBeLessThan(before.operations);
  expect(shrunk.isMinimal).toBe(true);
  expect(violationOf(shrunk.request)).toEqual(shrunk.violation);
});

test('removing any remaining fault or operation removes the violation', () => {
  const { request } = shrunk;
  const { faults, workload } = request;
  const script = workload.script ?? [];
  expect(script.length).toBeGreaterThan(0);
  for (const removed of faults) {
    expect(violationOf({ ...request, faults: faults.filter((each) => each !== removed) })).toBeUndefined();
  }
  for (const removed of script) {
    const without = script.filter((each) => each !== removed);
    expect(violationOf({ ...request, workload: { ...workload, script: without } })).toBeUndefined();
  }
});

test('the shrunk run replays from its token with the same message, and shrinks no further', () => {
  const replayed = readReplayToken(replayToken(shrunk.request));
  expect(violationOf(replayed)).toEqual(shrunk.violation);
  const again = shrinkRun(replayed, replayed.seed, shrunk.violation.property, budget());
  expect(again.violation.text).toBe(shrunk.violation.text);
  expect(again.after).toEqual(shrunk.after);
});

test('the trace is complete up to the violation', () => {
  const { trace, violation } = shrunk;
  expect(trace.omitted).toBe(0);
  expect(trace.events.filter(({ kind }) => kind === 'invoke').length).toBeGreaterThan(0);
  expect(trace.endUs).toBeGreaterThanOrEqual((violation.atMs ?? 0) * 1000);
});

test('shrinking is deterministic', () => {
  expect(shrinkRun(REQUEST, failing.seed, failing.violation.property, budget())).toEqual(shrunk);
});

describe('when the budget runs out', () => {
  test('during shrinking, the result is still a violation but is not marked minimal', () => {
    const partial = shrinkRun(REQUEST, failing.seed, failing.violation.property, stepBudget(failing.events * 3));
    expect(partial.isMinimal).toBe(false);
    expect(violationOf(partial.request)).toEqual(partial.violation);
  });

  test('before shrinking starts, the original run is reported', () => {
    const spent = stepBudget(0);
    spent.spend();
    const result = shrinkRun(REQUEST, failing.seed, failing.violation.property, spent);
    expect([result.isMinimal, result.violation.text]).toEqual([false, failing.violation.text]);
    expect(result.trace.events.length).toBeGreaterThan(10);
  });
});

test('shrinks a linearizability violation', () => {
  const request = { ...REQUEST, variant: 'quorum-no-read-repair', seed: 31, runs: 1, durationMs: 10_000 };
  const { seed, violation } = firstFailingRun(request);
  expect(violation.property).toBe(LINEARIZABILITY);
  const example = shrinkRun(request, seed, LINEARIZABILITY, budget());
  expect(example.after.operations).toBeLessThan(example.before.operations / 10);
  expect(run(prepare(example.request).optionsOf(seed, budget())).operations.length).toBe(example.after.operations);
  expect(simulateRequest(example.request, budget())[0]?.violations.map(({ text }) => text)).toEqual([
    example.violation.text,
  ]);
});
