import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { QuorumReport } from './schema.ts';

const { resultOf } = toolCaller<QuorumReport>('analyze_quorum');
const briefOf = (request: object) => resultOf({ ...request, response_format: 'brief' });
const MAJORITY = 'choose(2, a, b, c)';
const WITH_CAPACITIES = ['a', 'b', 'c'].map((id) => ({ id, capacity: 100 }));

test.each([
  ['reads and writes differ', { reads: 'a + b + c', network_limit: 3 }, true],
  ['nodes have capacities', { reads: MAJORITY, nodes: WITH_CAPACITIES }, true],
  ['reads and writes are equal', { reads: MAJORITY, network_limit: 3 }, false],
  ['no strategy is requested', { system: 'cassandra', node_count: 3, settings: { write: 'ALL', read: 'ONE' } }, false],
])('a brief answer states the assumed fraction of reads only if it matters: %s', async (_, request, isStated) => {
  expect(JSON.stringify(await briefOf(request)).includes('Half of the operations are reads')).toBe(isStated);
});

test.each([
  ['a*b + a*b*c', ['a', 'b']],
  [MAJORITY, undefined],
])('a brief answer names the busiest nodes of %s, unless all are equally busy', async (reads, busiest) => {
  const { strategy } = await briefOf({ reads, read_fraction: 1 });
  expect(strategy?.node_load?.map(({ node }) => node)).toEqual(busiest);
});
