import { expect, test } from 'vitest';
import type { Routine } from '../testdata/memory-testbed.ts';
import { increment, steps } from '../testdata/programs.ts';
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
  expect(scan.testbed.deployments).toBe(1 + symptoms);
  expect(plain.testbed.deployments).toBeGreaterThan(1 + symptoms);
});

test('a case with many schedules gets two before the next likely case begins', async () => {
  function* counters(): Routine {
    for (const key of ['a', 'b', 'c', 'd', 'e']) yield ['set', key, 1 + Number((yield ['get', key]) ?? 0)];
  }
  const scan = await prepareScan([counters, increment]);
  await scan();
  const cases = scan.events.flatMap(({ type, index }) => (type === 'schedule' ? index : []));
  expect(cases.slice(0, 3)).toEqual([0, 0, 1]);
  expect(cases.slice(3)).toContain(0);
});

/** The worker completes a transfer at its poll number `period`. */
async function scanTransfers(period: number, pollMs: number) {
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
  const scan = await prepareScan([transfer], { workers: { worker }, hasKills: true });
  const { symptoms } = await scan();
  return { kinds: symptoms.map(({ kind }) => kind), polls };
}

test.each([100, 1_000, 60_000])('a recovery at every 1,000th poll of %i ms completes a killed request', async (ms) => {
  expect((await scanTransfers(1_000, ms)).kinds).toEqual([]);
});

test('without a recovery, an idle worker polls fewer than 2,500 times', async () => {
  const { kinds, polls } = await scanTransfers(Infinity, 1_000);
  expect(kinds).toEqual(['partial-write']);
  expect(polls).toBeLessThan(2_500);
});
