/** The SQL with which quorate saves, restores and reads the application's data in PostgreSQL. */
import type { ViewColumns } from '../views.ts';

/** The views read settings of the session, so a check writes nothing that the application could see. */
export function createViews(views: ViewColumns): string {
  return `create schema quorate; ${views.map(createView).join('')}`;
}

function createView([name, columns]: ViewColumns[number]): string {
  const definitions = Object.entries(columns).map((column) => column.join(' '));
  return `create view quorate.${name} as select * from jsonb_to_recordset(current_setting('quorate.${name}')::jsonb) as r(${definitions.join(', ')});`;
}

/** Excludes the tables of the system, of extensions and of the snapshot. */
const APPLICATION_TABLES = `
  select c.oid, c.oid::regclass::text as name from pg_class c join pg_namespace n on n.oid = c.relnamespace
  where c.relkind = 'r' and n.nspname !~ '^(pg_|information_schema$|quorate$)'
    and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')`;

/** Returns one `TableDescription` per table. */
export const DESCRIBE_TABLES = `
  with serials as (
    select attrelid, attnum from pg_attribute where attidentity <> ''
    union select adrelid, adnum from pg_attrdef where pg_get_expr(adbin, adrelid) like 'nextval(%')
  select json_build_object(
    'name', t.name,
    'columns', string_agg(quote_ident(attname), ',') filter (where attgenerated = ''),
    'generated', coalesce(json_agg(attname) filter (where
      atttypid = any ('{timestamp,timestamptz,time,timetz,uuid}'::regtype[])
      or (attrelid, attnum) in (table serials)
      or (attrelid, attnum) in (select conrelid, conkey[1] from pg_constraint where (confrelid, confkey[1]) in (table serials))), '[]'))
  from (${APPLICATION_TABLES}) t join pg_attribute on attrelid = t.oid and attnum > 0 and not attisdropped
  group by t.name order by t.name`;

export interface TableDescription {
  readonly name: string;
  /** The quoted names of the columns that accept values. */
  readonly columns: string;
  readonly generated: readonly string[];
}

export const LIST_SEQUENCES = "select oid::regclass from pg_class where relkind = 'S'";

export const TABLE_LOCKS = "select 1 from pg_locks where locktype = 'relation' and mode = 'AccessExclusiveLock'";

export const OPEN_WRITES = 'select 1 from pg_stat_activity where backend_xid is not null';

export function literal(text: string): string {
  return `E'${text.replaceAll(/['\\]/g, '$&$&')}'`;
}
