import { expect, test } from 'vitest';
import { maskTimesAndTokens, maskValues } from '../../model/masks.ts';
import type { Exchange } from '../../model/schedule.ts';
import { statement } from '../../testdata/runs.ts';
import { Housekeeping } from './housekeeping.ts';
import { Progress } from './progress.ts';

const sent = (text: string, fields: Partial<Exchange> = {}) => statement('w', text, 't', fields);
const every = (ms: number, text: string, fields: Partial<Exchange> = {}) =>
  [1, 2, 3].map((count) => sent(text, { atMs: count * ms, ...fields }));

test('masks remove what varies between runs, and keep names', () => {
  expect(maskValues('/v1/abc1/ab1/42 findOrdersByCustomer aBcDefGhijKlmnop PAYMENT_REQUIRED_NOW aBcD')).toBe(
    '/v1/?/ab1/? findOrdersByCustomer ? PAYMENT_REQUIRED_NOW aBcD',
  );
  expect(
    maskTimesAndTokens('42 2030-01-02T03:04:05 1798422680.5 0123456789abcdef:7 aBcDefGhijKlmnop findOrdersByCustomer'),
  ).toBe('42 ? ? ? ? findOrdersByCustomer');
});

test('a statement is routine if its reply recurs, or counts', () => {
  const counter = every(60_000, 'incr').map((each, n) => ({ ...each, reply: `n ${n}` }));
  const { reply: _, ...waiting } = sent('pop', { wasBlocked: true });
  const idle = [
    ...every(5_000, 'get', { reply: '0' }),
    ...every(5_000, 'wait', { wasBlocked: true }),
    ...counter,
    ...every(0, 'burst'),
    ...every(1, 'twice', { wasBlocked: true }).slice(1),
    waiting,
  ];
  const learned = new Housekeeping(idle);
  expect(['get', 'incr', 'burst', 'twice', 'pop'].filter((text) => learned.isPeriodic(sent(text)))).toEqual([
    'get',
    'incr',
    'pop',
  ]);
  const replies = [
    ['get', '0'],
    ['get', '1'],
    ['incr', 'n 9'],
    ['incr', 'error'],
    ['burst', 'OK'],
  ] as const;
  expect(replies.map(([text, reply]) => learned.isRoutine(sent(text), reply))).toEqual([
    true,
    false,
    true,
    false,
    false,
  ]);
  expect(learned.polls.get('w')).toMatchObject([{ text: 'get' }]);
  expect(new Housekeeping(counter, false).isPeriodic(sent('incr'))).toBe(false);
});

test('one timeout of a blocking read is routine, if periodic jobs end its other waits', () => {
  const once = (reply: string, hasEffect: boolean) => sent('pop', { wasBlocked: true, hasEffect, reply });
  const ticks = every(5_000, 'pop', { wasBlocked: true, hasEffect: true, reply: 'tick' });
  const learned = new Housekeeping([...ticks, once('nil', false), once('job', true)]);
  expect(['tick', 'nil', 'job'].map((reply) => learned.isRoutine(sent('pop'), reply))).toEqual([true, true, false]);
});

test('loops that share a script differ by their arguments', () => {
  const script = { name: 'eval' };
  const learned = new Housekeeping([
    ...every(1, 'eval a 1', script),
    ...every(1, 'eval b', script),
    ...every(1, 'get'),
  ]);
  expect(
    [sent('eval a 2', script), sent('eval c', script), sent('get')].map((each) => learned.variantOf(each)),
  ).toEqual(['eval a ?', '', '']);
});

test('a second idle period shows the schedulers and the work of the startup', () => {
  const [beat, poll, job] = [every(60_000, 'push', { actor: 'beat' }), every(5_000, 'get'), every(60_000, 'run')];
  const first = [...beat, ...poll, ...job, ...every(7_200_000, 'vacuum', { actor: 'x' }), sent('init'), sent('seeded')];
  const after = (...second: Exchange[]) => {
    const learned = new Housekeeping(first);
    learned.compare(first, [sent('seeded'), ...second]);
    return [[...learned.schedulers], first.filter((each) => learned.isStartupWork(each)).map(({ text }) => text)];
  };
  expect(after(...beat, ...poll, ...job)).toEqual([[], ['init']]);
  expect(after(...poll)).toEqual([['beat'], ['init']]);
  expect(after(...beat, ...poll)).toEqual([['w'], ['init']]);
});

