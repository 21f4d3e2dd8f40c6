import { expect, test } from 'vitest';
import type { Program } from '../../testdata/memory-testbed.ts';
import { every, steps } from '../../testdata/programs.ts';
import { prepareScan } from '../../testdata/scan-in-memory.ts';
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

test.each([3, 6])('a tick that only the first %i runs have leaves no case undecided', async (count) => {
  let runs = 0;
  const enqueue: Program = function* () {
    runs += 1;
    yield ['set', 'jobs', 1];
  };
  const worker = every(1_000, function* () {
    if (runs <= count) yield ['get', 'jobs'];
    if (yield ['take', 'jobs']) yield ['push', 'n'];
  });
  const scan = await prepareScan([enqueue, steps(['push', 'n'])], { workers: { worker }, only: 'the job of' });
  expect(await scan()).toEqual({ symptoms: [], undecided: [] });
  expect(scan.events.map(({ type }) => type)).toContain('schedule');
});
