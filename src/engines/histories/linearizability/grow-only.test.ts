import { expect, test } from 'vitest';
import type { Operation, Value } from '../history.ts';
import { setModel } from '../models/set.ts';
import { checkGrowOnly } from './grow-only.ts';
import { interpretAll } from './partition.ts';

/** Adds of 1 and 2, then the reads, all concurrent. Returns the ids of the conflicting operations. */
function conflictOf(...reads: Value[]): number[] | undefined {
  const calls = [
    ...[1, 2].map((input) => ({ f: 'add', input, output: null })),
    ...reads.map((output) => ({ f: 'read', input: null, output })),
  ];
  const operations = calls.map(
    (call, id): Operation => ({
      ...call,
      id,
      process: id,
      key: undefined,
      outcome: 'ok',
      invoked: id,
      completed: 10 + id,
      invokedLine: id + 1,
    }),
  );
  const model = setModel();
  return checkGrowOnly(interpretAll(operations, model), model)!.conflict?.map(({ operation }) => operation.id);
}

test.each<[string, Value[], number[] | undefined]>([
  ['reads that extend each other', [[1, 2], [], [2]], undefined],
  ['two reads that diverge', [[1], [2]], [2, 3]],
  ['an element that was never added', [[1], [1, 3]], [3]],
  ['an element that appears twice in a read', [[1, 1]], [2]],
])('the conflict of %s', (_, reads, conflict) => {
  expect(conflictOf(...reads)).toEqual(conflict);
});
