/** Verdicts on slow servers, unknown leaders, degraded networks and clocks, against a model on a virtual clock. */
import { expect, test } from 'vitest';
import { runModel } from './testdata/model-cluster.ts';

test('without a known leader, each server is isolated', async () => {
  const file = { faults: ['partition'], seconds: 1 };
  const { verdict, replay } = await runModel(file, { forwards: true });
  expect([verdict, new Set(replay.faults.map((fault) => fault.aimed_at))]).toEqual(['holds', new Set([0, 1, 2])]);
});

test.each([
  [55_000, 55_000, 'holds', 'No violation'],
  [0, 200_000, 'unknown', 'raise timeouts.recovery'],
])('a start of %i ms and a restart of %i ms give %s', async (startMs, restartMs, verdict, text) => {
  const report = await runModel(
    { workload: 'set', faults: ['kill'], seconds: 1, rate: 10 },
    { startMs, restartMs, refusesWhileDown: true },
  );
  expect([report.verdict, report.summary]).toEqual([verdict, expect.stringContaining(text)]);
});

test('delay, loss and clock-skew hold only if they take effect', async () => {
  const file = { faults: ['delay', 'loss', 'clock-skew'], seconds: 1 };
  expect(await runModel(file, { clockReads: 1 })).toMatchObject({ verdict: 'holds', exercised: { faults: 3 } });
  expect((await runModel(file)).summary).toContain('The fault clock-skew had no effect');
});
