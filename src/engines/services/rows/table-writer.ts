/**
 * Inserts generated rows into one table. The server decides which rows its constraints permit. After a refusal, a seeded
 * random walk changes one column of the violated constraint, as WalkSAT does with a clause.
 */

import { itemAt } from '../../../kernel/invariant.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Relation } from '../../../kernel/services/migration.ts';
import { literalOf } from '../../../kernel/services/sql/column-values.ts';
import { columnsBlamedBy } from '../../../kernel/services/sql/expressions.ts';
import type { ColumnSource, EdgeRow, TextRow } from '../model/generated-rows.ts';
import type { Tightening } from '../model/migration-effects.ts';
import { countViolations, type Violations } from './violations.ts';

const ATTEMPTS_MAX = { first: 400, ordinary: 40, edge: 6 };
/** After this many refused ordinary rows, the constraints probably permit no more. */
const REFUSALS_MAX = 4;
/** The first rows stay ordinary, because a repair may take its values from valid rows. */
const VALID_ROWS = 4;
/** Each of these still gets a row of its own, besides the edge rows. */
const VIOLATIONS_MAX = 24;
/** In place of the index of a series. */
const NULL = -1;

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

  async fill(count: number, edges: readonly EdgeRow[], violations?: Violations): Promise<void> {
    if (this.sources.length === 0 || !(await this.search(0, ATTEMPTS_MAX.first))) return;
    const violating = violations ? await this.selectViolations(violations) : [];
    const ordinary = Array.from({ length: count - edges.length - 1 }, (): TextRow | undefined => undefined);
    // With violations, the edge rows come early, so that the last rows are free to refer to the edge rows of parents.
    const own = ordinary.toSpliced(violations ? VALID_ROWS : Infinity, 0, ...edges.map((edge) => this.valuesOf(edge)));
    // The edge rows violate the rule too, so that a repair of only some rows fails. The shift per round breaks the
    // correlation with columns whose values alternate.
    const pinned = own.map((values, position) => {
      const index = position - VALID_ROWS;
      const violation = index >= 0 && violating[(index + Math.floor(index / violating.length)) % violating.length];
      return violation ? { ...violation, ...values } : values;
    });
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

  /** Inserts each candidate, asks the rule's query, and deletes the candidate again. */
  private async selectViolations({ rule, candidates }: Violations): Promise<TextRow[]> {
    const count = async (): Promise<number> => countViolations(rule, await this.write(rule.query));
    const selected: TextRow[] = [];
    // A cast that already fails on the first row cannot tell the candidates apart.
    const before = await count();
    for (const candidate of candidates) {
      if (selected.length >= VIOLATIONS_MAX) break;
      for (const values of candidate) await this.search(this.rows.length, ATTEMPTS_MAX.edge, values);
      const inserted = this.rows.splice(1);
      if (inserted.length === candidate.length && (await count()) > before) selected.push(...candidate);
      for (const row of inserted) await this.delete(row, Object.keys(itemAt(candidate, 0)));
    }
    return selected;
  }

  /** A table without a primary key finds the row by the `pinned` columns. */
  private async delete(row: TextRow, pinned: readonly string[]): Promise<void> {
    const { sql, key, columns, dialect } = this.relation;
    const conditions = columns
      .filter(({ name }) => (key.length > 0 ? key : pinned).includes(name))
      .map((column) => {
        const value = row[column.name] ?? null;
        return `${column.sql} ${value === null ? 'is' : '='} ${literalOf(value, column, dialect)}`;
      });
    await this.write(`delete from ${sql} where ${conditions.join(' and ')}`);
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
      (row) => `(${columns.map((column) => literalOf(row[column.name] ?? null, column, relation.dialect)).join()})`,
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
