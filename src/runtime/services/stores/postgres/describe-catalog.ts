/** Reads the columns and constraints of the application's tables and views. */
import type { Catalog, Relation } from '../../../../kernel/services/migration.ts';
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

/** A column of a domain is described by the base type and the constraints of that domain. */
const COLUMNS = `
  select json_build_object('id', attnum, 'name', attname, 'sql', quote_ident(attname),
    'type', case typtype when 'd' then format_type(typbasetype, typtypmod) else format_type(atttypid, atttypmod) end,
    'isNullable', not (attnotnull or typnotnull), 'hasDefault', atthasdef or attidentity <> '' or typdefault is not null,
    'isGenerated', attgenerated <> '', 'isIdentity', attidentity = 'a',
    'labels', (select json_agg(quote_literal(enumlabel) order by enumsortorder) from pg_enum
      where atttypid >= 16384 and enumtypid in (atttypid, typelem, typbasetype)))
  from pg_attribute join pg_type on pg_type.oid = atttypid where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum`;

const NAMED = "'name', conname, 'isUnvalidated', not convalidated";
const CONSTRAINTS = `
  select json_build_object('kind', 'unique', 'name', (select relname from pg_class where oid = indexrelid),
    'predicate', pg_get_expr(indpred, indrelid, true),
    'expressions', array(select pg_get_indexdef(indexrelid, n, true) from generate_series(1, indnkeyatts) n))
  from pg_index where indrelid = c.oid and indisunique
  union all select json_build_object('kind', 'check', ${NAMED}, 'expressions', array[pg_get_expr(conbin, conrelid, true)])
  from pg_constraint where conrelid = c.oid and contype = 'c'
  union all select json_build_object('kind', 'check', ${NAMED},
    'expressions', array[regexp_replace(pg_get_expr(conbin, 0, true), '\\mVALUE\\M', quote_ident(attname), 'g')])
  from pg_attribute join pg_constraint on contypid = atttypid where attrelid = c.oid and atttypid >= 16384 and contype = 'c'
  union all select json_build_object('kind', 'foreign key', ${NAMED}, 'expressions', ${namesOf('conrelid', 'conkey')},
    'parent', confrelid::regclass::text, 'referenced', ${namesOf('confrelid', 'confkey')})
  from pg_constraint where conrelid = c.oid and contype = 'f' and conparentid = 0`;

const PARTITIONING = `
  select string_agg(pg_get_partkeydef(parentrelid) || ' ' || replace(pg_get_expr(p.relpartbound, relid), 'FOR VALUES', ''), ' ')
  from pg_partition_tree(c.oid) join pg_class p on p.oid = relid where c.relkind = 'p'`;

const DESCRIBE = `
  select json_build_object('id', c.oid, 'sql', c.oid::regclass::text, 'isView', relkind not in ('r', 'p'),
    'root', nullif(pg_partition_root(c.oid)::oid, c.oid), 'partitioning', (${PARTITIONING}),
    'hasTriggers', relhasrules or exists (select from pg_trigger where tgrelid = c.oid and not tgisinternal),
    'key', ${namesOf('c.oid', "(select conkey from pg_constraint where conrelid = c.oid and contype = 'p')", 'attname')},
    'columns', array(${COLUMNS}), 'constraints', array(${CONSTRAINTS}))
  from ${APPLICATION_RELATIONS} and relkind in ('r', 'p', 'v', 'm', 'f') order by c.oid::regclass::text`;

function signatureOf(count: string): string {
  return `format('%s(%s)', regexp_replace(p.oid::regprocedure::text, '\\(.*', ''),
    array_to_string((proargtypes::regtype[])[0:${count} - 1], ','))`;
}

/** The old code may call these too. A sequence of a column and the function of a trigger have no other caller. */
const CALLABLES = `
  select jsonb_build_object('id', c.oid, 'sql', c.oid::regclass::text) from ${APPLICATION_RELATIONS} and relkind = 'S'
    and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and refclassid = classid)
  union select jsonb_build_object('sql', 'extension.' || extname) from pg_extension where oid >= 16384
  union select jsonb_build_object('sql', ${signatureOf('pronargs')}, 'body', prosrc,
    'aliases', array(select ${signatureOf('pronargs - n')} from generate_series(1, pronargdefaults) n)) from pg_proc p
  where p.oid >= 16384 and pronamespace::regnamespace::text <> 'quorate' and prorettype <> 'trigger'::regtype
    and not exists (select from pg_depend where classid = 'pg_proc'::regclass and objid = p.oid and deptype in ('e', 'i'))
  order by 1`;

export async function describeCatalog(cluster: Cluster): Promise<Catalog> {
  const catalog = new Map<string, Relation>();
  for (const { name: database } of await cluster.databases()) {
    for (const each of await cluster.queryJson<Pick<Relation, 'id' | 'sql' | 'body' | 'aliases'>>(database, CALLABLES))
      catalog.set(labelOf(database, each.sql), {
        ...each,
        database,
        isView: true,
        columns: [],
        key: [],
        constraints: [],
      });
    for (const relation of await cluster.queryJson<Relation>(database, DESCRIBE)) {
      const columns = relation.columns.map((column) => ({
        ...column,
        domain: domainOf(column.sql, column.type, column.type.endsWith('[]') ? null : (column.labels ?? null), DIALECT),
      }));
      catalog.set(labelOf(database, relation.sql), { ...relation, database, columns });
    }
  }
  return catalog;
}
