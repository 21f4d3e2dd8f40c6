/** Fills tables from their catalog, the parents first. */

import { itemAt } from '../../../kernel/invariant.ts';
import type { Catalog, Column, Constraint, Relation } from '../../../kernel/services/migration.ts';
import { type Series, seriesFromLiterals, seriesOf } from '../../../kernel/services/sql/column-values.ts';
import { columnsIn, literalsIn } from '../../../kernel/services/sql/expressions.ts';
import { quoteLiteral } from '../../../kernel/services/sql/literals.ts';
import type { Testbed } from '../../../kernel/services/testbed.ts';
import { parentOf, parentsOf, rootOf } from '../model/catalog-identity.ts';
import type { ColumnSource, FilledTable, RowRequest, TextRow } from '../model/generated-rows.ts';
import type { Tightening } from '../model/migration-effects.ts';
import { TableWriter } from './table-writer.ts';
import { countViolations, proposeViolations } from './violations.ts';

type ForeignKey = Extract<Constraint, { readonly kind: 'foreign key' }>;
type Database = Pick<Testbed, 'tables' | 'write'>;

export async function fillTables(database: Database, catalog: Catalog, request: RowRequest): Promise<FilledTable[]> {
  const { violated } = request;
  const filler = new Filler(database, catalog, request);
  const relation = violated && catalog.get(violated.table);
  // The query of a new foreign key needs the rows of its parent.
  const parent = relation && violated.constraint?.kind === 'foreign key' && violated.constraint.parent;
  if (parent) await filler.rowsOf(rootOf(catalog, parentOf(catalog, relation, parent) ?? ''));
  for (const table of request.tables) await filler.rowsOf(table);
  if (relation === undefined || violated === undefined) return filler.results;
  const hasViolation = countViolations(violated, await database.write(relation, violated.query)) > 0;
  return filler.results.map((each) => (each.table === violated.table ? { ...each, hasViolation } : each));
}

/** The rows have explicit ids. In production, each sequence has already returned the ids in its column. */
export async function advanceSequences(database: Database, catalog: Catalog, tables: readonly string[]): Promise<void> {
  for (const relation of tables.flatMap((table) => catalog.get(table) ?? []))
    for (const { sql, sequence } of relation.columns) {
      if (!sequence) continue;
      const highest = `greatest(last_value, (select max(${sql}) from ${relation.sql}))`;
      await database.write(
        relation,
        `select setval(${quoteLiteral(sequence, relation.dialect)}, ${highest}) from ${sequence}`,
      );
    }
}

class Filler {
  readonly results: FilledTable[] = [];
  private readonly database: Database;
  private readonly catalog: Catalog;
  private readonly request: RowRequest;
  private readonly rows = new Map<string, () => readonly TextRow[]>();

  constructor(database: Database, catalog: Catalog, request: RowRequest) {
    this.database = database;
    this.catalog = catalog;
    this.request = request;
  }

  /** Fills the table at the first call. Returns the rows to which a child can refer. */
  async rowsOf(table: string): Promise<readonly TextRow[]> {
    const [known, relation] = [this.rows.get(table), this.catalog.get(table)];
    if (known || relation === undefined) return known?.() ?? [];
    // In a cycle of foreign keys, a child refers to the ordinary rows that its parent is about to get.
    this.rows.set(table, () => this.predictRows(table, relation));
    const writer = this.request.tables.includes(table) ? await this.fill(table, relation) : undefined;
    const rows = writer?.rows.length ? writer.rows : await this.readRows(table);
    if (writer)
      this.results.push({ table, generated: writer.rows.length, error: rows.length > 0 ? undefined : writer.error });
    this.rows.set(table, () => rows);
    return rows;
  }

