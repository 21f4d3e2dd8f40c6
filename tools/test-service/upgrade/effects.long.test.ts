import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { callerIn, projectWith, run } from '../testdata/project.ts';

const SCHEMA = `create table teams (id int primary key);
create table users (id int primary key, email varchar(80), age int, team int, code varchar(10), note varchar(10));
create table invoices (id int primary key);
insert into teams values (1); insert into invoices values (1);
insert into users values (1, 'ann@example.com', 30, 1, '7', 'a');`;

/** Tests the migration alone, which is the second file of a folder. */
function migrate(sql: string, document: object = {}, input: object = {}, store = 'postgres') {
  const project = (...files: string[]): string => {
    const schema = { schema: 'migrations/', tool: 'autocommit' };
    const root = projectWith({ service: undefined, [store]: schema, ...document });
    mkdirSync(join(root, 'migrations'));
    for (const [index, text] of files.entries()) writeFileSync(join(root, 'migrations', `${index + 1}.sql`), text);
    return root;
  };
  return callerIn(project(SCHEMA, sql), false, 'test_service').resultOf({ upgrade_from: project(SCHEMA), ...input });
}

const CONSTRAINTS = 'add unique (note), add check (age > 0), add foreign key (team) references teams (id)';
/** Each row breaks one rule, and the rows 5 and 6 break the unique constraint together. */
const OFFENDERS = `insert into users values (2, null, 1, 1, '1', null), (3, 'b', -1, 1, '1', null), (4, 'c', 1, 9, '1', null),
  (5, 'd', 1, 1, '1', 'x'), (6, 'e', 1, null, null, 'x'), (7, 'a-very-long-address@example.com', 1, 1, '1', null), (8, 'f', 1, 1, 'x', null);`;
/** SQLite enforces no type, and this tool does not make it check foreign keys. */
const ENFORCED = ['foreign 4', 'type 7', 'type 8'];

test.each([
  [
    'postgres',
    `alter table users alter email set not null, alter email type varchar(20), alter code type int using code::int, alter age type bigint, ${CONSTRAINTS};`,
    ENFORCED,
  ],
  [
    'mysql',
    `alter table users modify email varchar(20) not null, modify code int, modify age bigint, ${CONSTRAINTS};`,
    ENFORCED,
  ],
  [
    'sqlite',
    `create table copy (id int primary key, email text not null, age int check (age > 0), team int references teams, code varchar(10), note text);
    insert into copy select * from users; drop table users; alter table copy rename to users; create unique index n on users (lower(note) desc) where id > 0;`,
    [],
  ],
])('on %s, the query of each tightened column finds exactly its offending rows', async (store, sql, enforced) => {
  const { upgrade, summary, assumptions, verdict } = await migrate(sql, {}, {}, store);
  const answer = [summary, ...assumptions].join(' ');
  expect([verdict, answer]).toEqual(['unknown', expect.stringContaining('The code was not tested')]);
  expect(answer.includes('Locks were not judged')).toBe(store !== 'postgres');
  const found = upgrade!.migration!.tightened.map(({ change, query }) => {
    const kind = change.split(' ')[0];
    return `select '${kind}' as kind, ${kind === 'unique' ? '5' : 'id'} as id from (${query}) q`;
  });
  const expected = ['not 2', 'check 3', 'unique 5', ...enforced];
  const union = `select * from (${found.join(' union all ')}) f`;
  const document = {
    service: undefined,
    [store]: store === 'sqlite' ? { schema: 'old.sql' } : 'old.sql',
    stubs: ['provider'],
    actions: [{ run: 'true' }],
    finally: { found: union },
  };
  const { rows } = await run(document, {}, { 'old.sql': SCHEMA + OFFENDERS });
  expect(rows!.map((row) => Object.values(JSON.parse(row)).map(String).join(' ')).sort()).toEqual(expected.sort());
});

test('a removal or deletion withholds holds until it is accepted', async () => {
  const sql =
    'alter table users rename note to remark; alter table teams add name text not null default 1; alter table teams alter name drop default; delete from invoices;';
  const { verdict, summary, upgrade } = await migrate(sql);
  expect([verdict, upgrade!.migration]).toMatchObject([
    'unknown',
    { removed: ['users.note'], required: ['teams.name'], deleted: ['invoices'] },
  ]);
  const accepted = [...summary.matchAll(/"(\w+:[\w.]+)"/g)].map(([, id]) => id);
  expect(await migrate(sql, { upgrade: { accepted } })).toMatchObject({
    verdict: 'holds',
    upgrade: { accepted, rollback: 'unknown' },
  });
});

const INDEX = '-- By age.\ncreate index on users (age);';

test('a blocking scan is in the summary, and fails with strict unless it is accepted', async () => {
  const report = await migrate(INDEX);
  expect(report).toMatchObject({
    verdict: 'holds',
    summary: expect.stringMatching(/^The migration from \S+ succeeded.*The migration blocks writes of users/),
  });
  const { id, ...blocking } = report.upgrade!.migration!.blocking[0]!;
  expect(blocking).toMatchObject({
    source: 'migrations/2.sql:2',
    safe_forms: [expect.stringContaining('CONCURRENTLY')],
  });
  expect(await migrate(INDEX, {}, { strict: true })).toMatchObject({
    verdict: 'violated',
    upgrade: { findings: [{ id }] },
  });
  expect(await migrate(INDEX, { strict: true, upgrade: { accepted: [id] } })).toMatchObject({ verdict: 'holds' });
});

test.each([
  [{ large_tables: ['users'] }, 'violated'],
  [{ large_tables: ['teams'] }, 'holds'],
  [{ large_tables: ['users'], order: ['stop', 'migrate', 'service'] }, 'holds'],
])('a blocking scan with %j is %s', async (upgrade, verdict) => {
  expect(await migrate(INDEX, { upgrade })).toMatchObject({ verdict });
});

test('a migration that fails on existing rows is a violation', async () => {
  expect(await migrate('alter table users add plan text not null;')).toMatchObject({
    verdict: 'violated',
    exception: expect.stringContaining('contains null values'),
  });
});

test('a migration that fails only beside the probes has no lock report', async () => {
  const sql = 'begin; lock users; set transaction isolation level serializable; commit;';
  expect(await migrate(sql)).toMatchObject({
    verdict: 'holds',
    summary: expect.stringContaining('Locks were not judged'),
  });
});

test.each([
  ['do $$ begin create index on users (age); commit; end $$;', { strict: true }],
  [INDEX, { upgrade: { large_tables: ['user'] } }],
])('a lock that could fail the test does not hold unjudged: %s %j', async (sql, document) => {
  expect(await migrate(sql, document)).toMatchObject({ reason_codes: ['upgrade/locks_not_judged'] });
});
