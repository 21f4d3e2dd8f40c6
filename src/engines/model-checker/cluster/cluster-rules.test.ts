import { expect, test } from 'vitest';
import { partitionsOf } from './cluster-actions.ts';
import { shouldCheckHistory } from './cluster-environment.ts';
import type { ClusterRequest } from './cluster-request.ts';

test.each([
  [1, ['']],
  [2, ['', '1']],
  [4, ['', '1', '12', '123', '13', '2', '23', '3']],
])('the partitions of %i nodes are the subsets without node 0, each once', (nodes, sides) => {
  expect(
    partitionsOf(nodes)
      .map((side) => side.join(''))
      .sort(),
  ).toEqual(sides);
});

test.each([
  [{ kind: 'read' }, true],
  [{ kind: 'write', value: 0 }, true],
  [{ kind: 'cas', expected: 0, value: 1 }, true],
  [{ kind: 'write' }, false],
  [{ kind: 'cas', expected: 0 }, false],
  [{ kind: 'cas', value: 1 }, false],
  [{ kind: 'add', value: 1 }, false],
])('a history with %j is checked for linearizability: %s', (command, isChecked) => {
  const operations = [[{ kind: 'read' }], [command]];
  expect(shouldCheckHistory({ checksHistory: true, operations } as unknown as ClusterRequest)).toBe(isChecked);
});