  private async fill(table: string, relation: Relation): Promise<TableWriter> {
    const { count, edges, violated } = this.request;
    const rules = this.rulesOf(table);
    const constraints = [...relation.constraints, ...rules.flatMap(({ constraint }) => constraint ?? [])];
    const references = await this.referencesOf(
      table,
      relation,
      constraints.filter((each) => each.kind === 'foreign key'),
    );
    const checks = constraints.flatMap(({ kind, expressions }) => (kind === 'check' ? expressions : []));
    const literals = literalsIn(checks, relation);
    const bounds = literalsIn([relation.partitioning ?? ''], relation);
    const sources = relation.columns.flatMap((column, position): ColumnSource | [] => {
      const { name } = column;
      if (column.isGenerated) return [];
      const isNullable =
        column.isNullable &&
        !relation.key.includes(name) &&
        !rules.some(({ kind, columns }) => kind === 'not null' && columns.includes(name));
      const series = references.get(name) ?? [
        ...seriesFromLiterals(column, bounds.get(name) ?? []),
        ...this.ownSeries(table, column, position, relation).toSpliced(
          1,
          0,
          ...seriesFromLiterals(column, literals.get(name) ?? []),
        ),
      ];
      return { column, isNullable, series };
    });
    const writer = new TableWriter(relation, sources, rules, (sql) => this.database.write(relation, sql));
    await writer.fill(
      count + Number(this.isFormerParent(table)),
      edges.filter((edge) => edge.table === table),
      violated?.table === table
        ? proposeViolations(violated, { sources, constraints, rules, index: count, dialect: relation.dialect })
        : undefined,
    );
    return writer;
  }

  /** A foreign key that moves to another parent is violated only by a key that the old parent alone has. */
  private isFormerParent(table: string): boolean {
    const { catalog, request } = this;
    const { table: child = '', constraint } = request.violated ?? {};
    if (constraint?.kind !== 'foreign key' || catalog.get(table)?.sql === constraint.parent) return false;
    return parentsOf(catalog, child).includes(table);
  }

  /**
   * All columns of a type get the same values in another rotation. A join without a foreign key therefore finds its rows,
   * while two columns of one row differ.
   */
  private ownSeries(table: string, column: Column, position: number, { dialect }: Relation): Series[] {
    const { count } = this.request;
    const types = this.rulesOf(table).flatMap(
      ({ columns, newType }) => (columns.includes(column.name) && newType) || [],
    );
    return [...types, column]
      .flatMap((type) => seriesOf(type, dialect))
      .map((series) => (index) => series(index < count ? (index + position) % count : index));
  }

  /** A column of several foreign keys follows the widest one. */
  private async referencesOf(
    table: string,
    child: Relation,
    keys: readonly ForeignKey[],
  ): Promise<Map<string, ColumnSource['series']>> {
    const references = new Map<string, ColumnSource['series']>();
    const sorted = keys.toSorted((a, b) => a.expressions.length - b.expressions.length);
    for (const [position, key] of sorted.entries()) {
      const parent = rootOf(this.catalog, parentOf(this.catalog, child, key.parent) ?? '');
      const scope = this.catalog.get(parent);
      const referenced = key.referenced.flatMap((sql) => (scope ? columnsIn(sql, scope) : []));
      const rows = (await this.parentRows(parent)).filter((row) => referenced.every((name) => row[name] !== null));
      const isSingle = key.expressions.length === 1;
      const shift = isSingle ? sorted.slice(0, position).filter((each) => each.parent === key.parent).length : 0;
      for (const [part, name] of key.expressions.flatMap((sql) => columnsIn(sql, child)).entries()) {
        const at = (index: number): string | null => rows[index % rows.length]?.[referenced[part] ?? ''] ?? null;
        if (parent === table && name === referenced[part]) continue;
        // A self-reference forms a chain, because a recursive query would not end on a cycle.
        const shifts = isSingle && parent === table ? [-1, 0] : [shift];
        references.set(
          name,
          shifts.map((each) => (index) => at(index + each)),
        );
      }
    }
    return references;
  }

  /** Foreign keys are not checked here, so a child can be tested although its parent stays empty. */
  private async parentRows(table: string): Promise<readonly TextRow[]> {
    const [rows, relation] = [await this.rowsOf(table), this.catalog.get(table)];
    return rows.length === 0 && relation ? this.predictRows(table, relation) : rows;
  }

  private predictRows(table: string, relation: Relation): TextRow[] {
    const series = relation.columns.map(
      (column, position) => [column.name, itemAt(this.ownSeries(table, column, position, relation), 0)] as const,
    );
    return Array.from({ length: this.request.count }, (_, index) =>
      Object.fromEntries(series.map(([name, each]) => [name, each(index)])),
    );
  }

  private async readRows(table: string): Promise<TextRow[]> {
    const { rows = [] } = (await this.database.tables([table]))[table] ?? {};
    return rows
      .slice(0, this.request.count)
      .map((row) =>
        Object.fromEntries(
          Object.entries(row).map(([name, value]) => [name, typeof value === 'object' ? null : String(value)]),
        ),
      );
  }

  private rulesOf(table: string): Tightening[] {
    return this.request.rules.filter((rule) => rule.table === table);
  }
}
