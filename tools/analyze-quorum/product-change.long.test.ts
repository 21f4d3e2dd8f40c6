import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { resultOf } = toolCaller<QuorumReport>('analyze_quorum');

const change = (system: string, from: string, to: string, down = '') => ({
  system,
  membership_change: { from: from.split(''), to: to.split('') },
  ...(down === '' ? {} : { down: down.split('') }),
});

test.each([
  [change('mongodb', 'a', 'abc'), 'violated', /one voter at a time.*add b, wait, add c, wait\./],
  [change('mongodb', 'abc', 'abcd', 'c'), 'holds', /^MongoDB can make this change in one step/],
  [change('mongodb', 'abcdefg', 'abcdefh'), 'violated', /remove g, add h, wait\./],
  [change('mongodb', 'abcdefg', 'abcdefgh'), 'violated', /at most 7/],
  [change('etcd', 'abc', 'abcd'), 'holds', /votes only after it has caught up/],
  [change('etcd', 'a', 'ab', 'b'), 'violated', /^The change would stop writes.*already added/],
  [change('etcd', 'abc', 'abd', 'c'), 'violated', /remove c, add-learner d, wait, promote d\./],
  [change('etcd', 'abcde', 'abcdef', 'e'), 'violated', /etcd before 3\.5\.30 and 3\.6\.11 rejects a new member/],
  [change('etcd', 'abc', 'abcd', 'c'), 'violated', /^By default, etcd rejects a new member(?!.*survives)/],
  [change('pd', 'abcde', 'abcdef', 'e'), 'violated', /rejects a new member/],
  [change('consul', 'abc', 'abcd', 'c'), 'holds', /Without c, it survives 0 more failures/],
  [change('consul', 'abc', 'ab', 'bc'), 'violated', /cannot commit any membership change/],
  [change('consul', 'abc', 'ab', 'c'), 'holds', /in one step/],
  [{ ...change('zookeeper', 'abc', 'abcde'), settings: { reconfigEnabled: true } }, 'holds', /in one step\./],
  [change('zookeeper', 'a', 'abc'), 'violated', /without reconfigEnabled=true, which is off by default/],
  [change('cassandra', 'abc', 'abcde'), 'unknown', /not modeled/],
  [change('minio', 'abcd', 'abcde'), 'unknown', /not modeled/],
])('a membership change follows the procedure of its product: %j', async (input, verdict, summary) => {
  const report = await resultOf(input);
  expect(report.summary).toMatch(summary);
  expect(report.verdict).toBe(verdict);
  expect(`${report.summary} ${report.membership?.rule}`).not.toMatch(/joint consensus|had no effect/);
});
