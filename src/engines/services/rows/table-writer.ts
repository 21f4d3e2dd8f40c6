/**
 * Inserts generated rows into one table. The server decides which rows its constraints permit. After a refusal, a seeded
 * random walk changes one column of the violated constraint, as WalkSAT does with a clause.
 */

import { itemAt } from '../../../kernel/invariant.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Column, Relation } from '../../../kernel/services/migration.ts';
import { literalOf } from '../../../kernel/services/sql/column-values.ts';
import { columnsBlamedBy } from '../../../kernel/services/sql/expressions.ts';
import type { EdgeRow } from '../model/generated-rows.ts';
import type { Tightening } from '../model/migration-effects.ts';

const ATTEMPTS_MAX = { first: 400, ordinary: 40, edge: 6 };
/** After this many refused ordinary rows, the constraints probably permit no more. */
const REFUSALS_MAX = 4;
/** In place of the index of a series. */
const NULL = -1;

export type TextRow = Readonly<Record<string, string | null>>;

export interface ColumnSource {
  readonly column: Column;
  readonly isNullable: boolean;
  /** The preferred series is the first. */
  readonly series: readonly ((index: number) => string | null)[];
}

/** The series of each column that does not use its first one. */
type Choice = ReadonlyMap<ColumnSource, number>;
type Write = (sql: string) => Promise<number | string>;

export class TableWriter {
  readonly rows: TextRow[] = [];
  /** The server's reason for its last refusal. */
  error: string | undefined;
  private readonly relation: Relation;
  private readonly sources: readonly ColumnSource[];
  private readonly rules: readonly Tightening[];
  private readonly write: Write;
  private readonly prng = createPrng(0);
  private choice: Choice = new Map();

  constructor(relation: Relation, sources: readonly ColumnSource[], rules: readonly Tightening[], write: Write) {
    this.relation = relation;
    this.sources = sources;
    this.rules = rules.filter(({ constraint }) => constraint?.kind === 'check' || constraint?.kind === 'unique');
    this.write = write;
  }

  async fill(count: number, edges: readonly EdgeRow[]): Promise<void> {
    if (this.sources.length === 0 || !(await this.search(0, ATTEMPTS_MAX.first))) return;
    const pinned = [
      ...Array.from({ length: count - edges.length - 1 }, () => undefined),
      ...edges.map((edge) => this.valuesOf(edge)),
    ];
    const rest = pinned.map((values, index) => ({ ...this.rowOf(index + 1, this.choice), ...values }));
    if (this.rules.length > 0 || (await this.insert(rest))) {
      let refusals = 0;
      for (const [index, values] of pinned.entries()) {
        if (values && (await this.search(index + 1, ATTEMPTS_MAX.edge, values))) continue;
        // An ordinary row replaces a refused edge row, because other rows may refer to its key.
        if (refusals < REFUSALS_MAX && !(await this.search(index + 1, ATTEMPTS_MAX.ordinary))) refusals += 1;
      }
    }
    // A check may permit a value in only one of several columns.
    for (const [position, source] of this.sources.entries())
      if (this.choice.get(source) === NULL && this.rows.every((row) => row[source.column.name] === null))
        await this.search(count + position, ATTEMPTS_MAX.first, {}, source);
  }

  private valuesOf({ kind, columns, value }: EdgeRow): TextRow {
    return Object.fromEntries(
      columns.map((name) => [name, (kind === 'duplicate' ? this.rows[0]?.[name] : value) ?? null]),
    );
  }

  /** Inserts a row with the `pinned` values, and with some value in the `required` column. Returns whether it found one. */
  private async search(index: number, attempts: number, pinned?: TextRow, required?: ColumnSource): Promise<boolean> {
    const { prng } = this;
    const choice = new Map(this.choice);
    if (required) choice.delete(required);
    for (let attempt = 0; attempt < attempts; attempt += 1) {
      const blamed = await this.insert([{ ...this.rowOf(index, choice), ...pinned }]);
      if (blamed === undefined) {
        if (index === 0) this.choice = choice;
        return true;
      }
      const free = this.sources.filter(({ column: { name } }) => blamed.includes(name) && pinned?.[name] === undefined);
      if (free.length === 0) return false;
      const source = itemAt(free, prng.nextInt(free.length));
      // NULL satisfies most constraints but can lose nothing, so it comes late. Early series are likelier to fit.
      const isNull = source.isNullable && source !== required && attempt > attempts / 8 && prng.nextInt(2) === 0;
      choice.set(source, isNull ? NULL : prng.nextInt(Math.min(source.series.length, attempt + 2)));
    }
    return false;
  }

  private rowOf(index: number, choice: Choice): TextRow {
    return Object.fromEntries(
      this.sources.map((source) => [source.column.name, source.series[choice.get(source) ?? 0]?.(index) ?? null]),
    );
  }

  /** Returns the columns that may have caused a refusal, or undefined after a success. */
  private async insert(rows: readonly TextRow[]): Promise<readonly string[] | undefined> {
    const { relation, rules } = this;
    const columns = this.sources.map(({ column }) => column);
    const repeats = (names: readonly string[]): boolean =>
      rows.some((row) =>
        this.rows.some((other) => names.every((name) => row[name] !== null && row[name] === other[name])),
      );
    const duplicate = rules.find((rule) => rule.kind === 'unique' && repeats(rule.columns));
    if (duplicate) return duplicate.columns;
    const values = rows.map(
      (row) => `(${columns.map((column) => literalOf(row[column.name] ?? null, column)).join()})`,
    );
    const overriding = columns.some(({ isIdentity }) => isIdentity) ? 'overriding system value' : '';
    const result = await this.write(
      `insert into ${relation.sql} (${columns.map(({ sql }) => sql).join()}) ${overriding} values ${values.join()}`,
    );
    if (typeof result === 'string') {
      this.error = result;
      return columnsBlamedBy(result, relation);
    }
    for (const { constraint, columns: names, detail } of rules) {
      if (constraint?.kind !== 'check') continue;
      const deleted = await this.write(
        `delete from ${relation.sql} where not (${constraint.expressions.join()}) returning 1`,
      );
      if (typeof deleted === 'string' || deleted === 0) continue;
      this.error = `no generated row satisfies ${detail}`;
      return names;
    }
    this.rows.push(...rows);
    return undefined;
  }
}
