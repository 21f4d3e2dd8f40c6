import { expect, test } from 'vitest';
import type { Program, Routine } from '../testdata/memory-testbed.ts';
import { every, increment, steps } from '../testdata/programs.ts';
import { prepareScan } from '../testdata/scan-in-memory.ts';

const USERS = ['ann', 'ann', 'bob', 'bob'];

test.each([
  { name: 'correct', order: steps(['push', 'n']), symptoms: 0 },
  { name: 'racy', order: increment, symptoms: 1 },
])('kept snapshots save deployments, and change no finding of a $name service', async ({ order, symptoms }) => {
  const fill = steps(['push', 'cart']);
  const scan = await prepareScan([fill, order, fill, order], { users: USERS });
  const plain = await prepareScan([fill, order, fill, order], {
    users: USERS,
    testbed: { keepSnapshot: async () => undefined },
  });
  const result = await scan();
  expect(result).toEqual(await plain());
  expect(result.symptoms).toHaveLength(symptoms);
  // A finding needs fresh processes for its schedule and for its serial order.
  expect(scan.testbed.deployments).toBe(1 + 2 * symptoms);
  expect(plain.testbed.deployments).toBeGreaterThan(scan.testbed.deployments);
});

function* counters(): Routine {
  for (const key of ['a', 'b', 'c', 'd', 'e']) yield ['set', key, 1 + Number((yield ['get', key]) ?? 0)];
}

const incrementOnce: Program = function* ({ memory }) {
  if (memory.isDone) return;
  memory.isDone = 1;
  yield* increment();
};

test.each([
  { processes: 'used', next: increment },
  { processes: 'fresh', next: incrementOnce },
])('a case with many schedules gets two before a likely case that needs $processes processes', async ({ next }) => {
  const scan = await prepareScan([counters, next]);
  await scan();
  const cases = scan.events.flatMap(({ type, index }) => (type === 'schedule' ? index : []));
  expect(cases.slice(0, 3)).toEqual([0, 0, 1]);
  expect(cases.slice(3)).toContain(0);
});

/** The worker completes a transfer at its poll number `period`. */
async function scanTransfers(period: number, pollMs: number, isReference = false) {
  let polls = 0;
  function* transfer(): Routine {
    if (yield ['get', 'debit']) return;
    yield ['set', 'debit', 1];
    yield ['set', 'credit', 1];
  }
  function* worker(): Routine {
    for (let count = 1; ; count++) {
      yield ['get', 'other'];
      polls += 1;
      if (count % period === 0 && (yield ['get', 'debit']) && !(yield ['get', 'credit'])) yield ['set', 'credit', 1];
      yield ['sleep', pollMs];
    }
  }
  const scan = await prepareScan([transfer], { workers: { worker }, hasKills: true, isReference });
  const { symptoms } = await scan();
  return { kinds: symptoms.map(({ kind }) => kind), polls };
}

test.each([100, 1_000, 60_000])('the reference mode sees a recovery at every 1,000th poll of %i ms', async (ms) => {
  expect((await scanTransfers(1_000, ms, true)).kinds).toEqual([]);
});

test('a recovery at every tenth poll completes a killed request', async () => {
  expect((await scanTransfers(10, 1_000)).kinds).toEqual([]);
});

test('without a recovery, an idle worker polls fewer than 300 times', async () => {
  const { kinds, polls } = await scanTransfers(Infinity, 1_000);
  expect(kinds).toEqual(['partial-write']);
  expect(polls).toBeLessThan(300);
});

test('the search for a rare recovery is bounded in round trips', async () => {
  let roundTrips = 0;
  const worker = every(1_000, function* () {
    for (let table = 0; table < 20; table++, roundTrips++) yield ['get', `table ${table}`];
  });
  const scan = await prepareScan([steps(['push', 'debit'], ['push', 'credit'])], {
    workers: { worker },
    hasKills: true,
  });
  const before = roundTrips;
  expect((await scan()).symptoms).toMatchObject([{ kind: 'partial-write' }]);
  expect(roundTrips - before).toBeLessThan(5_000);
});

test('two testbeds search for a rare recovery once', async () => {
  function* transfer(): Routine {
    if (yield ['push', 'debit']) yield ['get', 'fee'];
    yield ['push', 'credit'];
  }
  const pollsWith = async (threads: number) => {
    let polls = 0;
    const worker = every(1_000, function* () {
      yield ['get', 'other'];
      polls += 1;
    });
    const scan = await prepareScan([transfer, transfer], { workers: { worker }, hasKills: true });
    expect((await scan(threads)).symptoms).toMatchObject([{ kind: 'partial-write' }]);
    return polls;
  };
  expect(await pollsWith(2)).toBeLessThan(50 + (await pollsWith(1)));
});
