import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { callerIn } from '../testdata/project.ts';
import { folderProject, migrateFolder } from './testdata/migrate-folder.ts';

const TABLE = 'create table a (id int primary key, n int);';
const [ADD, FILL, INDEX] = ['alter table a add m int;', 'update a set m = n;', 'create index concurrently on a (n);'];
const journal = (...entries: [string, number][]): Record<string, string> => ({
  'meta/_journal.json': JSON.stringify({ entries: entries.map(([tag, when]) => ({ tag, when })) }),
});
const DRIZZLE = { 'z.sql': TABLE, ...journal(['z', 5]) };
const GOOSE = { '1_a.sql': `-- +goose Up\n${TABLE}\n-- +goose Down\ndrop table a;` };
const PRISMA = { '20250326162113_a/migration.sql': TABLE, '20260108_b/migration.sql': 'create index on a (n);' };
const prisma = (version: string): Record<string, string> => ({
  ...PRISMA,
  '../package.json': `{"devDependencies": {"prisma": "^${version}"}}`,
});

test.each<[string, Record<string, string>, Record<string, string>, string]>([
  ['Flyway has a transaction per file', { 'V1__a.sql': TABLE }, { 'sub/V1_1__b.sql': ADD + FILL }, 'blocks'],
  [
    'Flyway has none where it is impossible or switched off, and repeats an edited file last',
    { 'V1__a.sql': TABLE, 'R__v.sql': 'create view v as select n from a;' },
    {
      'V9__b.sql': ADD + FILL,
      'V9__b.sql.conf': 'executeInTransaction=false',
      'V10__c.sql': 'create index concurrently on a (m);',
      'R__v.sql': 'create or replace view v as select n, m from a;',
    },
    'holds',
  ],
  ['Prisma 6 sends a file as one query', prisma('6.19.0'), { '2027_c/migration.sql': ADD + FILL }, 'blocks'],
  ['Prisma 7.4 sends each statement', prisma('7.10.0'), { '2027_c/migration.sql': ADD + FILL + INDEX }, 'holds'],
  [
    'Drizzle has one transaction, in the order of its journal',
    DRIZZLE,
    { 'y.sql': `select 1\n--> statement-breakpoint\n${ADD}`, 'x.sql': FILL, ...journal(['z', 5], ['y', 6], ['x', 7]) },
    'blocks',
  ],
  [
    'golang-migrate commits each file',
    { '1_a.up.sql': TABLE },
    { '2_b.up.sql': ADD, '10_c.up.sql': FILL, '11_d.up.sql': INDEX },
    'holds',
  ],
  [
    'goose has a transaction, also beside a stray file',
    { ...GOOSE, 'old/V1__a.sql': TABLE },
    { '2_b.sql': `-- +goose Up\n${INDEX}` },
    'violated',
  ],
  ['golang-migrate sends a file as one query', { '1_a.up.sql': TABLE }, { '2_b.up.sql': ADD + INDEX }, 'violated'],
])('%s', async (_, old, changes, expected) => {
  const { verdict, upgrade, summary } = await migrateFolder(old, changes);
  expect(upgrade!.migration?.blocking.length ? 'blocks' : verdict, summary).toBe(expected);
});

test("on SQLite, Drizzle's transaction disables the pragma that protects the children of a rebuilt table", async () => {
  const schema = `${TABLE} create table child (a int references a on delete cascade);`;
  const sql = `pragma foreign_keys = off; ${TABLE.replace(' a ', ' b ')} insert into b select * from a; drop table a; alter table b rename to a;`;
  const drizzle = await migrateFolder(
    { ...DRIZZLE, 'z.sql': schema },
    { 'y.sql': sql, ...journal(['z', 5], ['y', 6]) },
    {},
    'sqlite',
  );
  expect(drizzle.upgrade!.migration!.deleted).toEqual(['child']);
  expect(await migrateFolder({ '1/migration.sql': schema }, { '2/migration.sql': sql }, {}, 'sqlite')).toMatchObject({
    verdict: 'holds',
  });
});

test.each<[string, Record<string, string>, Record<string, string>]>([
  ['Drizzle would ignore', DRIZZLE, { 'y.sql': ADD }],
  ['journal is invalid', DRIZZLE, { 'meta/_journal.json': '<<<<<<< HEAD' }],
  ['Flyway would refuse', { 'V1__a.sql': TABLE }, { 'V1.0__b.sql': ADD }],
  ['mixes transactional', { 'V1__a.sql': TABLE }, { 'V2__b.sql': ADD + INDEX }],
  ['FLYWAY_PLACEHOLDERS_NAME', { 'V1__a.sql': TABLE }, { 'V2__b.sql': `select '$\{name}';` }],
  ['byte order mark', { '1_a.up.sql': TABLE }, { '2_b.up.sql': `\uFEFF${ADD}` }],
  ['StatementBegin', GOOSE, { '2_b.sql': '-- +goose Up\ndo $$ begin\nnull;\nend $$;' }],
  ['needs auth.users', { '1.sql': 'create table a (id uuid references auth.users);' }, { '2.sql': ADD }],
  ['needs the extension absent', { '1_a.up.sql': TABLE }, { '2_b.up.sql': 'create extension absent;' }],
  ['Flyway would ignore', { 'V1__a.sql': TABLE }, { 'V2_b.sql': ADD }],
])('bad input: %s', async (message, old, changes) => {
  await expect(migrateFolder(old, changes)).rejects.toThrow(message);
});

