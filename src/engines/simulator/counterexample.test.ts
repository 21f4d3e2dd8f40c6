import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { reduceRun, single } from './counterexample.ts';
import { prepare } from './prepare.ts';
import { readReplayToken, replayToken } from './replay-token.ts';
import { type SimulationRequest, STANDARD_REQUEST } from './request.ts';
import { run } from './run/run.ts';
import { simulateRequest } from './simulate.ts';
import { type BrokenProperty, LINEARIZABILITY, type RunSummary } from './summary.ts';

const budget = () => stepBudget(1e8);

/** Non-intersecting quorums, which cause a violation in almost every run. */
const REQUEST: SimulationRequest = {
  ...STANDARD_REQUEST,
  protocol: 'abd-register',
  nodes: 3,
  variant: 'quorums-do-not-meet',
  runs: 40,
  durationMs: 1500,
  stopAtViolation: true,
};

function firstFailingRun(request: SimulationRequest): RunSummary & { readonly breach: BrokenProperty } {
  const failing = simulateRequest(request, budget()).find(({ broken }) => broken.length > 0);
  const [breach] = failing?.broken ?? [];
  if (failing === undefined || breach === undefined) throw new Error('no run violated a property');
  return { ...failing, breach };
}

const failing = firstFailingRun(REQUEST);
const reduced = reduceRun(REQUEST, failing.seed, failing.breach.property, budget());

const breachOf = (request: SimulationRequest): BrokenProperty | undefined =>
  simulateRequest(request, budget())[0]?.broken.find(({ property }) => property === failing.breach.property);

test('a single run with an explicit fault list reproduces the original run', () => {
  const alone = single(REQUEST, failing.seed);
  expect([alone.scenario, alone.runs]).toEqual(['none', 1]);
  expect(simulateRequest(alone, budget())[0]?.hash).toBe(failing.hash);
});

test('shrinking reduces the run and preserves the violation', () => {
  const { before, after } = reduced;
  expect(after.faults).toBeLessThanOrEqual(before.faults);
  expect(after.operations).toBeLessThan(before.operations);
  expect(reduced.isMinimal).toBe(true);
  expect(breachOf(reduced.request)).toEqual(reduced.broken);
});

test('removing any remaining fault or operation removes the violation', () => {
  const { request } = reduced;
  const { faults, workload } = request;
  const script = workload.script ?? [];
  expect(script.length).toBeGreaterThan(0);
  for (const removed of faults) {
    expect(breachOf({ ...request, faults: faults.filter((each) => each !== removed) })).toBeUndefined();
  }
  for (const removed of script) {
    const without = script.filter((each) => each !== removed);
    expect(breachOf({ ...request, workload: { ...workload, script: without } })).toBeUndefined();
  }
});

test('the shrunk run replays from its token with the same message, and shrinks no further', () => {
  const replayed = readReplayToken(replayToken(reduced.request));
  expect(breachOf(replayed)).toEqual(reduced.broken);
  const again = reduceRun(replayed, replayed.seed, reduced.broken.property, budget());
  expect(again.broken.text).toBe(reduced.broken.text);
  expect(again.after).toEqual(reduced.after);
});

test('the trace is complete up to the violation', () => {
  const { trace, broken } = reduced;
  expect(trace.omitted).toBe(0);
  expect(trace.events.filter(({ kind }) => kind === 'invoke').length).toBeGreaterThan(0);
  expect(trace.endUs).toBeGreaterThanOrEqual((broken.atMs ?? 0) * 1000);
});

test('shrinking is deterministic', () => {
  expect(reduceRun(REQUEST, failing.seed, failing.breach.property, budget())).toEqual(reduced);
});

describe('when the budget runs out', () => {
  test('during shrinking, the result is still a violation but is not marked minimal', () => {
    const partial = reduceRun(REQUEST, failing.seed, failing.breach.property, stepBudget(failing.events * 3));
    expect(partial.isMinimal).toBe(false);
    expect(breachOf(partial.request)).toEqual(partial.broken);
  });

  test('before shrinking starts, the original run is reported', () => {
    const spent = stepBudget(0);
    spent.spend();
    const result = reduceRun(REQUEST, failing.seed, failing.breach.property, spent);
    expect([result.isMinimal, result.broken.text]).toEqual([false, failing.breach.text]);
    expect(result.trace.events.length).toBeGreaterThan(10);
  });
});

test('shrinks a linearizability violation', () => {
  const request = { ...REQUEST, variant: 'quorum-no-read-repair', seed: 31, runs: 1, durationMs: 10_000 };
  const { seed, breach } = firstFailingRun(request);
  expect(breach.property).toBe(LINEARIZABILITY);
  const example = reduceRun(request, seed, LINEARIZABILITY, budget());
  expect(example.after.operations).toBeLessThan(example.before.operations / 10);
  expect(run(prepare(example.request).optionsOf(seed, budget())).operations.length).toBe(example.after.operations);
  expect(simulateRequest(example.request, budget())[0]?.broken.map(({ text }) => text)).toEqual([example.broken.text]);
});
