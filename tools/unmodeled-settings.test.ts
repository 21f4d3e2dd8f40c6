import { expect, test } from 'vitest';
import { toolCaller } from './testdata/tool-caller.ts';

test('an outage with an unmodeled setting has no verdict, and no advice on that setting', async () => {
  const input = { system: 'patroni', node_count: 3, down: ['n1', 'n2'], settings: { failsafe_mode: true } };
  const { verdict, summary } = await toolCaller('analyze_quorum').resultOf(input);
  expect(verdict).toBe('unknown');
  expect(summary).toMatch(/^settings.failsafe_mode is not modeled.*nothing was computed/);
  expect(summary).not.toMatch(/stop|continue|survives/);
});

test('documented behavior does not confirm the value of an unmodeled setting', async () => {
  const input = { system: 'qdrant', settings: { ordering: 'weak' } };
  const { verdict, summary } = await toolCaller('analyze_consistency').resultOf(input);
  expect(verdict).toBe('unknown');
  expect(summary).toMatch(/is not modeled.*Check your value of settings.ordering/);
});

test.each([
  { system: 'kafka', settings: { 'replication.factor': 5 } },
  { system: 'minio', settings: { parity: 4 } },
])('the documented reads of %j assume no cluster size', async (input) => {
  expect((await toolCaller('analyze_consistency').resultOf(input)).summary).not.toContain('nodes');
});
