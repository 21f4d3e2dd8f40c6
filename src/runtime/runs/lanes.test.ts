import { beforeEach, expect, test } from 'vitest';
import { createLanes, type LaneCall, type LaneRules, type Place } from './lanes.ts';

let now: number;
let started: string[];
beforeEach(() => {
  now = 0;
  started = [];
});

/** Three threads, so two for long calls; a quick call takes at most 100 ms. */
function lanesOf(rules: Partial<LaneRules> = {}) {
  const usual = { threads: 3, waitingMax: 100, waitingPerClientMax: 100, quickMs: 100, nowMs: () => now };
  const lanes = createLanes({ ...usual, ...rules });
  return async (name: string, call: Partial<LaneCall> = {}): Promise<Place> => {
    const place = lanes.enter({ client: name, toolName: name, limitMs: 20_000, isUsuallyLong: false, ...call });
    if (place === undefined) throw new Error(`${name} is refused`);
    void place.turn().then(() => started.push(name));
    return place;
  };
}

const LONG = { isUsuallyLong: true };
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('long calls leave one thread to quick ones', async () => {
  const enter = lanesOf();
  const [first] = await Promise.all(['long 1', 'long 2', 'long 3'].map((name) => enter(name, LONG)));
  await enter('quick');
  await settled();
  expect(started).toEqual(['long 1', 'long 2', 'quick']);
  first?.leave();
  await settled();
  expect(started.at(-1)).toBe('long 3');
});

test('among quick calls without end, long ones get their threads', async () => {
  const enter = lanesOf();
  const quick = await Promise.all(['a', 'b', 'c', 'd', 'e'].map((name) => enter(name)));
  await enter('long', LONG);
  quick[0]?.leave();
  await settled();
  expect(started).toEqual(['a', 'b', 'c', 'long']);
});

test('a call that proves long stays where it runs if there is room, else waits for its turn', async () => {
  const enter = lanesOf();
  const [one, two, three] = await Promise.all(['one', 'two', 'three'].map((name) => enter(name)));
  expect([one, two, three].map((place) => place?.provesLong())).toEqual([true, true, false]);
  const quick = await enter('quick');
  expect(quick.expectedWaitMs()).toBe(0);
  let isBack = false;
  void three?.turn().then(() => {
    isBack = true;
  });
  await settled();
  expect([started, isBack]).toEqual([['one', 'two', 'three', 'quick'], false]);
  one?.leave();
  await settled();
  expect(isBack).toBe(true);
});

test('the next call of a client is expected to be what its last one was', async () => {
  const enter = lanesOf({ threads: 2 });
  const search = { client: 'a', toolName: 'search' };
  const first = await enter('first', search);
  first.provesLong();
  await enter('also long', LONG);
  await settled();
  expect(started).toEqual(['first']);
  now = 5_000;
  first.leave();
  await settled();
  await enter('second', search);
  await enter('of another client', { ...search, client: 'b' });
  await settled();
  expect(started).toEqual(['first', 'also long', 'of another client']);
});

test('who sends many calls waits for their own', async () => {
  const enter = lanesOf({ threads: 2 });
  const many = await Promise.all([1, 2, 3].map((index) => enter(`many ${index}`, { ...LONG, client: 'many' })));
  await enter('one', { ...LONG, client: 'one' });
  many[0]?.leave();
  await settled();
  expect(started).toEqual(['many 1', 'one']);
});

test('the expected wait is that of the own lane, by what calls took before', async () => {
  const enter = lanesOf({ threads: 2 });
  const long = { ...LONG, client: 'a', toolName: 'search' };
  const first = await enter('first', long);
  first.provesLong();
  now = 3_000;
  first.leave();
  await enter('second', long);
  const third = await enter('third', long);
  now = 4_000;
  expect([third.expectedWaitMs(), third.expectedRunMs(), third.stalledMs()]).toEqual([2_000, 3_000, 1_000]);
  await enter('quick 1');
  const quick = await enter('quick 2');
  expect(quick.expectedWaitMs()).toBe(100);
});

test('a full queue, and a client with a full share of it, are refused', async () => {
  const enter = lanesOf({ threads: 1, waitingMax: 3, waitingPerClientMax: 2 });
  for (const name of ['runs', 'waits', 'waits too']) await enter(name, { client: 'a' });
  await expect(enter('own share is full', { client: 'a' })).rejects.toThrow('refused');
  await enter('of another client', { client: 'b' });
  await expect(enter('all is full', { client: 'c' })).rejects.toThrow('refused');
});
