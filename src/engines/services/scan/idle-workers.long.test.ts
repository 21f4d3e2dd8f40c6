/** Compares scans that suspend their workers with scans in which the workers always run. */
import { expect, test } from 'vitest';
import type { Program, Routine } from '../testdata/memory-testbed.ts';
import { every, increment, MINUTE, steps } from '../testdata/programs.ts';
import { prepareScan } from '../testdata/scan-in-memory.ts';
import { search } from '../testdata/search-in-memory.ts';

const HOUR = 60 * MINUTE;

const HANDLERS: Record<string, Program> = {
  'loses an update': increment,
  'is atomic': steps(['push', 'n']),
  'enqueues a job': steps(['set', 'jobs', 1]),
  'publishes a job only between two writes': steps(['set', 'jobs', 1], ['set', 'jobs', 0], ['push', 'n']),
  *'enqueues a job only when it is repeated'() {
    if (yield ['push', 'n']) yield ['set', 'jobs', 1];
  },
};

const JOBS: Record<string, Program> = {
  'reads other data': steps(['get', 'other']),
  *'sends a job without claiming it'() {
    if (yield ['get', 'jobs']) {
      yield ['call', '/send'];
      yield ['set', 'jobs', 0];
    }
  },
  *'resets the counter'() {
    if (yield ['get', 'n']) yield ['set', 'n', 0];
  },
};

const scan = (handler: Program, worker: Program, suspends: boolean) =>
  prepareScan([handler], { workers: { w1: worker, w2: worker }, suspends });

test('suspended workers change no finding', async () => {
  const verdicts = new Set<boolean>();
  for (const [request, handler] of Object.entries(HANDLERS))
    for (const [name, job] of Object.entries(JOBS))
      for (const periodMs of [2_000, HOUR]) {
        const resultOf = async (suspends: boolean) => (await scan(handler, every(periodMs, job), suspends))();
        const expected = await resultOf(false);
        expect(await resultOf(true), `a request ${request}, and a worker ${name} every ${periodMs} ms`).toEqual(
          expected,
        );
        verdicts.add(expected.symptoms.length > 0);
      }
  expect(verdicts.size).toBe(2);
});

test('the periodic writes of a worker are no job of a request', async () => {
  const worker = every(2_000, steps(['get', 'a'], ['get', 'b'], ['set', 'heartbeat', 1]));
  const { cases } = await prepareScan([steps(['push', 'a']), steps(['push', 'b'])], { workers: { worker } });
  expect(cases.filter((name) => name.includes('the job of'))).toEqual([]);
  expect(cases).toContain('POST /p1 twice');
});

const counting = (key: string, polls: Record<string, number>): Program =>
  every(2_000, function* ({ name }) {
    yield ['get', key];
    polls[name] = (polls[name] ?? 0) + 1;
  });

test('a race is searched and confirmed with only the workers that read its data', async () => {
  const polls: Record<string, number> = {};
  const workers = { reader: counting('n', polls), other: counting('other', polls) };
  const finish = await prepareScan([increment, () => increment()], { workers, only: 'p0 and POST /p1' });
  const [before, starts] = [{ ...polls }, finish.testbed.starts.length];
  expect((await finish()).symptoms).toHaveLength(1);
  expect(polls.reader! - before.reader!).toBeGreaterThan(30);
  expect(polls.other).toBe(before.other);
  // The confirmation and the two serial orders, each with and without a pause for jobs, get fresh processes.
  expect(finish.testbed.starts.slice(starts)).toEqual(Array(5).fill(['A', 'B', 'reader']).flat());
});

test('a confirmation beside a suspended worker keeps what the startup of its fresh processes writes', async () => {
  let starts = 0;
  const background: Program = function* ({ memory, name }) {
    memory.id = ++starts;
    yield ['set', name, memory.id];
  };
  const handler: Program = function* ({ name, memory }) {
    if ((yield ['get', name]) !== memory.id) return 503;
    yield* increment();
    return 200;
  };
  const finish = await prepareScan([handler], { background, workers: { worker: counting('other', {}) } });
  expect(await finish()).toMatchObject({ symptoms: [{ kind: 'race' }], undecided: [] });
  expect(finish.testbed.starts.filter((actor) => actor === 'worker')).toHaveLength(1);
});

