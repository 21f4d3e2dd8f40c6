/** Checks that the private server behaves like the user's. The dumps come from the installed pg_dump. */
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { CLIENTS, directUrl, NO_OBSERVATIONS, StoreProject } from '../testdata/store-project.ts';

const TEXT = 'a;\nDROP TABLE é;\n\\connect x';
const ORIGINAL = `
  create role "Shop Owner"; create role reader login password 'secret'; create role auditor;
  create database "my-shop" owner "Shop Owner"; alter database "my-shop" set work_mem = '2MB';
  \\connect my-shop
  create extension citext; create schema sales authorization "Shop Owner";
  create table sales.orders (id serial primary key, note text);
  insert into sales.orders (note) values ('${TEXT}');
  create function sales.note() returns text language sql as $$ select '${TEXT}'; $$;
  alter table sales.orders owner to "Shop Owner"; grant select on sales.orders to reader;
  alter default privileges for role "Shop Owner" grant select on tables to reader;
  create policy audit on sales.orders to auditor using (true);`;
const DUMPS = {
  'newer.sql': "(echo 'SET future_timeout = 0;'; pg_dump --clean --inserts my-shop) >",
  'create.sql.gz': 'pg_dump --create --clean --quote-all-identifiers -Z1 my-shop -f',
  'sessions.sql': 'pg_dump --use-set-session-authorization my-shop -f',
  'custom.dump': 'pg_dump -Fc my-shop -f',
  'folder/toc.dat': 'pg_dump -Fd my-shop -f folder; ls',
  'cluster.sql': "pg_dumpall --clean --exclude-database=app --exclude-database='quorate*' -f",
};

let project: StoreProject;

beforeAll(() => {
  project = new StoreProject();
  return () => project.close();
});

describe('dumps', () => {
  beforeAll(async () => {
    project.writablePaths.push('folder', ...Object.keys(DUMPS));
    const testbed = await project.open('postgres', ORIGINAL);
    const script = Object.entries(DUMPS).map(([file, command]) => `${command} ${file}`);
    expect(await testbed.runCheck(['sh', '-ec', script.join('\n')], NO_OBSERVATIONS)).toMatchObject({
      isSuccess: true,
    });
  });

  test.each(Object.keys(DUMPS))('%s loads with its data, owners and grants', async (file) => {
    const testbed = await (await project.startRun('postgres', { file })).open();
    const sql = `select note, sales.note() as body, tableowner, has_table_privilege('reader', 'sales.orders', 'select') as granted
      from sales.orders, pg_tables where tablename = 'orders'`;
    expect(await testbed.query(sql, NO_OBSERVATIONS)).toEqual([
      { note: TEXT, body: TEXT, tableowner: 'Shop Owner', granted: true },
    ]);
  });
});

test('row-level security applies to the service but not to checks, in a UTF-8 locale', async () => {
  const testbed = await project.open(
    'postgres',
    `create table docs (tenant text) partition by list (tenant); create table rest partition of docs default;
    insert into docs values ('É'), ('b'); create role support; grant select on docs to support;
    alter table docs enable row level security, force row level security;
    create policy own on docs using (lower(tenant) = 'é'); create policy everything on docs to support using (true);`,
  );
  const service = await CLIENTS.postgres(await directUrl(testbed, 'postgres'));
  onTestFinished(() => service.close());
  await service.run('create extension dblink');
  await testbed.snapshot();
  expect(await service.run('create extension if not exists dblink; table docs')).toEqual([{ tenant: 'É' }]);
  expect(await service.run('set role support; table docs')).toHaveLength(2);
  expect(await testbed.query('table docs', NO_OBSERVATIONS)).toHaveLength(2);
  expect((await testbed.tables(['docs'])).docs?.rows).toHaveLength(2);
  expect((await testbed.runCheck(['psql', '-XAtc', 'select count(*) from docs'], NO_OBSERVATIONS)).stdout).toBe('2');
});
