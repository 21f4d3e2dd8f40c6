/** Compares the catalogs before and after a migration. A rename counts as a removal, as it does for the old code. */

import type { Catalog, Column, Constraint, Domain, Relation } from '../../../kernel/services/migration.ts';
import type { Dialect } from '../../../kernel/services/sql/dialect.ts';
import { columnsIn, normalize, renameColumns } from '../../../kernel/services/sql/expressions.ts';
import { findBeside, pairTables, parentOf, type TablePair } from '../model/catalog-identity.ts';
import type { CatalogChanges, SchemaObject, Tightening } from '../model/migration-effects.ts';
import { compareDefinitions } from './definition-changes.ts';

export function compareCatalogs(before: Catalog, after: Catalog): CatalogChanges {
  const all = pairTables(before, after);
  const pairs = all.filter(({ old, current }) => JSON.stringify(old) !== JSON.stringify(current));
  const constraintsOf = (pair: TablePair): Constraint[] =>
    withKey(pair.current).flatMap((each) => {
      const parent = each.kind === 'foreign key' ? parentOf(after, pair.current, each.parent) : undefined;
      return (
        inOldNames(
          each,
          pair,
          all.find(({ newName }) => newName === parent),
        ) ?? []
      );
    });
  // The name remains, but a view has replaced the table, or a new sequence the old one.
  const lost = [...before].flatMap(([table, { id, isView, root, columns }]) => {
    const isLost = isView
      ? columns.length === 0 && after.get(table)?.id !== id
      : !root && !all.some((pair) => pair.table === table);
    return isLost && after.has(table) ? { table } : [];
  });
  return {
    definitions: compareDefinitions(before, after, all),
    removed: [
      ...missingFrom(after, before),
      ...lost,
      ...pairs.flatMap((pair) => droppedUniques(pair, constraintsOf(pair))),
    ],
    replaced: pairs.flatMap(({ table, old, current, columns }) =>
      old.columns.flatMap(({ name, id }) =>
        columns.has(name) && (old.id !== current.id || columns.get(name)?.id !== id) ? { table, column: name } : [],
      ),
    ),
    required: pairs.flatMap(({ table, newName, old, current }) =>
      current.columns.flatMap((column) =>
        table === newName &&
        !column.isNullable &&
        !column.hasDefault &&
        columnOf(old, column.name)?.hasDefault !== false
          ? { table, column: column.name }
          : [],
      ),
    ),
    tightened: pairs.flatMap((pair) => [
      ...pair.old.columns.flatMap((column) => tightenedColumn(pair, column)),
      ...constraintsOf(pair).flatMap((constraint) => tightenedBy(constraint, pair) ?? []),
    ]),
  };
}

/** The tables, columns and functions of `other` that `catalog` lacks. */
export function missingFrom(catalog: Catalog, other: Catalog): SchemaObject[] {
  return [...other].flatMap(([table, relation]): SchemaObject[] => {
    const { sql, aliases, columns, root } = relation;
    const isCallable = (call: string): boolean =>
      findBeside(catalog, relation, (each) => each.sql === call || each.aliases?.includes(call) === true) !== undefined;
    if (aliases) return [sql, ...aliases].every(isCallable) ? [] : [{ table }];
    const own = catalog.get(table);
    return own
      ? columns.flatMap(({ name }) => (root || columnOf(own, name) ? [] : { table, column: name }))
      : [{ table }];
  });
}

function columnOf({ columns }: Relation, name: string): Column | undefined {
  return columns.find((column) => column.name === name);
}

/** SQLite has no index for an integer primary key. */
function withKey({ constraints, columns, key, dialect }: Relation): readonly Constraint[] {
  const primary: Constraint = {
    kind: 'unique',
    expressions: columns.flatMap(({ name, sql }) => (key.includes(name) ? sql : [])),
  };
  return key.length === 0 || constraints.some((each) => isEqual(each, primary, dialect))
    ? constraints
    : [...constraints, primary];
}

/** Undefined for a constraint on a new column, which only a run on rows can judge. A new parent gets no `referenced` columns. */
function inOldNames(constraint: Constraint, pair: TablePair, parent: TablePair | undefined): Constraint | undefined {
  const [predicate, ...expressions] = [predicateOf(constraint), ...constraint.expressions].map((each) =>
    translate(each, pair),
  );
  if (predicate === undefined || !expressions.every((each) => each !== undefined)) return undefined;
  if (constraint.kind !== 'foreign key') return { ...constraint, expressions, ...(predicate && { predicate }) };
  const referenced = constraint.referenced.map((each) => parent && translate(each, parent));
  return parent && referenced.every((each) => each !== undefined)
    ? { ...constraint, expressions, parent: parent.old.sql, referenced }
    : { ...constraint, expressions, referenced: [] };
}

