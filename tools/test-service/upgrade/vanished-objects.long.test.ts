/** The store's own dump program is the oracle: the result must mention whatever vanishes from its output. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { caseCount } from '../../../scripts/testdata/test-size.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import { NO_OBSERVATIONS, StoreProject } from '../../../src/runtime/services/stores/testdata/store-project.ts';
import { migrateFolder } from './testdata/migrate-folder.ts';

/** An object, and the statements that remove it or a part of it. `#` is the suffix of all names in one group. */
type Feature = readonly [create: string, ...removals: string[]];

const TABLE = 'create table t# (id int primary key, n int, s varchar(9));';
const rebuild = (columns = 'id int primary key, n int, s varchar(9)'): string =>
  `drop table t#; create table t# (${columns})`;
const TRIGGER = `create function f#() returns trigger language plpgsql as 'begin return new; end';
  create trigger x# before update on t# for each row execute function f#()`;

const COMMON: readonly Feature[] = [
  ['create index x# on t# (n)', rebuild(), 'drop table t#'],
  ['create unique index x# on t# (s)', rebuild()],
  ['create view v# as select n from t#', 'drop view v#', 'drop view v#; create view v# as select 1 as n'],
  ...['not null', 'default 1', 'check (n > 0)', 'unique', 'references t# (id)'].map(
    (clause): Feature => [rebuild(`id int primary key, n int ${clause}, s varchar(9)`), rebuild()],
  ),
];
const FEATURES = {
  postgres: [
    ...COMMON,
    [TRIGGER, 'drop trigger x# on t#', 'drop function f# cascade', rebuild()],
    ['create policy x# on t# using (n > 0)', 'drop policy x# on t#', 'alter policy x# on t# using (true)'],
    ['alter table t# enable row level security', 'alter table t# disable row level security', rebuild()],
    ['alter table t# force row level security', 'alter table t# no force row level security'],
    ['grant select, update (n) on t# to reader', 'revoke select on t# from reader', 'revoke update on t# from reader'],
    ['create rule x# as on delete to t# do instead nothing', 'drop rule x# on t#'],
    ['alter table t# add constraint x# exclude (n with =)', 'alter table t# drop constraint x#'],
    ['alter table t# alter id add generated always as identity', 'alter table t# alter id drop identity'],
    ['create sequence x# owned by t#.n', 'drop sequence x#'],
    ["create type x# as enum ('a', 'b')", 'drop type x#', "alter type x# rename value 'a' to 'c'"],
    ['create type x# as (a int, b int)', 'alter type x# drop attribute a'],
    [
      'create domain x# as int default 1 constraint c check (value > 0)',
      'alter domain x# drop constraint c',
      'alter domain x# drop default',
    ],
    ['create schema x#; grant usage on schema x# to reader', 'drop schema x#', 'revoke all on schema x# from reader'],
    [
      'create schema x#; alter default privileges in schema x# grant select on tables to reader',
      'alter default privileges in schema x# revoke select on tables from reader',
    ],
    ['create statistics x# on n, s from t#', 'drop statistics x#', rebuild()],
    ['create publication x# for table t#', 'drop publication x#', rebuild()],
    ['create collation x# from "C"', 'drop collation x#'],
    ['create aggregate x# (int) (sfunc = int4pl, stype = int)', 'drop aggregate x# (int)'],
    ['create view v# with (security_barrier) as select 1', 'create or replace view v# as select 1'],
    ['create materialized view v# as select 1 as n; create unique index x# on v# (n)', 'drop index x#'],
    [
      "create function f#() returns int language sql as 'select 1'; revoke all on function f# from public",
      "drop function f#; create function f#() returns int language sql as 'select 1'",
    ],
    ["comment on column t#.n is 'a'", 'comment on column t#.n is null'],
    ...[
      'replica identity full',
      'set (fillfactor = 70)',
      'cluster on t#_pkey',
      'alter n set statistics 500',
      'alter s set storage plain',
      'owner to reader',
    ].map((clause): Feature => [`alter table t# ${clause}`, rebuild()]),
  ],
  mysql: [
    ...COMMON,
    ['create trigger x# before update on t# for each row set new.n = 1', 'drop trigger x#', rebuild()],
    ['create function f#() returns int deterministic return 1', 'drop function f#'],
    ['create procedure f#() select 1', 'drop procedure f#'],
    ['create event x# on schedule every 1 day do select 1', 'drop event x#', 'alter event x# disable'],
    ['create sequence x#', 'drop sequence x#'],
    ['alter table t# modify id int auto_increment', 'alter table t# modify id int'],
    ['alter table t# add e datetime on update now()', 'alter table t# modify e datetime'],
    ["alter table t# modify s varchar(9) collate utf8mb4_bin comment 'a'", 'alter table t# modify s varchar(9)'],
    ['alter table t# partition by hash (id) partitions 2', 'alter table t# remove partitioning'],
  ],
  sqlite: [
    ...COMMON,
    ['create trigger x# after update on t# begin select 1; end', 'drop trigger x#', rebuild()],
    ['create index x# on t# (lower(s)) where n > 0', 'drop index x#'],
    [rebuild('id int primary key, n int, s varchar(9) collate nocase'), rebuild()],
    [rebuild('id integer primary key autoincrement'), rebuild('id integer primary key')],
    [`${rebuild()} without rowid`, rebuild()],
    ['create virtual table x# using fts5 (s)', 'drop table x#'],
  ],
} satisfies Record<string, readonly Feature[]>;

