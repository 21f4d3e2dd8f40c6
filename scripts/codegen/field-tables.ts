/**
 * Tables of parameters and of answer fields, in which nothing stands twice: members that an earlier field has too are
 * named by it, and fields that most tools share have one table for all.
 */
import type { SchemaRow } from '../../src/runtime/registry/schema-rows.ts';
import { table } from './markdown.ts';

export function fieldTable(what: string, rows: readonly SchemaRow[], requiredHead: string): string {
  return table(
    [what, 'type', requiredHead, 'meaning'],
    withoutRepeatedMembers(rows).map(({ path, type, required, description }) => [
      `\`${path}\``,
      type,
      required ? 'yes' : '',
      description,
    ]),
  );
}

/** With `nodes[].id` and `nodes[].zone` there, `servers[].id` and `servers[].zone` become "Members as in `nodes`." */
function withoutRepeatedMembers(rows: readonly SchemaRow[]): SchemaRow[] {
  const known = new Map<string, string>();
  const shown: SchemaRow[] = [];
  let repeated: string | undefined;
  for (const row of rows) {
    if (repeated !== undefined && isMember(row.path, repeated)) continue;
    const members = rows.filter(({ path }) => isMember(path, row.path));
    const key = JSON.stringify(members.map((each) => ({ ...each, path: each.path.slice(row.path.length) })));
    const earlier = members.length > 1 ? known.get(key) : undefined;
    repeated = earlier === undefined ? undefined : row.path;
    known.set(key, earlier ?? row.path);
    const like = earlier === undefined ? '' : ` Members as in \`${earlier}\`.`;
    shown.push({ ...row, description: row.description + like });
  }
  return shown;
}

function isMember(path: string, parent: string): boolean {
  return path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`);
}

/** Top-level fields, each with its members, that more than half of the `tables` have and describe alike. */
export function commonFields(tables: readonly (readonly SchemaRow[])[]): SchemaRow[] {
  const counts = new Map<string, number>();
  for (const field of tables.flatMap(topLevelFields)) {
    const key = JSON.stringify(field);
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  const common = [...counts].filter(([, count]) => count > 1 && count > tables.length / 2);
  return common.flatMap(([key]) => JSON.parse(key) as SchemaRow[]);
}

/** `rows` without the fields of `common` that are described alike, and the names of those. */
export function withoutCommon(rows: readonly SchemaRow[], common: readonly SchemaRow[]): [SchemaRow[], string[]] {
  const keys = new Set(topLevelFields(common).map((field) => JSON.stringify(field)));
  const [own, shared] = [false, true].map((isShared) =>
    topLevelFields(rows).filter((field) => keys.has(JSON.stringify(field)) === isShared),
  );
  return [(own ?? []).flat(), (shared ?? []).map(([field]) => field?.path ?? '')];
}

function topLevelFields(rows: readonly SchemaRow[]): SchemaRow[][] {
  const names = [...new Set(rows.map(({ path }) => path.split(/[.[]/)[0] ?? path))];
  return names.map((name) => rows.filter(({ path }) => path === name || isMember(path, name)));
}
