import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf } = toolCaller<SimulationReport>('run_simulation');
const SHORT = { nodes: 3, runs: 1, duration_ms: 4000, settle_ms: 1000 };

test('a product that is not simulated gets no timings of the textbook protocol', async () => {
  const { summary, metrics } = await resultOf({ ...SHORT, system: 'cockroachdb', scenario: 'leader-down' });
  expect(summary).not.toMatch(/\d ms|availability|etcd/);
  expect([metrics.failover_ms, metrics.availability, metrics.write_latency_ms]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test('a simulated product keeps its metrics, and the summary gives only its own failover time', async () => {
  const { summary, metrics } = await resultOf({ ...SHORT, system: 'mongodb', scenario: 'leader-down' });
  expect(summary).toMatch(/^(?!.*\d ms).*a primary is elected 8 to 12 s after/);
  expect(metrics.failover_ms).toBeDefined();
});

test('the summary keeps the latency on a network that the caller describes', async () => {
  const { summary } = await resultOf({ ...SHORT, system: 'etcd', scenario: 'none', network: { one_way_ms: 20 } });
  expect(summary).toContain('Writes took');
});

test.each([
  ['mongodb', 'pause', true],
  ['mongodb', 'crash', false],
  ['redis-sentinel', 'crash', true],
  ['etcd', 'pause', false],
])('%s tolerates a %s of 2 s with its default timeouts: %s', async (system, kind, isTolerated) => {
  const faults = [{ kind, at_ms: 1000, until_ms: 3000, nodes: ['leader'] }];
  const { summary } = await resultOf({ ...SHORT, system, faults });
  expect(summary.includes('does not fail over in an outage of only 2 s')).toBe(isTolerated);
});