test('a read with a new measurement in each reply is routine, and so is a periodic write that finds nothing', () => {
  const ages = [5, 5, 5, 60, 600].map((age, index) => sent('select age', { atMs: index, reply: `age ${age}` }));
  const learned = new Housekeeping([...ages, ...every(1, 'ack', { reply: '1' })]);
  expect(['age 77', 'error'].map((reply) => learned.isRoutine(sent('select age'), reply))).toEqual([true, false]);
  const acks = [{ hasEffect: false }, { hasEffect: true }, { hasEffect: false, isError: true }];
  expect(acks.map((fields) => learned.isRoutine(sent('ack', fields), '0'))).toEqual([true, false, false]);
});

const queue = (text: string, fields: Partial<Exchange> = {}) => ({ text, reads: ['q'], writes: ['q'], ...fields });
const ticks = every(60_000, 'push', queue('push', { actor: 'beat' }));
const pops = every(60_000, 'pop', queue('pop', { wasBlocked: true, reply: 'tick' }));
const purges = (date: string) => every(60_000, `delete before ${date}`, { name: 'delete', hasEffect: false });

test('a producer only writes what another actor takes', () => {
  const producersOf = (...idle: Exchange[]) => [...new Housekeeping(idle).producers];
  expect(producersOf(...ticks, ...pops)).toEqual(['beat']);
  expect(producersOf(...ticks)).toEqual([]);
  expect(producersOf(...ticks, ...pops, ...every(60_000, 'get', { actor: 'beat' }))).toEqual([]);
});

test('a hold waits for a producer only if a second consumer can take its job', () => {
  const fast = (exchanges: Exchange[], fields = {}) =>
    exchanges.map((each) => ({ ...each, atMs: each.atMs / 60, ...fields }));
  const idle = [...fast(ticks), ...fast(pops)];
  expect([...new Housekeeping(idle).polls.keys()]).toEqual([]);
  expect([...new Housekeeping([...idle, ...fast(pops, { actor: 'w2' })]).polls.keys()]).toEqual(['beat']);
});

test('the keys of a queue with periodic jobs are compared only if a request writes them', () => {
  const acks = every(60_000, 'ack', { writes: ['unacked'] });
  const entries = ['q', 'unacked', 'stock'].map((key) => ({ view: 'redis', key, value: 1, expires: false }));
  const keysOf = (idle: Exchange[], ...statements: Exchange[]) =>
    new Housekeeping(idle).withoutQueues({ tables: {}, entries }, statements).entries.map(({ key }) => key);
  expect(keysOf([...ticks, ...pops, ...acks])).toEqual(['stock']);
  expect(keysOf([...ticks, ...pops, ...acks], sent('push', queue('push')))).toEqual(['q', 'stock']);
  const numbered = every(60_000, 'lease', { writes: ['lease1'] });
  const stock = { tables: {}, entries: [{ ...entries[0]!, key: 'stock1' }] };
  expect(new Housekeeping([...ticks, ...pops, ...numbered]).withoutQueues(stock, [])).toEqual(stock);
  expect(keysOf([...pops, ...acks])).toEqual(['q', 'unacked', 'stock']);
});

test.each([
  ['the same jobs', purges('2030-01-01T00:10:00'), true],
  ['jobs with its date', purges('2030-01-01T09:00:00'), false],
  ['no jobs', [], false],
])('a producer whose clock is ahead causes %s', (_, jobs, mayStayAhead) => {
  const first = [...ticks, ...pops, ...purges('2030-01-01T00:00:00')];
  const learned = new Housekeeping(first);
  learned.schedulers.add('beat');
  expect(learned.compare(first, [...ticks, ...pops, ...jobs])).toBe(mayStayAhead);
  expect([learned.producers.has('beat'), [...learned.schedulers]]).toEqual([mayStayAhead, ['beat']]);
});

test.each([
  [1_000, 1],
  [3_600_000, 0],
])('the fetch of an unknown periodic job after %i ms makes %i steps of progress', (ms, version) => {
  const progress = new Progress(new Housekeeping([...ticks, ...pops]));
  progress.onJump(ms);
  progress.onReply(sent('pop', queue('pop', { isPoll: true })), 'daily job');
  expect(progress.version).toBe(version);
});

