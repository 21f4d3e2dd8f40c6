/** The SQL with which quorate saves, restores and reads the application's data in PostgreSQL. */
import type { Table } from '../../../../kernel/services/testbed.ts';
import type { ViewColumns } from '../views.ts';

/** The views read settings of the session, so a check writes nothing that the application could see. */
export function createViews(views: ViewColumns): string {
  return `create schema quorate; ${views.map(([name, columns]) => createView(`quorate.${name}`, name, columns)).join('')}`;
}

/** Inside such a function, a query cannot return to the superuser, who may read files and start programs. */
export const CREATE_RESTRICTED_RUNNER = `
  create function quorate.run(query text) returns setof json language plpgsql security definer set row_security = off
    as 'begin return query execute query; end';
  alter function quorate.run owner to pg_read_all_data`;

export function createView(name: string, setting: string, columns: ViewColumns[number][1]): string {
  const definitions = Object.entries(columns).map(([column, type]) => `${identifier(column)} ${type}`);
  return `create view ${name} as select * from jsonb_to_recordset(current_setting('quorate.${setting}')::jsonb) as r(${definitions.join(', ')});`;
}

/** Excludes the relations of the system, of extensions and of the snapshot. */
export const APPLICATION_RELATIONS = `
  pg_class c join pg_namespace n on n.oid = c.relnamespace where n.nspname !~ '^(pg_|information_schema$|quorate$)'
    and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')`;

const APPLICATION_TABLES = `
  select c.oid, c.oid::regclass::text as name, relkind, relpersistence, relfilenode
  from ${APPLICATION_RELATIONS} and relkind in ('r', 'p', 'm') and relispopulated`;

/** Returns one `TableDescription` per table. */
export const DESCRIBE_TABLES = `
  with serials as (
    select attrelid, attnum from pg_attribute where attidentity <> ''
    union select adrelid, adnum from pg_attrdef where pg_get_expr(adbin, adrelid) like 'nextval(%'),
  owners as (
    select attrelid as rel, attnum as col, replace(attrelid::regclass::text, '"', '') || '.' || attname as serial
    from serials join pg_attribute using (attrelid, attnum)
    where (select relkind from pg_class where oid = attrelid) <> 'p'),
  numbered as (
    table owners
    union select conrelid, conkey[1], serial from pg_constraint join owners on (confrelid, confkey[1]) = (rel, col))
  select json_build_object(
    'name', t.name,
    'file', relfilenode, 'isPartitioned', relkind = 'p', 'isUnlogged', relpersistence = 'u',
    'traits', json_build_object(
      'serials', coalesce(json_object_agg(attname, serial) filter (where serial is not null), '{}')))
  from (${APPLICATION_TABLES}) t join pg_attribute on attrelid = t.oid and attnum > 0 and not attisdropped
    left join numbered on (rel, col) = (attrelid, attnum)
  group by t.name, relkind, relpersistence, relfilenode order by t.name`;

export interface TableDescription {
  readonly name: string;
  readonly file: string;
  readonly isPartitioned: boolean;
  readonly isUnlogged: boolean;
  readonly traits: Omit<Table, 'rows'>;
}

/** Copies of the migrated databases have this prefix and the OID of their original. */
export const COPY_PREFIX = 'quorate_';

export const LIST_DATABASES = `
  select json_build_object('name', datname, 'oid', oid, 'hasCopy', '${COPY_PREFIX}' || oid in (select datname from pg_database))
  from pg_database where datallowconn and not datistemplate order by datname`;

/** The relations with a file, other than catalogs and temporary tables. */
const STORED_RELATIONS =
  "pg_class where oid >= 16384 and relfilenode <> 0 and relpersistence <> 't' and reltablespace = 0";

export const LIST_RELATIONS = `
  select json_build_object('database', current_database(), 'oid', oid, 'file', pg_relation_filepath(oid), 'isUnlogged', relpersistence = 'u')
  from ${STORED_RELATIONS}`;

export const SEEDED_TABLES = `select 1 from (${APPLICATION_TABLES}) t where pg_relation_size(oid) > 0 limit 1`;

/**
 * The first scan of a table marks its rows as committed. In a schedule, that would change every page. VACUUM would do it
 * too, but its statistics would replace index scans of small tables, and with them the row locks of SERIALIZABLE.
 */
export function setHintBits(condition: string): string {
  return `do $$ declare name regclass; begin
    for name in select oid from ${STORED_RELATIONS} and relkind in ('r', 't', 'm') and relispopulated and pg_relation_size(oid) > 0 and ${condition} loop
      execute format('select count(ctid) from only %s', name);
    end loop; end $$`;
}

export const WAL_POSITION = "select pg_current_wal_insert_lsn() - '0/0'";

/** The commit of the message writes the log to its file. */
export const FLUSH_WAL = `${WAL_POSITION}, pg_logical_emit_message(true, '', '')`;

export const LOCKED_RELATIONS = "select relation from pg_locks where locktype = 'relation' and mode <> 'SIReadLock'";

export const ADVISORY_LOCKS =
  "select (database, classid, objid, objsubid, mode)::text from pg_locks where locktype = 'advisory' order by 1";

export const TABLE_LOCKS = "select 1 from pg_locks where locktype = 'relation' and mode = 'AccessExclusiveLock'";

export const OPEN_WRITES = 'select 1 from pg_stat_activity where backend_xid is not null';

export function identifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

export function literal(text: string): string {
  return `E'${text.replaceAll(/['\\]/g, '$&$&')}'`;
}