const LOGIN = '--no-defaults -h $MYSQL_HOST -P $MYSQL_PORT -u $MYSQL_USER -p$MYSQL_PASSWORD app';
const CLIENTS = {
  postgres: ['psql -Xq -v ON_ERROR_STOP=1', 'pg_dump --schema-only'],
  mysql: [`mariadb ${LOGIN}`, `mariadb-dump ${LOGIN} --no-data --routines --events --compact`],
  sqlite: ['sqlite3 -bail $SQLITE_PATH', 'sqlite3 $SQLITE_PATH .schema'],
};

const CASES = (['postgres', 'mysql', 'sqlite'] as const).flatMap((store) =>
  Array.from({ length: caseCount(3) }, (_, seed) => [store, seed] as const),
);

test.each(CASES)('on %s with seed %i, the result mentions each vanished object or its table', async (store, seed) => {
  const prng = createPrng(seed);
  const groups = FEATURES[store].map(([create, ...removals], index) =>
    [`${TABLE} ${create};\n`, `${removals[prng.nextInt(removals.length)]};\n`].map((sql) =>
      sql.replaceAll('#', `_${100 + index}`),
    ),
  );
  const [schema = '', migration = ''] = [0, 1].map((side) => groups.map((group) => group[side]).join(''));
  const project = new StoreProject();
  onTestFinished(() => project.close());
  project.write('migration.sql', migration);
  project.writablePaths.push(project.directory);
  const [client, dump] = CLIENTS[store];
  const testbed = await project.open(store, schema);
  const exit = await testbed.runCheck(
    `${dump} > before && ${client} < migration.sql && ${dump} > after`,
    NO_OBSERVATIONS,
  );
  expect(exit).toMatchObject({ isSuccess: true });
  const [before = [], after = []] = ['before', 'after'].map((name) =>
    readFileSync(join(project.directory, name), 'utf8')
      .replaceAll(/^--.*/gm, '')
      .split(';\n')
      .map((sql) => sql.trim()),
  );
  const namesIn = (sql: string): string[] => sql.match(/\b[a-z]_1\d\d/g) ?? [];
  const vanished = before.filter((sql) => !after.includes(sql) && namesIn(sql).length > 0);
  expect(new Set(vanished.flatMap(namesIn).map((name) => name.slice(1))).size).toBe(groups.length);

  const document = { [store]: { schema: 'db/', tool: 'autocommit' } };
  const { upgrade, summary } = await migrateFolder({ '1.sql': schema }, { '2.sql': migration }, document, store);
  expect(upgrade?.migration, summary).toBeDefined();
  const { removed, definitions = [] } = upgrade!.migration!;
  const mentioned = [...removed, ...definitions.map(({ target }) => target)].join();
  // A dump prints the sequence of a column apart from its table.
  const isOwned = (sql: string): boolean => mentioned.includes(`t${namesIn(sql)[0]?.slice(1)}.sequence(`);
  expect(vanished.filter((sql) => !isOwned(sql) && !namesIn(sql).some((name) => mentioned.includes(name)))).toEqual([]);
});
