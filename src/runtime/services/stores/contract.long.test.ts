/** Checks the reset and the fates for every store of the catalog. The oracle is what a real client reads. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { IS_FULL_SIZE } from '../../../../scripts/testdata/test-size.ts';
import type { Fate, Reply } from '../../../kernel/services/statement.ts';
import type { Row, Testbed } from '../../../kernel/services/testbed.ts';
import { STORE_NAMES, STORES } from './catalog.ts';
import { CONTRACTS } from './testdata/contracts.ts';
import { CLIENTS, type Client, environmentsOf, StoreProject } from './testdata/store-project.ts';

const FATES: readonly (readonly [Fate & string, hasEffect: boolean, exception: 'loss' | 'error' | undefined])[] = [
  ['deliver', true, undefined],
  ['lose-request', false, 'loss'],
  ['lose-response', true, 'loss'],
  ['error', false, 'error'],
];
const SUITES = STORE_NAMES.flatMap((name) =>
  Object.entries({ '': {}, ...(IS_FULL_SIZE && CONTRACTS[name].variants) }).map(
    ([label, variant]) =>
      [
        label ? `${name} with ${label}` : name,
        { name, connect: CLIENTS[name], ...CONTRACTS[name], ...variant },
      ] as const,
  ),
);

let contract: (typeof SUITES)[number][1];
let testbed: Testbed;
let environments: Awaited<ReturnType<typeof environmentsOf>>;
/** Stays connected across each `restore`, as an application does. */
let client: Client;
let migrated: Awaited<ReturnType<Testbed['tables']>>;
let initial: string;

describe.each(SUITES)('%s', (_, suite) => {
  const { name, schema, writes, restorable, unrestorable } = suite;
  const { isSql, isEmbedded } = STORES[name];
  const fates = FATES.filter(([fate]) => !(isEmbedded && fate.startsWith('lose')));
  beforeAll(async () => {
    const project = new StoreProject();
    contract = suite;
    testbed = await project.open(name, schema);
    environments = await environmentsOf(testbed);
    migrated = await testbed.tables();
    await deploy();
    initial = await observe();
    return () => project.close();
  });
  afterAll(() => client.close());

  test.each([...writes, ...restorable])('restore undoes %s', async (change) => {
    const first = await apply(change);
    await expectChangesToMatchTables();
    await expectRestore();
    expect(await apply(change)).toBe(first);
    await expectRestore();
  });

  test.each(writes.flatMap((write) => fates.map((fate) => [write, ...fate] as const)))(
    '%s with the fate %s',
    async (write, fate, hasEffect, exception) => {
      onTestFinished(expectRestore);
      const { outcome } = await hold(write);
      expect(await observe()).toBe(initial);
      const reply = await release(fate);
      expect({ raised: await outcome }).toMatchObject({ raised: exception && contract.exceptions[exception] });
      expect((await observe()) !== initial).toBe(hasEffect);
      if (hasEffect) expect(reply).toMatchObject({ hasEffect: true, isTransient: false, isError: false });
      if (fate === 'error') expect(reply).toMatchObject({ hasEffect: false, isError: true });
    },
  );

  if (isSql && !isEmbedded)
    test('a deferred commit takes effect in a second step', async () => {
      const { outcome } = await hold(writes[1]!);
      expect(await release('defer-commit')).toMatchObject({ isTransient: true });
      expect(await observe()).toBe(initial);
      await release('deliver');
      expect(await outcome).toBeUndefined();
      expect(await observe()).not.toBe(initial);
      await expectRestore();
    });

  test('eviction drops exactly the entries that expire', async () => {
    const before = await testbed.views();
    expect([await testbed.evict(name), await testbed.evict(name)]).toEqual([STORES[name].canEvict, false]);
    for (const [view, { entry }] of Object.entries(STORES[name].views))
      expect((await testbed.views())[view]).toEqual(
        before[view]?.filter((row) => !entry.ttl || row[entry.ttl] === null),
      );
    await expectRestore();
  });

  test('a later snapshot replaces the first', async () => {
    onTestFinished(redeploy);
    await apply(writes[1]!);
    await expectRestore();
    await apply(writes[1]!);
    await testbed.snapshot();
    const later = await observe();
    expect(later).not.toBe(initial);
    await apply(writes[0]!);
    await expectChangesToMatchTables();
    expect(await testbed.restore()).toBe(true);
    expect(await observe()).toBe(later);
    await expectChangesToMatchTables();
  });

  test('restore returns to each kept snapshot, in reverse order', async () => {
    onTestFinished(redeploy);
    const kept = [];
    for (const write of writes) {
      const state = await observe();
      await apply(write);
      const revert = await testbed.keepSnapshot();
      expect(revert === undefined).toBe(Object.values(STORES[name].views).some(({ message }) => message));
      if (revert === undefined) return;
      kept.unshift({ state, revert });
      await testbed.snapshot();
      await apply(writes[0]!);
      expect(await testbed.restore()).toBe(true);
    }
    for (const { state, revert } of kept) {
      await apply(writes[0]!);
      revert();
      expect([await testbed.restore(), await observe()]).toEqual([true, state]);
      await expectChangesToMatchTables();
    }
  });

  test('recreate undoes a write that has only reached the log of the server', async () => {
    await redeploy();
    await apply(writes[1]!);
    await redeploy();
    expect(await observe()).toBe(initial);
  });

  test('restore still undoes each write after a recreate', async () => {
    await redeploy();
    for (const write of writes) {
      await apply(write);
      expect([await testbed.restore(), await observe()], write).toEqual([true, initial]);
    }
  });

  test.each(unrestorable)('only recreate undoes %s', async (change) => {
    // Only the comparison after the first reset finds a write that bypasses the log.
    const isLogged = !change.includes('sql_log_bin');
    if (!isLogged) await redeploy();
    await apply(change);
    if (isLogged) await expectChangesToMatchTables();
    expect(await testbed.restore()).toBe(false);
    expect(testbed.restoreObstacle()).not.toMatch(/^a reset failed/);
    await redeploy();
    expect(await observe()).toBe(initial);
  });
});

