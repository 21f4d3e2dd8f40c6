/** A product's rules run once per host and omitted setting, so they must keep the time limit. The clock is virtual. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';

const nodes = Array.from({ length: 200 }, (_, at) => ({ id: `n${at}`, host: `h${at}`, zone: `z${at % 3}` }));

test.each([
  ['cassandra', undefined],
  ['cassandra', { replication_factor: 3, consistency: 'QUORUM' }],
  ['kafka', undefined],
  ['cockroachdb', undefined],
])('%s with the settings %j stops at the limit, and then claims nothing', async (system, settings) => {
  const input = { system, settings, nodes, survive: ['host'], time_limit_ms: 1000, response_format: 'brief' };
  let ms = 0;
  const nowMs = (): number => {
    ms += 500;
    return ms;
  };
  expect(await toolCaller('analyze_quorum', { nowMs }).failureOf(input)).toMatchObject({ code: 'time/exceeded' });
  expect(await toolCaller('analyze_quorum').resultOf(input)).toHaveProperty('failure_tolerance');
});
