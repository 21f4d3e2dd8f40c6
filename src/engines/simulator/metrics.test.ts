import { expect, test } from 'vitest';
import { histogramOf } from './histogram.ts';
import { aggregateMetrics } from './metrics.ts';
import type { RunSummary } from './summary.ts';

function run(latencies: readonly number[], overrides: Partial<RunSummary> = {}): RunSummary {
  return {
    seed: 1,
    violations: [],
    reached: [],
    lastWriteMs: 0,
    acknowledgedWrites: 1,
    effectiveFaults: [],
    staleReads: 0,
    lostWrites: undefined,
    undecided: undefined,
    latencyMs: histogramOf(latencies),
    writeLatencyMs: histogramOf(latencies.slice(0, 1)),
    operations: { ok: latencies.length, failed: 1, open: 2, shed: 3 },
    durationMs: 1000,
    throughputPerSecond: latencies.length,
    availability: undefined,
    failoverMs: [],
    leaderlessMs: 100,
    elections: 2,
    leaderChanges: 1,
    leaderFaults: 1,
    messages: { sent: 60, lost: 6, bytes: 600 },
    events: 10,
    hash: '',
    exhausted: undefined,
    mustRecover: true,
    ...overrides,
  };
}

test('percentiles are over all operations of all runs, not means of percentiles', () => {
  const { latencyMs, writeLatencyMs } = aggregateMetrics([run([1, 2, 3, 4, 5, 6, 7, 8, 9]), run([1000])]);
  expect(latencyMs).toEqual({ count: 10, mean: 104.5, min: 1, p50: 5, p90: 9, p99: 1000, max: 1000 });
  expect(writeLatencyMs).toMatchObject({ count: 2, mean: 500.5 });
});

test('rates are weighted by run length, and messages are counted per successful operation', () => {
  const metrics = aggregateMetrics([run([1, 1, 1]), run([1], { durationMs: 3000, leaderlessMs: 900, elections: 1 })]);
  expect(metrics).toMatchObject({
    throughputPerSecond: 1,
    leaderlessFraction: 0.25,
    electionsPerRun: 1.5,
    operations: { ok: 4, failed: 2, open: 4, shed: 6 },
    messagesSent: 120,
    messagesLost: 12,
    messagesPerOperation: 30,
    events: 20,
  });
});

test('availability is the mean and the minimum over the runs that have a value', () => {
  const runs = [run([], { availability: 1 }), run([], { availability: 0.5 }), run([])];
  expect(aggregateMetrics(runs).availability).toEqual({ mean: 0.75, min: 0.5 });
  expect(aggregateMetrics([run([])]).availability).toBeUndefined();
});

test('failover times of all runs form one distribution', () => {
  const runs = [run([], { failoverMs: [100, 300] }), run([], { failoverMs: [200] }), run([])];
  expect(aggregateMetrics(runs).failoverMs).toMatchObject({ count: 3, min: 100, p50: 200, max: 300 });
});

test('reports zero or undefined without runs or operations', () => {
  expect(aggregateMetrics([])).toMatchObject({
    latencyMs: undefined,
    throughputPerSecond: 0,
    leaderlessFraction: 0,
    electionsPerRun: 0,
    messagesPerOperation: undefined,
  });
  expect(aggregateMetrics([run([])]).messagesPerOperation).toBeUndefined();
});

test('sums lost writes over the runs that track them, and reports a zero count', () => {
  const runs = [run([], { lostWrites: 3 }), run([], { lostWrites: 0 }), run([], { lostWrites: 4 }), run([])];
  expect(aggregateMetrics(runs).lostWrites).toEqual({ count: 7, runs: 2 });
  expect(aggregateMetrics([run([], { lostWrites: 0 })]).lostWrites).toEqual({ count: 0, runs: 0 });
  expect(aggregateMetrics([run([])]).lostWrites).toBeUndefined();
});
