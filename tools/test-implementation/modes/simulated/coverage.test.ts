import { expect, test } from 'vitest';
import { failureOfSimulating, nodeSource, simulate } from './testdata/simulate.ts';

const NODE = nodeSource(`import { writeFileSync } from 'node:fs';
  function save() {
    send(peers[0], { type: 'saving' });
    try { writeFileSync(id, 'x'); } catch {}
  }
  const handle = ({ type, echo }) => (type === 'echo' && save(), { echo });`);

test('the code that a process runs after its crash in the middle of a step does not count', async () => {
  const steps = [
    { do: 'load', count: 20, ms: 200 },
    { do: 'crash', type: 'saving', ms: 10 },
    { do: 'advance', ms: 300 },
  ];
  const report = await simulate(NODE, { workload: 'echo', nodes: 2, schedules: 2, scenario: { steps } });
  expect(report.never_ran, report.summary).toContain('catch in save (node.mjs:13)');
});

test('coverage needs simulation', async () => {
  const { message } = await failureOfSimulating(NODE, { mode: 'real', include: ['coverage'] });
  expect(message).toContain('simulation is needed for coverage');
});
