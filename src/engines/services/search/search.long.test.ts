import { describe, expect, test } from 'vitest';
import { type DeviationKind, exchangesOf } from '../model/schedule.ts';
import type { Program, State, Step } from '../testdata/memory-testbed.ts';
import {
  calledTwice,
  enqueue,
  every,
  FAULTS,
  increment,
  lostUpdate,
  MINUTE,
  notCalled,
  passes,
  relay,
  resultOf,
  steps,
  succeeds,
} from '../testdata/programs.ts';
import { executionInMemory, type Service, search } from '../testdata/search-in-memory.ts';
import type { SearchRecord } from './search-record.ts';

describe.each(['quick', 'full'] as const)('a %s search finds', (depth) => {
  test.each<[string, Service]>([
    ['switch A db set n', { actions: [increment, increment], finally: lostUpdate }],
    [
      'split A db claim n',
      { actions: [steps(['claim', 'n']), steps(['claim', 'n'])], never: ({ data }) => data.n === 2 },
    ],
    ['serial', { actions: [steps(['set', 'n', 1]), steps(['set', 'n', 2])], finally: ({ data }) => data.n === 1 }],
    ['serial', { actions: [steps(['set', 'n', 1], ['set', 'n', 2])], never: ({ data }) => data.n === 1 }],
    [
      'switch A request POST /p1',
      {
        actions: [[steps(['call', '/a']), steps(['call', '/c'])], steps(['call', '/b'])],
        never: ({ calls }) => calls.join() === '/a,/b,/c',
      },
    ],
    [
      'overtake A db set a',
      {
        actions: [
          function* (process) {
            yield ['spawn', steps(['set', 'a', 1])(process)];
            yield ['set', 'b', 1];
          },
        ],
        never: ({ data }) => data.b === 1 && !data.a,
      },
    ],
    [
      'overtake A db set row',
      {
        actions: [steps(['set', 'jobs', 1], ['set', 'row', 1])],
        background: every(1_000, relay),
        never: ({ data, calls }) => calls.length > 0 && !data.row,
      },
    ],
  ])('%s', async (expected, service) => {
    expect(resultOf(await search(service, { depth }))).toBe(expected);
  });

  const chargeOnce: Program = function* () {
    if (yield ['get', 'cache']) return;
    yield ['call', '/charge'];
    yield ['set', 'cache', 1];
  };
  const fallingBack = (first: Step, second: Step): Program =>
    function* () {
      if (!(yield* succeeds(first))) yield* succeeds(second);
    };
  const leased: Program = function* ({ now }) {
    while ((yield ['get', 'lease']) > now()) yield ['sleep', 100];
    yield ['set', 'lease', now() + 30_000];
    const startMs = now();
    yield ['call', '/work'];
    yield ['set', 'expired', Number(now() > startMs + 30_000)];
  };

  test.each<[string, Service]>([
    ['lose-response A api call /charge', { actions: [chargeOnce], never: calledTwice }],
    ['lose-request A db set cache', { actions: [chargeOnce], never: calledTwice }],
    ['error-after-effect A api call /charge', { actions: [chargeOnce], never: calledTwice }],
    ['client-timeout A api call /charge', { actions: [chargeOnce], never: calledTwice }],
    ['kill A api call /charge', { actions: [chargeOnce], never: calledTwice }],
    ['evict A db get cache', { actions: [[chargeOnce, chargeOnce]], never: calledTwice }],
    ['error w api call /send', { actions: [enqueue], workers: { w: every(1_000, relay) }, finally: notCalled }],
    ['kill w db take jobs', { actions: [enqueue], workers: { w: every(1_000, relay) }, finally: notCalled }],
    ['outage A api call /a', { actions: [fallingBack(['call', '/a'], ['call', '/a'])], finally: notCalled }],
    ['outage A db set n', { actions: [fallingBack(['set', 'n', 1], ['set', 'n', 1])], finally: lostUpdate }],
    [
      'late A api call /do',
      {
        actions: [fallingBack(['call', '/do', 5_000], ['call', '/undo'])],
        never: ({ calls }) => calls.join() === '/undo,/do',
      },
    ],
    ['pause A api call /work', { actions: [leased], never: ({ data }) => data.expired === 1 }],
  ])('%s', async (expected, service) => {
    const record = await search(service, { depth, faults: [expected.split(' ')[0] as DeviationKind] });
    expect(resultOf(record)).toBe(expected);
    expect(resultOf(await search(service, { depth }))).toBe('holds');
    const { schedule } = record.failure!.run;
    const scenario = {
      ...schedule,
      deviations: schedule.deviations.map(({ kind, actor, at, occurrence }) => ({ kind, actor, at, occurrence })),
    };
    expect(await search(service, { scenario, runs: 2 })).toMatchObject({ failures: 2, planned: 2 });
  });

  test('a race on the memory of one process', async () => {
    const note = (id: number): Program =>
      function* ({ memory }) {
        memory.user = id;
        yield ['get', 'x'];
        yield ['set', `note${id}`, memory.user];
      };
    const service: Service = { actions: [note(1), note(2)], never: ({ data }) => data.note1 === 2 };
    expect(resultOf(await search({ ...service, plan: { hasSeparateReplicas: true } }, { depth }))).toBe('holds');
    const record = await search(service, { depth });
    expect(record).toMatchObject({ failure: { run: { schedule: { isShared: true } } } });
    expect(
      exchangesOf(record.failure!.run.events)
        .map(({ actor }) => actor)
        .join(''),
    ).toBe('ABBBBAA');
  });
});

