/** Scenarios on real processes in roles. */
import { expect, test } from 'vitest';
import { createPrograms } from '../../../src/runtime/programs/programs.ts';
import { toolCaller } from '../../testdata/tool-caller.ts';
import type { TestReport } from '../../testing/schema.ts';
import { projectWith } from '../modes/nodes/testdata/project.ts';

const ADD = { do: 'request', node: 'coordinator', body: { type: 'add', element: 7 }, outcome: 'ok' };

test.each([
  ['--v2', 'holds'],
  ['--v2 --forgetful', 'violated'],
])('a store is stopped, started and upgraded to %s: %s', async (flags, verdict) => {
  const store = { program: './node.mjs', clients: false, upgrade: `./node.mjs ${flags}` };
  const directory = projectWith({ roles: { coordinator: { program: './node.mjs' }, store } });
  const programs = createPrograms({ directory, isConfined: false, path: process.env.PATH ?? '' });
  const steps = [ADD, ...['stop', 'start', 'upgrade'].map((action) => ({ do: action, node: 'store' }))];
  const { resultOf } = toolCaller<TestReport>('test_implementation', { programs });
  const report = await resultOf({ file: 'cluster/test.yaml', mode: 'real', scenario: { steps } });
  expect([report.verdict, report.faults.map(({ what }) => what)], report.summary).toEqual([
    verdict,
    ['store0 stopped and restarted', 'store0 upgraded'],
  ]);
});