test.each<[string, Record<string, string>, Record<string, string>]>([
  ['Drizzle', DRIZZLE, { 'y.sql': ADD, ...journal(['z', 5], ['y', 4]) }],
  ['golang-migrate', { '2_a.up.sql': TABLE }, { '1_b.up.sql': ADD }],
])('%s would skip an older migration', async (tool, old, changes) => {
  expect(await migrateFolder(old, changes, {}, 'sqlite')).toMatchObject({ verdict: 'unknown' });
  expect(await migrateFolder(old, changes, { upgrade: { accepted: [`unordered:${tool}`] } }, 'sqlite')).toMatchObject({
    verdict: 'holds',
  });
});

test('MariaDB names the file of a folder that does not load', async () => {
  const old = { '1.sql': `${TABLE}\ndelimiter //\nselect 1`, '2.sql': '\nselect nothing;', '3.sql': ADD };
  await expect(migrateFolder(old, {}, {}, 'mysql')).rejects.toThrow('db/2.sql');
});

test.each(['db/', 'cat db/*.sql | psql -X'])('a branch without a migration of main is behind: %s', async (postgres) => {
  const cwd = folderProject({ '1.sql': TABLE, '2.sql': ADD }, { postgres });
  for (const words of ['init -b main', 'add db/1.sql', 'commit -m 1', 'add db', 'commit -m 2', 'checkout HEAD~1'])
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words.split(' ')], {
      cwd,
      stdio: 'ignore',
    });
  const result = callerIn(cwd, false, 'test_service').resultOf({ upgrade_from: 'main' });
  expect(await result.then(({ summary }) => summary, String)).toContain('branch is behind main');
});

test('a file that the tool skips is reported, and does not change the tool', async () => {
  const [old, changes] = [
    { '1_a.up.sql': TABLE, 'notes.sql': 'nonsense', 'undo/1.sql': '' },
    { '2_b.sql': ADD, '3_c.sql': FILL, 'undo/2.sql': '' },
  ];
  const { verdict, summary } = await migrateFolder(old, changes, {}, 'sqlite');
  expect([verdict, summary]).toEqual(['unknown', expect.stringMatching(/golang-migrate expects.*omits db\/notes.sql/)]);
  const upgrade = { accepted: ['skipped:db/2_b.sql', 'skipped:db/3_c.sql'] };
  expect(await migrateFolder(old, changes, { upgrade }, 'sqlite')).toMatchObject({ verdict: 'holds' });
});

test.each([
  [INDEX, 'unknown', /tool: NAME.*cannot run inside a transaction.*Without: The upgrade holds.*upgrade\/unknown_tool/],
  ['lock a;', 'unknown', /per file: The upgrade holds. Without: The migration fails/],
  [ADD + FILL, 'holds', /With a transaction per file: The migration blocks/],
  [ADD + ADD, 'violated', /both with and without a transaction/],
])('an unknown tool gets both modes: %s', async (sql, verdict, summary) => {
  expect(await migrateFolder({ '1.sql': TABLE }, { '2.sql': sql })).toMatchObject({
    verdict,
    summary: expect.stringMatching(summary),
  });
});

test("the manual's example for Supabase supplies the object that the result names", async () => {
  const page = readFileSync(new URL('../../../docs/services/migrations.md', import.meta.url), 'utf8');
  const [, yaml = '', platform = ''] = /```yaml\n(.*supabase.*)\n```\s+```sql\n([^`]*)/.exec(page) ?? [];
  const old = {
    '../supabase/migrations/1_a.sql': `create table notes (id uuid default uuid_generate_v4(), owner uuid references auth.users);
      create policy own on notes to authenticated using (owner = auth.uid());`,
  };
  const changes = {
    '../platform.sql': platform,
    '../supabase/migrations/2_b.sql':
      "alter table notes add file text; insert into storage.buckets (id, name) values ('f', 'f');",
  };
  await expect(migrateFolder(old, changes, { postgres: 'supabase/migrations/' })).rejects.toThrow(
    /storage.buckets.*before:/s,
  );
  const { verdict, summary } = await migrateFolder(old, changes, parse(yaml));
  expect([verdict, summary]).toEqual(['holds', expect.stringContaining('as Supabase does')]);
});

const ATOMIC = "create function one() returns text language sql begin atomic select 1; select 'é;'; end;";

test.each([
  ['lock table notes; alter table notes add n int;', 'violated', 'can only be used in transaction blocks'],
  ['alter table notes add n int; create index concurrently on notes (n);', 'violated', 'within a pipeline'],
  ['create index concurrently on notes (id); alter table notes add n int;', 'holds', ''],
  [`begin; lock table notes; ${ATOMIC} grant select on notes to reader; commit; -- Done.`, 'holds', ''],
  ['alter table notes add n int; -- Drafts.\ndelete from notes where body is null', 'unknown', 'deleted:notes'],
  ['alter table notes add n int; update notes set n = 1;', 'holds', 'blocks reads and writes of notes while it scans'],
])('Supabase sends a file as one pipeline: %s', async (sql, verdict, part) => {
  const report = await migrateFolder(
    { '../supabase/migrations/1_a.sql': 'create table notes (id int primary key, body text);' },
    { '../supabase/migrations/2_b.sql': sql },
    { postgres: 'supabase/migrations/' },
  );
  expect([report.verdict, `${report.summary} ${report.exception}`]).toEqual([verdict, expect.stringContaining(part)]);
});
