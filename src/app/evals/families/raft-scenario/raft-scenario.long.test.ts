/** `answer-keys.long.test.ts` checks that each reference scenario passes. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { ToolExecutor } from '../../../../runtime/threads/tool-executor.ts';
import { readCases } from '../../cases/read-cases.ts';
import { type FieldGrade, gradeAnswer } from '../../grading/grade-answer.ts';
import { RAFT_BUGS, raftNodeText } from '../../scenarios/raft-node.ts';
import { createSimulatingExecutor } from '../../testdata/in-process-simulator.ts';
import { REFERENCE_SCENARIOS } from './reference-scenarios.ts';

const simulator = createSimulatingExecutor();
const cases = readCases(fileURLToPath(new URL('../../../../../evals/cases', import.meta.url)), {
  names: ['scenarios'],
});
const steps = REFERENCE_SCENARIOS['stale-vote'];

async function grade(scenario: unknown, executor: ToolExecutor | undefined): Promise<FieldGrade | undefined> {
  const key = { answer: { scenario: '' }, grading: { scenario: { exposes: 'stale-vote', steps_max: 20 } } } as const;
  return (await gradeAnswer({ scenario }, key, executor))[0];
}

test('there is one case per bug, and its question shows the node but does not name the bug', () => {
  const bugs = cases.map(({ files }) => RAFT_BUGS.find((bug) => files['node.mjs'] === raftNodeText(bug)));
  expect(new Set(bugs)).toEqual(new Set(RAFT_BUGS));
  for (const { question, files } of cases) {
    expect(question).toContain(files['node.mjs']);
    expect(question).not.toMatch(new RegExp([...RAFT_BUGS, ': undefined'].join('|')));
  }
});

test("accepts a scenario as an object, and ignores the scenario's own settings", async () => {
  expect(await grade({ steps, nodes: 1 }, simulator)).toEqual({ field: 'scenario', passed: true, ignored: ['nodes'] });
});

test.each([
  ['no steps', [], /did not fail/],
  ["another bug's scenario", REFERENCE_SCENARIOS['vote-not-saved'], /did not fail/],
  ['random load', [...steps, { do: 'load' }], /step 12 uses load/],
  ['random loss', [{ do: 'drop', probability: 0.5 }], /uses probability/],
  ['many writes', [{ do: 'write', count: 6 }], /count above 5/],
  ['a long wait', [{ do: 'advance', ms: 3_001 }], /more than 3000 ms/],
  ['too many steps', [...steps, ...steps], /22 steps, and the limit is 20/],
  ['an unknown action', [{ do: 'explode' }], /invalid scenario.*steps\[0\]\.do/s],
  ['an unknown node', [{ do: 'elect', node: 'n3' }], /steps\[0\]: the step names an unknown node/],
  ['prose', 'partition the leader', /not JSON/],
])('rejects %s', async (_, scenario, why) => {
  expect(await grade(scenario, simulator)).toEqual({
    field: 'scenario',
    passed: false,
    why: expect.stringMatching(why),
  });
});

test('rejects a scenario under which the correct node fails too', async () => {
  const alwaysViolated: ToolExecutor = {
    call: async () => ({ ok: true, value: { verdict: 'violated', summary: 'A write was lost.' } }),
    close: async () => {},
  };
  expect(await grade(steps, alwaysViolated)).toMatchObject({
    passed: false,
    why: expect.stringMatching(/correct node/),
  });
});

test('a scenario that cannot be run is neither correct nor wrong', async () => {
  expect(await grade(steps, undefined)).toMatchObject({ passed: false, unchecked: true });
});