function progressOf(replies: readonly (string | number)[], text: string, jumpMs: number) {
  const progress = new Progress(new Housekeeping(every(1, 'get jobs', { reply: 'none' })));
  for (const [task, reply] of replies.entries()) {
    const exchange = sent(text, { task, isPoll: progress.isPoll(sent(text), task) });
    if (jumpMs > 0) progress.onJump(jumpMs);
    progress.onRelease(exchange, false);
    progress.onReply(exchange, String(reply));
  }
  return [progress.version, progress.workVersion, progress.longestDelayMs, progress.repetitions('w')];
}

const COUNTING = [...Array(30).keys()];

test.each([
  ['a repeated reply', [1, 1, 1], 'put', 0, [1, 1, 0, 2]],
  ['an alternating reply', COUNTING.map((n) => n % 2), 'get', 9, [6, 6, 0, 1]],
  ['a loop', COUNTING, 'put', 0, [30, 30, 0, 0]],
  ['an endless retry', COUNTING, 'put', 9, [20, 20, 9, 1]],
  ['a delayed write', [1, 1, 1, 2, 3], 'put', 9, [3, 3, 27, 0]],
  ['late maintenance', COUNTING, 'get jobs', 3_600_000, [1, 0, 0, 1]],
  ['a poll', ['none', 'none', 'job'], 'get jobs', 0, [1, 0, 0, 0]],
])('the progress, work, longest delay and repetitions of %s', (_, replies, text, jumpMs, expected) => {
  expect(progressOf(replies, text, jumpMs)).toEqual(expected);
});

test.each([
  ['jobs:2030-01-01', 2],
  ['jobs:2030-01-02', 1],
])('a periodic counter that changes in %s makes %i steps of progress', (key, version) => {
  const progress = new Progress(new Housekeeping(every(1, 'incr', { reply: '0' })));
  progress.onReply(sent('incr', { isPoll: true, writes: ['jobs:2030-01-01'] }), '5');
  progress.onReply(sent('incr', { isPoll: true, writes: [key] }), '1');
  expect(progress.version).toBe(version);
});

test.each([
  [true, '2', 7_200_000, true],
  [true, '3', 7_200_000, false],
  [true, '2', 1_000, false],
  [false, '2', 7_200_000, false],
])(
  'a cleanup that always writes (%s), with the reply %s after %i ms, is routine: %s',
  (hasEffect, reply, quietMs, isRoutine) => {
    const idle = [
      ...every(1, 'trim', { reply: '0', hasEffect }),
      sent('trim', { reply: '2', hasEffect: true, atMs: 7_200_000 }),
    ];
    expect(new Housekeeping(idle).isRoutine(sent('trim'), reply, quietMs)).toBe(isRoutine);
  },
);

test('periodic commands are routine in any pipeline', () => {
  const learned = new Housekeeping([...every(1, 'a; b', { reply: '0; []' }), ...every(1, 'c', { reply: 'nil' })]);
  const isRoutine = (text: string, reply: string) =>
    learned.isPeriodic(sent(text)) && learned.isRoutine(sent(text), reply);
  expect({
    reversed: isRoutine('b; a', '[]; 0'),
    alone: isRoutine('b', '[]'),
    merged: isRoutine('c; a', 'nil; 0'),
    withJob: isRoutine('b; a', '[]; job'),
  }).toEqual({ reversed: true, alone: true, merged: true, withJob: false });
});

test('the keys that a consumer writes with its queue are its own, unlike those of a request or a periodic job', () => {
  const learned = new Housekeeping([
    ...every(1, 'wait', { writes: ['marker'], wasBlocked: true, hasEffect: false }),
    ...every(1, 'fetch', { writes: ['marker', 'events'] }),
    ...every(1, 'refill', { writes: ['quota'] }),
  ]);
  expect([...learned.consumerKeys([sent('order', { writes: ['stock', 'marker'] })])]).toEqual(['marker', 'events']);
});

test('two simultaneous jobs that differ only in their ids are both work', () => {
  const progress = new Progress(new Housekeeping());
  const jobs = [1, 2].map((task) => sent(`finish 0123456789abcdef${task}`, { task }));
  for (const job of jobs) {
    progress.onRelease(job, false);
    progress.onReply(job, 'UPDATE 1');
  }
  expect(jobs).toMatchObject([{ isSignificant: true }, { isSignificant: true }]);
});

test("the growing queue of a producer is no progress, unlike a consumer's new job", () => {
  const learned = new Housekeeping([...ticks, ...pops]);
  expect([learned.isRoutine(ticks[0]!, '7'), learned.isRoutine(pops[0]!, 'job')]).toEqual([true, false]);
});
