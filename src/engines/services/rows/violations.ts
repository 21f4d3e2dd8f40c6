/** Proposes rows that may violate a new rule. The server decides which of them the old schema permits and the rule forbids. */

import { itemAt } from '../../../kernel/invariant.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Column, Constraint } from '../../../kernel/services/migration.ts';
import { edgeValues, textsLongerThan } from '../../../kernel/services/sql/column-values.ts';
import type { Dialect } from '../../../kernel/services/sql/dialect.ts';
import { columnsIn, literalsIn } from '../../../kernel/services/sql/expressions.ts';
import type { ColumnSource, TextRow } from '../model/generated-rows.ts';
import type { Tightening } from '../model/migration-effects.ts';

const DRAWS = 400;

/** A candidate has the values of one row, or of two rows for a unique constraint. */
export interface Violations {
  readonly rule: Tightening;
  readonly candidates: readonly (readonly TextRow[])[];
}

export interface ViolationInput {
  readonly dialect: Dialect;
  readonly sources: readonly ColumnSource[];
  /** The constraints and the other new rules that the rows must satisfy. */
  readonly constraints: readonly Constraint[];
  readonly rules: readonly Tightening[];
  /** An index that no ordinary row has. Its value is therefore no key of a new parent. */
  readonly index: number;
}

/** Draws combinations of values for the columns of the rule, with a fixed seed. */
export function proposeViolations(rule: Tightening, input: ViolationInput): Violations {
  const { sources, constraints, rules, index, dialect } = input;
  if (rule.kind === 'not null') return { rule, candidates: [[{ [itemAt(rule.columns, 0)]: null }]] };
  const scope = { columns: sources.map(({ column }) => column), dialect };
  const { constraint } = rule;
  const predicate = (constraint?.kind === 'unique' && constraint.predicate) || '';
  const literals = literalsIn([predicate, ...(constraint?.expressions ?? [])], scope);
  const keys = constraints.flatMap(({ kind, expressions }) =>
    kind === 'foreign key' ? [columnsIn(expressions.join(), scope)] : [],
  );
  const names = new Set([...rule.columns, ...columnsIn(predicate, scope)]);
  // The columns of a foreign key must keep referring to one parent row.
  for (const name of names) for (const each of keys.filter((key) => key.includes(name)).flat()) names.add(each);
  const isReference = ({ name }: Column): boolean => keys.some((key) => key.includes(name));
  const valuesOf = ({ column, series }: ColumnSource): (string | null)[] => {
    const ordinary = series.map((each) => each(index));
    const isConverted = rules.some(({ newType, columns: own }) => newType && own.includes(column.name));
    if (isReference(column) || isConverted) return ordinary.slice(0, 1);
    if (rule.kind === 'unique' && rule.columns.includes(column.name)) return ordinary;
    const own = literals.get(column.name) ?? [];
    return [
      ...ordinary,
      ...edgeValues(column, own, dialect).map(({ value }) => value),
      ...textsLongerThan(column, own),
    ];
  };
  const domains = sources
    .filter(({ column }) => names.has(column.name))
    .map((source) => ({ ...source, values: [...new Set(valuesOf(source))] }));
  const prng = createPrng(0);
  const draws = Array.from({ length: DRAWS }, (): TextRow[] => {
    const row: TextRow = Object.fromEntries(
      domains.map(({ column, isNullable, values }) => [
        column.name,
        isNullable && prng.nextInt(4) === 0 ? null : (values[prng.nextInt(values.length)] ?? null),
      ]),
    );
    if (rule.kind !== 'unique') return [row];
    // An index on an expression, such as lower(email), can equate values that differ in case.
    const varied = prng.nextInt(2) === 0 ? [] : domains.filter(({ column }) => !isReference(column));
    const upper = varied.map(({ column: { name } }) => [name, row[name]?.toUpperCase() ?? null] as const);
    return [row, { ...row, ...Object.fromEntries(upper.filter(([name]) => rule.columns.includes(name))) }];
  });
  return { rule, candidates: [...new Map(draws.map((rows) => [JSON.stringify(rows), rows])).values()] };
}

/** Interprets the result of the rule's query. A cast fails at the first value that it refuses. */
export function countViolations({ kind, constraint }: Tightening, result: number | string): number {
  if (kind === 'type' && constraint === undefined) return Number(typeof result === 'string');
  return typeof result === 'number' ? result : 0;
}