test.each(STORE_NAMES.filter((name) => STORES[name].isSql))(
  '%s applies the up migrations of a folder in order',
  async (name) => {
    const project = new StoreProject();
    onTestFinished(() => project.close());
    const append = (digit: number): string => `update steps set n = 10 * n + ${digit};`;
    const drop = 'drop table steps;';
    const files = {
      '1_steps.up.sql': 'create table steps (n int); insert into steps values (1) -- no semicolon',
      '1_steps.down.sql': drop,
      '2_dbmate.sql': `\uFEFF-- migrate:up\r\n${append(2)}\r\n-- migrate:down\r\n${drop}`,
      '9_goose.sql': `-- Comment\n\n-- +goose Up\n${append(3)}\n-- +goose Down\n${drop}`,
      '10_prisma/migration.sql': append(4),
      '11_diesel/up.sql': append(5),
      '11_diesel/down.sql': drop,
      '12_empty.sql': '',
      'V1__flyway.sql': append(6),
      'U1__flyway.sql': drop,
      'V1.1__utf16.sql': Buffer.from(`\uFEFF${append(7)}`, 'utf16le'),
      'R__repeatable.sql': append(8),
      'README.md': drop,
    };
    for (const [file, text] of Object.entries(files)) project.write(`migrations/${file}`, text);
    const loaded = await (await project.startRun(name, { file: 'migrations/' })).open();
    expect((await loaded.tables()).steps?.rows).toEqual([{ n: 12_345_678 }]);
  },
);

async function deploy(): Promise<void> {
  client = await contract.connect(urlOf('direct'), environments.direct);
  await run(contract.setup);
  await testbed.snapshot();
}

async function redeploy(): Promise<void> {
  client.close();
  await testbed.recreate();
  await deploy();
}

function urlOf(route: keyof typeof environments): string {
  return environments[route][STORES[contract.name].urlVariable] ?? '';
}

function run(command: string): Promise<unknown> {
  return client.run(command.replace('$URL', urlOf('direct')));
}

async function observe(): Promise<string> {
  const results: unknown[] = [];
  for (const read of contract.reads) results.push(await run(read).catch(String));
  return JSON.stringify(results, null, 1);
}

async function apply(change: string): Promise<string> {
  await run(change);
  const state = await observe();
  expect(state !== initial, 'the reads observe the change').toBe(true);
  return state;
}

async function expectRestore(): Promise<void> {
  expect((await testbed.restore()) || testbed.restoreObstacle()).toBe(true);
  expect(await observe()).toBe(initial);
}

/** The migrated and the added rows together are the current and the removed ones. */
async function expectChangesToMatchTables(): Promise<void> {
  const [changes, current] = [await testbed.changes(), await testbed.tables()];
  const sorted = (a: readonly Row[] = [], b: readonly Row[] = []): string[] =>
    [...a, ...b].map((row) => JSON.stringify(row)).sort();
  // The changes of this partitioned table are listed under its partition.
  for (const table of Object.keys({ ...migrated, ...current }).filter((name) => name !== 'logs'))
    expect(sorted(migrated[table]?.rows, changes[table]?.rows), table).toEqual(
      sorted(current[table]?.rows, changes[table]?.removed),
    );
}

/** Sends a command through the proxy. The outcome is the client's exception, if it raises one. */
async function hold(command: string): Promise<{ readonly outcome: Promise<unknown> }> {
  const actor = await contract.connect(urlOf('proxied'), environments.proxied);
  onTestFinished(() => actor.close());
  let isDone = false;
  const outcome = actor
    .run(command)
    .then(
      () => undefined,
      (error: unknown) => error,
    )
    .finally(() => {
      isDone = true;
    });
  const isInTransit = (): boolean => !isDone && testbed.held().length === 0;
  for (;;) {
    await expect.poll(() => testbed.settle().then(isInTransit), { interval: 10 }).toBe(false);
    // An embedded store may hold the read lock of a write first.
    const [trip] = testbed.held();
    if (!trip?.isLocal || !trip.isRead) break;
    await release('deliver');
  }
  expect(testbed.held()).toHaveLength(1);
  return { outcome };
}

async function release(fate: Fate): Promise<Reply | undefined> {
  const replies: Reply[] = [];
  const [trip] = testbed.held();
  trip?.release(fate, (reply) => replies.push(reply));
  await testbed.settle();
  if (!trip?.isLocal) return replies[0];
  // The client executes the step outside the testbed, and then holds the commit.
  await expect.poll(() => replies.length > 0 && (!replies[0]?.isInTransaction || testbed.held().length > 0)).toBe(true);
  return replies[0]?.isInTransaction ? release('deliver') : replies[0];
}
