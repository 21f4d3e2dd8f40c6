import { expect, test } from 'vitest';
import type { Program, Routine } from '../../testdata/memory-testbed.ts';
import { every, increment, MINUTE, steps } from '../../testdata/programs.ts';
import { prepareScan } from '../../testdata/scan-in-memory.ts';

const PAIR = 'p0 and POST /p1';
const pairOf = (handler: Program): Program[] => [handler, (process) => handler(process)];
const PASSES = { symptoms: [], undecided: [] };

test('no worker runs, and no idle day passes, for the states of a serial order', async () => {
  let polls = 0;
  const worker = every(2_000, function* () {
    yield ['get', 'n'];
    polls += 1;
  });
  const handler = steps(['push', 'n'], ['push', 'm']);
  const scan = await prepareScan(pairOf(handler), { workers: { worker }, only: PAIR });
  const before = polls;
  expect(await scan()).toEqual(PASSES);
  expect(scan.events.map(({ type }) => type)).toContain('schedule');
  expect(polls).toBe(before);
});

function* vote(): Routine {
  yield ['push', 'ballots'];
  yield* increment();
}

test.each([
  { place: 'worker', repairs: true },
  { place: 'worker', repairs: false },
  { place: 'web process', repairs: true },
  { place: 'web process', repairs: false },
])('a job in the $place that runs after an hour clears a race: $repairs', async ({ place, repairs }) => {
  const job = every(1_000, function* ({ date }) {
    const [ballots, votes] = [yield ['get', 'ballots'], yield ['get', 'n']];
    if (repairs && ballots !== votes && date() > 60 * MINUTE) yield ['set', 'n', ballots];
  });
  const scan = await prepareScan(pairOf(vote), {
    ...(place === 'worker' ? { workers: { job } } : { background: job }),
    only: PAIR,
  });
  expect(await scan()).toMatchObject({ symptoms: repairs ? [] : [{ kind: 'race' }], undecided: [] });
});

test('a request that waits for its job gets the worker', async () => {
  const handler: Program = function* () {
    yield* increment();
    yield ['push', 'jobs'];
    yield ['pop', 'results'];
  };
  const worker = every(1_000, function* () {
    if (yield ['take', 'jobs']) yield ['push', 'results'];
  });
  const scan = await prepareScan(pairOf(handler), { workers: { worker }, only: PAIR });
  expect(await scan()).toMatchObject({ symptoms: [{ kind: 'race' }], undecided: [] });
});