function translate(expression: string, { old, current, columns }: TablePair): string | undefined {
  return renameColumns(expression, current, (column) => old.columns.find(({ name }) => columns.get(name) === column));
}

/** An upsert needs a constraint on exactly its columns. The removal of a column covers its constraints. */
function droppedUniques({ table, old, columns }: TablePair, remaining: readonly Constraint[]): SchemaObject[] {
  return withKey(old).flatMap((each) => {
    const used = columnsIn([...each.expressions, predicateOf(each)].join(), old);
    if (each.kind !== 'unique' || !used.every((name) => columns.has(name))) return [];
    if (remaining.some((own) => [each, { ...each, predicate: null }].some((form) => isEqual(own, form, old.dialect))))
      return [];
    // MariaDB names a constraint after its first column.
    return { table, column: each.name && !columnOf(old, each.name) ? each.name : `unique(${used.join()})` };
  });
}

function tightenedColumn(pair: TablePair, earlier: Column): Tightening[] {
  const { table, old, columns } = pair;
  const { name, sql } = earlier;
  const { type, labels = null, isNullable, domain } = columns.get(name) ?? earlier;
  const [target, rows] = [{ table, columns: [name] }, `select * from ${old.sql} where`];
  const tightened: Tightening[] = [];
  if (earlier.isNullable && !isNullable)
    tightened.push({ ...target, kind: 'not null', detail: '', query: `${rows} ${sql} is null` });
  if (earlier.domain && domain && !includes(domain, earlier.domain)) {
    const misfit = domain.misfit && translate(domain.misfit, pair);
    const query = misfit ? `${rows} ${misfit}` : `select cast(${sql} as ${type}) from ${old.sql}`;
    const constraint: Constraint | undefined = misfit ? { kind: 'check', expressions: [`not (${misfit})`] } : undefined;
    tightened.push({ ...target, kind: 'type', detail: type, query, constraint, newType: { type, labels } });
  }
  return tightened;
}

function includes({ family, size, scale = 0, values = [] }: Domain, old: Domain): boolean {
  if (family === 'text' && size === Infinity) return true;
  const isAsWide = size >= old.size && scale >= (old.scale ?? 0);
  return family === old.family && isAsWide && (old.values ?? []).every((value) => values.includes(value));
}

function tightenedBy(constraint: Constraint, { table, old }: TablePair): Tightening | undefined {
  if (withKey(old).some((each) => implies(each, constraint, old.dialect))) return undefined;
  const { kind, expressions } = constraint;
  const detail = expressions.join(', ');
  return {
    table,
    columns: columnsIn(detail, old),
    kind,
    detail,
    query: queryOf(constraint, old.sql),
    constraint,
  };
}

export function queryOf(constraint: Constraint, table: string): string {
  const { expressions } = constraint;
  const list = expressions.join(', ');
  const present = expressions.map((each) => `${each} is not null`);
  switch (constraint.kind) {
    case 'check':
      return `select * from ${table} where not (${list})`;
    case 'unique': {
      const conditions = [...present, ...(constraint.predicate ? [`(${constraint.predicate})`] : [])];
      return `select ${list}, count(*) from ${table} where ${conditions.join(' and ')} group by ${list} having count(*) > 1`;
    }
    case 'foreign key': {
      if (constraint.referenced.length === 0) return `select * from ${table} where ${present.join(' and ')}`;
      const join = expressions.map((each, index) => `p.${constraint.referenced[index]} = c.${each}`).join(' and ');
      return `select * from ${table} c where ${present.join(' and ')} and not exists (select 1 from ${constraint.parent} p where ${join})`;
    }
  }
}

function implies(old: Constraint, constraint: Constraint, dialect: Dialect): boolean {
  if (old.isUnvalidated && !constraint.isUnvalidated) return false;
  if (old.kind !== 'unique' || constraint.kind !== 'unique') return isEqual(old, constraint, dialect);
  const normal = (sql: string): string => normalize(sql, dialect);
  const isWider = old.expressions.every((each) => constraint.expressions.map(normal).includes(normal(each)));
  return isWider && ['', normal(predicateOf(constraint))].includes(normal(predicateOf(old)));
}

function isEqual(a: Constraint, b: Constraint, dialect: Dialect): boolean {
  const normal = (sql: string): string => normalize(sql, dialect);
  const keyOf = (each: Constraint): string =>
    JSON.stringify([
      each.kind,
      each.expressions.map(normal).sort(),
      normal(predicateOf(each)),
      'parent' in each && normal(each.parent),
    ]);
  return keyOf(a) === keyOf(b);
}

function predicateOf(constraint: Constraint): string {
  return (constraint.kind === 'unique' && constraint.predicate) || '';
}
