/** Reads the columns and constraints of the application's tables and views. */
import type { Catalog, Column, Relation } from '../../../../kernel/migration.ts';
import { type Dialect, domainOf } from '../column-domain.ts';
import type { Cluster } from './cluster.ts';
import { APPLICATION_RELATIONS } from './sql.ts';
import { labelOf } from './tables.ts';

const DIALECT: Dialect = {
  asText: (column) => `${column}::text`,
  asNumber: (text) => `${text}::numeric`,
  matches: '~',
};

function namesOf(table: string, numbers: string, name = 'quote_ident(attname)'): string {
  return `array(select ${name} from unnest(${numbers}) with ordinality u (number, position)
    join pg_attribute on attrelid = ${table} and attnum = number order by position)`;
}

const COLUMNS = `
  select json_build_object('name', attname, 'sql', quote_ident(attname), 'type', format_type(atttypid, atttypmod),
    'isNullable', not attnotnull, 'hasDefault', atthasdef or attidentity <> '' or typdefault is not null,
    'values', (select json_agg(quote_literal(enumlabel) order by enumsortorder) from pg_enum where enumtypid = atttypid))
  from pg_attribute join pg_type on pg_type.oid = atttypid where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum`;

const CONSTRAINTS = `
  select json_build_object('kind', 'unique', 'predicate', pg_get_expr(indpred, indrelid, true),
    'expressions', array(select pg_get_indexdef(indexrelid, n, true) from generate_series(1, indnkeyatts) n))
  from pg_index where indrelid = c.oid and indisunique
  union all select json_build_object('kind', 'check', 'expressions', array[pg_get_expr(conbin, conrelid, true)])
  from pg_constraint where conrelid = c.oid and contype = 'c'
  union all select json_build_object('kind', 'foreign key', 'expressions', ${namesOf('conrelid', 'conkey')},
    'parent', confrelid::regclass::text, 'referenced', ${namesOf('confrelid', 'confkey')})
  from pg_constraint where conrelid = c.oid and contype = 'f' and conparentid = 0`;

const DESCRIBE = `
  select json_build_object('sql', c.oid::regclass::text, 'isView', relkind not in ('r', 'p'),
    'key', ${namesOf('c.oid', "(select conkey from pg_constraint where conrelid = c.oid and contype = 'p')", 'attname')},
    'columns', array(${COLUMNS}), 'constraints', array(${CONSTRAINTS}))
  from ${APPLICATION_RELATIONS} and relkind in ('r', 'p', 'v', 'm', 'f') order by c.oid::regclass::text`;

/** The old code may call these too. A sequence of a column and the function of a trigger have no other caller. */
const CALLABLES = `
  select c.oid::regclass::text from ${APPLICATION_RELATIONS} and relkind = 'S'
    and not exists (select from pg_depend where objid = c.oid and refclassid = 'pg_class'::regclass)
  union select regexp_replace(p.oid::regprocedure::text, '\\(.*', '()') from pg_proc p
  where p.oid >= 16384 and pronamespace::regnamespace::text <> 'quorate' and prorettype <> 'trigger'::regtype
    and not exists (select from pg_depend where objid = p.oid and deptype in ('e', 'i'))`;

interface Described extends Relation {
  readonly columns: readonly (Column & { readonly values: readonly string[] | null })[];
}

export async function describeCatalog(cluster: Cluster): Promise<Catalog> {
  const catalog = new Map<string, Relation>();
  for (const { name } of await cluster.databases()) {
    for (const sql of await cluster.query(name, CALLABLES))
      catalog.set(labelOf(name, sql), { sql, isView: true, columns: [], key: [], constraints: [] });
    for (const relation of await cluster.queryJson<Described>(name, DESCRIBE)) {
      const columns = relation.columns.map(({ values, ...column }) => ({
        ...column,
        domain: domainOf(column.sql, column.type, values, DIALECT),
      }));
      catalog.set(labelOf(name, relation.sql), { ...relation, columns });
    }
  }
  return catalog;
}
