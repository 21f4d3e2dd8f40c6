/** Tests transactions and retries with the official driver and a real mongod. contract.test.ts covers the reset. */
import { setTimeout } from 'node:timers/promises';
import type { Collection, MongoClient } from 'mongodb';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Fate, Reply } from '../../../../kernel/services/statement.ts';
import type { Testbed } from '../../../../kernel/services/testbed.ts';
import { proxiedUrl, StoreProject } from '../testdata/store-project.ts';

let testbed: Testbed;
let client: MongoClient;
let counters: Collection<{ n: number }>;

describe('MongoDB', () => {
  beforeAll(async () => {
    const project = new StoreProject();
    testbed = await project.open('mongodb', undefined);
    client = await (await import('mongodb')).MongoClient.connect(
      `${await proxiedUrl(testbed, 'mongodb')}?replicaSet=rs0`,
    );
    counters = client.db().collection('counters');
    await run(counters.insertOne({ n: 0 }));
    await testbed.snapshot();
    return () => project.close();
  });
  beforeEach(async () => expect(await testbed.restore()).toBe(true));

  test.each(['lose-response', 'lose-request', 'error'] as const)(
    'a retryable write is applied once after %s',
    async (fate) => {
      const write = increment();
      await step(fate);
      expect(await step()).toMatchObject([{ hasEffect: fate !== 'lose-response' }]);
      await write;
      await expectCount(1);
    },
  );

  test('an error aborts a transaction, and at its commit leaves the result unknown', async () => {
    const session = client.startSession();
    const done = session.withTransaction(() => increment({ session }).then(() => increment({ session })));
    for (const fate of ['deliver', 'error', 'deliver', 'deliver'] as const) await step(fate);
    await expectCount(0);
    expect(await step('error')).toMatchObject([{ isError: true, hasEffect: true }]);
    expect(await step()).toMatchObject([{ isError: false, hasEffect: false }]);
    await done;
    await expectCount(2);
  });

  test.each([
    ['name', 2],
    ['_id', 1],
  ])('two overlapping upserts by %s insert %i documents', async (field, count) => {
    const upsert = (): Promise<unknown> =>
      client
        .db()
        .collection('users')
        .updateOne({ [field]: 'ann' }, { $inc: { n: 1 } }, { upsert: true });
    const first = upsert();
    await step('defer-commit');
    const second = upsert();
    await expect.poll(() => testbed.held()).toHaveLength(2);
    testbed
      .held()
      .find(({ verb }) => verb !== 'commit')
      ?.release('deliver', () => {});
    await testbed.settle();
    await run(Promise.all([first, second]));
    expect((await testbed.views()).mongodb?.filter(({ collection }) => collection === 'users')).toHaveLength(count);
  });

  test('an abandoned transaction blocks a write for a virtual minute', async () => {
    const session = client.startSession();
    session.startTransaction();
    await run(increment({ session }));
    const write = increment();
    const replies = await step();
    await testbed.advance(59_000, []);
    expect([replies, testbed.isBlocked('A')]).toEqual([[], true]);
    await testbed.advance(1_000, []);
    expect(replies).toMatchObject([{ hasEffect: true }]);
    await write;
    await expectCount(1);
  });

  // This test is last, because a restore cannot undo its index.
  test('a TTL index deletes the due documents of its filter on the virtual clock', expectExpiry);
});

async function expectExpiry(): Promise<void> {
  const HOUR_MS = 3_600_000;
  const sessions = client.db().collection('sessions');
  const inHours = (hours: number): Date => new Date(Date.now() + hours * HOUR_MS);
  const namesAfter = async (hours: number): Promise<unknown> => {
    await testbed.advance(hours * HOUR_MS, []);
    const rows = (await testbed.views()).mongodb ?? [];
    return rows.flatMap(({ document }) => (document as { name?: string }).name ?? []);
  };
  await run(
    sessions.createIndex({ at: 1 }, { expireAfterSeconds: 360_000, partialFilterExpression: { isGuest: true } }),
  );
  await run(
    sessions.insertMany([
      { name: 'early', at: inHours(0), isGuest: true },
      { name: 'late', at: [inHours(900), inHours(100)], isGuest: true },
      { name: 'member', at: inHours(0) },
      { name: 'number', at: 0, isGuest: true },
    ]),
  );
  expect(await namesAfter(50)).toEqual(['early', 'late', 'member', 'number']);
  expect(await namesAfter(100)).toEqual(['late', 'member', 'number']);
  expect(await namesAfter(100)).toEqual(['member', 'number']);
}

function increment(options = {}): Promise<unknown> {
  return counters.updateOne({}, { $inc: { n: 1 } }, options);
}

async function run(operation: Promise<unknown>): Promise<void> {
  await Promise.all([operation, step()]);
}

async function step(fate: Fate = 'deliver'): Promise<Reply[]> {
  const replies: Reply[] = [];
  while (testbed.held().length === 0) await setTimeout(5);
  testbed.held()[0]?.release(fate, (reply) => replies.push(reply));
  await testbed.settle();
  return replies;
}

async function expectCount(n: number): Promise<void> {
  expect((await testbed.views()).mongodb).toMatchObject([{ collection: 'counters', document: { n } }]);
}
