import { expect, test } from 'vitest';
import type { Data, Program, Routine, Step } from '../../testdata/memory-testbed.ts';
import { search } from '../../testdata/search-in-memory.ts';

const [OPEN, ACTIVE, DONE, CANCELLED] = [1, 2, 3, 4];
const COLUMNS = ['status', 'tries', 'lease', 'stop', 'shipped', 'progress', 'input', 'output'];
const SEED = {
  ...Object.fromEntries(COLUMNS.map((name) => [`job.${name}`, 0])),
  'wallet.credit': 50,
  'stock.count': 9,
};

type Condition = (data: Data) => boolean;
type Values = Record<string, number | ((old: number, data: Data) => number)>;

/** One transaction, which returns whether its condition held. */
function update(values: Values, condition?: Condition): Step {
  const tables = new Set([...Object.keys(values).map((key) => key.split('.')[0]), ...(condition ? ['job'] : [])]);
  const steps = (data: Data): boolean => {
    if (condition?.(data) === false) return false;
    const old = { ...data };
    for (const [key, value] of Object.entries(values))
      data[key] = typeof value === 'number' ? value : value(old[key]!, old);
    return true;
  };
  return ['transact', [...tables].join(' '), steps];
}

const plus = (amount: number) => (old: number) => old + amount;
const is =
  (...states: number[]): Condition =>
  (data) =>
    states.includes(data['job.status']!);
const read = (column: string): Step => ['transact', 'job', (data) => data[`job.${column}`]];
const REFUND = { 'wallet.credit': plus(10) };
const CLAIM = { 'job.status': ACTIVE, 'job.tries': plus(1), 'job.lease': 60 };
const CALL: Step = ['call', '/print'];
const FINISH = update({ 'job.status': DONE, 'job.lease': 0 }, is(ACTIVE));
const OVERWRITE = update({ 'job.status': DONE, 'job.lease': 0 });
const RELEASE = update({ 'job.lease': 0 });

const request = (values: Values, condition?: Condition): Program =>
  function* () {
    return (yield update(values, condition)) ? 200 : 409;
  };
const cancel = request({ 'job.status': CANCELLED, ...REFUND }, is(OPEN, ACTIVE));
const stop = request({ 'job.stop': 1 }, is(OPEN, ACTIVE));
const restock = (...states: number[]): Program =>
  request({ 'job.status': CANCELLED, 'stock.count': (old, data) => old + Number(is(...states)(data)) });
const inOrder = (...steps: Step[]) =>
  function* (): Routine {
    for (const step of steps) yield step;
  };
const ifCancelled = (...steps: Step[]) =>
  function* (): Routine {
    yield CALL;
    if (!(yield FINISH)) yield* inOrder(...steps, RELEASE)();
  };
const inSteps = (end: Step[]) =>
  function* (): Routine {
    for (let step = 1; step <= 3 && (yield read('status')) === ACTIVE; step++) yield update({ 'job.progress': step });
    yield* inOrder(...end)();
  };

/** A cancellation undoes both calls of a finished job. A running job stops before its second call. */
function* cancelOrUndo(): Routine {
  if (yield update({ 'job.status': CANCELLED }, is(OPEN, ACTIVE))) return;
  yield* inOrder(update({ 'job.status': CANCELLED }), ['call', '/recall'], ['call', '/void'])();
}
const twoCalls = (afterFirst: Step[], afterSecond: Step[]) =>
  function* (): Routine {
    yield CALL;
    if ((yield read('status')) !== ACTIVE) return yield* inOrder(...afterFirst, RELEASE)();
    yield ['call', '/ship'];
    if (!(yield FINISH)) yield* inOrder(...afterSecond, RELEASE)();
  };
const VOID: Step = ['call', '/void'];

async function judge(second: Program, work: () => Routine, claim: Values = {}, isStrict = false): Promise<string> {
  function* submit(): Routine {
    yield update({ 'job.status': OPEN, 'job.input': 7 });
    yield ['push', 'queue'];
  }
  function* worker(): Routine {
    while (yield ['pop', 'queue']) if (yield update({ ...CLAIM, ...claim }, is(OPEN))) yield* work();
  }
  const record = await search({ actions: [[submit, second]], workers: { worker }, seed: SEED, plan: { isStrict } });
  return record.failure ? 'violated' : [...record.notes.keys()].join();
}

