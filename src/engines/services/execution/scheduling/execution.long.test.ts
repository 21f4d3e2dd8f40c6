import { describe, expect, test } from 'vitest';
import type { Escape } from '../../../../kernel/services/testbed.ts';
import type { Deviation } from '../../model/schedule.ts';
import { escapeRequirements } from '../../oracles/escapes.ts';
import { MemoryTestbed, type Program, type Step } from '../../testdata/memory-testbed.ts';
import {
  enqueue,
  every,
  increment,
  MINUTE,
  notCalled,
  passes,
  relay,
  resultOf,
  steps,
  succeeds,
} from '../../testdata/programs.ts';
import { action } from '../../testdata/runs.ts';
import { type Service, search } from '../../testdata/search-in-memory.ts';

const crashing = (...before: Step[]): Program =>
  function* (process) {
    yield* steps(...before)(process);
    throw new Error('crash');
  };

/** The work of a scenario, as `actor statement@seconds`, and the time at which the run ended. */
async function timeline(service: Service, ...written: Partial<Deviation>[]): Promise<string> {
  const deviations = written.map((each) => ({ actor: 'A', occurrence: 1, ...each }) as Deviation);
  const order = ['A', 'B'].slice(0, service.actions.length);
  const { events, missed } = (await search({ finally: passes, ...service }, { scenario: { order, deviations } }))
    .shown!;
  const lines = events.flatMap((event) => {
    if (event.kind === 'clock') return event === events.at(-1) ? `end@${(event.atMs + event.ms) / 1_000}` : [];
    if (
      event.kind === 'deviation' ||
      (event.kind === 'exchange' && (!event.isSignificant || event.role !== 'round-trip'))
    )
      return [];
    const what = event.kind === 'exchange' ? `${event.name}${event.fault ? '!' : ''}` : event.kind;
    return `${event.actor} ${what}@${event.atMs / 1_000}`;
  });
  return [...lines, ...missed.map(({ kind }) => `missed ${kind}`)].join(', ');
}

describe('the timeline of a deviation', () => {
  const write = steps(['push', 'a']);
  const call = steps(['call', '/a']);
  const undoing: Program = function* () {
    if (!(yield* succeeds(['call', '/do', 5_000]))) yield ['call', '/undo'];
  };
  const worker = { actions: [steps(['set', 'jobs', 1], ['push', 'a'])], workers: { w: every(3_000, relay) } };
  const pollsFirst = { kind: 'switch', at: 'set jobs', first: ['w'] } as const;

  test.each<[string, Service, ...Partial<Deviation>[]]>([
    ['A push a@30, B push a@30, end@90030', { actions: [steps(['sleep', 30_000], ['push', 'a']), write] }],
    ['B push a@0, A push a@0, end@60', { actions: [write, write] }, { kind: 'switch', at: 'push' }],
    ['A push a@0, end@60, missed switch', { actions: [write] }, { kind: 'switch', at: 'push' }],
    [
      'A claim a@0, A push a@0, end@60, missed split',
      { actions: [steps(['claim', 'a'])] },
      { kind: 'split', at: 'claim' },
    ],
    ['A push a@0.1, end@60.1, missed overtake', { actions: [write] }, { kind: 'overtake', at: 'push' }],
    ['A push a@0, end@900, missed evict', { actions: [write] }, { kind: 'evict', at: 'push' }],
    ['A push a@0, end@900, missed kill', { actions: [write] }, { kind: 'kill', at: 'push', occurrence: 2 }],
    ['A push a!@0, A kill@0, A push a@0, end@900', { actions: [write] }, { kind: 'kill', at: 'push' }],
    ['B push a@360, A push a@420, end@1320', { actions: [write, write] }, { kind: 'pause', at: 'push' }],
    ['B push a@7, A push a@67, end@967', { actions: [write, write] }, { kind: 'pause', at: 'push', pauseMs: 7_000 }],
    ['A push a!@0, A push a@105, end@1005', { actions: [write] }, { kind: 'outage', at: 'push' }],
    [
      'A call /a!@0, A call /a!@0, A call /a!@1, A call /a@105, end@1005',
      { actions: [call] },
      { kind: 'outage', at: 'call' },
    ],
    [
      'A call /a!@0, A call /a!@0, A call /a@1.5, end@901.5',
      { actions: [call] },
      { kind: 'outage', at: 'call', pauseMs: 500 },
    ],
    ['A push a!@0, A push a@105, end@1005', { actions: [write] }, { kind: 'outage-after-effect', at: 'push' }],
    ['A call /undo@5, A call /do@7, end@907', { actions: [undoing] }, { kind: 'late', at: '/do' }],
    ['A call /a@360.1, end@1260.1', { actions: [call] }, { kind: 'late', at: 'call' }],
    ['A push a@0, A push a@0, end@900', { actions: [write] }, { kind: 'client-timeout', at: 'push' }],
    [
      'A push a@0, end@900, missed client-timeout',
      { actions: [write], plan: { retry: { attempts: 1, statuses: [] } } },
      { kind: 'client-timeout', at: 'push' },
    ],
    [
      'A set jobs@0, w take jobs@3, w call /send@3, A push a@3',
      worker,
      pollsFirst,
      { ...pollsFirst, at: 'push', pauseMs: 5_000 },
    ],
    [
      'A set jobs@0, A push a@2, w take jobs@3, w call /send@3',
      worker,
      pollsFirst,
      { ...pollsFirst, at: 'push', pauseMs: 2_000 },
    ],
  ])('%s', async (expected, service, ...deviations) => {
    expect(await timeline(service, ...deviations)).toBe(expected);
  });
});