test('a mutex in memory protects only a single replica', async () => {
  const guarded: Program = function* ({ memory }) {
    while (memory.isBusy) yield ['sleep', 20];
    memory.isBusy = 1;
    yield* increment();
    memory.isBusy = 0;
  };
  const service = { actions: [guarded, guarded], finally: lostUpdate };
  expect(resultOf(await search(service))).toMatch(/^switch /);
  expect(resultOf(await search({ ...service, plan: { hasOneReplica: true } }))).toBe('holds');
});

test('requests that block each other for ever are a violation', async () => {
  const both = (a: string, b: string) => steps(['lock', a], ['lock', b], ['unlock', a], ['unlock', b]);
  const { failure } = await search({ actions: [both('m', 'n'), both('n', 'm')], finally: passes });
  expect(failure?.run.violation).toMatchObject({ kind: 'hang', actors: ['A', 'B'] });
});

test('without checks, an interleaving is compared with the serial orders', async () => {
  expect((await search({ actions: [increment, increment] })).failure?.run.violation?.when).toBe('serial');
  expect(resultOf(await search({ actions: [steps(['push', 'a'], ['push', 'b']), steps(['push', 'b'])] }))).toBe(
    'holds',
  );
});

describe('time', () => {
  /** Like node-cron, it skips a run that is late. */
  const cron = (periodMs: number, job: Program): Program =>
    function* (process) {
      for (;;) {
        const dueMs = (Math.floor(process.now() / periodMs) + 1) * periodMs;
        yield ['sleep', dueMs - process.now()];
        if (process.now() - dueMs < 1_000) yield* job(process);
      }
    };
  const longJob = (ms: number): Program =>
    every(1_000, function* ({ now }) {
      if (!(yield ['take', 'jobs'])) return;
      for (let left = ms, last = now(); left > 0; left -= 5_000, last = now()) {
        yield ['sleep', 5_000];
        yield ['set', 'expired', Number(now() - last > 30_000)];
      }
    });
  const counting = (polls: number): Program =>
    every(1_000, function* ({ memory }) {
      memory.polls = (yield ['get', 'jobs']) && (memory.polls ?? 0) + 1;
      if (memory.polls >= polls) yield* relay();
    });

  test.each<[string, string, Omit<Service, 'actions'>]>([
    ['a cron job runs on time', 'holds', { workers: { w: cron(7 * MINUTE, relay) }, finally: notCalled }],
    [
      'a cron job has a bug',
      'serial',
      { workers: { w: cron(7 * MINUTE, relay) }, never: (state) => !notCalled(state) },
    ],
    ['a worker counts 2,000 polls', 'holds', { workers: { w: counting(2_000) }, finally: notCalled }],
    ['a worker never takes the job', 'serial', { workers: { w: counting(Infinity) }, finally: notCalled }],
    [
      'a long job renews its lease',
      'holds',
      { workers: { w: longJob(20 * MINUTE) }, never: ({ data }) => data.expired === 1 },
    ],
    [
      'a job outlasts the exact clock',
      'skipped heartbeats of w',
      { workers: { w: longJob(600 * MINUTE) }, never: ({ data }) => data.expired === 1 },
    ],
  ])('%s: %s', async (_, expected, service) => {
    expect(resultOf(await search({ actions: [enqueue], ...service }))).toContain(expected);
  });

  test('a request meets its deadline, also if a check requires that', async () => {
    const pages: Program = function* ({ now }) {
      const startMs = now();
      for (let page = 0; page < 30; page++) yield ['sleep', 10];
      if (now() > startMs + 10_000) return 504;
      return void (yield ['push', 'n']);
    };
    expect(resultOf(await search({ actions: [pages], finally: ({ data }) => !data.n }))).toBe('holds');
  });

  const reminder: Program = function* (process) {
    yield* increment();
    yield ['spawn', steps(['sleep', 600 * MINUTE], ['call', '/remind'])(process)];
  };

  test('a late timer is not blamed on a fault', async () => {
    const service = { actions: [reminder], never: (state: State) => !notCalled(state) };
    const deviations = [{ kind: 'lose-request', actor: 'A', at: 'get', occurrence: 1 } as const];
    expect(resultOf(await search(service, { faults: FAULTS }))).toBe('serial');
    expect(resultOf(await search(service, { scenario: { order: ['A'], deviations } }))).toBe('serial');
  });

  test('every schedule waits for the latest work of the serial orders', async () => {
    const record = await search({
      actions: [reminder, reminder],
      never: (state) => calledTwice(state) && lostUpdate(state),
    });
    expect(resultOf(record)).toBe('switch A db set n');
  });
});