test('two testbeds confirm one violation once', async () => {
  const confirmations = async (threads: number) => {
    const finish = await prepareScan([increment, increment, increment]);
    const { symptoms } = await finish(threads);
    const { events } = finish.ledger;
    return [symptoms, events.filter(({ purpose, starts }) => purpose === 'confirmation' && starts > 0).length];
  };
  expect(await confirmations(3)).toEqual(await confirmations(1));
});

test('a scheduler that only enqueues jobs restarts for the exact clock, but not for each schedule', async () => {
  const beat = every(5_000, function* ({ memory, date }) {
    if (date() < (memory.next ?? 0)) return;
    memory.next = date() + 5_000;
    yield ['push', 'ticks'];
  });
  let jobs = 0;
  function* worker(): Routine {
    for (; ; jobs++) yield* [['pop', 'ticks'] as const, ['get', 'n'] as const];
  }
  const finish = await prepareScan([steps(['push', 'n'], ['push', 'm'])], { workers: { beat, worker } });
  const [starts, earlierJobs] = [finish.testbed.starts.length, jobs];
  expect(await finish()).toEqual({ symptoms: [], undecided: [] });
  const schedules = finish.events.filter(({ type }) => type === 'schedule').length;
  expect(schedules).toBeGreaterThan(2);
  expect(jobs - earlierJobs).toBeGreaterThan(schedules);
  expect(finish.testbed.starts.slice(starts)).toEqual(['beat']);
});

test.each([
  { key: 'n', suspends: true, restarts: false },
  { key: 'n', suspends: false, restarts: true },
  { key: 'other', suspends: false, restarts: false },
])(
  'a scheduler that reads $key, with suspension $suspends, restarts: $restarts',
  async ({ key, suspends, restarts }) => {
    let starts = 0;
    const worker: Program = (...args) => {
      starts += 1;
      return every(2_000, steps(['get', key]))(...args);
    };
    const pushes = [1, 2, 3].map(() => steps(['push', 'n']));
    const finish = await prepareScan(pushes, { workers: { worker }, suspends, only: ' and POST' });
    finish.housekeeping.schedulers.add('worker');
    const before = starts;
    expect(await finish()).toEqual({ symptoms: [], undecided: [] });
    expect(starts > before).toBe(restarts);
  },
);

test.each([
  { changes: 'nothing', keepsCount: false, isShort: true },
  { changes: 'a counter', keepsCount: true, isShort: false },
])('a daily job that changes $changes ends a run within days: $isShort', async ({ keepsCount, isShort }) => {
  function* handler(): Routine {
    yield ['push', 'n'];
    yield ['spawn', dailyJobs()];
  }
  function* dailyJobs(): Routine {
    for (let id = 1; id <= 10; id++) {
      yield ['sleep', 24 * HOUR];
      yield ['set', 'job', id];
      if (!keepsCount) yield ['set', 'job', 0];
    }
  }
  let days: number | undefined;
  await search(
    { actions: [handler] },
    { bound: 0, onProgress: ({ shown }) => (days ??= shown!.events.at(-1)!.atMs / (24 * HOUR)) },
  );
  expect(days! < 3).toBe(isShort);
});

test('a request may be refused after the job of another, as in a serial order that waits for it', async () => {
  function* pay(): Routine {
    yield ['call', '/attempt'];
    return (yield ['get', 'closed']) ? 409 : 200;
  }
  const worker = every(1_000, function* () {
    if (yield ['take', 'jobs']) yield ['set', 'closed', 1];
  });
  const cancel = steps(['push', 'jobs'], ['set', 'cache', 1]);
  const scan = await prepareScan([pay, cancel], { workers: { worker }, only: 'p0 and POST /p1' });
  expect(await scan()).toEqual({ symptoms: [], undecided: [] });
  expect(scan.events.filter(({ type }) => type === 'schedule').length).toBeGreaterThan(0);
});
