import { expect, test } from 'vitest';
import { type PartRunner, runPartsInline } from '../../src/runtime/threads/parts.ts';
import { toolCaller } from '../testdata/tool-caller.ts';

test('the parts of a large simulation have each run after the first one once', async () => {
  const indices: number[][] = [];
  const runParts: PartRunner = (request) => {
    const parts = request.parts as { first: number; count: number }[];
    indices.push(...parts.map(({ first, count }) => Array.from({ length: count }, (_, offset) => first + offset)));
    return runPartsInline({ ...request, parts: parts.map((part) => ({ ...part, count: 1 })) });
  };
  await toolCaller('run_simulation', { runParts }).resultOf({ protocol: 'raft', scenario: 'none', runs: 500 });
  expect(indices.length).toBeGreaterThan(2);
  expect(indices.flat()).toEqual(Array.from({ length: 499 }, (_, index) => index + 1));
});
