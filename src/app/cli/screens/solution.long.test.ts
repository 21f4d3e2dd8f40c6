import { expect, test } from 'vitest';
import { toolCaller } from '../../../../tools/testdata/tool-caller.ts';
import { solutionOverview, withoutGenericFields } from './solution.ts';

test.each([
  ['cassandra', /Only the quorums of Cassandra.*quorum_size/],
  ['hazelcast', /hazelcast is not modeled/],
])('the text for %s has no Raft design, although the result keeps the released fields', async (system, expected) => {
  const result = await toolCaller('solve_problem').resultOf({ problem_type: 'consensus', system, nodes: 3 });
  expect(result.configuration).toHaveProperty('election_timeout_min_ms');
  for (const shown of [solutionOverview(result, result), withoutGenericFields(result)]) {
    expect(JSON.stringify(shown)).toMatch(expected);
    expect(JSON.stringify(shown)).not.toMatch(/Raft|election_timeout|heartbeat/);
  }
});
