/** Relates the statements of a migration to the tables of the old catalog. */

import { MIGRATION } from '../../../kernel/services/service-names.ts';
import type { Dialect } from '../../../kernel/services/sql/dialect.ts';
import { bareName } from '../../../kernel/services/sql/expressions.ts';
import { type DataChange, type SqlStatement, StatementReader } from '../../../kernel/services/sql/script.ts';
import { pairTables, resolveTable, rootOf, type TablePair } from '../model/catalog-identity.ts';
import { unqualified } from '../model/conflicts.ts';
import { includesObject, type MigrationEffects, type SchemaObject } from '../model/migration-effects.ts';
import type { RolloutRun } from '../model/rollout-run.ts';
import { type Exchange, exchangesOf } from '../model/schedule.ts';

/** Stands for the table of a statement that computes its name. */
export const ANY_TABLE = '*';

/** A statement that can delete rows of an old table, or overwrite one of its old columns. */
export interface DestructiveStatement extends SchemaObject {
  readonly sql: string;
}

export class MigrationScope {
  readonly effects: MigrationEffects;
  readonly pairs: readonly TablePair[];
  readonly statements: SqlStatement[] = [];
  readonly destructive: DestructiveStatement[] = [];
  /** The statements from code that have met rows. An ORM assigns all columns of a row, whether or not they change. */
  readonly exercised = new Set<string>();
  /** SQLite shows only the first statement of a transaction. */
  hasHiddenStatements = false;
  private readonly scripts: readonly string[];
  private readonly reader: StatementReader;
  private readonly seen = new Set<string>();

  constructor(scripts: readonly string[], effects: MigrationEffects) {
    this.scripts = scripts;
    this.effects = effects;
    this.pairs = pairTables(effects.oldCatalog, effects.catalog);
    this.reader = new StatementReader(effects.oldCatalog);
  }

  /** A run on more rows may send further statements. */
  add(run: RolloutRun): void {
    const { scripts } = this;
    for (const exchange of statementsSentBy(MIGRATION, run)) {
      const { verb, rawSql, dialect, text, template, isLocal, isBatch, hasEffect, writes = [], target } = exchange;
      if (target.endsWith('mongodb') && !hasEffect && (verb === 'delete' || verb === 'update'))
        for (const table of writes)
          this.destructive.push({ table, sql: template, ...(verb === 'update' && { column: ANY_TABLE }) });
      if (dialect === undefined) continue;
      this.hasHiddenStatements ||= isLocal === true && scripts.length === 0;
      const hasMetRows = scripts.length === 0 && hasEffect === true && !isLocal && !isBatch && verb === 'update';
      for (const sql of isLocal && scripts.length > 0 ? scripts : [rawSql ?? text]) this.read(sql, dialect, hasMetRows);
    }
  }

  /** The statements that name the table or one of its partitions, in any schema. */
  statementsOn(table: string): SqlStatement[] {
    const { oldCatalog } = this.effects;
    const partitions = oldCatalog.get(table)?.partitioning
      ? [...oldCatalog.keys()].filter((each) => rootOf(oldCatalog, each) === table)
      : [];
    const newName = this.pairs.find((pair) => pair.table === table)?.newName ?? table;
    const names = [table, newName, ...partitions].map((name) => unqualified(name).toLowerCase());
    return this.statements.filter((statement) => names.some((name) => statement.names.has(name)));
  }

  /** The statements that name both the table and the column. */
  statementsAbout({ table, column }: SchemaObject): SqlStatement[] {
    const name = column?.toLowerCase();
    return this.statementsOn(table).filter(({ words }) => name === undefined || words.has(name));
  }

  /** A table that is rebuilt from some of its rows loses the others. A rename shows that the copy replaces the original. */
  filteredCopies(): DestructiveStatement[] {
    const renames = this.statements.filter(({ isRename }) => isRename);
    return this.statements.flatMap(({ sql, filteredCopy: names }) => {
      const isRebuild =
        new Set(names).size === 2 && renames.some(({ words }) => names.every((name) => words.has(bareName(name))));
      return isRebuild ? names.flatMap((table) => this.targetsOf({ table, sql })) : [];
    });
  }

  isAltered(table: string): boolean {
    return JSON.stringify(this.effects.oldCatalog.get(table)) !== JSON.stringify(this.effects.catalog.get(table));
  }

  isTouched(table: string): boolean {
    const isLocked = this.effects.locks?.statements.some(({ locks, work }) => locks.has(table) || work.has(table));
    return isLocked || this.isAltered(table) || this.statementsOn(table).length > 0 || this.maySetSequenceOf(table);
  }

  /** A function of sequences gets the name of the sequence or of its table as a string. */
  private maySetSequenceOf(table: string): boolean {
    const names = this.effects.oldCatalog
      .get(table)
      ?.columns.flatMap(({ sequence }) => (sequence ? [sequence, table] : []));
    return this.statements.some(({ words }) => names?.some((name) => words.has(bareName(name))));
  }

  private read(source: string, dialect: Dialect, hasMetRows: boolean): void {
    if (this.seen.has(source) && !hasMetRows) return;
    const statements = this.reader.read(source, dialect);
    const changes = statements.flatMap((statement) => statement.changes);
    if (hasMetRows) for (const { sql } of changes) this.exercised.add(sql);
    if (this.seen.has(source)) return;
    this.seen.add(source);
    this.statements.push(...statements);
    this.destructive.push(...changes.flatMap((change) => this.targetsOf(change)));
  }

  /** A new table or column has no values to lose, and a removed one is reported anyway. */
  private targetsOf({ sql, table: name, column }: DataChange): DestructiveStatement[] {
    const { oldCatalog, catalog, replaced } = this.effects;
    const oldColumnOf = ({ columns }: TablePair): string | undefined =>
      [...columns].find(([old, current]) => [old, current.name].some((each) => each.toLowerCase() === column))?.[0];
    if (name === '') {
      const isNew = /^\w/.test(column ?? '') && !this.pairs.some(oldColumnOf);
      return isNew
        ? []
        : [{ sql, table: ANY_TABLE, ...(column !== undefined && { column: /^\w/.test(column) ? column : ANY_TABLE }) }];
    }
    return resolveTable([...new Set([...oldCatalog.keys(), ...catalog.keys()])], name).flatMap((label) => {
      if (oldCatalog.get(label)?.columns.length === 0) return [];
      if (oldCatalog.get(label)?.isView) return { sql, table: label, ...(column && { column }) };
      const pair = this.pairs.find(({ table, newName }) => [table, newName].includes(rootOf(oldCatalog, label)));
      if (pair === undefined || column === undefined) return pair ? { sql, table: pair.table } : [];
      const target = { sql, table: pair.table, column: oldColumnOf(pair) ?? '' };
      const isCopy = pair.old.id === pair.current.id && includesObject(replaced, target);
      return target.column === '' || isCopy ? [] : target;
    });
  }
}

export function statementsSentBy(actor: string, { events }: RolloutRun): Exchange[] {
  return exchangesOf(events).filter((each) => each.actor === actor && each.role === 'round-trip');
}
