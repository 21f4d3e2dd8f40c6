/** Finds tables in a catalog, and follows them and their columns through a migration. */
import type { Catalog, Column, Relation } from '../../../kernel/services/migration.ts';

/** A table before and after the migration. */
export interface TablePair {
  readonly table: string;
  readonly newName: string;
  readonly old: Relation;
  readonly current: Relation;
  /** The remaining columns, by their old name. */
  readonly columns: ReadonlyMap<string, Column>;
}

/** The application finds its data by name, so a name takes precedence. An id follows a rename. Partitions count as their root. */
export function pairTables(before: Catalog, after: Catalog): TablePair[] {
  return [...before].flatMap(([table, old]) => {
    if (old.isView || old.root) return [];
    const newName = after.get(table)?.isView === false ? table : labelOfId(after, old, old.id);
    const current = after.get(newName ?? '');
    if (newName === undefined || current === undefined) return [];
    const columns = old.columns.flatMap(({ name, id }) => {
      const column =
        current.columns.find((each) => each.name === name) ??
        current.columns.find((each) => id !== undefined && each.id === id && current.id === old.id);
      return column ? [[name, column] as const] : [];
    });
    return { table, newName, old, current, columns: new Map(columns) };
  });
}

export function rootOf(catalog: Catalog, table: string): string {
  const relation = catalog.get(table);
  return (relation?.root && labelOfId(catalog, relation, relation.root)) || table;
}

export function labelOfId(catalog: Catalog, neighbor: Relation, id: string | undefined): string | undefined {
  return id === undefined ? undefined : findBeside(catalog, neighbor, (each) => each.id === id);
}

/** SQLite keeps the name of a parent in the case in which the foreign key was written. */
export function parentOf(catalog: Catalog, child: Relation, parent: string): string | undefined {
  return (
    findBeside(catalog, child, ({ sql }) => sql === parent) ??
    findBeside(catalog, child, ({ sql }) => sql.toLowerCase() === parent.toLowerCase())
  );
}

export function parentsOf(catalog: Catalog, table: string): string[] {
  const child = catalog.get(table);
  return (
    child?.constraints.flatMap(
      (each) => (each.kind === 'foreign key' && parentOf(catalog, child, each.parent)) || [],
    ) ?? []
  );
}

/** The tables that a name in SQL or in a test file denotes. It may omit a schema or a service only if no table has that very name. */
export function resolveTable(labels: readonly string[], name: string): string[] {
  if (labels.includes(name)) return [name];
  const wanted = name.toLowerCase().replace(/(?<=^|\.)(?:public|main)\./, '');
  const exact = labels.filter((label) => label.toLowerCase() === wanted);
  return exact.length > 0 ? exact : labels.filter((label) => label.toLowerCase().endsWith(`.${wanted}`));
}

/** Searches the database of `neighbor`, because ids and SQL names are unique only there. */
export function findBeside(
  catalog: Catalog,
  neighbor: Relation,
  matches: (each: Relation) => boolean,
): string | undefined {
  for (const [label, each] of catalog)
    if (each.service === neighbor.service && each.database === neighbor.database && matches(each)) return label;
  return undefined;
}
