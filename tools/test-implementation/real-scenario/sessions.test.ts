/** Scenarios whose steps name the sessions of a workload module, on a virtual clock. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runModel } from '../modes/servers/testdata/model-cluster.ts';
import { runSimulated } from '../testdata/run-simulated.ts';

const workload = fileURLToPath(new URL('testdata/increments.mjs', import.meta.url));
const scenarioOf = (sessions: readonly number[]) => ({
  workload,
  nodes: 3,
  steps: [...sessions.map((session) => ({ do: 'request', session })), { do: 'crash', node: 'leader' }],
});

test.each([
  ['nodes', (scenario: object) => runSimulated({ program: ['raft'], scenario })],
  ['servers', (scenario: object) => runModel({}, {}, { scenario })],
])('the steps interleave the sessions between the setup and the final script, on %s', async (_, run) => {
  expect(await run(scenarioOf([1, 1, 2, 2]))).toMatchObject({ verdict: 'holds' });
  expect(await run(scenarioOf([1, 2, 1, 2]))).toMatchObject({
    verdict: 'violated',
    summary: expect.stringContaining('counter is 1'),
  });
  expect((await run(scenarioOf([1, 1, 2, 2, 2]))).summary).toContain('because session 2 had ended');
});
