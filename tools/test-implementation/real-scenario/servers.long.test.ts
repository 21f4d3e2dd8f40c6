/** Scenarios on servers, with a model of a store on a virtual clock. */
import { expect, test } from 'vitest';
import { type Model, runModel } from '../modes/servers/testdata/model-cluster.ts';

const COMMANDS = { ready: 'ready {index}', leader: 'leader {index}' };
const run = (steps: readonly object[], file: object = COMMANDS, model: Model = {}, settings: object = {}) =>
  runModel(file, model, { scenario: { steps, ...settings } });

const WRITE = { do: 'write', key: 1, value: 5, outcome: 'ok' };
const FAILOVER = [
  { do: 'wait_for_leader', as: 'A' },
  { do: 'partition', groups: [['A']] },
  { do: 'wait_for_leader', as: 'B' },
];

test.each([
  ['a leader command', COMMANDS],
  ['only the writes', {}],
])('a split brain is found, with %s to identify the leader', async (_, file) => {
  const steps = [WRITE, ...FAILOVER, { ...WRITE, node: 'B', value: 6 }, { do: 'read', node: 'A', key: 1 }];
  const report = await run(steps, file, { hasSplitBrain: true, startMs: 3_000 });
  expect(report.verdict).toBe('violated');
  expect(report.steps?.slice(3)).toEqual([
    '4. wait for a new leader, named B: n1 is leader',
    '5. write key 1 = 6 at B (n1): ok',
    '6. read key 1 at A (n0): ok 5',
  ]);
  expect((await run(steps, file, { startMs: 3_000 })).verdict).toBe('holds');
});

test.each([
  ['set', 'add'],
  ['log', 'append'],
])('%s: the final reads find the element that a deposed leader acknowledged', async (workload, type) => {
  const add = (node: string, value: number) => ({ do: 'request', node, body: { type, value } });
  const steps = [add('n0', 1), ...FAILOVER, add('A', 2), add('B', 3), { do: 'load', count: 5 }];
  const report = await run(steps, COMMANDS, { hasSplitBrain: true }, { workload });
  expect(report).toMatchObject({ verdict: 'violated', summary: expect.stringMatching(/\b2\b.* was lost/) });
  expect((await run(steps, COMMANDS, {}, { workload })).verdict).toBe('holds');
  await expect(run([add('n0', 1), add('n1', 1)], COMMANDS, {}, { workload })).rejects.toThrow('step 1 already adds');
});

test('a restart waits until the servers serve again, and the faults of the test file do not run', async () => {
  const steps = [WRITE, { do: 'crash', power_loss: true }, { do: 'restart' }, { do: 'read', key: 1, outcome: 'ok' }];
  const file = { ...COMMANDS, faults: ['pause'], nodes: 5 };
  const report = await run(steps, file, { startMs: 4_000 }, { nodes: 3 });
  expect(report.verdict).toBe('holds');
  expect(report.faults.map(({ what }) => what)).toEqual(
    [0, 1, 2].map((node) => `n${node} lost power and restarted (8 unsynced bytes of data dropped)`),
  );
});

test('expect_progress is violated if no server takes over from a paused leader', async () => {
  const steps = [WRITE, { do: 'pause' }, { do: 'expect_progress' }];
  expect((await run(steps)).verdict).toBe('holds');
  expect(await run(steps, COMMANDS, { electionMs: Infinity })).toMatchObject({
    verdict: 'violated',
    findings: [{ kind: 'no-progress', nodes: ['n1', 'n2'] }],
  });
});

test('servers that never serve give no verdict', async () => {
  expect(await run([WRITE], {}, { startMs: Infinity })).toMatchObject({
    verdict: 'unknown',
    steps: [],
    summary: expect.stringContaining('no request succeeded before the first step'),
  });
});

test('the steps on messages are named before a server starts', async () => {
  await expect(run([{ do: 'hold' }, WRITE, { do: 'crash', type: 'vote' }])).rejects.toThrow(
    'servers cannot perform steps 1 (hold) and 3 (crash), because servers exchange byte streams',
  );
});
