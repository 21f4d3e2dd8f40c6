import { expect, onTestFinished, test } from 'vitest';
import { StoreProject } from './testdata/store-project.ts';

const tables = (key: string, deferral: string): string => `create table farms (id ${key}, code varchar(9) unique);
  create table plots (id int primary key, farm int not null, area int default 1 check (area > 0),
    foreign key (farm) references farms (id) on delete cascade ${deferral});
  create index by_area on plots (area, farm); create view large as select id from plots where area > 9;`;
const DEFERRED = 'deferrable initially deferred';
const SCHEMAS = {
  postgres: `${tables('serial primary key', DEFERRED)} create type stage as enum ('sown');
    alter table plots add days daterange, add exclude using gist (days with &&), enable row level security;
    create function touch() returns trigger language plpgsql set search_path = '' as 'begin return new; end';
    create trigger touch before update on plots for each row execute function touch();
    alter table plots disable trigger touch; create rule keep as on delete to farms do instead nothing;
    create policy own on plots using (farm = 1); grant select, update (area) on plots to reader;
    comment on index by_area is 'For reports';`,
  mysql: `${tables('int auto_increment primary key', '')} create user reader; grant select on plots to reader;
    alter table plots add edited timestamp not null default now() on update now() comment 'NOT NULL';
    create trigger touch before update on plots for each row set new.area = 2;
    create function fee(n int) returns int return n; create event purge_plots on schedule every 1 day do select 1;`,
  sqlite: `${tables('integer primary key autoincrement', DEFERRED)} alter table plots add name text collate nocase;
    create trigger touch after update on plots begin select 1; end;`,
};
/** These give the objects other OIDs, and the table another counter. */
const [EARLIER, LATER] = ['create table t (n int); drop table t;', "insert into farms (code) values ('a');"];

test.each(['postgres', 'mysql', 'sqlite'] as const)('%s has equal definitions in two deployments', async (store) => {
  const project = new StoreProject();
  onTestFinished(() => project.close());
  const read = async (schema: string): Promise<string[]> =>
    [...(await (await project.open(store, schema)).catalog())].flatMap(([owner, { definitions }]) =>
      definitions.map(({ kind, name, text }) => `${owner}: ${kind} ${name}: ${text.replaceAll(/\s+/g, ' ')}`),
    );
  const lines = await read(SCHEMAS[store]);
  expect(await read(EARLIER + SCHEMAS[store] + LATER)).toEqual(lines);
  for (const part of [
    /^plots: foreign key .*ON DELETE CASCADE/,
    /^plots: check .*> 0/,
    /^plots: default default\(area\): DEFAULT 1$/,
    /^plots: not null not_null\(farm\)/,
    /^plots: index by_area: .*area.*farm/,
    /^plots: trigger touch: .*(?:DISABLED .*return new|area = 2|select 1)/,
    /^farms: unique .*code/,
    /^large: body .*> 9/,
    store === 'mysql' ? /^fee\(\): body .*return n/ : /INITIALLY DEFERRED/,
  ])
    expect(lines).toContainEqual(expect.stringMatching(part));
});