describe('processes', () => {
  const once = (first: Program, rest = steps(['push', 'count'])): Program =>
    function* (process) {
      if (!process.memory.isWarm) yield* first(process);
      process.memory.isWarm = 1;
      yield* rest(process);
    };

  test('a declaration and a cached read restart nothing in a quick search, and get their faults last', async () => {
    const service = { actions: [once(steps(['get', 'option'], ['set', 'queue', 1]))], finally: passes };
    const [quick, full] = [
      await search(service, { depth: 'quick', faults: ['kill'] }),
      await search(service, { faults: ['error'] }),
    ];
    expect([resultOf(quick), quick.testbeds[0]?.deployments]).toEqual(['holds', 1]);
    expect([resultOf(full), full.deviations.get('error'), full.restarts.size]).toEqual(['holds', 3, 0]);
  });

  test('state in memory that hides work restarts them for each schedule', async () => {
    const record = await search(
      { actions: [once(steps(['call', '/charge']))], never: calledTwice },
      { depth: 'quick', faults: FAULTS },
    );
    expect([...record.restarts.keys()]).toContain('process A did not send "call /charge" in a second run');
    expect(resultOf(record)).toBe('lose-response A api call /charge');
  });

  test('work that only a fresh process does moves no poll', async () => {
    const worker: Program = function* (process) {
      yield ['spawn', steps(['sleep', MINUTE], ['push', 'recoveries'])(process)];
      yield* every(1_000, relay)(process);
    };
    const record = await search({ actions: [enqueue], workers: { worker }, finally: notCalled }, { faults: ['kill'] });
    expect(resultOf(record)).toBe('kill worker db take jobs');
  });

  test('a failure on reused processes is not reported', async () => {
    const wearing: Program = function* ({ memory }) {
      memory.uses = (memory.uses ?? 0) + 1;
      yield ['set', 'uses', memory.uses];
    };
    const record = await search({ actions: [wearing], never: ({ data }) => data.uses! > 3 }, { faults: ['pause'] });
    expect([resultOf(record), record.artifacts]).toEqual(['holds', 1]);
  });

  test('a failure that does not repeat is neither reported nor dropped', async () => {
    let runs = 0;
    const flaky: Program = (process) => steps(['set', 'n', ++runs])(process);
    expect(resultOf(await search({ actions: [flaky], never: ({ data }) => data.n === 1 }))).toBe('unconfirmed');
  });
});

