/** The summary of a simulation agrees with the metrics of its runs, and charges a loss to its cause. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf } = toolCaller<SimulationReport>('run_simulation');

test('a follower that keeps forcing elections stops writes many times, for as long as the clients observe', async () => {
  const fault = { kind: 'partition', at_ms: 1000, until_ms: 21_000, nodes: ['follower'], direction: 'inbound' };
  const call = { protocol: 'raft', nodes: 3, runs: 3, duration_ms: 21_000, settings: { pre_vote: false } };
  const { summary, outages = [], metrics } = await resultOf({ ...call, faults: [fault] });
  const { count = 0, total_s: total = 0 } = outages[0] ?? {};
  expect(summary).toContain(`stops writes ${count} times`);
  // The probe and the workload are separate runs. Only the workload's clients back off, which lengthens their outages.
  const observed = { elections: metrics.elections_per_run ?? 0, seconds: 21 * (1 - (metrics.availability?.mean ?? 1)) };
  for (const ratio of [count / observed.elections, total / observed.seconds]) expect(ratio).toBeGreaterThan(0.5);
  for (const ratio of [count / observed.elections, total / observed.seconds]) expect(ratio).toBeLessThan(1.5);
});

test('the outages of several faults are added up', async () => {
  const { summary, outages = [] } = await resultOf({ protocol: 'raft', scenario: 'leader-flapping', runs: 1 });
  const count = outages.reduce((sum, outage) => sum + (outage.count ?? 1), 0);
  const total = outages.reduce((sum, outage) => sum + (outage.total_s ?? outage.length_s ?? 0), 0);
  const [, statedCount, statedTotal] = /has (\d+) outages, which last ([\d.]+) s/.exec(summary)?.map(Number) ?? [];
  expect(statedCount).toBe(count);
  expect(statedTotal).toBeCloseTo(total, 0);
});

test.each(['leader-down', 'pause'])('Sentinel, %s: the seconds of lost writes follow the return', async (scenario) => {
  const call = { system: 'redis-sentinel', nodes: 3, settings: { 'down-after-milliseconds': 3000 }, runs: 2 };
  const { summary, outages } = await resultOf({ ...call, scenario });
  expect(summary).not.toMatch(/loses about/);
  expect(summary).toMatch(/When the old leader returns, it accepts writes for about [\d.]+ s.*asks the Sentinels/);
  expect(outages?.[0]?.lost_after_return_s).toBeGreaterThan(5);
  expect((await resultOf({ ...call, scenario: 'leader-lost' })).summary).not.toContain('returns');
});
