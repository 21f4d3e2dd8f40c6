/** The rows that are generated for a migration. No process of the application sees them. */
import type { Column, WriteOperation } from '../../../kernel/services/migration.ts';
import type { Tightening } from './migration-effects.ts';

/** The least number of ordinary rows that a table is offered. Its constraints may refuse some. */
export const ORDINARY_ROWS = 32;

export type TextRow = Readonly<Record<string, string | null>>;

export interface ColumnSource {
  readonly column: Column;
  readonly isNullable: boolean;
  /** The preferred series is the first. */
  readonly series: readonly ((index: number) => string | null)[];
}

/** A row that is ordinary except in these columns. Production may have such a row, but need not. */
export interface EdgeRow {
  readonly table: string;
  readonly columns: readonly string[];
  /** A `duplicate` repeats the first row. A `limit` is an extreme of the type, and a `value` any other notable one. */
  readonly kind: 'null' | 'duplicate' | 'limit' | 'value';
  readonly value?: string;
}

export interface RowRequest {
  readonly tables: readonly string[];
  /** The tables among them that must still take writes after the migration. */
  readonly probed: readonly string[];
  /** The rows per table, including its edge rows. It is the same for all tables, so that each row has its own parent. */
  readonly count: number;
  readonly edges: readonly EdgeRow[];
  /** The constraints of the new schema that the rows must satisfy too. */
  readonly rules: readonly Tightening[];
  /** A further rule, which most rows of its table violate if the old schema permits that. */
  readonly violated?: Tightening;
}

export interface FilledTable {
  readonly table: string;
  readonly generated: number;
  /** The reason why the table is still empty. */
  readonly error?: string | undefined;
  /** The query of the `violated` rule has found a row in this table. */
  readonly hasViolation?: boolean;
}

/** A write that succeeded before the migration, and fails after it. */
export interface BrokenWrite {
  readonly table: string;
  readonly operation: WriteOperation;
  readonly error: string;
}