describe('a service that cannot be tested', () => {
  const log = () => [
    { actor: 'A', text: 'web' },
    { actor: 'w', text: 'jobs' },
  ];
  const setup = (save = {}) => ({ setup: action('A', { path: '/p0', save }).requests });

  test.each<[object, Partial<Service>]>([
    [
      { message: 'the worker w ended at startup with exit code 1', path: 'field workers.w', received: 'jobs' },
      { workers: { w: crashing(['sleep', 1_500]) }, testbed: { log } },
    ],
    [
      {
        message: 'the service ended at startup with exit code 1',
        received: 'no output',
        nextStep: expect.stringContaining('TLS'),
      },
      { background: crashing(), testbed: { demandsTls: () => true } },
    ],
    [
      {
        message: 'the service never listened on its port',
        path: 'field service',
        nextStep: expect.stringContaining('PORT'),
      },
      { testbed: { isListening: async () => false } },
    ],
    [
      {
        message: 'setup failed: the response to POST /p0 was an error',
        received: '500 {}\nweb',
        nextStep: expect.stringContaining('Correct'),
      },
      { actions: [crashing()], plan: setup(), testbed: { log } },
    ],
    [{ message: 'setup failed: POST /p0 got no response' }, { actions: [steps(['pop', 'q'])], plan: setup() }],
    [{ message: 'setup failed: the response to POST /p0 had no field id to save' }, { plan: setup({ id: 'id' }) }],
    [{ message: 'the check "never" fails before any action has run', received: '{}' }, { never: () => true }],
  ])('fails with %o', async (failure, service) => {
    await expect(search({ actions: [increment], ...service })).rejects.toMatchObject({ failure });
  });

  const poisoned: Program = function* () {
    while (!(yield ['get', 'jobs'])) yield ['sleep', 1_000];
    throw new Error('crash');
  };
  const endless: Program = function* () {
    for (;;) yield ['push', 'n'];
  };

  test.each<[string, Partial<Service>]>([
    ['w kept exiting (exit code 1)', { workers: { w: poisoned } }],
    ['the actors were still working', { actions: [(process) => steps(['spawn', endless(process)])(process)] }],
    ['B had not responded after a day', { actions: [enqueue, steps(['pop', 'q'])] }],
    ['a table was still locked after a day', { testbed: { isLocked: async () => true } }],
    ['cannot fire the timers of rust', { finally: notCalled, testbed: { realTimePrograms: () => ['rust'] } }],
  ])('has no result because %s', async (reason, service) => {
    expect(resultOf(await search({ actions: [enqueue], finally: passes, ...service }))).toContain(reason);
  });

  test('a process restarts with backoff', async () => {
    const lines = await timeline({ actions: [enqueue], workers: { w: poisoned } });
    expect(lines.match(/(?:exit|restart)@\d+/g)?.join(' ')).toBe(
      'exit@0 restart@0 exit@0 restart@30 exit@30 restart@900 exit@900 restart@43200 exit@43200',
    );
  });

  const access = (kind: Escape['kind'], fields = {}) =>
    ({ kind, process: 'A', target: 'x', allowance: 'allow', ...fields }) as Escape;

  test.each<[RegExp, Escape[]]>([
    [/^A tried to reach x and was refused: make it.*`allow`\.$/, [access('connection'), access('connection')]],
    [
      /x, the address in \.env:1, and was refused: add `env` to/,
      [access('connection', { source: '.env:1', replacement: 'env' })],
    ],
    [/^A tried to change x.* refused: y\.$/, [access('protected-file'), access('connection', { target: 'y' })]],
    [
      /^A tried to change.*: 1, 2, 3, 4, 5 and 1 more\.$/,
      [0, 1, 2, 3, 4, 5, 6].map((n) => access('protected-file', { target: `${n}` })),
    ],
    [/^A could not be inspected/, [access('uninspectable')]],
    [/^serial$/, [access('actor-call')]],
    [/^serial$/, [access('shared-file')]],
  ])('with a violation and an escape gives %s', async (expected, escapes) => {
    expect(
      resultOf(await search({ actions: [enqueue], finally: notCalled, testbed: { escapes: () => escapes } })),
    ).toMatch(expected);
    const kinds = new Set(escapes.map(({ kind }) => kind));
    expect(escapeRequirements(escapes)).toMatchObject([...kinds].map(() => ({ isMet: false })));
  });
});

