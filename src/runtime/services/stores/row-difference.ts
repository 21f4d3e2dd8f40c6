/** Compares two versions of a table. */
import type { Row, TableChanges } from '../../../kernel/services/testbed.ts';

/** The arguments are multisets of rows in JSON. */
export function rowDifference(
  before: readonly string[],
  after: readonly string[],
): Pick<TableChanges, 'rows' | 'removed'> {
  const surplus = new Map<string, number>();
  for (const row of after) surplus.set(row, (surplus.get(row) ?? 0) + 1);
  for (const row of before) surplus.set(row, (surplus.get(row) ?? 0) - 1);
  const [rows, removed]: [Row[], Row[]] = [[], []];
  for (const [row, count] of surplus)
    for (let copy = 0; copy < Math.abs(count); copy++) (count > 0 ? rows : removed).push(JSON.parse(row) as Row);
  return { rows, removed };
}
