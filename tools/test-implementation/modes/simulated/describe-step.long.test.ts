import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simulate } from './testdata/simulate.ts';

const EXAMPLE = readFileSync(new URL('../../../../examples/raft/raft.mjs', import.meta.url), 'utf8');

test('the steps show the leader that a finding blames, even if it is elected during recovery', async () => {
  const { findings, steps = [] } = await simulate(EXAMPLE, { schedules: 1000 });
  const [, node, term] = /(n\d), the leader of term (\d+)/.exec(findings[0]?.text ?? '') ?? [];
  expect(steps.at(-1)).toMatch(new RegExp(`heal all faults.*${node} becomes leader in term ${term}$`));
});
