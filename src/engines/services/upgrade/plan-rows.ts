/** Chooses the tables and the edge rows for a migration, and the constraints that rows must satisfy for it to succeed. */

import { itemAt } from '../../../kernel/invariant.ts';
import type { Relation } from '../../../kernel/services/migration.ts';
import { edgeValues } from '../../../kernel/services/sql/column-values.ts';
import { columnsIn } from '../../../kernel/services/sql/expressions.ts';
import { quoteLiteral } from '../../../kernel/services/sql/literals.ts';
import { parentsOf, rootOf, type TablePair } from '../model/catalog-identity.ts';
import type { EdgeRow } from '../model/generated-rows.ts';
import { includesObject, type Tightening } from '../model/migration-effects.ts';
import { queryOf } from '../oracles/catalog-changes.ts';
import type { MigrationScope } from './migration-scope.ts';

const LITERALS_PER_COLUMN_MAX = 8;

/** The touched tables, the children to which a change may cascade, and all their parents. */
export function tablesToFill({ effects, destructive, pairs }: MigrationScope, touched: readonly string[]): string[] {
  const { oldCatalog } = effects;
  const parents = new Map(
    [...oldCatalog.keys()].map((table) => [
      table,
      parentsOf(oldCatalog, table).map((each) => rootOf(oldCatalog, each)),
    ]),
  );
  const changed = new Set(destructive.map(({ table }) => table));
  for (const parent of changed)
    for (const { table } of pairs) if (parents.get(table)?.includes(parent)) changed.add(table);
  const tables = new Set([...touched, ...changed]);
  for (const table of tables) for (const parent of parents.get(table) ?? []) tables.add(parent);
  return [...tables];
}

/** Edge rows for the columns that the migration names, alters or copies. */
export function edgeRowsOf(scope: MigrationScope, table: string, old: Relation): EdgeRow[] {
  const { replaced, tightened } = scope.effects;
  const statements = scope.statementsOn(table);
  const rules = tightened.filter((rule) => rule.table === table);
  const isInvolved = (column: string): boolean =>
    scope.hasHiddenStatements ||
    statements.some(({ usesAllColumns, words }) => usesAllColumns || words.has(column.toLowerCase())) ||
    includesObject(replaced, { table, column }) ||
    rules.some(({ columns }) => columns.includes(column));
  const keysOf = (kind: string): string[][] =>
    old.constraints.flatMap((each) => (each.kind === kind ? [columnsIn(each.expressions.join(), old)] : []));
  const [uniques, references] = [
    [...keysOf('unique'), ...(old.key.length > 0 ? [old.key] : [])],
    keysOf('foreign key'),
  ];
  const involved = old.columns.filter(({ name, isGenerated }) => !isGenerated && isInvolved(name));
  const literals = statements.map(({ literalsOf }) => literalsOf(old.columns));
  const values = involved.flatMap((column): EdgeRow[] => {
    const { name, isNullable } = column;
    const own = literals.flatMap((each) => each.get(name) ?? []).slice(0, LITERALS_PER_COLUMN_MAX);
    // Other rows refer to a key, and a loop up to the highest possible id would not end.
    if (old.key.includes(name)) return [];
    const edges = column.sequence || references.flat().includes(name) ? [] : edgeValues(column, own, old.dialect);
    return [...(isNullable ? [{ kind: 'null' } as const] : []), ...edges].map((edge) => ({
      table,
      columns: [name],
      ...edge,
    }));
  });
  const names = involved.map(({ name }) => name);
  const groups = [
    ...names.map((name) => [name]),
    names.filter((name) => !uniques.flat().includes(name)),
    ...rules.map(({ columns }) => columns),
  ];
  const isPermitted = (group: readonly string[]): boolean =>
    group.length > 0 &&
    !uniques.some((key) => key.every((name) => group.includes(name))) &&
    !references.some((key) => key.length > 1 && key.some((name) => group.includes(name)));
  const duplicates = [...new Map(groups.filter(isPermitted).map((group) => [group.join(), group])).values()];
  // A backfill may fall back from one column to another.
  const nullable = values.flatMap(({ kind, columns }) => (kind === 'null' ? columns : []));
  return [
    ...values,
    ...(nullable.length > 1 ? [{ table, columns: nullable, kind: 'null' } as const] : []),
    ...duplicates.map((columns): EdgeRow => ({ table, columns, kind: 'duplicate' })),
  ];
}

