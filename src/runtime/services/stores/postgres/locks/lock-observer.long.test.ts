import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import type { ObservedStatement } from '../../../../../kernel/services/migration.ts';
import { openTestbed, outputOf, runToExit } from '../../../host/testdata/open-testbed.ts';

const SCHEMA = 'create table t (id int primary key, n int); create table u (id int); insert into t values (1, 1)';
/** Sends each step as a simple query, or with `extended` as Parse, Bind and Execute, and prints what the client sees. */
const CLIENT = `const { Client } = require(${JSON.stringify(createRequire(import.meta.url).resolve('pg'))});
(async () => {
  const client = new Client();
  await client.connect();
  client.on('notice', ({ message }) => console.log(message));
  for (const text of require('./' + process.argv[2]))
    console.log(await client.query({ text, queryMode: process.argv[3] }).then(
      (results) => JSON.stringify([results].flat().map(({ command, rowCount, rows }) => [command, rowCount, rows])),
      ({ code, message }) => code + message,
    ));
  await client.end();
})();`;

async function observe(steps: readonly string[], command: string, isObserved = true) {
  const testbed = await openTestbed(
    {
      'client.cjs': CLIENT,
      'schema.json': JSON.stringify([SCHEMA]),
      'steps.json': JSON.stringify(steps),
      'steps.sql': steps.join('\n'),
    },
    ['postgres'],
  );
  await runToExit(testbed, 'node client.cjs schema.json');
  const end = isObserved ? await testbed.observeLocks() : undefined;
  await runToExit(testbed, command);
  return { trace: end?.(), output: outputOf(testbed), tables: await testbed.tables() };
}

function describe({ locks, work }: ObservedStatement): string {
  return [...locks, ...work].map((pair) => pair.join(' ')).join(', ');
}

/** The locks are those of the chapter "Table-Level Locks" of PostgreSQL's manual. */
const STEPS = [
  ['create index i on t (n) -- a comment', 't SHARE, t scan'],
  ['create index concurrently j on t (n)', 't SHARE UPDATE EXCLUSIVE'],
  ['alter table t add m int', 't ACCESS EXCLUSIVE'],
  ['alter table t alter n type bigint', 't ACCESS EXCLUSIVE, t rewrite'],
  ['alter table t add missing nothing'],
  ['begin'],
  ['set transaction isolation level serializable'],
  ['alter table u add foreign key (id) references t not valid', 'u SHARE ROW EXCLUSIVE, t SHARE ROW EXCLUSIVE'],
  ['savepoint s'],
  ['select 1 / 0'],
  ['rollback to s'],
  ['commit'],
  ["do $$ begin raise notice 'é'; alter table t alter n set not null; end $$", 't ACCESS EXCLUSIVE, t scan'],
  ['do $$ begin update t set m = 2; commit; end $$'],
  ['vacuum full t', 't ACCESS EXCLUSIVE, t rewrite'],
  ['reindex schema public', 't SHARE, t scan'],
  ['truncate u', 'u ACCESS EXCLUSIVE'],
  ['create table v as select 1 as id', ''],
  ['create index on v (id)', ''],
  [''],
] as const;

test.each(['simple', 'extended'])(
  'the %s protocol has the same results with the probes, which see each lock',
  async (mode) => {
    const steps = STEPS.map(([sql]) => sql);
    const command = `node client.cjs steps.json ${mode}`;
    const [plain, { trace, ...observed }] = [await observe(steps, command, false), await observe(steps, command)];
    expect(observed).toEqual({ output: plain.output, tables: plain.tables });
    const sorted = (text: string): string[] => text.split(', ').sort();
    expect(trace!.statements.map(describe).map(sorted)).toEqual(
      STEPS.flatMap(([, locks]) => (locks === undefined ? [] : [sorted(locks)])),
    );
    expect(trace!.unobserved).toEqual(['do $$ begin update t set m = 2; commit; end $$']);
  },
);

test('the statements of one query share its implicit transaction, and a failure undoes them', async () => {
  const steps = [
    "set lock_timeout = '1s'; alter table t add m int; update t set m = n; commit; create index on u (id)",
    'drop table u; select 1 / 0',
  ];
  const { trace, tables } = await observe(steps, 'node client.cjs steps.json');
  const [add, update, index] = trace!.statements;
  expect([add!, update!, index!].map(describe)).toEqual([
    't ACCESS EXCLUSIVE',
    't ACCESS EXCLUSIVE, t scan',
    'u SHARE, u scan',
  ]);
  expect([update!.transaction === add!.transaction, index!.transaction === add!.transaction]).toEqual([true, false]);
  expect([add!.hasLockTimeout, Object.keys(tables)]).toEqual([true, ['t', 'u']]);
});

test('psql can copy rows between observed statements', async () => {
  const steps = ['copy t from stdin;', '2\t2', '\\.', 'create index on t (n);'];
  const { trace, tables } = await observe(steps, 'psql -X -f steps.sql');
  expect([tables.t!.rows.length, trace!.statements.map(describe)]).toEqual([2, ['t SHARE, t scan']]);
});
