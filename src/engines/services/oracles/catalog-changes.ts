/** Compares the catalogs before and after a migration. A rename counts as a removal, as it does for the old code. */
import type { Catalog, Column, Constraint, Domain, Relation } from '../../../kernel/migration.ts';
import type { CatalogChanges, SchemaObject, Tightening } from '../model/migration-effects.ts';

const TOKEN = /'(?:[^']|'')*'|"(?:[^"]|"")*"|`[^`]*`|[\p{L}\w$]+/gu;

export function compareCatalogs(before: Catalog, after: Catalog): CatalogChanges {
  const pairs = [...before].flatMap(([table, old]) => {
    const current = after.get(table);
    return current && !current.isView && !old.isView ? { table, old, current } : [];
  });
  return {
    removed: missingFrom(after, before),
    required: pairs.flatMap(({ table, old, current }) =>
      current.columns.flatMap((column) =>
        !column.isNullable && !column.hasDefault && columnOf(old, column.name)?.hasDefault !== false
          ? { table, column: column.name }
          : [],
      ),
    ),
    tightened: pairs.flatMap(({ table, old, current }) =>
      [
        ...current.columns.flatMap((column) => tightenedColumn(old, column)),
        ...current.constraints.flatMap((constraint) => tightenedBy(constraint, old, current, before) ?? []),
      ].map((each) => ({ table, ...each })),
    ),
    loosened: pairs.flatMap(({ table, old, current }) =>
      old.constraints.some((each) => each.kind === 'unique' && !current.constraints.some((own) => isEqual(own, each)))
        ? table
        : [],
    ),
  };
}

/** The tables and columns of `other` that `catalog` lacks. */
export function missingFrom(catalog: Catalog, other: Catalog): SchemaObject[] {
  return [...other].flatMap(([table, { columns }]): SchemaObject[] => {
    const own = catalog.get(table);
    return own ? columns.flatMap(({ name }) => (columnOf(own, name) ? [] : { table, column: name })) : [{ table }];
  });
}

function columnOf({ columns }: Relation, name: string): Column | undefined {
  return columns.find((column) => column.name === name);
}

function tightenedColumn(old: Relation, { name, sql, type, isNullable, domain }: Column): Omit<Tightening, 'table'>[] {
  const earlier = columnOf(old, name);
  const rows = `select * from ${old.sql} where`;
  const tightened: Omit<Tightening, 'table'>[] = [];
  if (earlier?.isNullable && !isNullable)
    tightened.push({ columns: [name], kind: 'not null', detail: '', query: `${rows} ${sql} is null` });
  if (earlier?.domain && domain && !includes(domain, earlier.domain)) {
    const query = domain.misfit ? `${rows} ${domain.misfit}` : `select cast(${sql} as ${type}) from ${old.sql}`;
    tightened.push({ columns: [name], kind: 'type', detail: type, query });
  }
  return tightened;
}

function includes({ family, size, values = [] }: Domain, old: Domain): boolean {
  if (family === 'text' && size === Infinity) return true;
  return family === old.family && size >= old.size && (old.values ?? []).every((value) => values.includes(value));
}

/** A constraint on a new column or table concerns no existing value. */
function tightenedBy(
  constraint: Constraint,
  old: Relation,
  current: Relation,
  before: Catalog,
): Omit<Tightening, 'table'> | undefined {
  const { kind, expressions } = constraint;
  const detail = expressions.join(', ');
  const columns = columnsIn(detail, current);
  const used = [...columns, ...columnsIn(predicateOf(constraint), current)];
  const hasNewParent = kind === 'foreign key' && ![...before.values()].some(({ sql }) => sql === constraint.parent);
  if (hasNewParent || used.some((name) => !columnOf(old, name))) return undefined;
  if (old.constraints.some((each) => implies(each, constraint))) return undefined;
  return { columns, kind, detail, query: queryOf(constraint, old.sql) };
}

function queryOf(constraint: Constraint, table: string): string {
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
      const join = expressions.map((each, index) => `p.${constraint.referenced[index]} = c.${each}`).join(' and ');
      return `select * from ${table} c where ${present.join(' and ')} and not exists (select 1 from ${constraint.parent} p where ${join})`;
    }
  }
}

function columnsIn(expression: string, { columns }: Relation): string[] {
  const tokens: readonly string[] = expression.match(TOKEN) ?? [];
  return columns.flatMap(({ name, sql }) => (tokens.includes(sql) || tokens.includes(name) ? name : []));
}

function implies(old: Constraint, constraint: Constraint): boolean {
  if (old.kind !== 'unique' || constraint.kind !== 'unique') return isEqual(old, constraint);
  const isWider = old.expressions.every((each) => constraint.expressions.includes(each));
  return isWider && ['', predicateOf(constraint)].includes(predicateOf(old));
}

function isEqual(a: Constraint, b: Constraint): boolean {
  const keyOf = (each: Constraint): string =>
    JSON.stringify([each.kind, each.expressions.toSorted(), predicateOf(each), 'parent' in each && each.parent]);
  return keyOf(a) === keyOf(b);
}

function predicateOf(constraint: Constraint): string {
  return (constraint.kind === 'unique' && constraint.predicate) || '';
}
