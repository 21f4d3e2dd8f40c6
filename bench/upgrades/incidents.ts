/** Public reports of faulty migrations, rewritten with our own tables, each with a fix. They are model-labelled. */

interface Incident {
  readonly store: 'postgres' | 'sqlite';
  readonly schema: string;
  readonly bug: string;
  readonly fix: string;
}

const FARMS = 'create table farms (id integer primary key, name text, note text);';
const PLOTS = 'create table plots (id integer primary key, farm integer references farms (id) on delete cascade);';
const VIEW = 'create view names as select name from farms;';
const farms = (name: string): string =>
  `create table ${name} (id integer primary key, region text, name text, note text);`;
const copy = (from: string, to: string): string =>
  `insert into ${to} (id, name, note) select id, name, note from ${from};`;
const SWAP = 'drop table farms; alter table next rename to farms;';
const REBUILD = farms('next') + copy('farms', 'next') + SWAP;
const RETYPE = 'alter table farms alter name type varchar;';
const REGION = 'alter table farms add region text;';

export const INCIDENTS: Readonly<Record<string, Incident>> = {
  // The upgrade empties a child table.
  'kanboard/kanboard#4687': {
    store: 'sqlite',
    schema: FARMS + PLOTS,
    bug: `pragma foreign_keys = on; ${REBUILD}`,
    fix: REBUILD,
  },
  // The values after a new column shift by one.
  'habari/habari#374': {
    store: 'sqlite',
    schema: FARMS,
    bug: `${farms('next')} insert into next select *, null from farms; ${SWAP}`,
    fix: REBUILD,
  },
  // The foreign keys follow the renamed table, which is then dropped.
  'pgadmin-org/pgadmin4#5870': {
    store: 'sqlite',
    schema: FARMS + PLOTS,
    bug: `alter table farms rename to old; ${farms('farms')} ${copy('old', 'farms')} drop table old;`,
    fix: REBUILD,
  },
  // A required column fails on existing rows.
  '2ndQuadrant/pglogical#243': {
    store: 'postgres',
    schema: FARMS,
    bug: 'alter table farms add region text not null;',
    fix: "alter table farms add region text not null default '';",
  },
  // A view prevents a change of type.
  'Significant-Gravitas/AutoGPT#13796': {
    store: 'postgres',
    schema: FARMS + VIEW,
    bug: RETYPE,
    fix: `drop view names; ${RETYPE} ${VIEW}`,
  },
  // A replaced view bypasses row security.
  'supabase/cli#3487': {
    store: 'postgres',
    schema: `${FARMS} ${VIEW} alter view names set (security_invoker = true);`,
    bug: 'create or replace view names as select name, note from farms;',
    fix: 'create or replace view names with (security_invoker = true) as select name, note from farms;',
  },
  // A generated migration revokes existing grants.
  'supabase/cli#4068': {
    store: 'postgres',
    schema: `${FARMS} grant select on farms to anon;`,
    bug: `${REGION} revoke select on farms from anon;`,
    fix: REGION,
  },
  // A backfill expects NULL where the new column has 0.
  'fatkodima/online_migrations#52': {
    store: 'postgres',
    schema: `${FARMS} alter table farms add wide_id bigint not null default 0;`,
    bug: 'update farms set wide_id = id where wide_id is null;',
    fix: 'update farms set wide_id = id where wide_id = 0;',
  },
  // A NULL in a list of values has the type text.
  'getsentry/sentry#26514': {
    store: 'postgres',
    schema: FARMS,
    bug: 'alter table farms add n bigint; update farms set n = v.n from (values (1, null)) v (k, n) where id = k;',
    fix: 'alter table farms add n bigint; update farms set n = v.n::bigint from (values (1, null)) v (k, n) where id = k;',
  },
  // A backfill has fewer values than columns.
  'adcontextprotocol/adcp#1453': {
    store: 'postgres',
    schema: FARMS,
    bug: `${farms('leads')} insert into leads (id, name, note) select id, name from farms;`,
    fix: farms('leads') + copy('farms', 'leads'),
  },
};
