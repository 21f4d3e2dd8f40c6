import { beforeEach, expect, test } from 'vitest';
import { createLanes, type LaneCall, type LaneOptions, type Ticket } from './lanes.ts';

let now: number;
let started: string[];
beforeEach(() => {
  now = 0;
  started = [];
});

/** Three threads, so two for long calls; a quick call takes at most 100 ms. */
function lanesOf(options: Partial<LaneOptions> = {}) {
  const defaults = { threads: 3, waitingMax: 100, waitingPerClientMax: 100, quickMs: 100, nowMs: () => now };
  const lanes = createLanes({ ...defaults, ...options });
  return async (name: string, call: Partial<LaneCall> = {}): Promise<Ticket> => {
    const ticket = lanes.enter({ client: name, toolName: name, limitMs: 20_000, isLongByDefault: false, ...call });
    if (ticket === undefined) throw new Error(`${name} is rejected`);
    void ticket.turn().then(() => started.push(name));
    return ticket;
  };
}

const LONG: Partial<LaneCall> = { isLongByDefault: true };
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('long calls leave one thread for quick calls', async () => {
  const enter = lanesOf();
  const [first] = await Promise.all(['long 1', 'long 2', 'long 3'].map((name) => enter(name, LONG)));
  await enter('quick');
  await settled();
  expect(started).toEqual(['long 1', 'long 2', 'quick']);
  first?.leave();
  await settled();
  expect(started.at(-1)).toBe('long 3');
});

test('a steady stream of quick calls does not starve long calls', async () => {
  const enter = lanesOf();
  const quick = await Promise.all(['a', 'b', 'c', 'd', 'e'].map((name) => enter(name)));
  await enter('long', LONG);
  quick[0]?.leave();
  await settled();
  expect(started).toEqual(['a', 'b', 'c', 'long']);
});

test('a call that turns out to be long keeps its thread if the long lane has room, and is requeued otherwise', async () => {
  const enter = lanesOf();
  const [one, two, three] = await Promise.all(['one', 'two', 'three'].map((name) => enter(name)));
  expect([one, two, three].map((ticket) => ticket?.markLong())).toEqual([true, true, false]);
  const quick = await enter('quick');
  expect(quick.expectedWaitMs()).toBe(0);
  let isResumed = false;
  void three?.turn().then(() => {
    isResumed = true;
  });
  await settled();
  expect([started, isResumed]).toEqual([['one', 'two', 'three', 'quick'], false]);
  one?.leave();
  await settled();
  expect(isResumed).toBe(true);
});

test('predicts the lane of a call from the previous call of the same client', async () => {
  const enter = lanesOf({ threads: 2 });
  const search = { client: 'a', toolName: 'search' };
  const first = await enter('first', search);
  first.markLong();
  await enter('also long', LONG);
  await settled();
  expect(started).toEqual(['first']);
  now = 5_000;
  first.leave();
  await settled();
  await enter('second', search);
  await enter('other client', { ...search, client: 'b' });
  await settled();
  expect(started).toEqual(['first', 'also long', 'other client']);
});

test('a client that sends many calls delays only itself', async () => {
  const enter = lanesOf({ threads: 2 });
  const many = await Promise.all([1, 2, 3].map((index) => enter(`many ${index}`, { ...LONG, client: 'many' })));
  await enter('one', { ...LONG, client: 'one' });
  many[0]?.leave();
  await settled();
  expect(started).toEqual(['many 1', 'one']);
});

test('estimates the wait within a lane from earlier run times', async () => {
  const enter = lanesOf({ threads: 2 });
  const long = { ...LONG, client: 'a', toolName: 'search' };
  const first = await enter('first', long);
  first.markLong();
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

test('rejects a call if the queue or the per-client quota is full', async () => {
  const enter = lanesOf({ threads: 1, waitingMax: 3, waitingPerClientMax: 2 });
  for (const name of ['runs', 'waits', 'waits too']) await enter(name, { client: 'a' });
  await expect(enter('over client quota', { client: 'a' })).rejects.toThrow('rejected');
  await enter('other client', { client: 'b' });
  await expect(enter('over queue limit', { client: 'c' })).rejects.toThrow('rejected');
});