/** A cast of a text column fails on other text, as a new type does. */
export function castRules(scope: MigrationScope, { table, old }: TablePair): Tightening[] {
  const rules = new Map<string, Tightening>();
  for (const { column: name, type } of scope.statementsOn(table).flatMap(({ casts }) => casts)) {
    const column = old.columns.find((each) => each.name.toLowerCase() === name);
    if (column?.domain?.family !== 'text') continue;
    const query = `select cast(${column.sql} as ${type === 'double' ? 'float' : type}) from ${old.sql}`;
    rules.set(column.name, { table, columns: [column.name], kind: 'type', detail: type, query, newType: { type } });
  }
  for (const rule of scope.effects.tightened)
    if (rule.table === table && rule.kind === 'type') rules.delete(itemAt(rule.columns, 0));
  return [...rules.values()];
}

/** A new index refuses a long value. The index of its parent has already limited the values of a foreign key. */
export function indexRules({ table, old, columns }: TablePair): Tightening[] {
  const references = old.definitions.flatMap((each) => (each.kind === 'foreign key' && each.columns) || []);
  return old.columns.flatMap(({ name, sql, indexedBytesMax, domain }): Tightening | [] => {
    const limit = columns.get(name)?.indexedBytesMax;
    if (!limit || indexedBytesMax || references.includes(name) || domain?.family !== 'text' || domain.size <= limit)
      return [];
    const query = `select * from ${old.sql} where octet_length(${sql}) > ${limit}`;
    return { table, columns: [name], kind: 'value', detail: `more than about ${limit} compressed bytes`, query };
  });
}

/** The edge rows that the rules permit. The writer evaluates checks and unique constraints itself. */
export function edgesWithin(rules: readonly Tightening[], edges: readonly EdgeRow[]): EdgeRow[] {
  return edges.flatMap((edge) => {
    const isPermitted = (columns: readonly string[]): boolean =>
      !rules.some((rule) => breaksRule({ ...edge, columns }, rule));
    if (isPermitted(edge.columns)) return edge;
    const columns = edge.kind === 'null' ? edge.columns.filter((name) => isPermitted([name])) : [];
    return columns.length > 1 ? { ...edge, columns } : [];
  });
}

function breaksRule(edge: EdgeRow, { table, columns, kind, constraint }: Tightening): boolean {
  if (edge.table !== table || !edge.columns.some((name) => columns.includes(name))) return false;
  if (edge.kind === 'null') return kind === 'not null';
  if (edge.kind === 'duplicate') return kind === 'foreign key' && columns.length > 1;
  return kind === 'foreign key' || (kind === 'type' && constraint === undefined);
}

/** The query for production rows that resemble an edge row on which the migration has failed. */
export function ruleAgainst({ table, columns, kind, value = '' }: EdgeRow, relation: Relation): Tightening {
  const expressions = relation.columns.flatMap(({ name, sql }) => (columns.includes(name) ? sql : []));
  const [target, sql, rows] = [{ table, columns }, expressions.join(', '), `select * from ${relation.sql} where`];
  if (kind === 'null')
    return { ...target, kind: 'not null', detail: '', query: `${rows} ${expressions.join(' is null and ')} is null` };
  if (kind === 'duplicate')
    return { ...target, kind: 'unique', detail: sql, query: queryOf({ kind: 'unique', expressions }, relation.sql) };
  const literal = quoteLiteral(value, relation.dialect);
  if (kind === 'value' || value === '0' || value.startsWith('{'))
    return { ...target, kind: 'value', detail: literal, query: `${rows} ${sql} = ${literal}` };
  // The migration may also fail on a less extreme value, so the query returns the extremes.
  return /^-?\d/.test(value)
    ? { ...target, kind: 'value', detail: value, query: `select min(${sql}), max(${sql}) from ${relation.sql}` }
    : {
        ...target,
        kind: 'value',
        detail: `${value.length} characters`,
        query: `select max(length(${sql})) from ${relation.sql}`,
      };
}