describe('the plan', () => {
  const outbox = (reads: number, ...housekeeping: Step[]): Service => {
    const request = steps(
      ...Array.from({ length: reads }, (_, index): Step => ['get', `o${index}`]),
      ['get', 'jobs'],
      ['set', 'jobs', 1],
    );
    const worker: Program = function* (process) {
      yield ['spawn', every(5_000, steps(...housekeeping))(process)];
      yield* every(1_000, function* () {
        if (yield ['get', 'jobs']) yield* steps(['call', '/send'], ['set', 'jobs', 0])(process);
      })(process);
    };
    return { actions: [request, request], workers: { worker }, finally: notCalled };
  };
  const sorted = (...records: SearchRecord[]) => [...new Set(records.flatMap(({ covered }) => covered))].sort();

  test('unrelated reads and heartbeats add no quick schedule', async () => {
    const quick = (service: Service) => search(service, { depth: 'quick', faults: FAULTS });
    const base = await quick(outbox(2));
    expect([resultOf(base), base.missedPolls]).toEqual(['holds', 0]);
    expect((await quick(outbox(20))).schedules).toBe(base.schedules);
    expect((await quick(outbox(2, ['push', 'beats'], ['set', 'alive', 1]))).schedules).toBe(base.schedules);
  });

  test('threads, shards and a resumed search cover the schedules of one run', async () => {
    const run = (options = {}) => search(outbox(0), { faults: ['kill', 'outage', 'pause'], ...options });
    const whole = await run();
    const shards = [await run({ shard: { index: 1, count: 2 } }), await run({ shard: { index: 2, count: 2 } })];
    const stopped = await run({ hasBudget: (_: number, started: number) => started < 20 });
    const resumed = await run({ resume: JSON.parse(JSON.stringify(stopped.checkpoint())) });
    expect([whole, stopped, resumed].map(resultOf)).toEqual(['holds', 'stopped', 'holds']);
    for (const records of [shards, [resumed], [await run({ threads: 3 })]])
      expect(sorted(...records)).toEqual(sorted(whole));
    expect([resumed.schedules, resumed.deviations, whole.planned]).toEqual([
      whole.schedules,
      whole.deviations,
      sorted(whole).length,
    ]);
    // Both shards run the serial order on separate replicas and on a shared one.
    expect(shards[0]!.schedules + shards[1]!.schedules).toBe(whole.schedules + 2);
    expect(sorted(whole)).toEqual(expect.arrayContaining(sorted(await run({ depth: 'quick' }))));
  });

  test('several threads confirm no failure after the first', async () => {
    const run = async (threads: number) => {
      const execution = executionInMemory();
      const handler = steps(...Array.from({ length: 30 }, () => ['push', 'n'] as const));
      // The other testbeds have joined the search when it reaches the failing schedules.
      const isPreemptedLate = ({ trace }: State) => {
        const turn = trace.findIndex(({ actor }) => actor !== trace[0]!.actor);
        return turn > 15 && turn < 30;
      };
      const service = { actions: [handler, handler], finally: isPreemptedLate };
      const { failure } = await search(service, { ...execution, threads });
      const confirmations = execution.ledger.events.filter(
        ({ type, purpose }) => type === 'run' && purpose === 'confirmation',
      );
      return [failure!.run.schedule.deviations, confirmations.length];
    };
    expect(await run(4)).toEqual(await run(1));
  });

  test('a fault lands on the poll that finds the job, however many polls precede it', async () => {
    let backoffs = 0;
    const erratic: Program = function* () {
      for (;;) {
        yield* relay();
        yield ['sleep', [40, 700, 300, 90, 900][backoffs++ % 5]!];
      }
    };
    const service = {
      actions: [steps(['sleep', 9_000], ['set', 'jobs', 1])],
      workers: { erratic },
      finally: notCalled,
    };
    expect(resultOf(await search(service, { depth: 'quick', faults: ['kill'] }))).toBe('kill erratic db take jobs');
  });
});
