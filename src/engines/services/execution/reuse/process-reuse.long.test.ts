import { expect, test } from 'vitest';
import type { Program } from '../../testdata/memory-testbed.ts';
import { every, steps } from '../../testdata/programs.ts';
import { search } from '../../testdata/search-in-memory.ts';

async function restartsOf(sends: (process: Parameters<Program>[0]) => boolean) {
  const worker = every(1_000, function* (process) {
    if ((yield ['take', 'jobs']) && sends(process)) yield ['call', '/mail'];
  });
  const service = { actions: [steps(['push', 'jobs'], ['push', 'n'])], workers: { worker }, finally: () => false };
  const { restarts, testbeds } = await search(service, { depth: 'quick' });
  return { reasons: [...restarts.keys()], processes: [...new Set(testbeds[0]?.starts.slice(2))] };
}

test('only the process with the memory restarts, and the reason names it', async () => {
  const isFirst = ({ memory }: Parameters<Program>[0]) => {
    memory.jobs = (memory.jobs ?? 0) + 1;
    return memory.jobs === 1;
  };
  expect(await restartsOf(isFirst)).toEqual({
    reasons: ['process worker did not send "call /mail" in a second run'],
    processes: ['worker'],
  });
});

test('a difference that does not repeat restarts nothing', async () => {
  let jobs = 0;
  expect(await restartsOf(() => ++jobs !== 2)).toEqual({ reasons: [], processes: [] });
});

test('a difference that fresh processes show too is no memory', async () => {
  let jobs = 0;
  expect((await restartsOf(() => ++jobs === 1)).reasons).toEqual([]);
});
