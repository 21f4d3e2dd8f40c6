/**
 * Renders tables of parameters and result fields without repetition: an object with the same fields as an earlier one
 * refers to it, and fields that most tools share get a single table.
 */
import type { SchemaRow } from '../../src/runtime/registry/schema-rows.ts';
import { table } from './markdown.ts';

export function fieldTable(nameHeader: string, rows: readonly SchemaRow[], requiredHeader: string): string {
  return table(
    [nameHeader, 'type', requiredHeader, 'meaning'],
    withoutRepeatedFields(rows).map(({ path, type, required, description }) => [
      `\`${path}\``,
      type,
      required ? 'yes' : '',
      description,
    ]),
  );
}

/**
 * If `nodes[].id` and `nodes[].zone` are listed, `servers[].id` and `servers[].zone` become "Same fields as `nodes`."
 */
function withoutRepeatedFields(rows: readonly SchemaRow[]): SchemaRow[] {
  const pathByShape = new Map<string, string>();
  const result: SchemaRow[] = [];
  let repeated: string | undefined;
  for (const row of rows) {
    if (repeated !== undefined && isNestedIn(row.path, repeated)) continue;
    const children = rows.filter(({ path }) => isNestedIn(path, row.path));
    const key = JSON.stringify(children.map((each) => ({ ...each, path: each.path.slice(row.path.length) })));
    const earlier = children.length > 1 ? pathByShape.get(key) : undefined;
    repeated = earlier === undefined ? undefined : row.path;
    pathByShape.set(key, earlier ?? row.path);
    const reference = earlier === undefined ? '' : ` Same fields as \`${earlier}\`.`;
    result.push({ ...row, description: row.description + reference });
  }
  return result;
}

function isNestedIn(path: string, parent: string): boolean {
  return path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`);
}

/** Returns the top-level fields, with their nested fields, that are identical in more than half of the `tables`. */
export function commonFields(tables: readonly (readonly SchemaRow[])[]): SchemaRow[] {
  const counts = new Map<string, number>();
  for (const field of tables.flatMap(topLevelFields)) {
    const key = JSON.stringify(field);
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  const common = [...counts].filter(([, count]) => count > 1 && count > tables.length / 2);
  return common.flatMap(([key]) => JSON.parse(key) as SchemaRow[]);
}

/** Splits `rows` into the rows that are not in `common` and the names of the top-level fields that are. */
export function withoutCommon(rows: readonly SchemaRow[], common: readonly SchemaRow[]): [SchemaRow[], string[]] {
  const keys = new Set(topLevelFields(common).map((field) => JSON.stringify(field)));
  const [own, shared] = [false, true].map((isShared) =>
    topLevelFields(rows).filter((field) => keys.has(JSON.stringify(field)) === isShared),
  );
  return [(own ?? []).flat(), (shared ?? []).map(([field]) => field?.path ?? '')];
}

function topLevelFields(rows: readonly SchemaRow[]): SchemaRow[][] {
  const names = [...new Set(rows.map(({ path }) => path.split(/[.[]/)[0] ?? path))];
  return names.map((name) => rows.filter(({ path }) => path === name || isNestedIn(path, name)));
}
