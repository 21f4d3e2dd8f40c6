/** Lets one check join the databases of several services. Their tables are views of JSON that each query brings along. */
import type { Row, Views } from '../../../../kernel/services/testbed.ts';
import type { ExportedTable, ForeignTable } from '../store.ts';
import { type Cluster, DATABASE } from './cluster.ts';
import { createView, identifier } from './sql.ts';

/** Types of the application do not exist in another server. Of two relations with one name, that on the search path wins. */
const RELATIONS = `
  select distinct on (relname) json_build_object('name', relname, 'source', c.oid::regclass::text, 'columns', json_object_agg(attname,
    case when base < 10000 then format_type(base, -1) when typcategory = 'A' then 'text[]' when typtype = 'c' then 'jsonb' else 'text' end order by attnum))
  from pg_class c join pg_namespace n on n.oid = relnamespace
    join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped
    join pg_type t on t.oid = atttypid, coalesce(nullif(typbasetype, 0), atttypid) base
  where relkind in ('r', 'p', 'm', 'v') and relispopulated and nspname !~ '^(pg_|information_schema$|quorate$)'
  group by c.oid, relname order by relname, pg_table_is_visible(c.oid) desc, c.oid`;
/** JavaScript would round the numbers of these types. */
const EXACT_TYPE = /^(?:bigint|numeric)/;

export async function exportTables(cluster: Cluster): Promise<ExportedTable[]> {
  const relations = await cluster.queryJson<Omit<ExportedTable, 'read'> & { source: string }>(DATABASE, RELATIONS);
  return relations.map(({ name, source, columns }) => {
    const list = Object.entries(columns).map(
      ([column, type]) => identifier(column) + (EXACT_TYPE.test(type) ? '::text' : ''),
    );
    const sql = `select to_json(t.*) from (select ${list.join(', ')} from ${source}) t`;
    return { name, columns, read: () => cluster.queryJson<Row>(DATABASE, sql) };
  });
}

export function createForeignViews(tables: readonly ForeignTable[]): string {
  const statements = tables.map(
    ({ schema, name, columns }, index) =>
      `create schema if not exists ${identifier(schema)}; ${createView(`${identifier(schema)}.${identifier(name)}`, settingOf(index), columns)}`,
  );
  return statements.join('');
}

/** Reads the tables that the query mentions, by the name of their setting. */
export async function readForeignTables(tables: readonly ForeignTable[], sql: string): Promise<Views> {
  const text = sql
    .toLowerCase()
    .replaceAll('"', '')
    .replaceAll(/\s*\.\s*/g, '.');
  const settings: Record<string, readonly Row[]> = {};
  for (const [index, { schema, name, read }] of tables.entries())
    if (text.includes(`${schema}.${name.toLowerCase()}`)) settings[settingOf(index)] = await read();
  return settings;
}

function settingOf(index: number): string {
  return `foreign_${index}`;
}