describe('between schedules', () => {
  const workers = { w: every(1_000, relay) };

  test.each<[string, Service]>([
    ['seed', { actions: [], seed: { jobs: 1 } }],
    ['seed, with an action', { actions: [increment], seed: { jobs: 1 } }],
    ['setup', { actions: [enqueue], plan: { actions: [], setup: action('A', { path: '/p0' }).requests } }],
  ])('the jobs of the %s are left for the search', async (_, service) => {
    expect(resultOf(await search({ ...service, workers, finally: notCalled }, { faults: ['kill'] }))).toBe(
      'kill w db take jobs',
    );
  });

  test('only a worker whose loop has died is restarted', async () => {
    const fragile: Program = function* (process) {
      yield ['spawn', every(5_000, steps(['set', 'alive', 1]))(process)];
      while (yield* succeeds(['pop', 'jobs'])) yield* succeeds(['call', '/send']);
    };
    const startsOf = async (w: Program) => {
      const record = await search(
        { actions: [enqueue], workers: { w }, finally: passes },
        { depth: 'quick', faults: ['lose-response', 'pause'] },
      );
      return [resultOf(record), record.testbeds[0]?.starts.join('')];
    };
    expect([await startsOf(workers.w), await startsOf(fragile)]).toEqual([
      ['holds', 'Aw'],
      ['holds', 'Aww'],
    ]);
  });

  test('a failed reset leads to a new deployment, and is counted', async () => {
    const record = await search({
      actions: [increment],
      never: ({ data }) => data.n === 2,
      testbed: { restore: async () => false },
    });
    expect([
      resultOf(record),
      record.restarts.of('the stores could not be reset'),
      record.testbeds[0]?.deployments,
    ]).toEqual(['holds', 1, 3]);
  });

  test('a request that waits for a later action lets it start after a minute', async () => {
    expect(await timeline({ actions: [steps(['pop', 'q']), steps(['push', 'q'])] })).toContain(
      `B push q@${MINUTE / 1_000}`,
    );
  });
});

test('on a shared replica, a round trip after a sleep belongs to the request that is still open', async () => {
  const actions = [steps(['push', 'a']), steps(['sleep', 1_000], ['push', 'b'])];
  expect(await timeline({ actions, plan: { hasOneReplica: true } })).toBe('A push a@0, B push b@1, end@90001');
});

test('a silent process with a wall-clock timer restarts for the exact clock, but not for each schedule', async () => {
  const restartsOf = async (job: Program) => {
    let restores = 0;
    const testbed = {
      staleSchedulers: () => ['A', 'B'],
      async restore(this: MemoryTestbed) {
        return (await MemoryTestbed.prototype.restore.call(this)) && restores++ > 0;
      },
    };
    const { testbeds } = await search({
      actions: [increment, increment],
      background: every(MINUTE, job),
      finally: passes,
      testbed,
    });
    return testbeds[0]!.starts.filter((actor) => actor === 'B').length - 1;
  };
  expect(await restartsOf(steps())).toBe(2);
  expect(await restartsOf(steps(['get', 'jobs']))).toBeGreaterThan(5);
});
