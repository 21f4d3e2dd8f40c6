/** Reads the application's tables, views and other objects. */

import type { Catalog, Definition, Relation } from '../../../../kernel/services/migration.ts';
import { POSTGRES } from '../../../../kernel/services/sql/dialect.ts';
import { otherObject } from '../catalog-parts.ts';
import { type Dialect, domainOf } from '../column-domain.ts';
import { type Cluster, DATABASE } from './cluster.ts';
import { DEFINITIONS, namesOf, OTHER_OBJECTS } from './definitions.ts';
import { APPLICATION_RELATIONS } from './sql.ts';
import { labelOf } from './tables.ts';

const DIALECT: Dialect = {
  asText: (column) => `${column}::text`,
  asNumber: (text) => `${text}::numeric`,
  matches: '~',
};

/** A B-tree entry has at most 2,704 bytes, including its header and its other columns. */
const INDEXED_BYTES_MAX = `select 2600 from pg_index join pg_class i on i.oid = indexrelid join pg_am on pg_am.oid = i.relam
  where indrelid = attrelid and attnum = any (indkey) and amname = 'btree' and attlen < 0 limit 1`;

const SEQUENCE = `select seqrelid::regclass::text from pg_sequence
  where typname in ('int2', 'int4', 'int8') and seqincrement > 0 and not seqcycle and seqrelid = to_regclass(case
    when attidentity <> '' then pg_get_serial_sequence(attrelid::regclass::text, attname)
    else (select substring(pg_get_expr(adbin, adrelid) from '^nextval[(]''([^'']*)''::regclass[)]$')
      from pg_attrdef where (adrelid, adnum) = (attrelid, attnum)) end)`;

/** A column of a domain is described by the base type and the constraints of that domain. */
const COLUMNS = `
  select json_build_object('id', attnum, 'name', attname, 'sql', quote_ident(attname),
    'type', case typtype when 'd' then format_type(typbasetype, typtypmod) else format_type(atttypid, atttypmod) end,
    'isNullable', not (attnotnull or typnotnull), 'hasDefault', atthasdef or attidentity <> '' or typdefault is not null,
    'isGenerated', attgenerated <> '', 'isIdentity', attidentity = 'a',
    'sequence', (${SEQUENCE}), 'indexedBytesMax', (${INDEXED_BYTES_MAX}),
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
  select json_build_object('oid', c.oid, 'id', c.oid, 'sql', c.oid::regclass::text, 'isView', relkind not in ('r', 'p'),
    'root', nullif(pg_partition_root(c.oid)::oid, c.oid), 'partitioning', (${PARTITIONING}),
    'key', ${namesOf('c.oid', "(select conkey from pg_constraint where conrelid = c.oid and contype = 'p')", 'attname')},
    'columns', array(${COLUMNS}), 'constraints', array(${CONSTRAINTS}))
  from ${APPLICATION_RELATIONS} and relkind in ('r', 'p', 'v', 'm', 'f') order by c.oid::regclass::text`;

function signatureOf(count: string): string {
  return `format('%s(%s)', regexp_replace(p.oid::regprocedure::text, '\\(.*', ''),
    array_to_string((proargtypes::regtype[])[0:${count} - 1], ','))`;
}

/** The sequence of a column is a part of its table. */
const OBJECTS = `
  select jsonb_build_object('oid', c.oid, 'id', c.oid, 'sql', c.oid::regclass::text)
  from ${APPLICATION_RELATIONS} and relkind = 'S'
    and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and refclassid = classid)
  union ${OTHER_OBJECTS}
  union select jsonb_build_object('oid', oid, 'sql', 'schema.public') from pg_namespace
  where nspname = 'public' and current_database() = '${DATABASE}'
  union select jsonb_build_object('oid', p.oid, 'sql', ${signatureOf('pronargs')}, 'body', prosrc,
    'aliases', array(select ${signatureOf('pronargs - n')} from generate_series(1, pronargdefaults) n)) from pg_proc p
  where p.oid >= 16384 and pronamespace::regnamespace::text <> 'quorate'
    and not exists (select from pg_depend where classid = 'pg_proc'::regclass and objid = p.oid and deptype in ('e', 'i'))`;

type ObjectRow = Pick<Relation, 'id' | 'sql' | 'body' | 'aliases'> & { readonly oid: string };

export async function describeCatalog(cluster: Cluster): Promise<Catalog> {
  const catalog = new Map<string, Relation>();
  for (const { name: database } of await cluster.databases()) {
    const objects = await cluster.queryJson<ObjectRow>(database, OBJECTS);
    const relations = await cluster.queryJson<Relation & ObjectRow>(database, DESCRIBE);
    if (objects.length + relations.length === 0) continue;
    const parts = new Map(await cluster.queryJson<[string, Definition[]]>(database, DEFINITIONS));
    for (const { oid, ...each } of objects.sort((a, b) => (a.sql < b.sql ? -1 : 1)))
      catalog.set(labelOf(database, each.sql), {
        ...otherObject(each.sql, parts.get(oid) ?? [], POSTGRES),
        ...each,
        database,
      });
    for (const { oid, ...relation } of relations) {
      const definitions = parts.get(oid) ?? [];
      const columns = relation.columns.map((column) => ({
        ...column,
        domain: domainOf(column.sql, column.type, column.type.endsWith('[]') ? null : (column.labels ?? null), DIALECT),
      }));
      catalog.set(labelOf(database, relation.sql), { ...relation, dialect: POSTGRES, database, columns, definitions });
    }
  }
  return catalog;
}