type Case = [name: string, request: Program, job: () => Routine, claim?: Values];

test.each<Case>([
  ['stops and leaves its lease', cancel, inOrder(CALL, FINISH)],
  ['stops and releases its lease', cancel, inOrder(CALL, FINISH, RELEASE)],
  ['can be cancelled only while it runs', request({ 'job.status': CANCELLED }, is(ACTIVE)), inOrder(FINISH)],
  ['compensates for its call', cancel, ifCancelled(['call', '/void'])],
  ['stops between two steps', request({ 'job.status': CANCELLED }), twoCalls([], [])],
  ['stops between two steps, and undoes the first', cancelOrUndo, twoCalls([VOID], [['call', '/recall'], VOID])],
  ['completes its current step', cancel, inSteps([FINISH, RELEASE])],
  ['has its reservation undone', restock(ACTIVE, DONE), inOrder(FINISH), { 'stock.count': plus(-1) }],
  [
    'skips its second call',
    cancel,
    function* () {
      yield CALL;
      if ((yield read('status')) === ACTIVE) yield ['call', '/mail'];
      yield* inOrder(FINISH, RELEASE)();
    },
  ],
  [
    'obeys a flag that only a running job gets',
    request(
      { 'job.stop': (_, data) => Number(is(ACTIVE)(data)), 'job.status': (old) => (old === OPEN ? CANCELLED : old) },
      is(OPEN, ACTIVE),
    ),
    inOrder(CALL, update({ 'job.status': (_, data) => (data['job.stop'] ? CANCELLED : DONE), 'job.lease': 0 })),
  ],
])('an interrupted job that %s is a note', async (_, second, work, claim) => {
  expect(await judge(second, work, claim)).toBe('job-in-progress');
});

test.each<Case>([
  ['overwrites the status', cancel, inOrder(CALL, OVERWRITE)],
  ['overwrites the status after its steps', cancel, inSteps([OVERWRITE])],
  ['completes in a column of its own', cancel, inOrder(FINISH, update({ 'job.shipped': 1 }))],
  ['completes in a table of its own', cancel, inOrder(FINISH, RELEASE, update({ 'stock.count': plus(-1) }))],
  ['stops between two steps, and keeps the first', cancelOrUndo, twoCalls([], [['call', '/recall'], VOID])],
  ['refunds again', cancel, ifCancelled(update(REFUND))],
  ['repeats its call', cancel, ifCancelled(CALL)],
  ['compensates twice', cancel, ifCancelled(['call', '/void'], ['call', '/void'])],
  ['keeps a reservation that every order undoes', restock(DONE), inOrder(FINISH), { 'stock.count': plus(-1) }],
  [
    'misses a flag',
    stop,
    function* () {
      yield update({ 'job.status': (yield read('stop')) ? CANCELLED : DONE, 'job.lease': 0 });
    },
  ],
  [
    'completes with stale input',
    request({ 'job.input': 8 }, is(OPEN, ACTIVE)),
    inOrder(FINISH),
    { 'job.output': (_, data) => data['job.input']! },
  ],
  [
    'makes a call that the request undoes only after the job',
    function* () {
      if (yield update({ 'job.status': CANCELLED }, is(OPEN, ACTIVE))) return;
      yield* inOrder(update({ 'job.status': CANCELLED }), ['call', '/void'])();
    },
    inOrder(CALL, FINISH),
  ],
  [
    'begins after the request has checked it',
    function* () {
      if ((yield read('status')) !== OPEN) return 409;
      yield update({ 'job.status': CANCELLED });
      return 200;
    },
    inOrder(CALL, ['sleep', 5_000], FINISH),
  ],
])('a job that %s is a violation', async (_, second, work, claim) => {
  expect(await judge(second, work, claim)).toBe('violated');
});

test('a strict test fails on the note', async () => {
  expect(await judge(cancel, inOrder(CALL, FINISH, RELEASE), {}, true)).toBe('violated');
});
